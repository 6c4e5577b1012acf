namespace Spof.Linking;

/// <summary>
/// Models the endpoints that a proxy serves itself instead of forwarding, such as a gateway's own login route. If a dependency is
/// used only by those endpoints, they become a separate component, so that the forwarded routes do not fail with it.
/// </summary>
internal sealed class ProxyOwnEndpoints
{
    private const string IdSuffix = "#own endpoints";

    private readonly TargetGraph _graph;
    private readonly ILookup<string?, int> _ownPortsByProxy;
    private readonly HashSet<string> _proxiesWithEndpointsInCode;

    /// <summary>Splits the own endpoints of each proxy into a separate component where needed.</summary>
    /// <param name="graph">The graph of the deployment target, which is modified.</param>
    /// <param name="projects">The projects by id.</param>
    public ProxyOwnEndpoints(TargetGraph graph, IReadOnlyDictionary<string, CodeProject> projects)
    {
        _graph = graph;
        _ownPortsByProxy = graph.Declaration.DirectResponses.ToLookup(
            a => graph.FindComponent(a.WorkloadId)?.Id,
            a => a.Port,
            StringComparer.Ordinal
        );
        _proxiesWithEndpointsInCode = graph
            .Components.Where(c =>
                c.Projects.Any(p => projects.TryGetValue(p, out var project) && project.OwnEndpoint is not null)
            )
            .Select(c => c.Id)
            .ToHashSet(StringComparer.Ordinal);
        var proxies = graph
            .Declaration.Routes.Where(r => r.ProxyWorkloadId is not null)
            .Select(r => graph.FindComponent(r.ProxyWorkloadId!))
            .OfType<Component>()
            .DistinctBy(c => c.Id)
            .ToArray();
        foreach (var proxy in proxies)
        {
            SplitOffOwnEndpoints(proxy);
        }
    }

    /// <summary>Returns true if a proxy serves some requests itself on the given ports.</summary>
    /// <param name="proxyId">The id of the proxy.</param>
    /// <param name="ports">The container ports, or null for any port.</param>
    public bool HasOwnEndpoints(string proxyId, IReadOnlySet<int>? ports) =>
        _proxiesWithEndpointsInCode.Contains(proxyId) || _ownPortsByProxy[proxyId].Any(p => ports?.Contains(p) != false);

    /// <summary>
    /// Returns the id of the component for a workload's own endpoints, or the workload id if they are not separate.
    /// </summary>
    public string GetOwnEndpointsId(string workloadId) => _graph.FindComponent(workloadId + IdSuffix)?.Id ?? workloadId;

    /// <summary>
    /// Returns the component for the endpoints that a route's proxy implements in code, or null if there are none.
    /// </summary>
    public Component? FindOwnEndpointsOfRouteProxy(string routeId)
    {
        var proxyId = _graph.Declaration.Routes.FirstOrDefault(r => r.Id == routeId)?.ProxyWorkloadId;
        if (proxyId is null || _graph.FindComponent(proxyId) is not { } proxy || !_proxiesWithEndpointsInCode.Contains(proxy.Id))
        {
            return null;
        }

        return _graph.FindComponent(GetOwnEndpointsId(proxy.Id));
    }

    /// <summary>Returns the workload id for the id of an own-endpoints component. Returns any other id unchanged.</summary>
    public static string GetWorkloadId(string id) =>
        id.EndsWith(IdSuffix, StringComparison.Ordinal) ? id[..^IdSuffix.Length] : id;

    /// <summary>
    /// Returns true if the endpoints of the workload have a component of their own, which holds their dependencies.
    /// </summary>
    public static bool HasSeparateComponent(TargetGraph graph, string workloadId) =>
        graph.FindComponent(workloadId + IdSuffix) is not null;

    private void SplitOffOwnEndpoints(Component proxy)
    {
        if (!_graph.GetDependencies(proxy.Id).Any(IsOwnEndpointDependency))
        {
            return;
        }

        var id = proxy.Id + IdSuffix;
        var routeIds = _graph
            .Declaration.Routes.Where(r => r.ProxyWorkloadId is { } proxyId && _graph.FindComponent(proxyId)?.Id == proxy.Id)
            .Select(r => r.Id)
            .ToHashSet(StringComparer.Ordinal);
        var movedDependencies = _graph
            .GetDependencies(proxy.Id)
            .Where(IsOwnEndpointDependency)
            .Select(d => d with { From = id, Phase = UsagePhases.Request })
            .ToArray();
        var endpointsComponent = ComponentFactory.CreateVirtual(
            id,
            proxy.Name + " own endpoints",
            ComponentKind.Route,
            technology: null,
            [proxy.Evidence[^1]]
        );
        _graph.AddComponent(endpointsComponent with { ServedBy = proxy.Id });
        _graph.ReplaceDependencies(d =>
        {
            if (d.From == proxy.Id && IsOwnEndpointDependency(d))
            {
                return d.Phase == UsagePhases.Request ? null : d with { Phase = d.Phase & ~UsagePhases.Request };
            }

            // A caller that addresses the gateway by name may use any of its endpoints.
            var callsProxy = d.Targets.Contains(proxy.Id) && !routeIds.Contains(d.From);
            return callsProxy ? d with { Targets = d.Targets.Replace(proxy.Id, id) } : d;
        });
        _graph.AddDependency(
            new Dependency
            {
                From = id,
                Targets = [proxy.Id],
                Strength = DependencyStrength.Hard,
                Evidence = [proxy.Evidence[^1]],
            }
        );
        foreach (var dependency in movedDependencies)
        {
            _graph.AddDependency(dependency);
        }
    }

    private static bool IsOwnEndpointDependency(Dependency dependency) =>
        dependency.IsForOwnEndpointsOnly && (dependency.Phase & UsagePhases.Request) != 0;
}
