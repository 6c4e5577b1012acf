namespace Spof.Linking;

/// <summary>Models each route as a component that is down when its proxy or its backends are down.</summary>
internal static class RouteEdges
{
    /// <summary>Adds a component for each route. Must run before code is linked, because code may call a route by host.</summary>
    public static void AddRouteComponents(TargetGraph graph)
    {
        foreach (var route in graph.Declaration.Routes.Where(r => graph.FindComponent(r.Id) is null))
        {
            var proxy = route.ProxyWorkloadId is { } proxyId ? graph.FindComponent(proxyId)?.Id : null;
            var routeComponent = ComponentFactory.CreateVirtual(
                route.Id,
                FormatRouteName(graph, route),
                ComponentKind.Route,
                technology: null,
                [route.At]
            );
            graph.AddComponent(routeComponent with { ServedBy = proxy });
        }
    }

    public static void AddRouteEdges(TargetGraph graph, AddressLinker linker)
    {
        foreach (var route in graph.Declaration.Routes.DistinctBy(r => r.Id))
        {
            if (route.ProxyWorkloadId is { } proxyId && graph.FindComponent(proxyId) is { } proxy)
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = route.Id,
                        Targets = [proxy.Id],
                        Strength = DependencyStrength.Hard,
                        Evidence = [route.At],
                    }
                );
            }

            AddBackendEdges(graph, linker, route);
        }
    }

    private static void AddBackendEdges(TargetGraph graph, AddressLinker linker, RouteDeclaration route)
    {
        var resolvedBackends = route
            .Backends.Select(b => (Backend: b, Link: ResolveBackend(linker, route, b.Address, b.Scope, b.At)))
            .Where(b => b.Link is not null)
            .ToArray();
        var targets = resolvedBackends.SelectMany(b => b.Link!.Targets).Distinct(StringComparer.Ordinal).ToImmutableArray();
        if (targets.Length > 0)
        {
            var evidence = resolvedBackends.Select(b => b.Backend.At).ToImmutableArray();

            // A proxy that never fails over from a cluster member requires that member.
            var clustered = route.Weakness?.Kind == WeaknessKind.NoFailover ? targets : linker.CollapseToCluster(targets);
            var hasNothingToFailOverTo =
                route is { Backends.Length: 1, Weakness.Kind: WeaknessKind.PartialFailover }
                && !IsReplicatedComposeService(graph, targets);
            var weakness = hasNothingToFailOverTo ? null : route.Weakness;
            graph.AddDependency(
                new Dependency
                {
                    From = route.Id,
                    Targets = clustered,
                    Needed = route.IsSplit ? clustered.Length : 1,
                    Strength = DependencyStrength.Hard,
                    Client = route.BackendResilience ?? new Resilience(),
                    Weakness = weakness,
                    Evidence = evidence,
                }
            );
        }

        // A proxy that resolves its backends' names at startup cannot start while a Compose service is down, because the DNS name
        // disappears with the container. The name of a Kubernetes Service remains.
        if (graph.Declaration.Kind.HasRoundRobinDns && route.ProxyWorkloadId is { } via && graph.FindComponent(via) is { } proxy)
        {
            var backendsResolvedAtStart = resolvedBackends.Where(b =>
                b.Backend.IsResolvedAtStart && !new NodeId(b.Link!.Targets[0]).IsHost
            );
            foreach (var (backend, link) in backendsResolvedAtStart)
            {
                var unknown = new UnknownFact(
                    UnknownFact.StrengthSubject,
                    $"'{proxy.Name}' does not start unless a container named '{backend.Address.Host}' is running",
                    backend.At.At
                );
                graph.AddDependency(
                    new Dependency
                    {
                        From = proxy.Id,
                        Targets = link!.Targets,
                        Strength = DependencyStrength.Unknown,
                        Phase = UsagePhases.Startup,
                        Evidence = [backend.At],
                        Unknowns = [unknown],
                    }
                );
            }
        }
    }

    private static LinkedAddress? ResolveBackend(
        AddressLinker linker,
        RouteDeclaration route,
        EndpointAddress address,
        string scope,
        Evidence evidence
    )
    {
        var addressWithPath = address with { Path = address.Path ?? route.RewrittenPathPrefix };
        return linker.Link([addressWithPath], new AddressCaller(route.Id, scope, TechnologyIds.Http), [evidence]);
    }

    /// <summary>
    /// Returns true if the proxy itself chooses among the replicas of a Compose service. In a cluster, the platform chooses.
    /// </summary>
    private static bool IsReplicatedComposeService(TargetGraph graph, ImmutableArray<string> targets) =>
        graph.Declaration.Kind.HasRoundRobinDns && graph.FindComponent(targets[0])?.Instances.Min > 1;

    /// <summary>Formats the display name of a route from its proxy, host and path.</summary>
    public static string FormatRouteName(TargetGraph graph, RouteDeclaration route)
    {
        var proxy = route.ProxyWorkloadId is { } proxyId ? graph.FindComponent(proxyId)?.Name : null;
        var portSuffix = route.ListenPort is { } port ? ":" + port : "";
        var address = (route.Host ?? "") + (route.Path ?? portSuffix);
        var owner = proxy ?? ChildId.ParseOutermost(route.Id).Parent.Split('/')[^1];
        return address.Length == 0 ? owner : $"{owner} {address}";
    }
}
