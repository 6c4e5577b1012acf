using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>Represents a package whose reference assemblies are bundled with the tool.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Version">The version, or null if only the dependencies of the package are bundled.</param>
/// <param name="Assemblies">The full paths of the reference assemblies.</param>
/// <param name="Brings">The IDs of the packages that this package depends on.</param>
internal sealed record ShippedLibrary(
    string Id,
    NuGetVersion? Version,
    ImmutableArray<string> Assemblies,
    ImmutableArray<string> Brings
);

/// <summary>
/// Provides the bundled reference assemblies of the libraries that the analyzers recognize, so that calls bind even if a
/// project's packages were never restored. <c>Spof.Libraries</c> generates them from the real packages.
/// </summary>
internal static class ShippedLibraries
{
    public static string Folder { get; } = Path.Join(AppContext.BaseDirectory, "libraries");

    /// <summary>The path of the tab-separated index file, which lists one package per line.</summary>
    public static string Index { get; } = Path.Join(Folder, "index.txt");

    private static readonly Lazy<ILookup<string, ShippedLibrary>> ById = new(() =>
        File.ReadLines(Index).Select(Parse).ToLookup(l => l.Id, StringComparer.OrdinalIgnoreCase)
    );

    /// <summary>Returns the bundled libraries that replace the missing packages, including their dependencies.</summary>
    /// <param name="missing">The packages that were not found.</param>
    /// <param name="isPresent">Returns true for the ID of a package that was found and must not be replaced.</param>
    public static IReadOnlyCollection<ShippedLibrary> For(IEnumerable<PackageRequest> missing, Func<string, bool> isPresent)
    {
        var chosen = new Dictionary<string, ShippedLibrary>(StringComparer.OrdinalIgnoreCase);
        var open = new Queue<PackageRequest>(missing);
        while (open.TryDequeue(out var request))
        {
            if (
                !chosen.ContainsKey(request.Id)
                && !isPresent(request.Id)
                && Nearest(ById.Value[request.Id], request.Version.MinVersion) is { } library
            )
            {
                chosen.Add(request.Id, library);
                foreach (var id in library.Brings)
                {
                    open.Enqueue(new PackageRequest(id, VersionRange.All, IsDirect: false));
                }
            }
        }

        return chosen.Values;
    }

    /// <summary>Returns the lowest version with at least the requested major version, or else the highest version.</summary>
    private static ShippedLibrary? Nearest(IEnumerable<ShippedLibrary> versions, NuGetVersion? wanted)
    {
        var sorted = versions.OrderBy(v => v.Version).ToArray();
        return Array.Find(sorted, v => wanted is not null && v.Version?.Major >= wanted.Major) ?? sorted.LastOrDefault();
    }

    private static ShippedLibrary Parse(string line)
    {
        var cells = line.Split('\t');
        return new ShippedLibrary(
            cells[0],
            PackageVersions.Parse(cells[1]),
            [.. Names(cells[2]).Select(a => Path.Join(Folder, a))],
            [.. Names(cells[3])]
        );
    }

    private static string[] Names(string cell) => cell.Split(',', StringSplitOptions.RemoveEmptyEntries);
}
