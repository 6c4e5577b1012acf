using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// What one target provides to other repositories and needs of them. A host that nothing here answers to becomes a component all the same, so that the edges to it are
/// made as all others are; the merge puts what answers in its place.
/// </summary>
internal sealed class OpenEnds(TargetGraph graph)
{
    private const string Host = "host:";

    /// <summary>Ids of the hosts that only a platform can answer to.</summary>
    private readonly HashSet<string> _ofPlatform = new(StringComparer.Ordinal);

    /// <summary>Of those, the ones of which some client stays with the member that it names.</summary>
    private readonly HashSet<string> _direct = new(StringComparer.Ordinal);

    /// <summary>And the ones that some address names without a namespace.</summary>
    private readonly HashSet<string> _short = new(StringComparer.Ordinal);

    private readonly List<SharedName> _needs = [];
    private readonly List<CodeHost> _hosts = [];
    private HostResolver? _names;
    private IReadOnlyDictionary<string, string> _clusters = ImmutableDictionary<string, string>.Empty;

    /// <summary>The groups of routes of its programs.</summary>
    public List<ServedPart> Parts { get; } = [];

    public IEnumerable<ServedPart> AllParts =>
        Parts.Concat(
            ProxiedCalls.RoutesByProxy(graph).SelectMany(ways => ways, (_, way) => way with { NodeId = Called(way.NodeId) })
        );

    /// <summary>Its workloads that run code, each once.</summary>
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

    /// <summary>True for a host that is not known to be somebody else's.</summary>
    public static bool MayBeOurs(string id) =>
        IsHost(id) && HostClassifier.Classify(id[Host.Length..], HostContext.Empty).Class != HostClass.Saas;

    /// <summary>The one spelling of a name that only a platform can answer to; null for any other host.</summary>
    /// <param name="host">As it is written.</param>
    /// <param name="space">The namespace of Kubernetes in which it is looked up; null elsewhere.</param>
    public static string? PlatformName(string host, string? space) =>
        HostClassifier.Classify(HostText.WithoutEndpointName(host), HostContext.Empty).Class switch
        {
            HostClass.SingleLabel => HostText.WithoutEndpointName(host) + (space is null ? "" : "." + space.ToLowerInvariant()),
            HostClass.KubernetesService => HostResolver.WithoutClusterDomain(host),
            _ => null,
        };

    /// <summary>Takes up how the target finds its own names.</summary>
    public void Offer(HostResolver names, IReadOnlyDictionary<string, string> clusterByMember) =>
        (_names, _clusters) = (names, clusterByMember);

    /// <summary>Id of the component that stands for a name of the platform; null for any other host.</summary>
    public string? Need(EndpointAddress address, Caller caller, Evidence at)
    {
        var isInSight = address.Host.Contains('.') && _names?.IsPlatformName(address.Host) == true;
        if ((PlatformName(address.Host, SpaceOf(caller.Scope)) ?? (isInSight ? address.Host : null)) is not { } name)
        {
            return null;
        }

        // A pod stands for its Service where the client goes on to the others.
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

    /// <summary>A container that runs code of this repository, and with it that of packages.</summary>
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

    /// <summary>A container whose code is not here.</summary>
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

    /// <summary>Who calls a program by its name may mean any of its routes.</summary>
    private string Called(string id) => graph.Find(id + RouteGroups.AnyRoute)?.Id ?? id;

    private IEnumerable<SharedName> Names() =>
        from name in graph.Declaration.Names
        let found = _names!.Find(name.Name, name.Scope) is { } id ? graph.Find(id) : null
        where found is not null
        from spelling in name.OtherNames.Prepend(name.Name).Where(n => n.Contains('.') || !graph.Declaration.IsCloud)
        select new SharedName(
            found.Kind.IsStore() ? NameKind.Database : NameKind.Host,
            (PlatformName(spelling, SpaceOf(name.Scope)) ?? spelling).ToLowerInvariant(),
            Called(found.Id),
            name.At
        )
        {
            Serves = name.Serves == Access.Both ? null : name.Serves,
            Cluster = _clusters.GetValueOrDefault(found.Id),
        };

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

    /// <summary>The workloads whose redundancy an autoscaler of another repository could take away.</summary>
    private IEnumerable<SharedName> Scalable() =>
        from workload in graph.Declaration.Workloads
        where IsKubernetes && workload is { Instances.Min: > 1, Scaling: null }
        let component = graph.Find(workload.Id)
        where component?.Instances == workload.Instances // What the user states stands.
        select SharedName.OfScale(workload.SourceKind, workload.Name, workload.Scope, component!.Id, workload.InstancesAt);

    /// <summary>A sidecar finds an app by its id as DNS finds a Service.</summary>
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
