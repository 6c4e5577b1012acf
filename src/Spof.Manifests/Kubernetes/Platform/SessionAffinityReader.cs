namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the workloads whose Ingress or load balancer sends the requests of one client to different pods.</summary>
internal sealed class SessionAffinityReader
{
    /// <summary>The words in the annotations with which controllers enable affinity, or refer to settings that may do so.</summary>
    private static readonly string[] AffinityWords =
    [
        "affinity",
        "sticky",
        "stickiness",
        "hash-by",
        "cookie-persistence",
        "load-balance:",
        "lb-method",
        "backend-config",
        "service-upstream",
    ];

    private readonly KubernetesObjectSet _objects;
    private readonly ILookup<string, KubernetesObject> _servicesByWorkloadId;
    private readonly ILookup<(string Scope, string Name), RouteDeclaration> _routesByService;
    private readonly bool _hasMeshAffinity;

    public SessionAffinityReader(
        KubernetesObjectSet objects,
        IEnumerable<HostNameDeclaration> names,
        IEnumerable<RouteDeclaration> routes
    )
    {
        _objects = objects;
        var services =
            from name in names
            let service = objects.Find("Service", name.Scope, name.Name)
            where service is not null
            from id in name.WorkloadIds
            select (Id: id, Service: service);
        _servicesByWorkloadId = services.ToLookup(pair => pair.Id, pair => pair.Service, StringComparer.Ordinal);
        _routesByService = routes
            .SelectMany(route => route.Backends, (route, backend) => (Route: route, Key: (backend.Scope, backend.Address.Host)))
            .ToLookup(pair => pair.Key, pair => pair.Route);
        _hasMeshAffinity = objects
            .GetByKind("DestinationRule")
            .Any(rule => rule.Spec?.Find("trafficPolicy", "loadBalancer", "consistentHash") is not null);
    }

    /// <summary>Records the load balancer of a workload if no path to the workload can have affinity.</summary>
    public WorkloadDeclaration AddBalancer(WorkloadDeclaration workload)
    {
        var balancers = _servicesByWorkloadId[workload.Id].SelectMany(FindBalancers).ToList();
        return _hasMeshAffinity || balancers.Count == 0 || balancers.Exists(balancer => balancer.MayHaveAffinity)
            ? workload
            : workload with
            {
                BalancerWithoutAffinity = balancers[0].At,
            };
    }

    private IEnumerable<(Evidence At, bool MayHaveAffinity)> FindBalancers(KubernetesObject service)
    {
        var hasClientIpAffinity = service.Spec?["sessionAffinity"]?.Text == "ClientIP";
        foreach (var route in _routesByService[(service.Namespace, service.Name)])
        {
            // The affinity of other kinds of routes is not read.
            if (_objects.FindById(ChildId.ParseOutermost(route.Id).Parent) is not { Kind: "Ingress" } ingress)
            {
                yield return (route.At, true);
                continue;
            }

            // ingress-nginx connects to the pods directly, so the affinity of the Service has no effect.
            var usesServiceAffinity = hasClientIpAffinity && route.IngressClass != "nginx";
            yield return (
                route.At,
                usesServiceAffinity || MayHaveAffinityAnnotation(ingress) || MayHaveAffinityAnnotation(service)
            );
        }

        if (service.Spec?["type"]?.Text == "LoadBalancer")
        {
            yield return (service.ToEvidence(), hasClientIpAffinity || MayHaveAffinityAnnotation(service));
        }
    }

    /// <summary>The annotations of an object that is inferred from a missing chart are unknown.</summary>
    private static bool MayHaveAffinityAnnotation(KubernetesObject owner) =>
        owner.Basis == PremiseBasis.Guessed
        || (owner.Node.Find("metadata", "annotations")?.Entries ?? [])
            .Select(annotation => $"{annotation.Key}: {annotation.Value.Text}")
            .Any(text => AffinityWords.Any(word => text.Contains(word, StringComparison.OrdinalIgnoreCase)));
}
