using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Finds the YARP gateways among the workloads: those whose image has the name of a project that holds routes in its settings,
/// without regard to case and punctuation.
/// </summary>
internal sealed class ProjectGateways
{
    private readonly ManifestReading _reading;
    private readonly YarpConfigParser? _parser;
    private readonly ILookup<string, string> _foldersByName;

    public ProjectGateways(IReadOnlyList<IProxyConfigParser> parsers, ManifestReading reading)
    {
        _reading = reading;
        _parser = parsers.OfType<YarpConfigParser>().FirstOrDefault();
        var withRoutes = reading
            .Files.Paths.Where(p =>
                RootedPath.FileName(p) == "appsettings.json"
                && reading.Files.Open(p) is { } file
                && _parser?.Claims(p, file.Text) == true
            )
            .Select(RootedPath.Folder)
            .ToHashSet(StringComparer.Ordinal);
        var named =
            from path in withRoutes.Count == 0 ? [] : reading.Files.Paths
            where path.EndsWith("proj", StringComparison.OrdinalIgnoreCase)
            let folder = RootedPath.Folder(path)
            where withRoutes.Contains(folder)
            from name in new[] { RootedPath.FileName(folder), Path.GetFileNameWithoutExtension(path) }
            select (Name: Normalise(name), Folder: folder);
        _foldersByName = named
            .Where(n => n.Name.Length > 0)
            .Distinct()
            .ToLookup(n => n.Name, n => n.Folder, StringComparer.Ordinal);
    }

    /// <summary>Null for what is no gateway; an image that names several projects means none.</summary>
    public ProxyRoutes? Read(ContainerView container) =>
        _foldersByName.Count > 0
        && _foldersByName[Normalise(container.ImageName)].ToList() is [var folder]
        && YarpProject.Read(folder, _parser!, container.Scope, container.WorkloadId, container.Variable, _reading) is { } found
            ? found with
            {
                Routes = [.. found.Routes.Select(ByImageName)],
            }
            : null;

    private static RouteDeclaration ByImageName(RouteDeclaration route) =>
        route with
        {
            At = route.At with { How = Certainty.Resolved },
        };

    private static string Normalise(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
