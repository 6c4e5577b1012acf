using Spof.Libraries;

namespace Spof.Reporting;

/// <summary>Represents the dependency of one program entry, such as a route or a consumer, on one remote component.</summary>
/// <param name="Program">The name of the program.</param>
/// <param name="Entry">The method and path for a route; otherwise the kind of the entry and its handler type.</param>
/// <param name="Dependency">
/// The technology, followed by the configuration key of the address, the host or the client name. Alternatives are joined
/// by " or ". May also be
/// <see cref="NoDependency"/> or <see cref="UnresolvedDependency"/>.
/// </param>
/// <param name="Strength">
/// The strength: <c>hard</c>, <c>soft</c>, <c>start</c>, <c>unknown</c>, or <c>none</c> if the entry makes no remote call.
/// </param>
/// <param name="Reason">The reason why the dependency is not hard; null for a hard dependency.</param>
/// <param name="CallPath">The locations along the call path. The last one is the remote call.</param>
public sealed record EntryDependencyRow(
    string Program,
    string Entry,
    string Dependency,
    string Strength,
    string? Reason,
    ImmutableArray<SourcePosition> CallPath
)
{
    /// <summary>The kind of the entry.</summary>
    public EntryKind Kind { get; init; }

    /// <summary>True if the client was matched by name, because the compiler had no symbol for it.</summary>
    public bool IsInferred { get; init; }

    /// <summary>The value of <see cref="Dependency"/> if the entry makes no remote call.</summary>
    public const string NoDependency = "-";

    /// <summary>The value of <see cref="Dependency"/> if the entry has a call that could not be resolved.</summary>
    public const string UnresolvedDependency = "*";

    /// <summary>Returns the rows of a system by program and entry point, with the required dependencies first.</summary>
    /// <param name="projects">
    /// The projects, including the dependencies of their referenced projects. If a program occurs with several configurations,
    /// the strongest dependency of each entry point is returned.
    /// </param>
    public static ImmutableArray<EntryDependencyRow> FromProjects(ImmutableArray<CodeProject> projects) =>
        [.. projects.GroupBy(project => project.Id).SelectMany(variants => CreateRows([.. variants]))];

    private static IEnumerable<EntryDependencyRow> CreateRows(CodeProject[] variants)
    {
        var dependencies = variants.SelectMany(program => program.Dependencies).ToLookup(dependency => dependency.Id);
        return variants
            .SelectMany(program => program.Entries)
            .GroupBy(entry => (entry.Name, entry.At?.At))
            .SelectMany(entries => CreateRows(variants[0].AssemblyName, [.. entries], dependencies));
    }

    private static IEnumerable<EntryDependencyRow> CreateRows(
        string program,
        ProgramEntry[] variants,
        ILookup<string, CodeDependency> dependencies
    )
    {
        var entry = variants[0];
        ImmutableArray<SourcePosition> declaration = entry.At is { At: var position } ? [position] : [];
        var rowWithoutDependency = new EntryDependencyRow(
            program,
            entry.Name,
            NoDependency,
            Strength: "none",
            Reason: null,
            CallPath: declaration
        )
        {
            Kind = entry.Kind,
        };
        var calls =
            from call in variants.SelectMany(variant => NameCalls(variant, dependencies))
            group call by call.Name into usesOfDependency
            let strongest = usesOfDependency.MaxBy(call => GetRank(call.Use))
            select rowWithoutDependency with
            {
                Dependency = usesOfDependency.Key,
                Strength = strongest.Use.Level.ToString().ToLowerInvariant(),
                Reason = strongest.Use.Reason,
                CallPath = [.. strongest.Use.Chain.Select(evidence => evidence.At)],
                IsInferred = strongest.Dependency?.Evidence is [{ Basis: PremiseBasis.Guessed }, ..],
            };
        var unresolved = entry.Unknowns.Select(call =>
            rowWithoutDependency with
            {
                Dependency = UnresolvedDependency,
                Strength = call.What == UnknownFact.OptionalCallSubject ? "soft" : "unknown",
                Reason = call.Reason,
            }
        );
        return calls.Concat(unresolved).DefaultIfEmpty(rowWithoutDependency);
    }

    /// <summary>Returns the calls of an entry. Stores of which it requires one are a single hard dependency, "A or B".</summary>
    private static IEnumerable<Call> NameCalls(ProgramEntry entry, ILookup<string, CodeDependency> dependencies)
    {
        var calls = (
            from use in entry.Needs
            let dependency = dependencies[use.Dependency].FirstOrDefault()
            select new Call(dependency is null ? use.Dependency : FormatDependencyName(dependency), use, dependency)
        ).ToList();
        var choices = calls.Where(call => call.Use.IsUndecided).ToLookup(GetKind);
        return calls.Select(call =>
            call.Use.IsUndecided && choices[GetKind(call)].DistinctBy(other => other.Use.Dependency).Count() > 1
                ? call with
                {
                    Name = string.Join(
                        " or ",
                        choices[GetKind(call)].Select(other => other.Name).Distinct().Order(StringComparer.Ordinal)
                    ),
                    Use = call.Use with { Level = DependencyStrength.Hard, Reason = null },
                }
                : call
        );

        static ServerKind? GetKind(Call call) => Server.FindByName(call.Dependency?.Technology ?? "")?.Kind;
    }

    /// <summary>Orders uses by their impact. Among equals, a call in the code is better evidence than a library's own use.</summary>
    private static (DependencyStrength, bool) GetRank(ProgramEntryDependency use) => (use.Level, !use.IsLibraryUse);

    /// <summary>The name of a package keeps its spelling.</summary>
    private static string FormatTechnology(CodeDependency dependency) =>
        dependency.CustomServer?.Product is [>= 'A' and <= 'Z', ..] product
            ? product
            : char.ToUpperInvariant(dependency.Technology[0]) + dependency.Technology[1..];

    private static string FormatDependencyName(CodeDependency dependency) =>
        FormatTechnology(dependency)
        + ":"
        + (dependency.MajorityOf is { } servers ? $"majority of {servers.Length}" : dependency.GetAddressName());

    private sealed record Call(string Name, ProgramEntryDependency Use, CodeDependency? Dependency);
}
