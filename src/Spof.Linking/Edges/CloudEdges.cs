namespace Spof.Linking;

/// <summary>Finds dependencies on cloud infrastructure that no address declares.</summary>
internal static class CloudEdges
{
    /// <summary>Adds edges from each workload to the nodes that it runs on and to the egress gateways that it uses.</summary>
    public static void AddInfrastructureEdges(TargetGraph graph)
    {
        var pools = graph
            .Declaration.Workloads.SelectMany(w => w.Cloud?.NodePools ?? [], (cluster, pool) => (cluster.Id, pool))
            .ToLookup(p => p.Id, p => p.pool);
        foreach (var workload in graph.Declaration.Workloads)
        {
            var id = graph.FindComponent(workload.Id)!.Id;
            if (!workload.MachineGroupIds.IsEmpty)
            {
                AddNodeEdges(graph, workload, id, pools);
            }

            if (!workload.EgressGatewayIds.IsEmpty)
            {
                AddEgressEdges(graph, workload, id);
            }
        }
    }

    private static void AddNodeEdges(TargetGraph graph, WorkloadDeclaration workload, string id, ILookup<string, NodePool> pools)
    {
        var dependency = new Dependency
        {
            From = id,
            Targets = [.. workload.MachineGroupIds.SelectMany(c => GetEligibleNodePoolIds(workload.Placement, c, pools[c]))],
            Strength = DependencyStrength.Hard,
            Evidence = [workload.At.MarkAsGuess()],
        };
        if (workload is not { Cloud: null, MachineGroupIds.Length: > 1 })
        {
            graph.AddDependency(dependency);
            return;
        }

        var unknown = new UnknownFact(
            UnknownFact.StrengthSubject,
            "the scanned files do not show which cluster it runs in",
            workload.At.At
        );
        foreach (var cluster in workload.MachineGroupIds)
        {
            var nodePoolIds = GetEligibleNodePoolIds(workload.Placement, cluster, pools[cluster]);
            graph.AddDependency(
                dependency with
                {
                    Targets = nodePoolIds,
                    Strength = DependencyStrength.Unknown,
                    Unknowns = [unknown],
                }
            );
        }
    }

    private static void AddEgressEdges(TargetGraph graph, WorkloadDeclaration workload, string id)
    {
        var outboundCalls = graph
            .GetDependencies(id)
            .Where(d =>
                d.Targets.All(t => graph.FindComponent(t) is { Kind: ComponentKind.ThirdParty } or { IsInOwnDomain: true })
            )
            .ToList();
        foreach (var call in outboundCalls)
        {
            graph.AddDependency(call with { Targets = workload.EgressGatewayIds, Needed = 1, Client = null, Weakness = null });
        }
    }

    /// <summary>
    /// Infers the cloud store that a client uses when its address is set outside the scanned files. Among the stores of the
    /// client's product, picks the only one, the one that the program's settings or permissions reference, or the one with a
    /// similar name. Returns null if the choice is ambiguous.
    /// </summary>
    public static WorkloadDeclaration? InferClientStore(TargetGraph graph, Component caller, CodeDependency client)
    {
        var target = graph.Declaration;
        var product = ComponentClassifier.ClassifyByClientLibrary(client.Technology)?.Technology;
        var stores = target.Workloads.Where(w => w.Cloud is not null && w.Technology == product).ToList();
        if (stores.Count < 2 && !target.Kind.SuppliesAllAddresses)
        {
            return stores.FirstOrDefault();
        }

        var hosts = target
            .Workloads.Where(w => graph.FindComponent(w.Id)!.Id == caller.Id)
            .SelectMany(w => w.Containers)
            .SelectMany(c => c.Environment)
            .SelectMany(s => s.Endpoints, (_, e) => e.Host)
            .ToHashSet();
        var idsInSettings = target.Names.Where(n => hosts.Contains(n.Name)).SelectMany(n => n.WorkloadIds);
        var idsInPermissions = target
            .AllowedTraffic.Where(t => graph.FindComponent(t.FromWorkloadId)?.Id == caller.Id)
            .Select(t => t.ToWorkloadId);
        var referencedIds = idsInSettings.Concat(idsInPermissions);
        var name = NameNormalizer.TrimConnectionSuffixes(
            Spof.Shared.ConfigurationKey.GetLeafName(client.Address.Key ?? client.Name)
        );
        var referencedStores = stores.IntersectBy(referencedIds, s => s.Id).ToList();
        if (referencedStores is [var only])
        {
            return only;
        }

        if (target.Kind.SuppliesAllAddresses)
        {
            return null; // An AppHost declares every address, so there is nothing to guess.
        }

        var similarStores = stores.FindAll(s =>
            name.Length > 2 && NameNormalizer.Normalize(s.Name).Contains(name, StringComparison.Ordinal)
        );
        if (similarStores is [var similar])
        {
            return similar;
        }

        return Spof.Libraries.Server.FindByName(client.Technology)?.AwsEndpointPrefix is not null
            ? referencedStores.FirstOrDefault()
            : null;
    }

    /// <summary>
    /// Returns the ids of the node pools that match a pod's tolerations and node labels, or the cluster id if none does. A label
    /// that no pool declares, such as a system label, is assumed to be on every pool.
    /// </summary>
    private static ImmutableArray<string> GetEligibleNodePoolIds(
        PlacementDeclaration pod,
        string cluster,
        IEnumerable<NodePool> pools
    )
    {
        if (pod.Tolerations.IsEmpty)
        {
            return [cluster];
        }

        var requiredLabels = pod.NodeLabels.Where(labels => pools.Any(pool => pool.Labels.Intersect(labels).Any())).ToList();
        var eligiblePools = pools
            .Prepend(new(cluster, [], []))
            .Where(pool =>
                pool.Taints.All(IsTolerated) && requiredLabels.TrueForAll(labels => pool.Labels.Intersect(labels).Any())
            );
        return [.. eligiblePools.Select(pool => pool.WorkloadId).Distinct().DefaultIfEmpty(cluster)];

        bool IsTolerated(Taint taint) =>
            pod.Tolerations.Any(toleration =>
                taint
                == new Taint(toleration.Key ?? taint.Key, toleration.Value ?? taint.Value, toleration.Effect ?? taint.Effect)
            );
    }
}
