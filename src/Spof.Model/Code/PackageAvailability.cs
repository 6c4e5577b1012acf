namespace Spof.Model;

/// <summary>Records which NuGet packages a scan could read. This depends on the last restore, not only on the commit.</summary>
/// <param name="Found">The IDs of the packages that were found for at least one project.</param>
/// <param name="Missing">The packages that were not found, for each project that has any.</param>
public sealed record PackageAvailability(ImmutableArray<string> Found, ImmutableArray<ProjectPackages> Missing)
{
    private static readonly StringComparer IdComparer = StringComparer.OrdinalIgnoreCase;

    public static PackageAvailability Empty { get; } = new([], []);

    public static PackageAvailability FromSystem(SystemModel system)
    {
        var missing = system
            .Projects.GroupBy(project => project.AssemblyName, project => project.Load)
            .Select(loads => new ProjectPackages(loads.Key, SortDistinct(loads.SelectMany(GetMissingIds))))
            .Where(project => !project.Ids.IsEmpty);
        return new(SortDistinct(system.Projects.SelectMany(project => GetFoundIds(project.Load))), [.. missing]);
    }

    /// <summary>
    /// Returns the packages that this scan found and that another one needed but did not find. A package that only one of them
    /// references is not included.
    /// </summary>
    public ImmutableArray<ProjectPackages> FindMissingOnlyIn(PackageAvailability other) =>
        [
            .. from project in other.Missing
            let missingHere = ProjectPackages.GetIds(Missing, project.Project)
            let ids = project.Ids.Intersect(Found, IdComparer).Except(missingHere, IdComparer).ToImmutableArray()
            where !ids.IsEmpty
            select new ProjectPackages(project.Project, ids),
        ];

    /// <summary>Returns the IDs of the packages that both scans need and only one of them found.</summary>
    public ImmutableArray<string> FindDifferences(PackageAvailability other) =>
        SortDistinct(FindMissingOnlyIn(other).Concat(other.FindMissingOnlyIn(this)).SelectMany(project => project.Ids));

    private static IEnumerable<string> GetFoundIds(LoadQuality load) =>
        load.AllFoundPackageIds ?? load.PackagesRestored.Concat(load.PackagesLocal).Select(package => package.Split('/')[0]);

    private static IEnumerable<string> GetMissingIds(LoadQuality load) =>
        load.AllMissingPackageIds ?? load.PackagesMissing.Concat(load.PackagesStubbed);

    private static ImmutableArray<string> SortDistinct(IEnumerable<string> ids) =>
        [.. ids.Distinct(IdComparer).Order(IdComparer)];
}

/// <summary>Names some of the packages that a project uses, directly or indirectly.</summary>
/// <param name="Project">The assembly name of the project, which stays the same if the project moves.</param>
/// <param name="Ids">The IDs of the packages.</param>
public sealed record ProjectPackages(string Project, ImmutableArray<string> Ids)
{
    /// <summary>Returns the IDs that a list has for one project, as a set that ignores case.</summary>
    public static HashSet<string> GetIds(IEnumerable<ProjectPackages> list, string project) =>
        list.Where(item => item.Project == project).SelectMany(item => item.Ids).ToHashSet(StringComparer.OrdinalIgnoreCase);
}
