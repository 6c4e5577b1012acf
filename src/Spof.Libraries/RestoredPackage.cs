using System.Text.Json;
using System.Xml.Linq;

namespace Spof.Libraries;

/// <summary>A package in the package folder.</summary>
/// <param name="Id">Package id.</param>
/// <param name="Version">Its version.</param>
/// <param name="Folder">Full path of the folder that holds it.</param>
/// <param name="Assemblies">Full paths of the assemblies to compile against.</param>
/// <param name="IsLibrary">True when the project asks for it as a library: not for what the program itself needs, nor for what others bring.</param>
internal sealed record RestoredPackage(string Id, string Version, string Folder, string[] Assemblies, bool IsLibrary)
{
    /// <summary>The frameworks whose assemblies a project for .NET 10 can read, best first.</summary>
    private static readonly string[] Frameworks =
    [
        "net10.0",
        "net9.0",
        "net8.0",
        "net7.0",
        "net6.0",
        "netstandard2.1",
        "netstandard2.0",
    ];

    private readonly XElement[] _manifest =
    [
        .. XDocument.Load(Path.Combine(Folder, Id.ToLowerInvariant() + ".nuspec")).Descendants(),
    ];

    /// <summary>Ids of the packages that it depends on, whatever the framework.</summary>
    public IEnumerable<string> Dependencies =>
        _manifest.Where(e => e.Name.LocalName == "dependency").Select(e => e.Attribute("id")!.Value).Distinct();

    /// <summary>An element of its manifest, such as <c>license</c>; null when it has none.</summary>
    public XElement? About(string name) => _manifest.FirstOrDefault(e => e.Name.LocalName == name);

    /// <summary>
    /// All packages that <c>project.assets.json</c> tells of: those that the project compiles against, then those that were only downloaded.
    /// </summary>
    public static IReadOnlyList<RestoredPackage> ReadAll(string assetsFile)
    {
        using var document = JsonDocument.Parse(File.ReadAllText(assetsFile));
        var assets = document.RootElement;
        var roots = assets.GetProperty("packageFolders").EnumerateObject().Select(f => f.Name).ToArray();
        var project = assets.GetProperty("project").GetProperty("frameworks").EnumerateObject().Single().Value;
        var libraries = project
            .GetProperty("dependencies")
            .EnumerateObject()
            .Where(d => !d.Value.TryGetProperty("suppressParent", out _))
            .Select(d => d.Name)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);

        var packages = new List<RestoredPackage>();

        // Who publishes for a runtime restores a second target, "net10.0/linux-x64".
        foreach (
            var package in assets
                .GetProperty("targets")
                .EnumerateObject()
                .Single(t => !t.Name.Contains('/'))
                .Value.EnumerateObject()
        )
        {
            var (id, version) = (package.Name.Split('/')[0], package.Name.Split('/')[1]);
            var folder = FolderOf(id, version);
            var files = package.Value.TryGetProperty("compile", out var compile)
                ? compile.EnumerateObject().Select(f => Path.Combine(folder, f.Name))
                : [];
            packages.Add(
                new RestoredPackage(
                    id,
                    version,
                    folder,
                    [.. files.Where(f => Path.GetExtension(f) == ".dll")],
                    libraries.Contains(id)
                )
            );
        }

        foreach (var download in project.GetProperty("downloadDependencies").EnumerateArray())
        {
            // An exact version reads "[1.0.0, 1.0.0]".
            var id = download.GetProperty("name").GetString()!;
            var version = download.GetProperty("version").GetString()!.Trim('[', ']').Split(',')[0];
            var folder = FolderOf(id, version);

            // The SDK downloads packages without libraries, too.
            if (Frameworks.Select(f => Path.Combine(folder, "lib", f)).FirstOrDefault(Directory.Exists) is { } library)
            {
                packages.Add(new RestoredPackage(id, version, folder, Directory.GetFiles(library, "*.dll"), IsLibrary: true));
            }
        }

        return packages;

        string FolderOf(string id, string version) =>
            roots.Select(r => Path.Combine(r, id.ToLowerInvariant(), version.ToLowerInvariant())).First(Directory.Exists);
    }
}
