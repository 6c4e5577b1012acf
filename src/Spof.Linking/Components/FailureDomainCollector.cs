namespace Spof.Linking;

/// <summary>Collects the failure domains from manifests, and nests hosts in zones and zones in regions as declared.</summary>
internal static class FailureDomainCollector
{
    public static void AddFailureDomains(TargetGraph graph)
    {
        foreach (var declared in graph.Declaration.Domains)
        {
            graph.AddDomain(new FailureDomain(declared.Id, declared.Kind, declared.Name, declared.ParentId, [declared.At]));
        }

        var regionOfZone = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var placement in graph.Declaration.Workloads.Select(w => w.Placement).Where(p => p.Regions.Length == 1))
        {
            foreach (var zone in placement.Zones)
            {
                regionOfZone.TryAdd(zone, placement.Regions[0]);
            }
        }

        foreach (var workload in graph.Declaration.Workloads)
        {
            var placement = workload.Placement;
            foreach (var region in placement.Regions)
            {
                AddDomain(graph, FailureDomainKind.Region, region, parent: null, placement);
            }

            foreach (var zone in placement.Zones)
            {
                var region = regionOfZone.TryGetValue(zone, out var name)
                    ? NodeId.FormatFailureDomain(FailureDomainKind.Region, name)
                    : null;
                AddDomain(graph, FailureDomainKind.Zone, zone, region, placement);
            }

            if (placement.Host is { } host)
            {
                var zone = placement.Zones is [var only] ? NodeId.FormatFailureDomain(FailureDomainKind.Zone, only) : null;
                AddDomain(graph, FailureDomainKind.Host, host, zone, placement);
            }
        }
    }

    private static void AddDomain(
        TargetGraph graph,
        FailureDomainKind kind,
        string name,
        string? parent,
        PlacementDeclaration placement
    ) =>
        graph.AddDomain(
            new FailureDomain(
                NodeId.FormatFailureDomain(kind, name),
                kind,
                name,
                parent,
                [.. placement.Restrictions.Where(l => l.Kind == kind).Select(l => l.At)]
            )
        );
}
