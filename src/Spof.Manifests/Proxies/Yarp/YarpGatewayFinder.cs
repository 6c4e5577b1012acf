using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Finds the workloads that run a project whose settings contain YARP routes. The project is the one that the command starts,
/// or else one that the image is built from, or else the one that it is named after, ignoring case and punctuation.
/// </summary>
internal sealed class YarpGatewayFinder
{
    private readonly ManifestScanContext _scanContext;
    private readonly YarpConfigParser? _parser;
    private readonly ILookup<string, string> _foldersByName;

    /// <summary>All project files, or none if the repository has no gateway.</summary>
    private readonly string[] _projectFiles;

    public YarpGatewayFinder(IReadOnlyList<IProxyConfigParser> parsers, ManifestScanContext scanContext)
    {
        _scanContext = scanContext;
        _parser = parsers.OfType<YarpConfigParser>().FirstOrDefault();
        var foldersWithRoutes = scanContext
            .Files.Paths.Where(p =>
                p.EndsWith(".json", StringComparison.Ordinal)
                && RepositoryPath.GetFileName(p).StartsWith("appsettings.", StringComparison.Ordinal)
                && scanContext.Files.Open(p) is { } file
                && _parser?.CanParse(p, file.Text) == true
            )
            .Select(RepositoryPath.GetFolder)
            .ToHashSet(StringComparer.Ordinal);
        _projectFiles =
            foldersWithRoutes.Count == 0
                ? []
                : [.. scanContext.Files.Paths.Where(path => path.EndsWith("proj", StringComparison.OrdinalIgnoreCase))];
        var projectNames =
            from path in _projectFiles
            let folder = RepositoryPath.GetFolder(path)
            where foldersWithRoutes.Contains(folder)
            from name in new[] { RepositoryPath.GetFileName(folder), Path.GetFileNameWithoutExtension(path) }
            select (Name: NormalizeName(name), Folder: folder);
        _foldersByName = projectNames
            .Where(n => n.Name.Length > 0)
            .Distinct()
            .ToLookup(n => n.Name, n => n.Folder, StringComparer.Ordinal);
    }

    /// <summary>Returns the routes of a container, or null if it is not known to be a gateway.</summary>
    /// <param name="container">The container.</param>
    /// <param name="build">The build that its manifest declares; null if it only names an image.</param>
    public ProxyRoutes? ReadRoutes(ContainerView container, BuildDeclaration? build = null)
    {
        var started = _projectFiles.Where(path => container.HasCommandWord(Path.GetFileNameWithoutExtension(path) + ".dll"));
        if (started.ToList() is [var project])
        {
            return ReadFolder(container, RepositoryPath.GetFolder(project));
        }

        return build is null ? ReadImage(container) : ReadBuild(container, build);
    }

    private ProxyRoutes? ReadImage(ContainerView container)
    {
        if (_foldersByName.Count == 0)
        {
            return null;
        }

        if (_scanContext.ProxyImages.FindBuild(container.Image) is { } build && ReadBuild(container, build) is { } routes)
        {
            return routes;
        }

        return _foldersByName[NormalizeName(container.ImageName)].ToList() is [var folder] ? ReadFolder(container, folder) : null;
    }

    /// <summary>Returns the routes of the project that a build puts into a container, or null if it is not a gateway.</summary>
    private ProxyRoutes? ReadBuild(ContainerView container, BuildDeclaration build) =>
        build
            .ProjectFiles.Append(build.Dockerfile)
            .Select(RepositoryPath.GetFolder)
            .Distinct(StringComparer.Ordinal)
            .Select(folder => ReadFolder(container, folder))
            .FirstOrDefault(routes => routes is not null);

    private ProxyRoutes? ReadFolder(ContainerView container, string folder) =>
        _parser is null
            ? null
            : YarpProjectReader.Read(
                folder,
                _parser,
                container.Scope,
                container.WorkloadId,
                container.FindVariable,
                _scanContext
            );

    private static string NormalizeName(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
