using Spof.Shared;

namespace Spof.Linking;

/// <summary>Represents the components that the hosts of one address resolve to.</summary>
/// <param name="Targets">The distinct component ids.</param>
/// <param name="ProvidedAccess">The access (read, write or both) that the address provides to a store with replica roles.</param>
/// <param name="IsSoft">
/// True if requests succeed without these components, because they only receive telemetry or belong to the same primary-replica
/// cluster as the caller.
/// </param>
/// <param name="Basis">A guess if at least one host was matched by name alone, without a declaration.</param>
internal sealed record LinkedAddress(ImmutableArray<string> Targets, AccessModes ProvidedAccess, bool IsSoft, PremiseBasis Basis)
{
    /// <summary>The id of the only node through which the client discovers the rest of its cluster, or null.</summary>
    public string? SeedNodeId { get; init; }
}

/// <summary>Describes the caller of an address that is being resolved.</summary>
/// <param name="ComponentId">The id of the calling component.</param>
/// <param name="Scope">The scope in which short host names are resolved.</param>
/// <param name="Technology">The client technology, or null if it is unknown.</param>
/// <param name="IsSoft">True if requests succeed even when the call fails.</param>
/// <param name="IsDirectConnection">True if the client is configured to connect only to the named cluster member.</param>
internal sealed record AddressCaller(
    string ComponentId,
    string Scope,
    string? Technology = null,
    bool IsSoft = false,
    bool IsDirectConnection = false
)
{
    /// <summary>True if the address lists more than one host.</summary>
    public bool HasMultipleHosts { get; init; }

    /// <summary>The client in the code that uses the address; null for an address from a manifest.</summary>
    public CodeDependency? Client { get; init; }

    /// <summary>The setting beside that of the host that has the port, such as <c>DB_PORT</c>; null if there is none.</summary>
    public Setting? PortSetting { get; init; }
}

/// <summary>Resolves host names to components, and records the hosts that cannot be resolved.</summary>
internal sealed class AddressLinker(
    TargetGraph graph,
    HostResolver hosts,
    IReadOnlyDictionary<string, string> clusterByMember,
    ProjectHostResolver projects
)
{
    private readonly DirectlyAddressedPods _pods = new(graph);
    private readonly HashSet<string> _servicesWithReportedPortMismatch = new(StringComparer.Ordinal);
    private readonly ILookup<string?, RouteDeclaration> _meshRoutes = graph
        .Declaration.Routes.Where(r => r.InterceptedNameId is not null)
        .ToLookup(r => graph.FindComponent(r.InterceptedNameId!)?.Id);
    private readonly ILookup<string?, RouteDeclaration> _routesByHost = graph
        .Declaration.Routes.Where(r => r.IsPublic)
        .ToLookup(r => r.Host, StringComparer.OrdinalIgnoreCase);

    public PortCheck Ports { get; } = new(graph, hosts);

    private enum HostMatchKind
    {
        /// <summary>The host is declared in a manifest or is a public host name.</summary>
        Declared,

        /// <summary>The host matches a Service whose namespace is given only at installation.</summary>
        InferredNamespace,

        /// <summary>The host matches the name of a project.</summary>
        Project,

        /// <summary>The host matches nothing and is added as an external host.</summary>
        UnknownHost,

        /// <summary>The host is expected to be provided by another repository of the system.</summary>
        OtherRepository,
    }

    /// <summary>Resolves the hosts of an address to components.</summary>
    /// <param name="endpoints">The hosts of the address. Any one of them is sufficient.</param>
    /// <param name="caller">The component that uses the address.</param>
    /// <param name="evidence">The evidence chain so far. Its last item names the host.</param>
    /// <param name="reportUnresolved">False to skip reporting unresolved hosts, for values that might not be addresses.</param>
    /// <returns>The resolved address, or null if no host resolves to a component.</returns>
    public LinkedAddress? Link(
        ImmutableArray<EndpointAddress> endpoints,
        AddressCaller caller,
        ImmutableArray<Evidence> evidence,
        bool reportUnresolved = true
    )
    {
        var componentIds = ImmutableArray.CreateBuilder<string>(endpoints.Length);
        var providedAccess = (AccessModes)0;
        var isMatchedByName = false;
        var isCalledExplicitly = caller.Client is { Technology: TechnologyIds.Http, Strength: DependencyStrength.Hard };
        var isSoft = endpoints.Length > 0;

        // Service discovery does not skip a failed endpoint, so its endpoints remain separate targets.
        var isRoundRobin = caller.Client is { Address.Origin: AddressOrigin.ServiceDiscovery, Technology: TechnologyIds.Http };
        foreach (var endpoint in endpoints)
        {
            var hostCaller = caller with { HasMultipleHosts = endpoints.Length > 1 && !isRoundRobin };
            if (ResolveHost(endpoint, hostCaller, evidence, reportUnresolved) is var (id, matchKind))
            {
                id = _pods.ResolvePodOrWorkloadId(id, endpoint.Host, caller);
                var isInCallersCluster =
                    clusterByMember.TryGetValue(id, out var cluster)
                    && clusterByMember.GetValueOrDefault(caller.ComponentId) == cluster;
                if (isInCallersCluster && graph.FindComponent(cluster!)!.Replication != ReplicationStyle.PrimaryReplica)
                {
                    // Members reference each other to form the cluster. The cluster component already models that dependency.
                    graph.CountEndpoint(resolved: true);
                    continue;
                }

                isMatchedByName |=
                    matchKind is HostMatchKind.InferredNamespace or HostMatchKind.Project or HostMatchKind.UnknownHost;
                if (!componentIds.Contains(id))
                {
                    componentIds.Add(id);
                }

                providedAccess |= hosts.GetProvidedAccess(endpoint.Host, caller.Scope);
                isSoft &=
                    isInCallersCluster
                    || ExternalHosts.IsTelemetry(endpoint.Host)
                    || (ComponentClassifier.IsTelemetrySink(graph.FindComponent(id)!) && !isCalledExplicitly);
                if (matchKind != HostMatchKind.OtherRepository)
                {
                    graph.CountEndpoint(resolved: matchKind != HostMatchKind.UnknownHost);
                }
            }
            else if (reportUnresolved)
            {
                ReportUnresolvedHost(endpoint, caller, evidence);
            }
        }

        var technology = caller.IsDirectConnection ? null : caller.Technology;
        var clustered = isRoundRobin ? componentIds.ToImmutable() : CollapseToCluster(componentIds.ToImmutable(), technology);
        if (componentIds.Count == 0)
        {
            return null;
        }

        return new LinkedAddress(clustered, providedAccess, isSoft, isMatchedByName ? PremiseBasis.Guessed : PremiseBasis.Read)
        {
            SeedNodeId = componentIds is [var only] && clustered[0] != only ? only : null,
        };
    }

    /// <summary>
    /// Resolves a host name to a component. Tries, in order: a component that a manifest declares; a project of the same name,
    /// if the host is an internal name such as "orders"; an external host. If the deployment has no manifests, even an internal
    /// name can be an external host.
    /// </summary>
    private (string Id, HostMatchKind How)? ResolveHost(
        EndpointAddress endpoint,
        AddressCaller caller,
        ImmutableArray<Evidence> evidence,
        bool isAddress
    )
    {
        if ((hosts.Find(endpoint.Host, caller.Scope) ?? FindDaprAppId(endpoint, caller)) is { } found)
        {
            var id = graph.FindComponent(found)!.Id;
            if (
                isAddress
                && !caller.IsSoft
                && hosts.FindServiceWithoutPort(endpoint, caller.Scope) is { } service
                && _servicesWithReportedPortMismatch.Add(service.Id)
            )
            {
                graph.AddUnknown(
                    new UnknownFact(service.Id, $"the Service '{service.Name}' has no port {endpoint.Port}", evidence[^1].At)
                );
            }

            var isInterceptedByMesh =
                _meshRoutes.Contains(id) && caller.ComponentId != id && graph.FindComponent(caller.ComponentId)!.CanFail;
            if (isAddress && !caller.IsSoft && !isInterceptedByMesh)
            {
                // The lines that link a workload to its program can follow those of the address.
                var setting = evidence.LastOrDefault(step => step.Layer == EvidenceLayer.Config);
                Ports.CheckAddress(endpoint, caller, setting ?? evidence[^1]);
            }

            var meshRoute = isInterceptedByMesh ? FindMatchingRoute(endpoint, _meshRoutes[id]) : null;
            return (meshRoute?.Id ?? id, HostMatchKind.Declared);
        }

        // A program that calls its own name in another namespace may call another installation.
        if (hosts.FindAcrossUnstatedNamespace(endpoint.Host, caller.Scope) is { } installed && installed != caller.ComponentId)
        {
            return (graph.FindComponent(installed)!.Id, HostMatchKind.InferredNamespace);
        }

        // Match public routes only for calls in code. A variable that holds a public address is usually used to build links.
        if (
            caller.Technology is not null
            && endpoint.Host.Contains('.')
            && FindMatchingRoute(endpoint, _routesByHost[endpoint.Host]) is { } route
        )
        {
            return (route.Id, HostMatchKind.Declared);
        }

        var isPlatformName = hosts.IsPlatformName(endpoint.Host);
        if (isPlatformName && projects.FindOrAddComponentId(endpoint.Host, caller, evidence[^1].At) is { } project)
        {
            return (project, HostMatchKind.Project);
        }

        if (
            isAddress
            && graph.ExternalConnections?.GetOrAddRequiredHost(endpoint, caller, evidence[^1]) is { } otherRepositoryHostId
        )
        {
            return (otherRepositoryHostId, HostMatchKind.OtherRepository);
        }

        if (isPlatformName && graph.Declaration.Kind.HasManifests)
        {
            return null;
        }

        if (ExternalHosts.GetOrAdd(graph, endpoint, caller.Technology, evidence[^1]) is not { } host)
        {
            return null;
        }

        return (host, isPlatformName ? HostMatchKind.UnknownHost : HostMatchKind.Declared);
    }

    /// <summary>Returns the id of the Dapr app that an endpoint names in its invoke path or as its host, or null.</summary>
    private string? FindDaprAppId(EndpointAddress endpoint, AddressCaller caller)
    {
        if (graph.DaprApps.Count == 0)
        {
            return null;
        }

        var appId = endpoint.Path?.Split('/') is ["", "v1.0", "invoke", var app, ..] ? app : endpoint.Host;
        return graph.FindDaprApps(appId, caller.Scope).FirstOrDefault()?.Id;
    }

    private static RouteDeclaration? FindMatchingRoute(EndpointAddress endpoint, IEnumerable<RouteDeclaration> routes) =>
        routes
            .Where(r => RequestPath.FromPattern(r.Path).Covers(RequestPath.FromPattern(endpoint.Path)))
            .MaxBy(r => r.Path?.Length ?? 0);

    /// <summary>
    /// Replaces the members of one cluster with the cluster itself, if there are several or if the client discovers the others.
    /// </summary>
    public ImmutableArray<string> CollapseToCluster(ImmutableArray<string> targets, string? technology = null)
    {
        var clusters = targets.Select(t => clusterByMember.GetValueOrDefault(t) ?? _pods.FindWorkloadId(t)).Distinct().ToArray();
        if (clusters is not [{ } cluster])
        {
            return targets;
        }

        return targets.Length > 1 || ComponentClassifier.CanDiscoverClusterMembers(technology) ? [cluster] : targets;
    }

    /// <summary>Returns the distinct ids after each member of a cluster is replaced with its cluster.</summary>
    public IEnumerable<string> GetClustersOrSelves(IEnumerable<string> ids) =>
        ids.Select(id => clusterByMember.GetValueOrDefault(id, id)).Distinct();

    private void ReportUnresolvedHost(EndpointAddress endpoint, AddressCaller caller, ImmutableArray<Evidence> evidence)
    {
        var hostClass = HostClassifier.Classify(endpoint.Host, HostClassifierOptions.Empty).Class;
        var reason = hostClass switch
        {
            HostClass.Loopback => "it points to localhost, and this target does not override it",
            HostClass.Placeholder => "it is a placeholder, and this target does not replace it",
            HostClass.BindAny or HostClass.Multicast or HostClass.None => null,
            HostClass.Documentation => "it is a name reserved for documentation",
            HostClass.LinkLocal => "it is a platform address",
            _ => UnlinkedEndpoint.UnknownHostReason,
        };
        if (reason is null)
        {
            return;
        }

        graph.CountEndpoint(resolved: false);
        var key = new UnlinkedEndpointKey(caller.ComponentId, endpoint.Host, caller.Technology);
        if (caller.Client is { } client)
        {
            graph.AddUnlinkedClient(key, client);
        }

        if (!graph.IsUnlinked(key, caller.IsSoft))
        {
            var candidates = hostClass is HostClass.SingleLabel or HostClass.KubernetesService
                ? graph.FindComponentsWithSimilarName(endpoint.Host.Split('.')[0])
                : [];
            graph.AddUnlinkedEndpoint(
                new UnlinkedEndpoint(endpoint.Host, reason, caller.ComponentId, candidates, evidence)
                {
                    Kind = ComponentClassifier.GetExpectedKind(caller.Technology),
                    Technology = caller.Technology,
                    Key = caller.Client?.Address.Key,
                    IsSoft = caller.IsSoft,
                }
            );
        }
    }
}
