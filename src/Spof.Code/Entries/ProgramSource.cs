using Spof.Libraries;
using SpofAnalyzers.Entries;

namespace Spof.Code.Entries;

/// <summary>All that following the entries of a program looks at: the same source always gives the same work.</summary>
/// <param name="Name">Logical name of the program.</param>
/// <param name="Kind">What kind of program it is.</param>
/// <param name="MayUseDapr">True where one of its projects refers to the SDK of Dapr.</param>
/// <param name="Own">The files of the project that is the program.</param>
/// <param name="Trees">The files of all projects that run in its process.</param>
/// <param name="Dependencies">What those projects may ask, and how.</param>
/// <param name="Models">The library models of those projects.</param>
internal sealed record ProgramSource(
    string Name,
    ProjectKind Kind,
    bool MayUseDapr,
    ImmutableArray<SyntaxTree> Own,
    SyntaxTree[] Trees,
    CalledDependency[] Dependencies,
    LibraryModels Models
)
{
    /// <param name="parts">The program, and then the projects that it references.</param>
    public static ProgramSource OfParts(ProjectReading[] parts) =>
        new(
            parts[0].File.LogicalName,
            parts[0].File.Kind,
            parts.Any(DaprCalls.MayBeIn),
            parts[0].Sources.All,
            [.. parts.SelectMany(p => p.Sources.All).Distinct()],
            [.. parts.SelectMany(CalledDependencies.In)],
            LibraryModels.BuiltIn.With(parts.SelectMany(p => p.Models.Custom))
        );
}
