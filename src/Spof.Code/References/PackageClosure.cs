using NuGet.Frameworks;
using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Represents a direct or transitive dependency of a project on a package.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Version">The requested version range.</param>
/// <param name="IsDirect">Whether the project file references the package directly.</param>
internal sealed record PackageRequest(string Id, VersionRange Version, bool IsDirect);

/// <summary>Represents the transitive package dependencies of a project, split by whether they are available locally.</summary>
internal sealed record PackageClosure(IReadOnlyList<LocalPackage> Found, IReadOnlyList<PackageRequest> Missing)
{
    /// <summary>The number of packages that are read. The others count as missing.</summary>
    private const int MaxPackages = 5000;

    /// <summary>
    /// Resolves the requested packages and their dependencies. A direct reference determines the version; otherwise the highest
    /// minimum version wins. An ignored package counts as missing.
    /// </summary>
    public static PackageClosure Resolve(
        IEnumerable<PackageRequest> requests,
        LocalPackageCache packageCache,
        NuGetFramework framework,
        IReadOnlySet<string> ignoredIds
    )
    {
        var requestsById = new SortedDictionary<string, PackageRequest>(StringComparer.OrdinalIgnoreCase);
        var found = new SortedDictionary<string, LocalPackage>(StringComparer.OrdinalIgnoreCase);
        var missing = new SortedSet<string>(StringComparer.OrdinalIgnoreCase);
        var queue = new Queue<PackageRequest>(requests);
        while (queue.TryDequeue(out var request))
        {
            if (requestsById.TryGetValue(request.Id, out var earlierRequest) && !RaisesMinimumVersion(request, earlierRequest))
            {
                continue;
            }

            requestsById[request.Id] = request;
            if (
                found.Count >= MaxPackages
                || ignoredIds.Contains(request.Id)
                || packageCache.FindExactVersion(request.Id, request.Version) is not { } package
            )
            {
                found.Remove(request.Id);
                missing.Add(request.Id);
                continue;
            }

            missing.Remove(request.Id);
            if (found.TryGetValue(request.Id, out var previousPackage) && previousPackage.Folder == package.Folder)
            {
                continue;
            }

            found[request.Id] = package;
            foreach (var dependency in packageCache.GetDependencies(package, framework))
            {
                queue.Enqueue(new PackageRequest(dependency.Id, dependency.Range, IsDirect: false));
            }
        }

        return new PackageClosure([.. found.Values], [.. missing.Select(id => requestsById[id])]);
    }

    private static bool RaisesMinimumVersion(PackageRequest request, PackageRequest earlierRequest) =>
        !earlierRequest.IsDirect
        && request.Version.MinVersion is { } min
        && (earlierRequest.Version.MinVersion is null || min.CompareTo(earlierRequest.Version.MinVersion) > 0);
}
