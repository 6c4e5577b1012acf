using Spof.Libraries;

namespace Spof.Linking;

/// <summary>Places a cloud service in the region that its client specifies.</summary>
internal static class RegionalServices
{
    /// <summary>The provider runs the service in several zones, so only the failure of the region takes it down.</summary>
    private const int InstanceCount = 3;

    /// <summary>Returns the edge for a client that specifies a region instead of an address.</summary>
    public static Dependency CreateEdge(TargetGraph graph, Component caller, CodeDependency client, string region)
    {
        var id = NodeId.FormatUndeclared(client.Name, region);
        if (graph.FindComponent(id) is null)
        {
            var service = ComponentFactory.CreateExternalHost(
                new(client.Name),
                ComponentKind.Workload,
                client.Name,
                null,
                client.Evidence[0]
            );
            graph.AddComponent(Place(graph, service with { Id = id }, region));
        }

        graph.CountEndpoint(resolved: true);
        return MissingAddressLinker.CreateClientEdge(caller.Id, client, id);
    }

    /// <summary>
    /// Places the host of an AWS service in the region that is part of its name, if the deployment has regions.
    /// </summary>
    public static void PlaceHost(TargetGraph graph, string id, CodeDependency client)
    {
        if (
            Server.FindByName(client.Technology)?.AwsEndpointPrefix is { } prefix
            && graph.FindComponent(id) is { IsExternal: true } host
            && host.Name.Split('.') is [var service, var region, "amazonaws", ..]
            && service == prefix
            && graph.Declaration.Workloads.Any(workload => !workload.Placement.Regions.IsEmpty)
        )
        {
            graph.ReplaceComponent(Place(graph, host, region));
        }
    }

    private static Component Place(TargetGraph graph, Component service, string region)
    {
        var domainId = NodeId.FormatFailureDomain(FailureDomainKind.Region, region);
        graph.AddDomain(new(domainId, FailureDomainKind.Region, region, ParentId: null, service.Evidence));
        return service with
        {
            Instances = Count.FromExact(InstanceCount),
            Replication = ReplicationStyle.None,
            Failover = Failover.ActiveActive,
            Cloud = new(service.Name) { IsManaged = true },
            Placements =
            [
                new()
                {
                    Kind = FailureDomainKind.Region,
                    Shares = [new(domainId, InstanceCount)],
                    Evidence = service.Evidence,
                },
            ],
            Unknowns = [],
        };
    }
}
