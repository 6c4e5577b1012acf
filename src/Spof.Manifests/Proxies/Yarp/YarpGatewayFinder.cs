using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Finds the workloads that are YARP gateways. A workload is one if its image is named after a project whose settings contain
/// routes, ignoring case and punctuation.
/// </summary>
internal sealed class YarpGatewayFinder
{
    private readonly ManifestScanContext _scanContext;
    private readonly YarpConfigParser? _parser;
    private readonly ILookup<string, string> _foldersByName;

    public YarpGatewayFinder(IReadOnlyList<IProxyConfigParser> parsers, ManifestScanContext scanContext)
    {
        _scanContext = scanContext;
        _parser = parsers.OfType<YarpConfigParser>().FirstOrDefault();
        var foldersWithRoutes = scanContext
            .Files.Paths.Where(p =>
                RepositoryPath.GetFileName(p) == "appsettings.json"
                && scanContext.Files.Open(p) is { } file
                && _parser?.CanParse(p, file.Text) == true
            )
            .Select(RepositoryPath.GetFolder)
            .ToHashSet(StringComparer.Ordinal);
        var projectNames =
            from path in foldersWithRoutes.Count == 0 ? [] : scanContext.Files.Paths
            where path.EndsWith("proj", StringComparison.OrdinalIgnoreCase)
            let folder = RepositoryPath.GetFolder(path)
            where foldersWithRoutes.Contains(folder)
            from name in new[] { RepositoryPath.GetFileName(folder), Path.GetFileNameWithoutExtension(path) }
            select (Name: NormalizeName(name), Folder: folder);
        _foldersByName = projectNames
            .Where(n => n.Name.Length > 0)
            .Distinct()
            .ToLookup(n => n.Name, n => n.Folder, StringComparer.Ordinal);
    }

    /// <summary>Returns the routes of a gateway container, or null unless its image name matches exactly one project.</summary>
    public ProxyRoutes? ReadRoutes(ContainerView container)
    {
        if (_foldersByName.Count == 0 || _foldersByName[NormalizeName(container.ImageName)].ToList() is not [var folder])
        {
            return null;
        }

        return YarpProjectReader.Read(
            folder,
            _parser!,
            container.Scope,
            container.WorkloadId,
            container.FindVariable,
            _scanContext
        );
    }

    private static string NormalizeName(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
