using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Represents a package whose reference assemblies are bundled with the tool.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Version">
/// The version, or null if the package has no bundled assemblies and is listed only to pull in its dependencies.
/// </param>
/// <param name="Assemblies">The full paths of the reference assemblies.</param>
/// <param name="DependencyIds">The IDs of the packages that this package depends on.</param>
internal sealed record BundledLibrary(
    string Id,
    NuGetVersion? Version,
    ImmutableArray<string> Assemblies,
    ImmutableArray<string> DependencyIds
);

/// <summary>
/// Provides the bundled reference assemblies of the libraries that the analyzers recognize, so that calls bind even if a
/// project's packages were never restored. <c>Spof.ReferenceAssemblies</c> generates them from the real packages.
/// </summary>
internal static class BundledLibraries
{
    public static string Folder { get; } = Path.Join(AppContext.BaseDirectory, "libraries");

    /// <summary>The path of the tab-separated index file, which lists one package per line.</summary>
    public static string IndexPath { get; } = Path.Join(Folder, "index.txt");

    private static readonly Lazy<ILookup<string, BundledLibrary>> LibrariesById = new(() =>
        File.ReadLines(IndexPath).Select(ParseIndexLine).ToLookup(l => l.Id, StringComparer.OrdinalIgnoreCase)
    );

    /// <summary>Returns the bundled libraries that replace the missing packages, including their dependencies.</summary>
    /// <param name="missing">The packages that were not found.</param>
    /// <param name="isPresent">Returns true for the ID of a package that was found and must not be replaced.</param>
    public static IReadOnlyCollection<BundledLibrary> FindFallbacks(
        IEnumerable<PackageRequest> missing,
        Func<string, bool> isPresent
    )
    {
        var chosen = new Dictionary<string, BundledLibrary>(StringComparer.OrdinalIgnoreCase);
        var pending = new Queue<PackageRequest>(missing);
        while (pending.TryDequeue(out var request))
        {
            if (
                !chosen.ContainsKey(request.Id)
                && !isPresent(request.Id)
                && FindNearestVersion(LibrariesById.Value[request.Id], request.Version.MinVersion) is { } library
            )
            {
                chosen.Add(request.Id, library);
                foreach (var id in library.DependencyIds)
                {
                    // Packages that are released together must not be mixed with another version of each other.
                    var isReleasedTogether =
                        library.Version is { Major: > 0 and var major }
                        && LibrariesById.Value[id].Any(other => other.Version?.Major == major);
                    var version = isReleasedTogether ? new VersionRange(library.Version!) : VersionRange.All;
                    pending.Enqueue(new PackageRequest(id, version, IsDirect: false));
                }
            }
        }

        return chosen.Values;
    }

    /// <summary>Returns the lowest version with at least the requested major version, or else the highest version.</summary>
    private static BundledLibrary? FindNearestVersion(IEnumerable<BundledLibrary> versions, NuGetVersion? wanted)
    {
        var sorted = versions.OrderBy(v => v.Version).ToArray();
        return Array.Find(sorted, v => wanted is not null && v.Version?.Major >= wanted.Major) ?? sorted.LastOrDefault();
    }

    private static BundledLibrary ParseIndexLine(string line)
    {
        var cells = line.Split('\t');
        return new BundledLibrary(
            cells[0],
            PackageVersions.Parse(cells[1]),
            [.. SplitNames(cells[2]).Select(a => Path.Join(Folder, a))],
            [.. SplitNames(cells[3])]
        );
    }

    private static string[] SplitNames(string cell) => cell.Split(',', StringSplitOptions.RemoveEmptyEntries);
}
