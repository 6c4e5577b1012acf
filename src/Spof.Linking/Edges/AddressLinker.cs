using Spof.Text;

namespace Spof.Linking;

/// <summary>Represents the components that the hosts of one address resolve to.</summary>
/// <param name="Targets">The distinct component ids.</param>
/// <param name="Reaches">The access (read, write or both) that the address provides to a store with replica roles.</param>
/// <param name="IsSoft">True if no request needs the targets: they receive telemetry, or are the caller's own primary.</param>
/// <param name="IsByName">True if at least one host was matched by name alone, without a declaration.</param>
internal sealed record LinkedAddress(ImmutableArray<string> Targets, Access Reaches, bool IsSoft, bool IsByName)
{
    /// <summary>The id of the only node through which the client discovers the rest of its cluster, or null.</summary>
    public string? Seed { get; init; }
}

/// <summary>Describes the caller of an address that is being resolved.</summary>
/// <param name="From">The id of the calling component.</param>
/// <param name="Scope">The scope in which short host names are resolved.</param>
/// <param name="Technology">The client technology, or null if it is unknown.</param>
/// <param name="IsSoft">True if requests succeed even when the call fails.</param>
/// <param name="IsDirect">True if the client is configured to connect only to the named cluster member.</param>
internal sealed record Caller(string From, string Scope, string? Technology = null, bool IsSoft = false, bool IsDirect = false)
{
    /// <summary>True if the address lists more than one host.</summary>
    public bool IsOfList { get; init; }

    /// <summary>The client in the code that uses the address; null for an address from a manifest.</summary>
    public CodeDependency? Client { get; init; }
}

/// <summary>Resolves host names to components, and records the hosts that cannot be resolved.</summary>
internal sealed class AddressLinker(
    TargetGraph graph,
    HostResolver hosts,
    IReadOnlyDictionary<string, string> clusterByMember,
    NamedProjects projects
)
{
    private readonly NamedPods _pods = new(graph);
    private readonly HashSet<string> _wrongPorts = new(StringComparer.Ordinal);
    private readonly ILookup<string?, RouteDeclaration> _meshRoutes = graph
        .Declaration.Routes.Where(r => r.Intercepts is not null)
        .ToLookup(r => graph.Find(r.Intercepts!)?.Id);
    private readonly ILookup<string?, RouteDeclaration> _routesByHost = graph
        .Declaration.Routes.Where(r => r.IsPublic)
        .ToLookup(r => r.Host, StringComparer.OrdinalIgnoreCase);

    private enum Match
    {
        /// <summary>The host is declared in a manifest or is a public host name.</summary>
        Declared,

        /// <summary>The host matches the name of a project.</summary>
        Project,

        /// <summary>The host matches nothing and is added as an external host.</summary>
        HostAlone,

        /// <summary>The host is expected to be provided by another repository of the system.</summary>
        Open,
    }

    /// <summary>Resolves the hosts of an address to components.</summary>
    /// <param name="endpoints">The hosts of the address. Any one of them is sufficient.</param>
    /// <param name="caller">The component that uses the address.</param>
    /// <param name="evidence">The evidence chain so far. Its last item names the host.</param>
    /// <param name="listMissing">False to skip reporting unresolved hosts, for values that might not be addresses.</param>
    /// <returns>The resolved address, or null if no host resolves to a component.</returns>
    public LinkedAddress? Link(
        ImmutableArray<EndpointAddress> endpoints,
        Caller caller,
        ImmutableArray<Evidence> evidence,
        bool listMissing = true
    )
    {
        var targets = ImmutableArray.CreateBuilder<string>(endpoints.Length);
        var reaches = (Access)0;
        var isByName = false;
        var isSoft = endpoints.Length > 0;
        foreach (var endpoint in endpoints)
        {
            if (Find(endpoint, caller with { IsOfList = endpoints.Length > 1 }, evidence, listMissing) is var (id, how))
            {
                id = _pods.Named(id, endpoint.Host, caller);
                var isMember =
                    clusterByMember.TryGetValue(id, out var cluster) && clusterByMember.GetValueOrDefault(caller.From) == cluster;
                if (isMember && graph.Find(cluster!)!.Replication != ReplicationStyle.PrimaryReplica)
                {
                    // Members reference each other to form the cluster. The cluster component already models that dependency.
                    graph.CountEndpoint(resolved: true);
                    continue;
                }

                isByName |= how is Match.Project or Match.HostAlone;
                if (!targets.Contains(id))
                {
                    targets.Add(id);
                }

                reaches |= hosts.Serves(endpoint.Host, caller.Scope);
                isSoft &= isMember || ExternalHosts.IsTelemetry(endpoint.Host) || ComponentKinds.TakesTelemetry(graph.Find(id)!);
                if (how != Match.Open)
                {
                    graph.CountEndpoint(resolved: how != Match.HostAlone);
                }
            }
            else if (listMissing)
            {
                Miss(endpoint, caller, evidence);
            }
        }

        var clustered = Clustered(targets.ToImmutable(), caller.IsDirect ? null : caller.Technology);
        if (targets.Count == 0)
        {
            return null;
        }

        return new LinkedAddress(clustered, reaches, isSoft, isByName)
        {
            Seed = targets is [var only] && clustered[0] != only ? only : null,
        };
    }

    /// <summary>
    /// Resolves a host to a declared component, then to a project of the same name (for platform-internal names only), then to an
    /// external host. If the target has no manifests, every name can be an external host.
    /// </summary>
    private (string Id, Match How)? Find(
        EndpointAddress endpoint,
        Caller caller,
        ImmutableArray<Evidence> evidence,
        bool isAddress
    )
    {
        if ((hosts.Find(endpoint.Host, caller.Scope) ?? DaprAppAt(endpoint, caller)) is { } found)
        {
            var id = graph.Find(found)!.Id;
            if (
                isAddress
                && !caller.IsSoft
                && hosts.FindServiceWithoutPort(endpoint, caller.Scope) is { } service
                && _wrongPorts.Add(service.Id)
            )
            {
                graph.AddUnknown(
                    new Unknown(service.Id, $"the Service '{service.Name}' has no port {endpoint.Port}", evidence[^1].At)
                );
            }

            var isInterceptedByMesh = _meshRoutes.Contains(id) && caller.From != id && graph.Find(caller.From)!.CanFail;
            var meshRoute = isInterceptedByMesh ? RouteFor(endpoint, _meshRoutes[id]) : null;
            return (meshRoute?.Id ?? id, Match.Declared);
        }

        // Match public routes only for calls in code. A variable that holds a public address is usually used to build links.
        if (
            caller.Technology is not null
            && endpoint.Host.Contains('.')
            && RouteFor(endpoint, _routesByHost[endpoint.Host]) is { } route
        )
        {
            return (route.Id, Match.Declared);
        }

        var isPlatformName = hosts.IsPlatformName(endpoint.Host);
        if (isPlatformName && projects.Find(endpoint.Host, caller, evidence[^1].At) is { } project)
        {
            return (project, Match.Project);
        }

        if (isAddress && graph.Ends?.Need(endpoint, caller, evidence[^1]) is { } open)
        {
            return (open, Match.Open);
        }

        if (isPlatformName && graph.Declaration.Kind != TargetKind.Code)
        {
            return null;
        }

        if (ExternalHosts.GetOrAdd(graph, endpoint, caller.Technology, evidence[^1]) is not { } host)
        {
            return null;
        }

        return (host, isPlatformName ? Match.HostAlone : Match.Declared);
    }

    /// <summary>Returns the id of the Dapr app that an endpoint names in its invoke path or as its host, or null.</summary>
    private string? DaprAppAt(EndpointAddress endpoint, Caller caller)
    {
        if (graph.DaprApps.Count == 0)
        {
            return null;
        }

        var appId = endpoint.Path?.Split('/') is ["", "v1.0", "invoke", var app, ..] ? app : endpoint.Host;
        return graph.DaprAppsCalled(appId, caller.Scope).FirstOrDefault()?.Id;
    }

    private static RouteDeclaration? RouteFor(EndpointAddress endpoint, IEnumerable<RouteDeclaration> routes) =>
        routes
            .Where(r => RequestPath.FromPattern(r.Path).Covers(RequestPath.FromPattern(endpoint.Path)))
            .MaxBy(r => r.Path?.Length ?? 0);

    /// <summary>
    /// Replaces the members of one cluster with the cluster itself, if there are several or if the client discovers the others.
    /// </summary>
    public ImmutableArray<string> Clustered(ImmutableArray<string> targets, string? technology = null)
    {
        var clusters = targets.Select(t => clusterByMember.GetValueOrDefault(t) ?? _pods.WorkloadOf(t)).Distinct().ToArray();
        return clusters is [{ } cluster] && (targets.Length > 1 || ComponentKinds.FindsOtherMembers(technology))
            ? [cluster]
            : targets;
    }

    private void Miss(EndpointAddress endpoint, Caller caller, ImmutableArray<Evidence> evidence)
    {
        var host = HostClassifier.Classify(endpoint.Host, HostContext.Empty).Class;
        var reason = host switch
        {
            HostClass.Loopback => "it points to localhost, and this target does not override it",
            HostClass.Placeholder => "it is a placeholder, and this target does not replace it",
            HostClass.BindAny or HostClass.Multicast or HostClass.None => null,
            HostClass.Documentation => "it is a name reserved for documentation",
            HostClass.LinkLocal => "it is a platform address",
            _ => "no component of this target has this host name",
        };
        if (reason is null)
        {
            return;
        }

        graph.CountEndpoint(resolved: false);
        var key = new UnlinkedKey(caller.From, endpoint.Host, caller.Technology);
        if (caller.Client is { } client)
        {
            graph.AddUnlinkedClient(key, client);
        }

        if (!graph.IsUnlinked(key, caller.IsSoft))
        {
            var candidates = host is HostClass.SingleLabel or HostClass.KubernetesService
                ? graph.NamesSimilarTo(endpoint.Host.Split('.')[0])
                : [];
            graph.AddUnlinked(
                new UnlinkedEndpoint(endpoint.Host, reason, caller.From, candidates, evidence)
                {
                    Kind = ComponentKinds.Meant(caller.Technology),
                    Technology = caller.Technology,
                    Key = caller.Client?.Address.Key,
                    IsSoft = caller.IsSoft,
                }
            );
        }
    }
}
