namespace Spof.Linking;

/// <summary>Maps the ports of a service name to container ports.</summary>
internal sealed class ContainerPortResolver(TargetDeclaration declaration)
{
    private readonly ILookup<string, HostNameDeclaration> _namesById = declaration.Names.ToLookup(
        n => n.Id,
        StringComparer.Ordinal
    );

    /// <summary>
    /// The port mappings by service name. Services of the same name in different namespaces usually share them.
    /// </summary>
    private readonly Dictionary<string, PortMapping[]> _portMappingsByName = declaration
        .Names.GroupBy(n => n.Name, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(g => g.Key, g => g.SelectMany(n => n.Ports).Distinct().ToArray(), StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the container ports behind an exposure, or null if it can be any port.</summary>
    public IReadOnlySet<int>? GetExposurePorts(ExposureDeclaration exposure)
    {
        if (exposure.Port is not { } port)
        {
            return null;
        }

        // A node port differs from the service's ports. If no mapping matches, use every port of the service.
        var mappings = new[] { exposure.TargetId, exposure.Id }
            .Distinct()
            .SelectMany(id => _namesById[id])
            .SelectMany(n => n.Ports)
            .ToArray();
        var mappedPorts = MapToContainerPorts(port, mappings);
        return mappedPorts.Length > 0
            ? mappedPorts.ToHashSet()
            : mappings.Select(GetContainerPort).DefaultIfEmpty(port).ToHashSet();
    }

    /// <summary>Returns the container ports that a route forwards to, or null if it can be any port.</summary>
    public IReadOnlySet<int>? GetBackendPorts(RouteDeclaration route) =>
        route.Backends.Any(b => b.Address.Port is null)
            ? null
            : route.Backends.SelectMany(b => GetContainerPorts(b.Address.Host, b.Address.Port!.Value)).ToHashSet();

    /// <summary>Returns the container ports behind a service's port, or that port itself if it has no mapping.</summary>
    private IEnumerable<int> GetContainerPorts(string host, int port)
    {
        var serviceName = host.Split('.')[0];
        return MapToContainerPorts(port, _portMappingsByName.GetValueOrDefault(serviceName, [])).DefaultIfEmpty(port);
    }

    private static int[] MapToContainerPorts(int port, IEnumerable<PortMapping> mappings) =>
        [.. mappings.Where(m => m.Port == port).Select(GetContainerPort)];

    private static int GetContainerPort(PortMapping mapping) => mapping.TargetPort ?? mapping.Port;
}
