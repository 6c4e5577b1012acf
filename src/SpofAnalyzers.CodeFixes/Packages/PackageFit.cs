namespace SpofAnalyzers.CodeFixes;

/// <summary>Decides whether a package fits a project and all projects that reference it, and in which version.</summary>
/// <param name="package">The package.</param>
/// <param name="project">The project that needs it.</param>
/// <param name="context">The diagnostic.</param>
internal sealed class PackageFit(Package package, Project project, FixContext context)
{
    /// <summary>The libraries of .NET, whose later major versions run the code that was built for earlier ones.</summary>
    private static readonly string[] CompatiblePrefixes =
    [
        "Microsoft.AspNetCore.",
        "Microsoft.Bcl.",
        "Microsoft.Extensions.",
        "System.",
    ];

    private IReadOnlyList<PackageGraph> Affected => context.Packages.GetAffected(project);

    private PackageGraph Own => Affected[0];

    /// <summary>The projects that a new central version also changes, because they pin their indirect references.</summary>
    private IEnumerable<PackageGraph> Pinning =>
        Own.PinsIndirect ? context.Packages.All.Where(graph => graph.PinsIndirect && graph.Find(package.Id).Any()) : [];

    /// <summary>Returns why the project must not use the package at run time, in sentences; null if it may.</summary>
    public string? FindBadNeighbor()
    {
        var reasons =
            from neighbor in package.BadNeighbors
            where Affected.SelectMany(graph => graph.Find(neighbor.Id)).Any(use => use.Range.IsBelow(neighbor.FixedIn))
            select $"Update {neighbor.Id} to {neighbor.FixedIn} or later first, and restore. With {package.Id}, earlier versions {neighbor.Harm}.";
        return reasons.FirstOrDefault();
    }

    /// <summary>Returns the reference to add; null with a <paramref name="refusal"/> in sentences if no version fits.</summary>
    public NewPackage? Choose(out string? refusal)
    {
        if ((refusal = FindObstacle()) is not null)
        {
            return null;
        }

        var central = Own.Central?.FirstOrDefault(use => use.Is(package.Id));
        refusal = $"The edit needs .NET {package.Releases.Last().DotNet} or later.";
        foreach (var release in GetReleases(central?.Range.Lowest))
        {
            if ((refusal = FindConflict(release, central)) is null)
            {
                var version = (central ?? FindHigherRequest(release.Version))?.Range.LowestText ?? release.Version;
                return new(project.Id, package.Id, version)
                {
                    HasCentralVersion = central is not null,
                    UnsafeReason = FindDoubt(release, version) ?? FindLockFile(),
                };
            }
        }

        return null;
    }

    private string? FindObstacle()
    {
        if (context.FindMention(package.Conflicts) is { } conflict)
        {
            return $"Update Polly to version 8 first. With {package.Id}, '{conflict}' would be ambiguous.";
        }

        var knowsBasis = package.Basis.SelectMany(Own.Find).Any(use => use.Range.Lowest is not null);
        return package.Basis is [var basis, ..] && !knowsBasis
            ? $"Run 'dotnet restore' first. The version of {package.Id} must fit that of {basis}, which is not known."
            : null;
    }

    /// <summary>Returns the releases to try. A central version leaves one: the nearest below it, whose requirements it has at least.</summary>
    private List<PackageRelease> GetReleases(Version? central)
    {
        var targets = context.Solution.Projects.Where(other => other.FilePath == project.FilePath);

        // NuGet takes the requirements for the nearest framework, so only the first release of each version applies.
        var releases = package
            .Releases.Where(release => targets.All(target => FixContext.TargetsDotNet(target, release.DotNet)))
            .GroupBy(release => release.Version, (_, same) => same.First())
            .ToList();
        return releases.Find(release => VersionRange.Parse(release.Version) <= central) is { } nearest ? [nearest] : releases;
    }

    /// <summary>Returns the highest request for the package above a version, which a reference would downgrade; or null.</summary>
    private PackageUse? FindHigherRequest(string version) =>
        Pinning
            .Prepend(Own)
            .SelectMany(graph => graph.Indirect)
            .Where(use => use.Is(package.Id) && use.Range.Lowest > VersionRange.Parse(version))
            .OrderByDescending(use => use.Range.Lowest)
            .FirstOrDefault();

    private string? FindConflict(PackageRelease release, PackageUse? central)
    {
        var version = FindHigherRequest(release.Version)?.Range.LowestText ?? release.Version;
        if (central is not null && central.Range.IsBelow(version))
        {
            return AdviseUpdate(package.Id, version);
        }

        var conflicts =
            from graph in Affected
            from required in release.Requires.Append((Id: package.Id, Version: version))
            select FindConflict(graph, required.Id, required.Version);
        return conflicts.FirstOrDefault(conflict => conflict is not null);
    }

    /// <summary>Finds a downgrade (NU1605, NU1109), a range that ends too early (NU1107), or an upgrade that may break code.</summary>
    private string? FindConflict(PackageGraph graph, string id, string version)
    {
        if (graph.Indirect.FirstOrDefault(use => use.Is(id) && use.Range.EndsBefore(version)) is { } limit)
        {
            return $"Update {limit.Owner} first. It does not allow {id} {version}, which {package.Id} needs.";
        }

        var isDowngrade = graph.Pinned.Any(use => use.Is(id) && use.Range.IsBelow(version));
        var isBreaking =
            !CompatiblePrefixes.Any(prefix => id.StartsWith(prefix, StringComparison.Ordinal))
            && graph.Find(id).Any(use => use.Range.Lowest?.Major < VersionRange.Parse(version)?.Major);
        return isDowngrade || isBreaking ? AdviseUpdate(id, version, graph == Own ? "" : $" in {graph.Name}") : null;
    }

    private string AdviseUpdate(string id, string version, string place = "") =>
        $"Update {id}{place} to {version} or later first, because the edit adds {package.Id}.";

    /// <summary>Returns why a release without a known conflict may still have one; null if it cannot.</summary>
    private string? FindDoubt(PackageRelease release, string version)
    {
        if (Affected.Select(graph => graph.Unread).FirstOrDefault(name => name is not null) is { } unread)
        {
            return $"The dependencies of {unread} are not known, and may conflict with {package.Id}. Run 'dotnet restore' first.";
        }

        // The requirements of another version than that of the release are not known.
        var uncertain =
            from use in Affected.SelectMany(graph => graph.Pinned)
            where release.Requires.Any(required => use.Is(required.Id))
            where use.Range.Lowest is null || version != release.Version
            select $"{package.Id} {version} may need a later version of {use.Id} than the one that you have set.";
        return uncertain.FirstOrDefault();
    }

    private string? FindLockFile() =>
        Affected.Concat(Pinning).FirstOrDefault(graph => graph.LockFile is not null) is { } locked
            ? $"A locked restore fails until you update {locked.LockFile} of {locked.Name}: run 'dotnet restore --force-evaluate'."
            : null;
}
