using System.Text.Json;
using System.Xml.Linq;

namespace Spof.ReferenceAssemblies;

/// <summary>Represents a package that was restored for Spof.ReferenceAssemblies.Packages.</summary>
/// <param name="Id">The package ID.</param>
/// <param name="Version">The package version.</param>
/// <param name="Folder">The full path of the package folder.</param>
/// <param name="Assemblies">The full paths of the assemblies to compile against.</param>
/// <param name="IsLibrary">Whether it is a library to bundle, as opposed to a transitive dependency.</param>
internal sealed record RestoredLibraryPackage(string Id, string Version, string Folder, string[] Assemblies, bool IsLibrary)
{
    /// <summary>The target frameworks that a .NET 11 project can reference, in order of preference.</summary>
    private static readonly string[] CompatibleFrameworks =
    [
        "net11.0",
        "net10.0",
        "net9.0",
        "net8.0",
        "net7.0",
        "net6.0",
        "netstandard2.1",
        "netstandard2.0",
    ];

    private readonly XElement[] _manifestElements =
    [
        .. XDocument.Load(Path.Combine(Folder, Id.ToLowerInvariant() + ".nuspec")).Descendants(),
    ];

    /// <summary>The IDs of the package's dependencies for all target frameworks.</summary>
    public IEnumerable<string> DependencyIds =>
        _manifestElements.Where(e => e.Name.LocalName == "dependency").Select(e => e.Attribute("id")!.Value).Distinct();

    /// <summary>Returns an element of the <c>.nuspec</c> file, such as <c>license</c>, or null if there is none.</summary>
    public XElement? FindManifestElement(string name) => _manifestElements.FirstOrDefault(e => e.Name.LocalName == name);

    /// <summary>
    /// Reads all packages from <c>project.assets.json</c>: first the referenced packages, then the download-only ones.
    /// </summary>
    public static IReadOnlyList<RestoredLibraryPackage> ReadAll(string assetsFile)
    {
        using var document = JsonDocument.Parse(File.ReadAllText(assetsFile));
        var assets = document.RootElement;
        var roots = assets.GetProperty("packageFolders").EnumerateObject().Select(f => f.Name).ToArray();
        var project = assets.GetProperty("project").GetProperty("frameworks").EnumerateObject().Single().Value;
        var libraries = project
            .GetProperty("dependencies")
            .EnumerateObject()
            .Select(d => d.Name)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);

        var packages = new List<RestoredLibraryPackage>();
        var target = assets.GetProperty("targets").EnumerateObject().Single();
        foreach (var package in target.Value.EnumerateObject())
        {
            var (id, version) = (package.Name.Split('/')[0], package.Name.Split('/')[1]);
            var folder = GetPackageFolder(id, version);
            var files = package.Value.TryGetProperty("compile", out var compile)
                ? compile.EnumerateObject().Select(f => Path.Combine(folder, f.Name))
                : [];
            packages.Add(
                new RestoredLibraryPackage(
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
            // An exact version is written as "[1.0.0, 1.0.0]".
            var id = download.GetProperty("name").GetString()!;
            var version = download.GetProperty("version").GetString()!.Trim('[', ']').Split(',')[0];
            var folder = GetPackageFolder(id, version);

            // The SDK also downloads packages that have no "lib" folder. Those are skipped.
            var library = CompatibleFrameworks.Select(f => Path.Combine(folder, "lib", f)).FirstOrDefault(Directory.Exists);
            if (library is not null)
            {
                packages.Add(
                    new RestoredLibraryPackage(id, version, folder, Directory.GetFiles(library, "*.dll"), IsLibrary: true)
                );
            }
        }

        return packages;

        string GetPackageFolder(string id, string version) =>
            roots.Select(r => Path.Combine(r, id.ToLowerInvariant(), version.ToLowerInvariant())).First(Directory.Exists);
    }
}
