namespace Spof.Linking;

/// <summary>
/// Models the endpoints that a proxy serves itself. If only those endpoints have a dependency, they become a separate component,
/// so that the forwarded routes do not fail with it.
/// </summary>
internal sealed class OwnEndpoints
{
    private const string Place = "#own endpoints";

    private readonly TargetGraph _graph;
    private readonly ILookup<string?, int> _ports;
    private readonly HashSet<string> _inCode;

    /// <summary>Splits the own endpoints of each proxy into a separate component where needed.</summary>
    /// <param name="graph">The graph of the deployment target, which is modified.</param>
    /// <param name="projects">The projects by id.</param>
    public OwnEndpoints(TargetGraph graph, IReadOnlyDictionary<string, CodeProject> projects)
    {
        _graph = graph;
        _ports = graph.Declaration.OwnAnswers.ToLookup(a => graph.Find(a.WorkloadId)?.Id, a => a.Port, StringComparer.Ordinal);
        _inCode = graph
            .Components.Where(c =>
                c.Projects.Any(p => projects.TryGetValue(p, out var project) && project.OwnEndpoint is not null)
            )
            .Select(c => c.Id)
            .ToHashSet(StringComparer.Ordinal);
        foreach (
            var proxy in graph
                .Declaration.Routes.Where(r => r.ViaWorkloadId is not null)
                .Select(r => graph.Find(r.ViaWorkloadId!))
                .OfType<Component>()
                .DistinctBy(c => c.Id)
                .ToArray()
        )
        {
            TakeApart(proxy);
        }
    }

    /// <summary>Returns true if a proxy serves some requests itself on the given ports.</summary>
    /// <param name="proxyId">The id of the proxy.</param>
    /// <param name="ports">The container ports, or null for any port.</param>
    public bool Answer(string proxyId, IReadOnlySet<int>? ports) =>
        _inCode.Contains(proxyId) || _ports[proxyId].Any(p => ports?.Contains(p) != false);

    /// <summary>
    /// Returns the id of the component for a workload's own endpoints, or the workload id if they are not separate.
    /// </summary>
    public string IdOfOwnEndpoints(string workloadId) => _graph.Find(workloadId + Place)?.Id ?? workloadId;

    /// <summary>
    /// Returns the component for the endpoints that a route's proxy implements in code, or null if there are none.
    /// </summary>
    public Component? Beside(string routeId)
    {
        var proxyId = _graph.Declaration.Routes.FirstOrDefault(r => r.Id == routeId)?.ViaWorkloadId;
        if (proxyId is null || _graph.Find(proxyId) is not { } proxy || !_inCode.Contains(proxy.Id))
        {
            return null;
        }

        return _graph.Find(IdOfOwnEndpoints(proxy.Id));
    }

    /// <summary>Returns the workload id for the id of an own-endpoints component. Returns any other id unchanged.</summary>
    public static string WorkloadOf(string id) => id.EndsWith(Place, StringComparison.Ordinal) ? id[..^Place.Length] : id;

    /// <summary>
    /// Returns true if the endpoints of the workload have a component of their own, which holds their dependencies.
    /// </summary>
    public static bool AreSeparate(TargetGraph graph, string workloadId) => graph.Find(workloadId + Place) is not null;

    private void TakeApart(Component proxy)
    {
        if (!_graph.DependenciesOf(proxy.Id).Any(IsMoved))
        {
            return;
        }

        var id = proxy.Id + Place;
        var routes = _graph
            .Declaration.Routes.Where(r => r.ViaWorkloadId is { } via && _graph.Find(via)?.Id == proxy.Id)
            .Select(r => r.Id)
            .ToHashSet(StringComparer.Ordinal);
        var moved = _graph
            .DependenciesOf(proxy.Id)
            .Where(IsMoved)
            .Select(d => d with { From = id, Phase = Phase.Request })
            .ToArray();
        _graph.AddComponent(
            ComponentFactory.Virtual(id, proxy.Name + " own endpoints", ComponentKind.Route, null, [proxy.Evidence[^1]]) with
            {
                ServedBy = proxy.Id,
            }
        );
        _graph.ReplaceDependencies(d =>
        {
            if (d.From == proxy.Id && IsMoved(d))
            {
                return d.Phase == Phase.Request ? null : d with { Phase = d.Phase & ~Phase.Request };
            }

            // A caller that addresses the gateway by name may use any of its endpoints.
            var callsProxy = d.Targets.Contains(proxy.Id) && !routes.Contains(d.From);
            return callsProxy ? d with { Targets = d.Targets.Replace(proxy.Id, id) } : d;
        });
        _graph.AddDependency(
            new Dependency
            {
                From = id,
                Targets = [proxy.Id],
                Strength = Strength.Hard,
                Evidence = [proxy.Evidence[^1]],
            }
        );
        foreach (var dependency in moved)
        {
            _graph.AddDependency(dependency);
        }
    }

    private static bool IsMoved(Dependency dependency) => dependency.IsOfOwnEndpoints && (dependency.Phase & Phase.Request) != 0;
}
