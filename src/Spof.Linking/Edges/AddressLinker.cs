using Spof.Text;

namespace Spof.Linking;

/// <summary>Where the hosts of one address lead.</summary>
/// <param name="Targets">Component ids, without doubles.</param>
/// <param name="Reaches">What the address reaches of a store with roles.</param>
/// <param name="IsSoft">True when no request fails for want of them: they receive telemetry, or are the primary that the caller follows.</param>
/// <param name="IsByName">True when nothing but the name of a project shows where one of them leads.</param>
internal sealed record LinkedAddress(ImmutableArray<string> Targets, Access Reaches, bool IsSoft, bool IsByName)
{
    /// <summary>The only member from which the client can learn of the others of its cluster; null where there is no such one.</summary>
    public string? Seed { get; init; }
}

/// <summary>What is known of a call besides its address.</summary>
/// <param name="From">Id of the component that calls.</param>
/// <param name="Scope">Scope in which it looks up short names.</param>
/// <param name="Technology">What it speaks; null where nothing says it.</param>
/// <param name="IsSoft">True where no request fails for want of an answer.</param>
/// <param name="IsDirect">True where it is told to stay with the member that it names.</param>
internal sealed record Caller(string From, string Scope, string? Technology = null, bool IsSoft = false, bool IsDirect = false)
{
    /// <summary>True where the address names further hosts.</summary>
    public bool IsOfList { get; init; }

    /// <summary>The client in the code that uses the address; null for an address from a manifest.</summary>
    public CodeDependency? Client { get; init; }
}

/// <summary>Joins hosts to components; counts and lists those that lead nowhere.</summary>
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
        /// <summary>A manifest calls it so, or it is known all over the world.</summary>
        Declared,

        /// <summary>A project is called so.</summary>
        Project,

        /// <summary>Nothing explains the name.</summary>
        HostAlone,

        /// <summary>It is left to the other repositories of the system.</summary>
        Open,
    }

    /// <param name="endpoints">Hosts of the address; any of them is enough.</param>
    /// <param name="caller">Who has the address.</param>
    /// <param name="evidence">Chain so far; the last hop names the host.</param>
    /// <param name="listMissing">False for values that may well be no addresses.</param>
    /// <returns>Null when no host leads to a component.</returns>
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
                    // Members name each other to form the cluster, which says what it needs of them.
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
        return targets.Count == 0
            ? null
            : new LinkedAddress(clustered, reaches, isSoft, isByName)
            {
                Seed = targets is [var only] && clustered[0] != only ? only : null,
            };
    }

    /// <summary>
    /// What a manifest calls so; else, where only the platform could answer to the name, the project of that name; else an outside host. Without
    /// any manifest each name is a host.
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

            return (
                (
                    _meshRoutes.Contains(id) && caller.From != id && graph.Find(caller.From)!.CanFail
                        ? RouteFor(endpoint, _meshRoutes[id])?.Id
                        : null
                ) ?? id,
                Match.Declared
            );
        }

        // Only where code calls it: a variable with a public address mostly serves for links.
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

        return isPlatformName && graph.Declaration.Kind != TargetKind.Code ? null
            : ExternalHosts.GetOrAdd(graph, endpoint, caller.Technology, evidence[^1]) is { } host
                ? (host, isPlatformName ? Match.HostAlone : Match.Declared)
            : null;
    }

    /// <summary>The app that a sidecar is asked for by path, or that a client of Dapr takes the host for.</summary>
    private string? DaprAppAt(EndpointAddress endpoint, Caller caller) =>
        graph.DaprApps.Count == 0
            ? null
            : graph
                .DaprAppsCalled(
                    endpoint.Path?.Split('/') is ["", "v1.0", "invoke", var app, ..] ? app : endpoint.Host,
                    caller.Scope
                )
                .FirstOrDefault()
                ?.Id;

    private static RouteDeclaration? RouteFor(EndpointAddress endpoint, IEnumerable<RouteDeclaration> routes) =>
        routes
            .Where(r => RequestPath.FromPattern(r.Path).Covers(RequestPath.FromPattern(endpoint.Path)))
            .MaxBy(r => r.Path?.Length ?? 0);

    /// <summary>Two or more members of one cluster mean the cluster, and one where the client asks it for the others.</summary>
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
