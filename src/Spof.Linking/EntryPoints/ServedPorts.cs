namespace Spof.Linking;

/// <summary>Ports of containers that a port of a name leads to.</summary>
internal sealed class ServedPorts(TargetDeclaration declaration)
{
    private readonly ILookup<string, NameDeclaration> _byId = declaration.Names.ToLookup(n => n.Id, StringComparer.Ordinal);

    /// <summary>Namespaces have services of the same name, which mostly map the same ports.</summary>
    private readonly Dictionary<string, PortMapping[]> _byName = declaration
        .Names.GroupBy(n => n.Name, StringComparer.OrdinalIgnoreCase)
        .ToDictionary(g => g.Key, g => g.SelectMany(n => n.Ports).Distinct().ToArray(), StringComparer.OrdinalIgnoreCase);

    /// <summary>Null when any port may be meant.</summary>
    public IReadOnlySet<int>? PortsOfExposure(ExposureDeclaration exposure)
    {
        if (exposure.Port is not { } port)
        {
            return null;
        }

        // A node port is another number than the service's: then every port of the service is behind it.
        var mappings = new[] { exposure.TargetId, exposure.Id }
            .Distinct()
            .SelectMany(id => _byId[id])
            .SelectMany(n => n.Ports)
            .ToArray();
        return (
            Behind(port, mappings) is { Length: > 0 } mapped ? mapped : [.. mappings.Select(Inside).DefaultIfEmpty(port)]
        ).ToHashSet();
    }

    /// <summary>Ports of what the route forwards to; null when any may be meant.</summary>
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
