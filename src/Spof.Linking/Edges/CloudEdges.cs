namespace Spof.Linking;

/// <summary>What a program needs of the cloud around it, although no address says so.</summary>
internal static class CloudEdges
{
    /// <summary>The machines that it runs on, and a gateway for each call of a third party.</summary>
    public static void AddInfrastructureEdges(TargetGraph graph)
    {
        var pools = graph
            .Declaration.Workloads.SelectMany(w => w.Cloud?.NodePools ?? [], (cluster, pool) => (cluster.Id, pool))
            .ToLookup(p => p.Id, p => p.pool);
        foreach (var workload in graph.Declaration.Workloads)
        {
            var id = graph.Find(workload.Id)!.Id;
            if (!workload.RunsOn.IsEmpty)
            {
                var need = new Dependency
                {
                    From = id,
                    Targets = [.. workload.RunsOn.SelectMany(c => NodesOf(workload.Placement, c, pools[c]))],
                    Strength = Strength.Hard,
                    Evidence = [workload.At with { How = Certainty.Inferred }],
                };
                var doubt = new Unknown(
                    Unknown.Strength,
                    "the scanned files do not show which cluster it runs in",
                    workload.At.At
                );
                List<Dependency> needs = workload is { Cloud: null, RunsOn.Length: > 1 }
                    ?
                    [
                        .. workload.RunsOn.Select(c =>
                            need with
                            {
                                Targets = NodesOf(workload.Placement, c, pools[c]),
                                Strength = Strength.Unknown,
                                Unknowns = [doubt],
                            }
                        ),
                    ]
                    : [need];
                needs.ForEach(graph.AddDependency);
            }

            foreach (
                var call in workload.Egress.IsEmpty
                    ? []
                    : graph
                        .DependenciesOf(id)
                        .Where(d =>
                            d.Targets.All(t => graph.Find(t) is { Kind: ComponentKind.ThirdParty } or { IsInOwnDomain: true })
                        )
                        .ToList()
            )
            {
                graph.AddDependency(call with { Targets = workload.Egress, Needed = 1, Client = null, Weakness = null });
            }
        }
    }

    /// <summary>
    /// The store that a client means whose address is given outside of the files: of those of its product, the one that the settings or grants of the program name,
    /// else the one that is called like the client, else the only one. Null where that is not one.
    /// </summary>
    public static WorkloadDeclaration? StoreOf(TargetGraph graph, Component caller, CodeDependency client)
    {
        var (target, product) = (graph.Declaration, ComponentKinds.OfClient(client.Technology)?.Technology);
        var stores = target.Workloads.Where(w => w.Cloud is not null && w.Technology == product).ToList();
        if (stores.Count < 2 && target.Kind != TargetKind.Aspire)
        {
            return stores.FirstOrDefault();
        }

        var hosts = target
            .Workloads.Where(w => graph.Find(w.Id)!.Id == caller.Id)
            .SelectMany(w => w.Containers)
            .SelectMany(c => c.Environment)
            .SelectMany(s => s.Endpoints, (_, e) => e.Host)
            .ToHashSet();
        var told = target
            .Names.Where(n => hosts.Contains(n.Name))
            .SelectMany(n => n.WorkloadIds)
            .Concat(target.Traffic.Where(t => graph.Find(t.FromWorkloadId)?.Id == caller.Id).Select(t => t.ToWorkloadId));
        var name = NameLikeness.Stem(Spof.Text.ConfigurationKey.Leaf(client.Address.Key ?? client.Name));
        var named = stores.IntersectBy(told, s => s.Id).ToList();
        return named is [var only] ? only
            : target.Kind == TargetKind.Aspire ? null // An app host gives every address.
            : stores.FindAll(s => name.Length > 2 && NameLikeness.Normalise(s.Name).Contains(name, StringComparison.Ordinal))
                is [var alike]
                ? alike
            : Spof.Libraries.Server.Named(client.Technology)?.AmazonName is not null ? named.FirstOrDefault()
            : null;
    }

    /// <summary>The pools whose taints a pod tolerates and whose labels it asks for, else the cluster. A label that no pool declares, such as that of the system, is taken to be on all.</summary>
    private static ImmutableArray<string> NodesOf(PlacementDeclaration pod, string cluster, IEnumerable<NodePool> pools)
    {
        if (pod.Tolerations.IsEmpty)
        {
            return [cluster];
        }

        var asked = pod.NodeLabels.Where(labels => pools.Any(pool => pool.Labels.Intersect(labels).Any())).ToList();
        var fitting = pools
            .Prepend(new(cluster, [], []))
            .Where(pool => pool.Taints.All(IsTolerated) && asked.TrueForAll(labels => pool.Labels.Intersect(labels).Any()));
        return [.. fitting.Select(pool => pool.WorkloadId).Distinct().DefaultIfEmpty(cluster)];

        bool IsTolerated(Taint taint) =>
            pod.Tolerations.Any(own =>
                taint == new Taint(own.Key ?? taint.Key, own.Value ?? taint.Value, own.Effect ?? taint.Effect)
            );
    }
}
