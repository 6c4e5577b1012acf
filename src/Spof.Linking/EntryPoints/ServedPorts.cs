namespace Spof.Linking;

/// <summary>Maps the ports of a service name to container ports.</summary>
internal sealed class ServedPorts(TargetDeclaration declaration)
{
    private readonly ILookup<string, NameDeclaration> _byId = declaration.Names.ToLookup(n => n.Id, StringComparer.Ordinal);

    /// <summary>
    /// The port mappings by service name. Services of the same name in different namespaces usually share them.
    /// </summary>
    private readonly Dictionary<string, PortMapping[]> _byName = declaration
        .Names.GroupBy(n => n.Name, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(g => g.Key, g => g.SelectMany(n => n.Ports).Distinct().ToArray(), StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the container ports behind an exposure, or null if it can be any port.</summary>
    public IReadOnlySet<int>? PortsOfExposure(ExposureDeclaration exposure)
    {
        if (exposure.Port is not { } port)
        {
            return null;
        }

        // A node port differs from the service's ports. If no mapping matches, use every port of the service.
        var mappings = new[] { exposure.TargetId, exposure.Id }
            .Distinct()
            .SelectMany(id => _byId[id])
            .SelectMany(n => n.Ports)
            .ToArray();
        return (
            Behind(port, mappings) is { Length: > 0 } mapped ? mapped : [.. mappings.Select(Inside).DefaultIfEmpty(port)]
        ).ToHashSet();
    }

    /// <summary>Returns the container ports that a route forwards to, or null if it can be any port.</summary>
    public IReadOnlySet<int>? PortsOfRoute(RouteDeclaration route) =>
        route.Backends.Any(b => b.Address.Port is null)
            ? null
            : route
                .Backends.SelectMany(b =>
                    Behind(b.Address.Port!.Value, _byName.GetValueOrDefault(b.Address.Host.Split('.')[0], []))
                        .DefaultIfEmpty(b.Address.Port.Value)
                )
                .ToHashSet();

    private static int[] Behind(int port, IEnumerable<PortMapping> mappings) =>
        [.. mappings.Where(m => m.Port == port).Select(Inside)];

    private static int Inside(PortMapping mapping) => mapping.TargetPort ?? mapping.Port;
}
