using System.Collections.Concurrent;
using System.Xml;
using System.Xml.Linq;
using NuGet.Frameworks;
using NuGet.Versioning;
using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>Represents a package that was found on disk.</summary>
/// <param name="Id">The package ID as requested.</param>
/// <param name="Version">The version that was found.</param>
/// <param name="Folder">The full path of the package folder.</param>
internal sealed record LocalPackage(string Id, NuGetVersion Version, string Folder);

/// <summary>A dependency that a package declares.</summary>
internal sealed record PackageDependency(string Id, VersionRange Range);

/// <summary>Looks up packages in the local NuGet package folders. Nothing is downloaded.</summary>
internal sealed class LocalPackageCache
{
    private readonly ConcurrentDictionary<string, ImmutableArray<LocalPackage>> _versions = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<(string, NuGetFramework), ImmutableArray<string>?> _assemblies = new();
    private readonly ConcurrentDictionary<(string, NuGetFramework), ImmutableArray<PackageDependency>> _dependencies = new();
    private readonly ConcurrentDictionary<(string, NuGetFramework), bool> _aspNetCoreUsers = new();

    public LocalPackageCache(IReadOnlyList<string> paths) => Paths = paths;

    public IReadOnlyList<string> Paths { get; }

    /// <summary>Returns the configured package folders, or the default folders if none are configured.</summary>
    public static IReadOnlyList<string> GetFoldersToSearch(CodeReaderOptions options) =>
        options.PackageFolders is { IsDefault: false } configured ? configured : GetDefaultFolders();

    /// <summary>Returns the global packages folder (<c>NUGET_PACKAGES</c> or <c>~/.nuget/packages</c>) if it exists.</summary>
    public static IReadOnlyList<string> GetDefaultFolders()
    {
        var path = Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } configuredPath
            ? configuredPath
            : Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        return Directory.Exists(path) ? [Path.GetFullPath(path)] : [];
    }

    /// <summary>Returns the package if a local folder has exactly the requested version; otherwise null.</summary>
    public LocalPackage? FindExactVersion(string id, VersionRange range) =>
        range.GetExactVersion() is { } exact
            ? _versions.GetOrAdd(id, FindInstalledVersions).FirstOrDefault(p => p.Version.Equals(exact))
            : null;

    /// <summary>Returns the assemblies for the nearest framework under <c>ref</c>, or else under <c>lib</c>.</summary>
    public ImmutableArray<string> GetCompileAssemblies(LocalPackage package, NuGetFramework framework) =>
        GetAssemblies(package.Folder, "ref", framework) ?? GetAssemblies(package.Folder, "lib", framework) ?? [];

    /// <summary>Returns the assemblies for the nearest framework under <c>lib</c>, or else under <c>ref</c>.</summary>
    public ImmutableArray<string> GetRuntimeAssemblies(string packageFolder, NuGetFramework framework) =>
        GetAssemblies(packageFolder, "lib", framework) ?? GetAssemblies(packageFolder, "ref", framework) ?? [];

    /// <summary>Returns the dependencies that the package's <c>.nuspec</c> file declares for the framework.</summary>
    public ImmutableArray<PackageDependency> GetDependencies(LocalPackage package, NuGetFramework framework) =>
        _dependencies.GetOrAdd((package.Folder, framework), key => ReadDependencies(package, key.Item2));

    /// <summary>Returns true if a package has a framework reference to ASP.NET Core, which flows to the projects that use it.</summary>
    public bool ReferencesAspNetCore(PackageFolder package, NuGetFramework framework) =>
        _aspNetCoreUsers.GetOrAdd((package.Path, framework), _ =>
            ReadGroup(package.Id, package.Path, "frameworkReferences", framework)
                .Any(reference => reference.GetAttributeValue("name") == FrameworkAssemblyLocator.AspNetCoreFrameworkName)
        );

    /// <summary>Returns the ID of the package that contains an assembly, or null if it is outside the package folders.</summary>
    public string? FindContainingPackageId(string assemblyPath)
    {
        foreach (var folder in Paths)
        {
            if (assemblyPath.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal))
            {
                return assemblyPath[(folder.Length + 1)..].Split(Path.DirectorySeparatorChar)[0];
            }
        }

        return null;
    }

    private ImmutableArray<string>? GetAssemblies(string packageFolder, string kind, NuGetFramework framework) =>
        _assemblies.GetOrAdd((Path.Join(packageFolder, kind), framework), key =>
            FindFrameworkFolder(key.Item1, key.Item2) is { } folder
                ? [.. Directory.EnumerateFiles(folder, "*.dll").Order(StringComparer.Ordinal)]
                : null
        );

    /// <summary>Returns the subfolder for the nearest framework, or the folder itself if it has none; null if none applies.</summary>
    private static string? FindFrameworkFolder(string parent, NuGetFramework framework)
    {
        if (!Directory.Exists(parent))
        {
            return null;
        }

        var folders = Directory
            .EnumerateDirectories(parent)
            .Select(f => (Path: f, Framework: TargetFrameworks.Parse(Path.GetFileName(f))))
            .Where(f => f.Framework is not null)
            .OrderBy(f => f.Path, StringComparer.Ordinal)
            .ToArray();
        var nearest = framework.FindNearestCompatible(folders.Select(f => f.Framework!));
        return folders.Length == 0 ? parent : folders.FirstOrDefault(f => f.Framework == nearest).Path;
    }

    private ImmutableArray<LocalPackage> FindInstalledVersions(string id)
    {
        // The ID comes from an untrusted project file, so it must not be usable for path traversal.
        if (id.AsSpan().IndexOfAny('/', '\\') >= 0 || id is "." or "..")
        {
            return [];
        }

        return
        [
            .. Paths
                .Select(p => Path.Join(p, id.ToLowerInvariant()))
                .Where(Directory.Exists)
                .SelectMany(Directory.EnumerateDirectories)
                .Select(f => (Folder: f, Version: PackageVersions.Parse(Path.GetFileName(f))))
                .Where(f => f.Version is not null)
                .Select(f => new LocalPackage(id, f.Version!, f.Folder))
                .OrderBy(p => p.Version),
        ];
    }

    private static ImmutableArray<PackageDependency> ReadDependencies(LocalPackage package, NuGetFramework framework) =>
        [
            .. ReadGroup(package.Id, package.Folder, "dependencies", framework)
                .Where(e => e.Name.LocalName == "dependency" && e.GetAttributeValue("id") is { Length: > 0 })
                .Select(e => new PackageDependency(
                    e.GetAttributeValue("id")!,
                    PackageVersions.ParseRange(e.GetAttributeValue("version"))
                )),
        ];

    /// <summary>Returns the items that a section of a <c>.nuspec</c> file lists for a framework.</summary>
    private static IEnumerable<XElement> ReadGroup(string id, string folder, string sectionName, NuGetFramework framework)
    {
        try
        {
            var nuspec = Path.Join(folder, Path.GetFileName(id).ToLowerInvariant() + ".nuspec");
            var section = SafeXml.Load(nuspec).Descendants().FirstOrDefault(e => e.Name.LocalName == sectionName);
            return section is null ? [] : SelectDependencyGroup(section, framework)?.Elements() ?? [];
        }
        catch (Exception e) when (e is XmlException or IOException or UnauthorizedAccessException)
        {
            // The assemblies of a package without a readable manifest are still usable, but its dependencies are unknown.
            return [];
        }
    }

    /// <summary>Returns the element that lists the dependencies for the framework, or null if no group applies.</summary>
    private static XElement? SelectDependencyGroup(XElement dependencies, NuGetFramework framework)
    {
        var groups = dependencies
            .Elements()
            .Where(e => e.Name.LocalName == "group")
            .Select(e => (Element: e, Framework: TargetFrameworks.Parse(e.GetAttributeValue("targetFramework"))))
            .ToArray();
        if (groups.Length == 0)
        {
            return dependencies;
        }

        var groupFrameworks = groups.Select(g => g.Framework).OfType<NuGetFramework>();
        if (framework.FindNearestCompatible(groupFrameworks) is { } nearest)
        {
            return groups.First(g => g.Framework == nearest).Element;
        }

        return groups.FirstOrDefault(g => g.Framework is null).Element;
    }
}
