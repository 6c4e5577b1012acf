namespace Spof.Linking;

/// <summary>Makes the callers of an internal proxy depend on the backends that it forwards to.</summary>
internal static class ProxiedCalls
{
    /// <summary>
    /// Adds the dependencies behind each called proxy. A call requires the route that its path selects, or the only backend of
    /// the proxy. Any other call may need each route.
    /// </summary>
    public static void AddProxiedCalls(TargetGraph graph)
    {
        var routesVia = RoutesByProxy(graph);
        var declared = graph
            .Declaration.Routes.Where(r => r is { ViaWorkloadId: not null, IsPublic: false })
            .ToLookup(r => graph.Find(r.ViaWorkloadId!)?.Id);
        var calls = graph.Dependencies.Where(d =>
            d is { Strength: not Strength.Soft, Targets: [var to] } && routesVia.Contains(to) && graph.Find(d.From)!.CanFail
        );
        foreach (var call in calls.ToArray())
        {
            var proxy = graph.Find(call.Targets[0])!;
            var entries = graph.ProgramOf(graph.Find(call.From)!)?.Entries ?? [];
            var requests = (
                from entry in entries
                from need in entry.Needs
                where call.Code.Contains(need.Dependency)
                select new Request(entry.Kind, need, ProxyRouteMatcher.Match(declared[proxy.Id], need.Route, call.AddressPath))
            ).ToLookup(r => r.Match is not null);
            foreach (var same in requests[true].GroupBy(r => r.Match!.Route.Id))
            {
                graph.AddDependency(CreateForwarded(graph, call, [.. same]));
            }

            var remaining = requests[true].Any() ? call with { ForwardedRoutes = MapRoutes(requests[false]) } : call;

            // An entry with unresolved calls may send any request.
            if (remaining.ForwardedRoutes is not { IsEmpty: true } || entries.Any(e => !e.Unknowns.IsEmpty))
            {
                foreach (var way in routesVia[proxy.Id])
                {
                    graph.AddDependency(Along(way, remaining, proxy.Name));
                }
            }
        }
    }

    /// <summary>Creates the dependency for the requests that one route of the proxy forwards.</summary>
    private static Dependency CreateForwarded(TargetGraph graph, Dependency call, Request[] requests)
    {
        var route = requests[0].Match!.Route;
        var later = requests.Where(r => r.Kind != EntryKind.Startup && r.Need.Level != NeedLevel.Start).ToArray();
        var phase = later.Length == requests.Length ? call.Phase & ~Phase.Startup : call.Phase;
        phase = later.Length == 0 ? phase & Phase.Startup : phase;
        var isSoft =
            phase == 0 || requests.All(r => r.Kind == EntryKind.Health || EntryNeeds.StrengthOf(r.Need.Level) == Strength.Soft);
        var strength = isSoft ? Strength.Soft : call.Strength;
        return call with
        {
            Targets = [FindOnlyProgram(graph, route) ?? route.Id],
            Strength = strength,
            Phase = phase == 0 ? call.Phase : phase,
            ForwardedRoutes = MapRoutes(requests),
            Evidence = call.Evidence.Add(route.At),
        };
    }

    /// <summary>
    /// Returns the analyzed program behind a route that only forwards; otherwise, null. The route depends on all endpoints of
    /// that program, but a direct dependency can be narrowed to the called endpoint.
    /// </summary>
    private static string? FindOnlyProgram(TargetGraph graph, RouteDeclaration route)
    {
        var proxy = graph.Find(route.Id)?.ServedBy;
        return
            graph.DependenciesOf(route.Id).Where(d => d.Targets[0] != proxy).ToArray()
                is [{ Targets: [var backend], Weakness: null, Client.Retries: null or 0 }]
            && graph.Find(backend) is { } component
            && graph.ProgramOf(component) is not null
            && graph.Declaration.Routes.All(r => r.ViaWorkloadId is null || graph.Find(r.ViaWorkloadId)?.Id != backend)
            ? backend
            : null;
    }

    private static ImmutableDictionary<string, string?> MapRoutes(IEnumerable<Request> requests) =>
        requests.DistinctBy(r => r.Need.Route).ToImmutableDictionary(r => r.Need.Route ?? "", r => r.Match?.Forwarded);

    private sealed record Request(EntryKind Kind, EntryNeed Need, ProxyRouteMatch? Match);

    /// <summary>Returns the internal routes that have distinct backends, by proxy id.</summary>
    public static ILookup<string, ServedPart> RoutesByProxy(TargetGraph graph) =>
        (
            from route in graph.Declaration.Routes
            where route is { ViaWorkloadId: not null, IsPublic: false } && graph.Find(route.ViaWorkloadId) is not null
            group route by graph.Find(route.ViaWorkloadId!)!.Id into all
            let routes = all.DistinctBy(r => string.Join(' ', r.Backends.Select(b => b.Address.Host))).ToArray()
            from route in routes
            select new ServedPart(
                all.Key,
                route.Id,
                [],
                routes.Length == 1 && all.Any(r => RequestPath.FromPattern(r.Path).Start.Length == 0)
            )
        ).ToLookup(way => way.NodeId, StringComparer.Ordinal);

    /// <summary>
    /// Redirects a call to one route of a proxy. The strength becomes unknown if the call may take another route.
    /// </summary>
    public static Dependency Along(ServedPart way, Dependency call, string proxy) =>
        way.IsCertain
            ? call with
            {
                Targets = [way.PartId],
            }
            : call with
            {
                Targets = [way.PartId],
                Strength = Strength.Unknown,
                Unknowns =
                [
                    new(
                        Unknown.Strength,
                        $"the route of '{proxy}' that handles the call is unresolved",
                        call.Evidence.FirstOrDefault()?.At
                    ),
                ],
            };
}
