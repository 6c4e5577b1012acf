using Spof.Code.Caching;
using Spof.Code.Packages;
using Spof.Libraries;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Holds all inputs of a program's entry point analysis. Equal inputs always give the same result.</summary>
/// <param name="Name">The logical name of the program.</param>
/// <param name="Project">The position of its project file.</param>
/// <param name="Compilations">The program, followed by the projects that run in its process.</param>
/// <param name="Dependencies">The clients and connections of those projects.</param>
/// <param name="DeclaredDependencies">The same dependencies in the form of the code model.</param>
/// <param name="Models">The library models of those projects.</param>
/// <param name="Packages">The assemblies of the program's packages.</param>
internal sealed record ProgramSource(
    string Name,
    SourcePosition Project,
    Compilation[] Compilations,
    RemoteDependency[] Dependencies,
    ImmutableArray<CodeDependency> DeclaredDependencies,
    LibraryModels Models,
    PackageSet Packages
)
{
    /// <summary>Creates the input from a program, followed by the projects that it references.</summary>
    public static ProgramSource FromProjects(
        ProjectAnalysisState[] projects,
        ScanRoot root,
        CancellationToken cancellationToken
    ) =>
        new(
            projects[0].File.LogicalName,
            root.CreatePosition(projects[0].File.Path),
            [.. projects.Select(project => project.Compilation).OfType<Compilation>()],
            [.. projects.SelectMany(project => project.GetRemoteDependencies(cancellationToken))],
            [.. projects.SelectMany(project => project.Dependencies)],
            LibraryModels.BuiltIn.WithAdditionalLibraries(projects.SelectMany(project => project.Models.Custom)),
            projects[0].Packages
        );

    /// <summary>Returns a hash of what <see cref="FromProjects"/> would return, without extracting any facts.</summary>
    public static string ComputeFingerprint(ProjectAnalysisState[] projects, ScanRoot root) =>
        Fingerprints.HashTexts([
            projects[0].File.LogicalName,
            root.GetRelativePath(projects[0].File.Path),
            Fingerprints.HashCompilation(projects[0].Compilation!),
            .. projects.Select(project => project.HashCallGraphInputs()),
            projects[0].Packages.Fingerprint,
            projects[0].Packages.FindSkippedSetup()?.Name ?? "",
        ]);
}
