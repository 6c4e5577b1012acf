namespace Spof.Model;

/// <summary>Summarizes how completely the C# projects of a system were loaded.</summary>
/// <param name="ProjectsByLoader">The number of projects for each loader: "source", "exact" or "binlog".</param>
/// <param name="SourceFallbacksByReason">
/// The number of projects that were read from source although a build was requested, by reason.
/// </param>
/// <param name="Files">The number of C# files.</param>
/// <param name="PackagesStubbed">The number of distinct packages that were replaced by the tool's reference assemblies.</param>
/// <param name="PackagesMissing">The number of distinct packages not found. Calls into them can only be matched by name.</param>
/// <param name="Calls">The number of calls whose name suggests that they may reach another service.</param>
/// <param name="CallsBound">The number of those calls that were bound to a symbol.</param>
/// <param name="CallsMatchedByName">The number of unbound calls that were matched by name.</param>
public sealed record LoadSummary(
    ImmutableSortedDictionary<string, int> ProjectsByLoader,
    ImmutableSortedDictionary<string, int> SourceFallbacksByReason,
    int Files,
    int PackagesStubbed,
    int PackagesMissing,
    int Calls,
    int CallsBound,
    int CallsMatchedByName
)
{
    public static LoadSummary FromProjects(ImmutableArray<CodeProject> projects) =>
        new(
            CountBy(projects.Select(p => p.Load.Loader)),
            CountBy(projects.Select(p => p.Load.LoaderReason).OfType<string>()),
            projects.Sum(p => p.Load.Files),
            CountDistinctPackages(projects.SelectMany(p => p.Load.PackagesStubbed)),
            CountDistinctPackages(projects.SelectMany(p => p.Load.PackagesMissing)),
            projects.Sum(p => p.Load.Candidates),
            projects.Sum(p => p.Load.Bound),
            projects.Sum(p => p.Load.MatchedByName)
        );

    private static ImmutableSortedDictionary<string, int> CountBy(IEnumerable<string> values) =>
        values
            .GroupBy(v => v, StringComparer.Ordinal)
            .ToImmutableSortedDictionary(g => g.Key, g => g.Count(), StringComparer.Ordinal);

    private static int CountDistinctPackages(IEnumerable<string> packages) =>
        packages.Distinct(StringComparer.OrdinalIgnoreCase).Count();
}
