namespace Spof.Linking;

/// <summary>
/// Follows a route through the proxies behind it. A proxy does not depend on its backends, so a request that passes several
/// proxies is modeled as a chain of routes.
/// </summary>
internal sealed class ProxyChains(TargetGraph graph, OwnEndpoints own)
{
    /// <summary>The maximum number of proxies to follow one request through.</summary>
    private const int MostProxies = 4;

    private readonly ILookup<string?, RouteDeclaration> _routesVia = graph
        .Declaration.Routes.Where(r => r.ViaWorkloadId is not null)
        .ToLookup(r => graph.Find(r.ViaWorkloadId!)?.Id, StringComparer.Ordinal);

    private readonly Dictionary<string, RouteDeclaration> _routes = graph
        .Declaration.Routes.DistinctBy(r => r.Id)
        .ToDictionary(r => r.Id, StringComparer.Ordinal);
    private readonly ILookup<string, RouteDeclaration> _routesOf = graph.Declaration.Routes.ToLookup(
        r => ObjectOf(r.Id),
        StringComparer.Ordinal
    );
    private readonly ServedPorts _ports = new(graph.Declaration);

    /// <summary>Pairs a set of requests with the id of the component or route chain that handles them.</summary>
    private sealed record Way(ProxiedRequest Request, string Id)
    {
        public (string?, string?) Place => (Request.Host, Request.AskedPath);
    }

    /// <summary>
    /// Returns the components that serve an exposed route, name or workload: the target itself, or one route for each path that
    /// the proxies behind it distinguish.
    /// </summary>
    public IEnumerable<Component> From(ExposureDeclaration exposure, Component target)
    {
        var ways = _routes.TryGetValue(target.Id, out var route)
            ? Behind(
                target,
                route,
                _ports.PortsOfRoute(route),
                ProxiedRequest.Any.Into(route, _routesOf[ObjectOf(route.Id)])!,
                []
            )
            : At(target.Id, _ports.PortsOfExposure(exposure), ProxiedRequest.Any, []);
        return ways.Select(w => graph.Find(w.Id)!);
    }

    /// <summary>Returns true for an ingress controller, whose routes are themselves public.</summary>
    public bool HasPublicRoutes(Component proxy) => _routesVia[proxy.Id].Any(r => r.IsPublic);

    /// <summary>Returns the handlers behind a route or shared name. Adds a route component for each longer chain.</summary>
    private IReadOnlyList<Way> Behind(
        Component junction,
        RouteDeclaration? route,
        IReadOnlySet<int>? ports,
        ProxiedRequest request,
        ImmutableHashSet<string> passed
    )
    {
        var proxy = route?.ViaWorkloadId is { } via ? graph.Find(via)?.Id : null;
        var sent = route is null ? request : request.SentBy(route);
        var needs = graph.DependenciesOf(junction.Id).Where(d => d.Targets is not [var only] || only != proxy).ToArray();
        var ways = needs
            .SelectMany(d => d.Targets)
            .Distinct()
            .ToDictionary(t => t, t => At(t, ports, sent, passed), StringComparer.Ordinal);
        var further = ways.SelectMany(w => w.Value.Where(v => v.Id != w.Key)).DistinctBy(w => w.Place).ToArray();
        var found = further.Select(w => new Way(w.Request, Add(junction, w))).ToList();
        if (ways.Any(w => w.Value.Any(v => v.Id == w.Key)) || found.Count == 0)
        {
            found.Insert(0, new Way(request, junction.Id));
        }

        return found;

        string Add(Component outer, Way way)
        {
            var chain = ComponentFactory.Virtual(
                IdOf(outer, way.Request),
                NameOf(outer, way.Request),
                ComponentKind.Route,
                null,
                outer.Evidence
            );
            graph.AddComponent(chain with { ServedBy = outer.ServedBy });
            foreach (var need in graph.DependenciesOf(outer.Id))
            {
                ImmutableArray<string> targets = needs.Contains(need)
                    ? [.. need.Targets.Select(t => Next(t, way)).OfType<string>().Distinct()]
                    : need.Targets;
                if (targets.Length > 0)
                {
                    graph.AddDependency(
                        need with
                        {
                            From = chain.Id,
                            Targets = targets,
                            Needed = Math.Min(need.Needed, targets.Length),
                        }
                    );
                }
            }

            return chain.Id;
        }

        // If several backends exist, one that lacks the path handles none of these requests.
        string? Next(string target, Way way) =>
            (ways[target].FirstOrDefault(w => w.Place == way.Place) ?? ways[target].FirstOrDefault(w => w.Id == target))?.Id;
    }

    /// <summary>Returns the handlers of the requests that arrive at a component.</summary>
    private IReadOnlyList<Way> At(string id, IReadOnlySet<int>? ports, ProxiedRequest request, ImmutableHashSet<string> passed)
    {
        var proxy = OwnEndpoints.WorkloadOf(id);
        var itself = new Way(request, own.IdOfOwnEndpoints(proxy));
        if (passed.Contains(proxy) || passed.Count(_routesVia.Contains) == MostProxies)
        {
            return [itself];
        }

        if (graph.Find(proxy) is { Kind: ComponentKind.Route } name)
        {
            return Behind(name, null, ports, request, passed.Add(proxy));
        }

        var routes = _routesVia[proxy]
            .Where(r => graph.Find(r.Id) is not null && (r.ListenPort is not { } port || ports?.Contains(port) != false))
            .ToArray();
        var ways = request
            .Through(routes)
            .SelectMany(r => Behind(graph.Find(r.Route.Id)!, r.Route, _ports.PortsOfRoute(r.Route), r.Request, passed.Add(proxy)))
            .ToList();
        if (ways.Count == 0)
        {
            return [itself];
        }

        var servesSomeItself =
            own.Answer(proxy, ports) && !request.IsTakenBy(routes) && ways.TrueForAll(w => w.Place != itself.Place);
        return servesSomeItself ? [itself, .. ways] : ways;
    }

    private string IdOf(Component outer, ProxiedRequest request)
    {
        var host =
            _routes.GetValueOrDefault(outer.Id) is { Host: { } routeHost }
            && !outer.Id.Contains('#' + routeHost, StringComparison.Ordinal)
                ? null
                : request.Host;
        var id = $"{ObjectOf(outer.Id)}#{host}{request.AskedPath}";
        var unique = id;
        for (var number = 2; graph.Find(unique) is not null; number++)
        {
            unique = $"{id}~{number}";
        }

        return unique;
    }

    private string NameOf(Component outer, ProxiedRequest request) =>
        _routes.TryGetValue(outer.Id, out var route)
            ? RouteEdges.NameOf(graph, route with { Host = request.Host, Path = request.AskedPath })
            : $"{outer.Name} {request.Host}{request.AskedPath}";

    /// <summary>Returns the id of the Ingress, proxy or other object that a route belongs to.</summary>
    private static string ObjectOf(string routeId) =>
        routeId.IndexOf('#', StringComparison.Ordinal) is >= 0 and var hash ? routeId[..hash] : routeId;
}
