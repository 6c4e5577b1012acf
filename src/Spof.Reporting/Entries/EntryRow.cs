namespace Spof.Reporting;

/// <summary>What one entry of a program needs of one dependency.</summary>
/// <param name="Program">Name of the program.</param>
/// <param name="Entry">The entry: method and path of a route, else its kind and the type that does the work.</param>
/// <param name="Dependency">The technology, and the configuration key of the address, the host that the code names, or the client; else <see cref="None"/> or <see cref="Any"/>.</param>
/// <param name="Answer"><c>hard</c>, <c>soft</c>, <c>start</c>, <c>unknown</c>, or <c>none</c> where the entry asks nobody.</param>
/// <param name="Reason">Why it is not hard; null for what is.</param>
/// <param name="Way">The places that the call passes, the last one where it leaves the process.</param>
public sealed record EntryRow(
    string Program,
    string Entry,
    string Dependency,
    string Answer,
    string? Reason,
    ImmutableArray<SourcePosition> Way
)
{
    /// <summary>The kind of the entry.</summary>
    public EntryKind Kind { get; init; }

    /// <summary>Stands for the dependency when the entry makes no remote call.</summary>
    public const string None = "-";

    /// <summary>Stands for the dependency where the entry was not followed to its end.</summary>
    public const string Any = "*";

    /// <summary>The rows of a system, by program and entry; what is hard comes first.</summary>
    /// <param name="projects">All projects of the scan, the programs with the dependencies of the projects that they reference.</param>
    public static ImmutableArray<EntryRow> RowsOf(ImmutableArray<CodeProject> projects)
    {
        return
        [
            .. from project in projects

            let dependencies = project.Dependencies.GroupBy(d => d.Id).ToDictionary(g => g.Key, g => g.First())
            from entry in project.Entries
            let open = entry.Unknowns.Select(u => new EntryRow(
                project.AssemblyName,
                entry.Name,
                Any,
                "unknown",
                u.Reason,
                entry.At is { At: var at } ? [at] : []
            ))
            from row in entry
                .Needs.GroupBy(n => dependencies.TryGetValue(n.Dependency, out var d) ? NameOf(d) : n.Dependency)
                .Select(g => (Name: g.Key, Need: g.MaxBy(n => n.Level)!))
                .Select(found => new EntryRow(
                    project.AssemblyName,
                    entry.Name,
                    found.Name,
                    found.Need.Level.ToString().ToLowerInvariant(),
                    found.Need.Reason,
                    [.. found.Need.Chain.Select(e => e.At)]
                ))
                .Concat(open)
                .DefaultIfEmpty(new(project.AssemblyName, entry.Name, None, "none", null, entry.At is { At: var at } ? [at] : []))
            select row with
            {
                Kind = entry.Kind,
            },
        ];
    }

    private static string NameOf(CodeDependency dependency) =>
        char.ToUpperInvariant(dependency.Technology[0])
        + dependency.Technology[1..]
        + ":"
        + (dependency.Address.Key ?? dependency.Address.Endpoints.FirstOrDefault()?.Host ?? dependency.Name);
}
