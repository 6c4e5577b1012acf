namespace Spof.Linking;

/// <summary>
/// What proxies answer themselves beside what they forward. Where the code of a gateway needs something for such requests alone, they get a
/// component of their own, so that the routes do not stop with it.
/// </summary>
internal sealed class OwnEndpoints
{
    private const string Place = "#own endpoints";

    private readonly TargetGraph _graph;
    private readonly ILookup<string?, int> _ports;
    private readonly HashSet<string> _inCode;

    /// <param name="graph">The target; gateways in it are taken apart.</param>
    /// <param name="projects">Projects by id.</param>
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

    /// <param name="proxyId">The proxy.</param>
    /// <param name="ports">Ports of its container; null for any.</param>
    /// <returns>True when it answers some requests to them itself.</returns>
    public bool Answer(string proxyId, IReadOnlySet<int>? ports) =>
        _inCode.Contains(proxyId) || _ports[proxyId].Any(p => ports?.Contains(p) != false);

    /// <summary>The component that stops when what the workload answers itself does.</summary>
    public string IdOfOwnEndpoints(string workloadId) => _graph.Find(workloadId + Place)?.Id ?? workloadId;

    /// <summary>What the code behind a proxy's route answers beside it; null for nothing.</summary>
    public Component? Beside(string routeId) =>
        _graph.Declaration.Routes.FirstOrDefault(r => r.Id == routeId)?.ViaWorkloadId is { } via
        && _graph.Find(via) is { } proxy
        && _inCode.Contains(proxy.Id)
            ? _graph.Find(IdOfOwnEndpoints(proxy.Id))
            : null;

    /// <summary>The workload whose own endpoints the component is; else the component itself.</summary>
    public static string WorkloadOf(string id) => id.EndsWith(Place, StringComparison.Ordinal) ? id[..^Place.Length] : id;

    /// <summary>Returns true if the endpoints of the workload have a component of their own, which holds their dependencies.</summary>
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
            d.From == proxy.Id && IsMoved(d)
                ? d.Phase == Phase.Request
                    ? null
                    : d with
                    {
                        Phase = d.Phase & ~Phase.Request,
                    }
                // Who calls the gateway by its name may mean any of its endpoints.
                : d.Targets.Contains(proxy.Id) && !routes.Contains(d.From)
                    ? d with
                    {
                        Targets = d.Targets.Replace(proxy.Id, id),
                    }
                    : d
        );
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
