using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>A package that the tool brings along.</summary>
/// <param name="Id">Package id.</param>
/// <param name="Version">Its version; null when its own assemblies are not here, only the libraries that come with it.</param>
/// <param name="Assemblies">Full paths of its reference assemblies.</param>
/// <param name="Brings">Ids of the packages that come with it.</param>
internal sealed record ShippedLibrary(
    string Id,
    NuGetVersion? Version,
    ImmutableArray<string> Assemblies,
    ImmutableArray<string> Brings
);

/// <summary>
/// The libraries that facts look for, as reference assemblies that lie beside this one. Calls of a project bind against them where its
/// packages were never restored. <c>Spof.Libraries</c> makes them out of the real packages.
/// </summary>
internal static class ShippedLibraries
{
    public static string Folder { get; } = Path.Join(AppContext.BaseDirectory, "libraries");

    /// <summary>One package a line.</summary>
    public static string Index { get; } = Path.Join(Folder, "index.txt");

    private static readonly Lazy<ILookup<string, ShippedLibrary>> ById = new(() =>
        File.ReadLines(Index).Select(Parse).ToLookup(l => l.Id, StringComparer.OrdinalIgnoreCase)
    );

    /// <summary>The libraries that stand in for packages, with all that comes with them.</summary>
    /// <param name="missing">Packages that were not found.</param>
    /// <param name="isPresent">Tells by id which packages were: they are used as they are.</param>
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

    /// <summary>The lowest major version that is not below the wanted one, else the highest.</summary>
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
