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
        var routeGroupsByProxy = GetRoutesByProxy(graph);
        var declaredRoutesByProxy = graph
            .Declaration.Routes.Where(r => r is { ProxyWorkloadId: not null, IsPublic: false })
            .ToLookup(r => graph.FindComponent(r.ProxyWorkloadId!)?.Id);
        var calls = graph.Dependencies.Where(d =>
            d is { Strength: not DependencyStrength.Soft, Targets: [var to] }
            && routeGroupsByProxy.Contains(to)
            && graph.FindComponent(d.From)!.CanFail
        );
        foreach (var call in calls.ToArray())
        {
            var proxy = graph.FindComponent(call.Targets[0])!;
            var entries = graph.GetProgram(graph.FindComponent(call.From)!)?.Entries ?? [];
            var requestsOfCall =
                from entry in entries
                from dependency in entry.Needs
                where call.CodeDependencyIds.Contains(dependency.Dependency)
                select new ProxyCallRequest(
                    entry.Kind,
                    dependency,
                    ProxyRouteMatcher.Match(declaredRoutesByProxy[proxy.Id], dependency.Route, call.AddressPath)
                );
            var requestsByIsMatched = requestsOfCall.ToLookup(r => r.Match is not null);
            foreach (var requestsOfRoute in requestsByIsMatched[true].GroupBy(r => r.Match!.Route.Id))
            {
                graph.AddDependency(CreateForwardedDependency(graph, call, [.. requestsOfRoute]));
            }

            var unmatchedCall = requestsByIsMatched[true].Any()
                ? call with
                {
                    ForwardedRoutes = MapToForwardedRequests(requestsByIsMatched[false]),
                }
                : call;

            // An entry point of the program that has unresolved calls may send any request to the proxy.
            if (unmatchedCall.ForwardedRoutes is not { IsEmpty: true } || entries.Any(e => !e.Unknowns.IsEmpty))
            {
                foreach (var proxyRoute in routeGroupsByProxy[proxy.Id])
                {
                    graph.AddDependency(CreateEdgeToProxyRoute(proxyRoute, unmatchedCall, proxy.Name));
                }
            }
        }
    }

    /// <summary>Creates the dependency for the requests that one route of the proxy forwards.</summary>
    private static Dependency CreateForwardedDependency(TargetGraph graph, Dependency call, ProxyCallRequest[] requests)
    {
        var route = requests[0].Match!.Route;
        var requestsAfterStartup = requests
            .Where(r => r.Kind != EntryKind.Startup && r.Dependency.Level != DependencyStrength.Start)
            .ToArray();
        var phase = requestsAfterStartup.Length == requests.Length ? call.Phase & ~UsagePhases.Startup : call.Phase;
        phase = requestsAfterStartup.Length == 0 ? phase & UsagePhases.Startup : phase;
        var isSoft =
            phase == 0
            || requests.All(r =>
                r.Kind == EntryKind.Health
                || EntryDependencyResolver.ToEdgeStrength(r.Dependency.Level) == DependencyStrength.Soft
            );
        var strength = isSoft ? DependencyStrength.Soft : call.Strength;
        return call with
        {
            Targets = [FindSoleBackendProgram(graph, route) ?? route.Id],
            Strength = strength,
            Phase = phase == 0 ? call.Phase : phase,
            ForwardedRoutes = MapToForwardedRequests(requests),
            Evidence = call.Evidence.Add(route.At),
        };
    }

    /// <summary>
    /// Returns the analyzed program behind a route that only forwards; otherwise, null. The route depends on all endpoints of
    /// that program, but a direct dependency can be narrowed to the called endpoint.
    /// </summary>
    private static string? FindSoleBackendProgram(TargetGraph graph, RouteDeclaration route)
    {
        var proxy = graph.FindComponent(route.Id)?.ServedBy;
        var backendEdges = graph.GetDependencies(route.Id).Where(d => d.Targets[0] != proxy).ToArray();
        if (backendEdges is not [{ Targets: [var backend], Weakness: null, Client.Retries: null or 0 }])
        {
            return null;
        }

        if (graph.FindComponent(backend) is not { } component || graph.GetProgram(component) is null)
        {
            return null;
        }

        var isBackendProxy = graph.Declaration.Routes.Any(r =>
            r.ProxyWorkloadId is { } id && graph.FindComponent(id)?.Id == backend
        );
        return isBackendProxy ? null : backend;
    }

    private static ImmutableDictionary<string, string?> MapToForwardedRequests(IEnumerable<ProxyCallRequest> requests) =>
        requests
            .DistinctBy(r => r.Dependency.Route)
            .ToImmutableDictionary(r => r.Dependency.Route ?? "", r => r.Match?.ForwardedRequest);

    private sealed record ProxyCallRequest(EntryKind Kind, ProgramEntryDependency Dependency, ProxyRouteMatch? Match);

    /// <summary>Returns the internal routes that have distinct backends, by proxy id.</summary>
    public static ILookup<string, ServedRouteGroup> GetRoutesByProxy(TargetGraph graph)
    {
        var internalRoutesByProxy = graph
            .Declaration.Routes.Where(r =>
                r is { ProxyWorkloadId: { } proxyId, IsPublic: false } && graph.FindComponent(proxyId) is not null
            )
            .GroupBy(r => graph.FindComponent(r.ProxyWorkloadId!)!.Id);
        var groups = new List<ServedRouteGroup>();
        foreach (var proxyRoutes in internalRoutesByProxy)
        {
            var distinctRoutes = proxyRoutes.DistinctBy(r => string.Join(' ', r.Backends.Select(b => b.Address.Host))).ToArray();
            var isCertain =
                distinctRoutes.Length == 1 && proxyRoutes.Any(r => RequestPath.FromPattern(r.Path).Prefix.Length == 0);
            groups.AddRange(
                distinctRoutes.Select(route => new ServedRouteGroup(proxyRoutes.Key, route.Id, Routes: [], isCertain))
            );
        }

        return groups.ToLookup(group => group.NodeId, StringComparer.Ordinal);
    }

    /// <summary>
    /// Redirects a call to one route of a proxy. The strength becomes unknown if the call may take another route.
    /// </summary>
    public static Dependency CreateEdgeToProxyRoute(ServedRouteGroup route, Dependency call, string proxyName)
    {
        var redirected = call with { Targets = [route.PartId] };
        if (route.IsCertain)
        {
            return redirected;
        }

        var unknown = new UnknownFact(
            UnknownFact.StrengthSubject,
            $"the route of '{proxyName}' that handles the call is unresolved",
            call.Evidence.FirstOrDefault()?.At
        );
        return redirected with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] };
    }
}
