using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Collects the names that one target provides to other repositories and requires from them. An unresolved host becomes a
/// placeholder component, so that its edges are built normally. The merge replaces it with its provider.
/// </summary>
internal sealed class OpenEnds(TargetGraph graph)
{
    private const string Host = "host:";

    /// <summary>The ids of the hosts that only the platform's DNS can resolve.</summary>
    private readonly HashSet<string> _ofPlatform = new(StringComparer.Ordinal);

    /// <summary>The ids of the platform hosts that some client connects to without discovering other cluster members.</summary>
    private readonly HashSet<string> _direct = new(StringComparer.Ordinal);

    /// <summary>The ids of the platform hosts that some address names without a namespace.</summary>
    private readonly HashSet<string> _short = new(StringComparer.Ordinal);

    private readonly List<SharedName> _needs = [];
    private readonly List<CodeHost> _hosts = [];
    private HostResolver? _names;
    private IReadOnlyDictionary<string, string> _clusters = ImmutableDictionary<string, string>.Empty;

    /// <summary>The route groups of the target's programs.</summary>
    public List<ServedPart> Parts { get; } = [];

    /// <summary>The route groups of the target's programs and the routes of its proxies.</summary>
    public IEnumerable<ServedPart> AllParts =>
        Parts.Concat(
            ProxiedCalls.RoutesByProxy(graph).SelectMany(ways => ways, (_, way) => way with { NodeId = Called(way.NodeId) })
        );

    /// <summary>The target's workloads that run code, with the addresses of their containers combined.</summary>
    public IEnumerable<CodeHost> Hosts =>
        _hosts
            .Where(h => graph.Find(h.NodeId) is not null)
            .GroupBy(
                h => h.NodeId,
                (id, containers) =>
                    containers.First() with
                    {
                        Addresses = [.. containers.SelectMany(c => c.Addresses)],
                        Messages = graph.ProgramOf(graph.Find(id)!)?.Messages ?? [],
                    }
            );

    public IEnumerable<SharedName> Needs =>
        graph
            .Components.Where(c => IsHost(c.Id))
            .Select(c => new SharedName(
                c.Kind.IsStore() ? NameKind.Database : NameKind.Host,
                c.Id[Host.Length..],
                c.Id,
                c.Evidence[0]
            )
            {
                MayBeOutside = !_ofPlatform.Contains(c.Id),
                FindsMembers = _ofPlatform.Contains(c.Id) && !_direct.Contains(c.Id),
                NamesNamespace = !_short.Contains(c.Id),
            })
            .Concat(_needs.Where(n => graph.Find(n.NodeId) is not null))
            .Concat(
                graph
                    .Declaration.Routes.Where(r =>
                        r is { IngressClass: not null, ViaWorkloadId: null } && graph.Find(r.Id) is not null
                    )
                    .Select(r => new SharedName(NameKind.IngressClass, r.IngressClass!, r.Id, r.At))
            )
            .Concat(Scalable())
            .Concat(Messages(isSent: false));

    public IEnumerable<SharedName> Provides =>
        Names().Concat(Routes()).Concat(DaprApps()).Concat(Controllers()).Concat(Messages(isSent: true));

    private bool IsKubernetes => (graph.Declaration.Platform ?? graph.Declaration.Kind) == TargetKind.Kubernetes;

    public static bool IsHost(string id) => id.StartsWith(Host, StringComparison.Ordinal);

    /// <summary>Returns true for the id of a host that is not a known third-party service.</summary>
    public static bool MayBeOurs(string id) =>
        IsHost(id) && HostClassifier.Classify(id[Host.Length..], HostContext.Empty).Class != HostClass.Saas;

    /// <summary>
    /// Returns the canonical form of a name that only the platform's DNS can resolve, or null for any other host.
    /// </summary>
    /// <param name="host">The host name as written.</param>
    /// <param name="space">The Kubernetes namespace in which the name is resolved, or null outside Kubernetes.</param>
    public static string? PlatformName(string host, string? space) =>
        HostClassifier.Classify(HostText.WithoutEndpointName(host), HostContext.Empty).Class switch
        {
            HostClass.SingleLabel => HostText.WithoutEndpointName(host) + (space is null ? "" : "." + space.ToLowerInvariant()),
            HostClass.KubernetesService => HostResolver.WithoutClusterDomain(host),
            _ => null,
        };

    /// <summary>Sets the resolver and the cluster membership that are used to list the target's own names.</summary>
    public void Offer(HostResolver names, IReadOnlyDictionary<string, string> clusterByMember) =>
        (_names, _clusters) = (names, clusterByMember);

    /// <summary>
    /// Returns the id of the placeholder for a platform name, adding it if needed. Returns null for other hosts.
    /// </summary>
    public string? Need(EndpointAddress address, Caller caller, Evidence at)
    {
        var isInSight = address.Host.Contains('.') && _names?.IsPlatformName(address.Host) == true;
        if ((PlatformName(address.Host, SpaceOf(caller.Scope)) ?? (isInSight ? address.Host : null)) is not { } name)
        {
            return null;
        }

        // If the client discovers the other members, a pod name is equivalent to its Service.
        var findsMembers = caller.IsOfList || (!caller.IsDirect && ComponentKinds.FindsOtherMembers(caller.Technology));
        name = findsMembers && name.Split('.') is [_, var service, var space] ? $"{service}.{space}" : name;
        if (graph.Find(Host + name) is null)
        {
            graph.AddComponent(
                ComponentFactory.External(
                    new(name),
                    ExternalHosts.KindOf(address, caller.Technology),
                    null,
                    "it is expected in another repository",
                    at
                )
            );
        }

        _ofPlatform.Add(Host + name);
        _direct.UnionWith(findsMembers ? [] : [Host + name]);
        _short.UnionWith(address.Host.Contains('.') ? [] : [Host + name]);
        return Host + name;
    }

    /// <summary>Records a container that runs code from this repository, and the packages that the code references.</summary>
    public void AddProgram(string id, string scope, IEnumerable<CodeProject> closure, EffectiveConfiguration configuration)
    {
        _hosts.Add(new(id, SpaceOf(scope), AddressesIn(configuration), []));
        _needs.AddRange(
            closure.SelectMany(
                p => p.Packages,
                (p, package) =>
                    new SharedName(
                        NameKind.Package,
                        package.ToLowerInvariant(),
                        id,
                        new(EvidenceLayer.Code, new(p.Path, 1), package)
                    )
            )
        );
    }

    /// <summary>Records a container whose image may be built from another repository.</summary>
    public void AddImage(string id, string scope, ContainerDeclaration container)
    {
        if (
            container is { IsInit: false, Build: null, Image: { } image, ImageAt: { } at }
            && ProductImages.ProductFromImage(image) is null
        )
        {
            _hosts.Add(new(id, SpaceOf(scope), AddressesIn(new([], container, null)), []));
            _needs.Add(new(NameKind.Image, NameLikeness.Normalise(ImageName.Last(image)), id, at));
        }
    }

    private static ImmutableArray<SetAddress> AddressesIn(EffectiveConfiguration configuration) =>
        [
            .. configuration
                .Values.Where(s => s is { Endpoints.IsEmpty: false, Evidence.IsEmpty: false })
                .Select(s => new SetAddress(ConfigurationKey.Normalize(s.Key), s.Endpoints, s.Evidence[0])),
        ];

    private string? SpaceOf(string scope) => IsKubernetes ? scope : null;

    /// <summary>Returns the id that a caller of a program depends on: its "any route" component if it has one.</summary>
    private string Called(string id) => graph.Find(id + RouteGroups.AnyRoute)?.Id ?? id;

    private IEnumerable<SharedName> Names() =>
        from name in graph.Declaration.Names
        let found = FindNamedComponent(name)
        where found is not null
        from spelling in name.OtherNames.Prepend(name.Name).Where(n => n.Contains('.') || !graph.Declaration.IsCloud)
        select CreateProvidedHostName(name, spelling, found);

    private Component? FindNamedComponent(NameDeclaration name) =>
        _names!.Find(name.Name, name.Scope) is { } id ? graph.Find(id) : null;

    private SharedName CreateProvidedHostName(NameDeclaration name, string spelling, Component component)
    {
        var kind = component.Kind.IsStore() ? NameKind.Database : NameKind.Host;
        var host = (PlatformName(spelling, SpaceOf(name.Scope)) ?? spelling).ToLowerInvariant();
        return new SharedName(kind, host, Called(component.Id), name.At)
        {
            Serves = name.Serves == Access.Both ? null : name.Serves,
            Cluster = _clusters.GetValueOrDefault(component.Id),
        };
    }

    private IEnumerable<SharedName> Routes() =>
        from route in graph.Declaration.Routes
        where route is { IsPublic: true, Host: not null } && graph.Find(route.Id) is not null
        select new SharedName(NameKind.Route, route.Host!.ToLowerInvariant(), graph.Find(route.Id)!.Id, route.At)
        {
            Path = route.Path,
        };

    private IEnumerable<SharedName> Controllers() =>
        from served in graph.Declaration.IngressClasses
        let controller = graph.Find(served.WorkloadId)
        where controller is not null
        select new SharedName(NameKind.IngressClass, served.Name, controller.Id, served.At);

    /// <summary>Returns the workloads whose redundancy an autoscaler in another repository could remove.</summary>
    private IEnumerable<SharedName> Scalable() =>
        from workload in graph.Declaration.Workloads
        where IsKubernetes && workload is { Instances.Min: > 1, Scaling: null }
        let component = graph.Find(workload.Id)
        where component?.Instances == workload.Instances // A count configured by the user takes precedence.
        select SharedName.OfScale(workload.SourceKind, workload.Name, workload.Scope, component!.Id, workload.InstancesAt);

    /// <summary>Returns the Dapr app ids as host names, because a sidecar resolves them the way DNS resolves a Service.</summary>
    private IEnumerable<SharedName> DaprApps() =>
        from app in graph.DaprApps
        let name = PlatformName(app.Dapr!.AppId.ToLowerInvariant(), SpaceOf(app.Scope))
        where name is not null && graph.Find(app.Id) is not null
        select new SharedName(NameKind.Host, name, Called(graph.Find(app.Id)!.Id), app.Dapr!.At);

    private IEnumerable<SharedName> Messages(bool isSent) =>
        from host in Hosts
        from message in host.Messages
        where message.IsSent == isSent
        from name in isSent ? message.Names.Take(1) : message.Names
        select new SharedName(NameKind.Message, name, host.NodeId, message.At);
}
