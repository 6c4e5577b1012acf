using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Finds the workloads that are YARP gateways. A workload is one if its image is named after a project whose settings contain
/// routes, ignoring case and punctuation.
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

    /// <summary>Returns the routes of a gateway container, or null unless its image name matches exactly one project.</summary>
    public ProxyRoutes? Read(ContainerView container)
    {
        if (_foldersByName.Count == 0 || _foldersByName[Normalise(container.ImageName)].ToList() is not [var folder])
        {
            return null;
        }

        var routes = YarpProject.Read(folder, _parser!, container.Scope, container.WorkloadId, container.Variable, _reading);
        return routes is null ? null : routes with { Routes = [.. routes.Routes.Select(ByImageName)] };
    }

    private static RouteDeclaration ByImageName(RouteDeclaration route) =>
        route with
        {
            At = route.At with { How = Certainty.Resolved },
        };

    private static string Normalise(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();
}
