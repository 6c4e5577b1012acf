using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Collects the names (hosts, images, packages, messages) that one deployment provides to other repositories and requires from
/// them. An unresolved host becomes a placeholder component, so that edges to it are built like any others. When the repositories
/// are merged, the placeholder is replaced with the component that provides the host.
/// </summary>
internal sealed class CrossRepositoryNames(TargetGraph graph)
{
    /// <summary>The ids of the hosts that only the platform's DNS can resolve.</summary>
    private readonly HashSet<string> _platformHostIds = new(StringComparer.Ordinal);

    /// <summary>The ids of the platform hosts that some client connects to without discovering other cluster members.</summary>
    private readonly HashSet<string> _directlyConnectedHostIds = new(StringComparer.Ordinal);

    /// <summary>The ids of the platform hosts that some address names without a namespace.</summary>
    private readonly HashSet<string> _unqualifiedHostIds = new(StringComparer.Ordinal);

    private readonly List<SharedName> _requiredCode = [];
    private readonly List<SharedCodeHost> _codeHosts = [];
    private HostResolver? _hostResolver;
    private IReadOnlyDictionary<string, string> _clusterByMember = ImmutableDictionary<string, string>.Empty;

    /// <summary>The route groups of the target's programs.</summary>
    public List<ServedRouteGroup> ProgramRouteGroups { get; } = [];

    /// <summary>The route groups of the target's programs and the routes of its proxies.</summary>
    public IEnumerable<ServedRouteGroup> ServedRouteGroups =>
        ProgramRouteGroups.Concat(
            ProxiedCalls
                .GetRoutesByProxy(graph)
                .SelectMany(
                    proxyRoutes => proxyRoutes,
                    (_, proxyRoute) => proxyRoute with { NodeId = GetCallTargetId(proxyRoute.NodeId) }
                )
        );

    /// <summary>The target's workloads that run code, with the addresses of their containers combined.</summary>
    public IEnumerable<SharedCodeHost> CodeHosts =>
        _codeHosts
            .Where(h => graph.FindComponent(h.NodeId) is not null)
            .GroupBy(
                h => h.NodeId,
                (id, containers) =>
                    containers.First() with
                    {
                        Addresses = [.. containers.SelectMany(c => c.Addresses)],
                        Messages = graph.GetProgram(graph.FindComponent(id)!)?.Messages ?? [],
                    }
            );

    public IEnumerable<SharedName> RequiredNames =>
        graph
            .Components.Where(c => new NodeId(c.Id).IsHost)
            .Select(CreateRequiredHostName)
            .Concat(_requiredCode.Where(n => graph.FindComponent(n.NodeId) is not null))
            .Concat(GetRequiredIngressClassNames())
            .Concat(GetScalableWorkloadNames())
            .Concat(GetMessageNames(isSent: false));

    private SharedName CreateRequiredHostName(Component host)
    {
        var kind = host.Kind.IsStore() ? SharedNameKind.Database : SharedNameKind.Host;
        var isPlatformHost = _platformHostIds.Contains(host.Id);
        return new SharedName(kind, new NodeId(host.Id).Path, host.Id, host.Evidence[0])
        {
            MayBeOutside = !isPlatformHost,
            FindsMembers = isPlatformHost && !_directlyConnectedHostIds.Contains(host.Id),
            NamesNamespace = !_unqualifiedHostIds.Contains(host.Id),
        };
    }

    private IEnumerable<SharedName> GetRequiredIngressClassNames() =>
        graph
            .Declaration.Routes.Where(r =>
                r is { IngressClass: not null, ProxyWorkloadId: null } && graph.FindComponent(r.Id) is not null
            )
            .Select(r => new SharedName(SharedNameKind.IngressClass, r.IngressClass!, r.Id, r.At));

    public IEnumerable<SharedName> ProvidedNames =>
        GetProvidedHostNames()
            .Concat(GetPublicRouteNames())
            .Concat(GetDaprAppNames())
            .Concat(GetIngressClassNames())
            .Concat(GetMessageNames(isSent: true));

    private bool IsKubernetes => (graph.Declaration.Platform ?? graph.Declaration.Kind).RunsInCluster;

    /// <summary>Returns true for the id of a host that is not a known third-party service.</summary>
    public static bool IsPossiblyInternalHost(string id) =>
        new NodeId(id).IsHost
        && HostClassifier.Classify(new NodeId(id).Path, HostClassifierOptions.Empty).Class != HostClass.Saas;

    /// <summary>
    /// Returns the canonical form of a name that only the platform's DNS can resolve, or null for any other host.
    /// </summary>
    /// <param name="host">The host name as written.</param>
    /// <param name="namespaceName">The Kubernetes namespace in which the name is resolved, or null outside Kubernetes.</param>
    public static string? GetCanonicalPlatformName(string host, string? namespaceName) =>
        HostClassifier.Classify(HostPortParser.RemoveEndpointName(host), HostClassifierOptions.Empty).Class switch
        {
            HostClass.SingleLabel => HostPortParser.RemoveEndpointName(host)
                + (namespaceName is null ? "" : "." + namespaceName.ToLowerInvariant()),
            HostClass.KubernetesService => HostResolver.WithoutClusterDomain(host),
            _ => null,
        };

    /// <summary>Sets the resolver and the cluster membership that are used to list the target's own names.</summary>
    public void SetHostResolver(HostResolver names, IReadOnlyDictionary<string, string> clusterByMember) =>
        (_hostResolver, _clusterByMember) = (names, clusterByMember);

    /// <summary>
    /// Returns the id of the placeholder for a platform name, adding it if needed. Returns null for other hosts.
    /// </summary>
    public string? GetOrAddRequiredHost(EndpointAddress address, AddressCaller caller, Evidence evidence)
    {
        var isQualifiedPlatformName = address.Host.Contains('.') && _hostResolver?.IsPlatformName(address.Host) == true;
        var name = GetCanonicalPlatformName(address.Host, GetNamespace(caller.Scope))
            ?? (isQualifiedPlatformName ? address.Host : null);
        if (name is null)
        {
            return null;
        }

        // If the client discovers the other members, a pod name is equivalent to its Service.
        var discoversClusterMembers =
            caller.HasMultipleHosts
            || (!caller.IsDirectConnection && ComponentClassifier.CanDiscoverClusterMembers(caller.Technology));
        name =
            discoversClusterMembers && name.Split('.') is [_, var service, var namespaceName]
                ? $"{service}.{namespaceName}"
                : name;
        if (graph.FindComponent(NodeId.FormatHost(name)) is null)
        {
            graph.AddComponent(
                ComponentFactory.CreateExternalHost(
                    new(name),
                    ExternalHosts.InferComponentKind(address, caller.Technology),
                    technology: null,
                    "it is expected in another repository",
                    evidence
                )
            );
        }

        var hostId = NodeId.FormatHost(name);
        _platformHostIds.Add(hostId);
        if (!discoversClusterMembers)
        {
            _directlyConnectedHostIds.Add(hostId);
        }

        if (!address.Host.Contains('.'))
        {
            _unqualifiedHostIds.Add(hostId);
        }

        return hostId;
    }

    /// <summary>Records a container that runs code from this repository, and the packages that the code references.</summary>
    public void AddProgram(
        string id,
        string scope,
        IEnumerable<CodeProject> programProjects,
        EffectiveConfiguration configuration
    )
    {
        _codeHosts.Add(new(id, GetNamespace(scope), GetConfiguredAddresses(configuration), []));
        _requiredCode.AddRange(
            programProjects.SelectMany(
                p => p.Packages,
                (p, package) =>
                    new SharedName(
                        SharedNameKind.Package,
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
            container is { IsInitContainer: false, Build: null, Image: { } image, ImageAt: { } evidence }
            && ProductImages.FindProductByImage(image) is null
        )
        {
            var configuration = new EffectiveConfiguration(files: [], container, environment: null);
            _codeHosts.Add(new(id, GetNamespace(scope), GetConfiguredAddresses(configuration), Messages: []));
            var program = WorkloadTraits.FindStartedAssembly(container) ?? ImageName.GetDistinctiveName(image);
            _requiredCode.Add(new(SharedNameKind.Image, NameNormalizer.Normalize(program), id, evidence));
        }
    }

    private static ImmutableArray<AddressSetting> GetConfiguredAddresses(EffectiveConfiguration configuration) =>
        [
            .. configuration
                .Values.Where(s => s is { Endpoints.IsEmpty: false, Evidence.IsEmpty: false })
                .Select(s => new AddressSetting(ConfigurationKey.Normalize(s.Key), s.Endpoints, s.Evidence[0])),
        ];

    private string? GetNamespace(string scope) => IsKubernetes ? scope : null;

    /// <summary>Returns the id that a caller of a program depends on: its "any route" component if it has one.</summary>
    private string GetCallTargetId(string id) => graph.FindComponent(id + RouteGroupSplitter.AnyRouteSuffix)?.Id ?? id;

    private IEnumerable<SharedName> GetProvidedHostNames() =>
        from name in graph.Declaration.Names
        let found = FindNamedComponent(name)
        where found is not null
        from spelling in name.OtherNames.Prepend(name.Name).Where(n => n.Contains('.') || !graph.Declaration.IsCloud)
        select CreateProvidedHostName(name, spelling, found);

    private Component? FindNamedComponent(HostNameDeclaration name) =>
        _hostResolver!.Find(name.Name, name.Scope) is { } id ? graph.FindComponent(id) : null;

    private SharedName CreateProvidedHostName(HostNameDeclaration name, string spelling, Component component)
    {
        var kind = component.Kind.IsStore() ? SharedNameKind.Database : SharedNameKind.Host;
        var host = (GetCanonicalPlatformName(spelling, GetNamespace(name.Scope)) ?? spelling).ToLowerInvariant();
        return new SharedName(kind, host, GetCallTargetId(component.Id), name.At)
        {
            Serves = name.ServedAccess == AccessModes.Both ? null : name.ServedAccess,
            Cluster = _clusterByMember.GetValueOrDefault(component.Id),
        };
    }

    private IEnumerable<SharedName> GetPublicRouteNames() =>
        from route in graph.Declaration.Routes
        where route is { IsPublic: true, Host: not null } && graph.FindComponent(route.Id) is not null
        select new SharedName(SharedNameKind.Route, route.Host!.ToLowerInvariant(), graph.FindComponent(route.Id)!.Id, route.At)
        {
            Path = route.Path,
        };

    private IEnumerable<SharedName> GetIngressClassNames() =>
        from served in graph.Declaration.IngressClasses
        let controller = graph.FindComponent(served.WorkloadId)
        where controller is not null
        select new SharedName(SharedNameKind.IngressClass, served.Name, controller.Id, served.At);

    /// <summary>Returns the workloads whose redundancy an autoscaler in another repository could remove.</summary>
    private IEnumerable<SharedName> GetScalableWorkloadNames() =>
        from workload in graph.Declaration.Workloads
        where IsKubernetes && workload is { Instances.Min: > 1, Scaling: null }
        let component = graph.FindComponent(workload.Id)
        where component?.Instances == workload.Instances // A count configured by the user takes precedence.
        select SharedName.CreateForScale(workload.SourceKind, workload.Name, workload.Scope, component!.Id, workload.InstancesAt);

    /// <summary>Returns the Dapr app ids as host names, because a sidecar resolves them the way DNS resolves a Service.</summary>
    private IEnumerable<SharedName> GetDaprAppNames() =>
        from app in graph.DaprApps
        let name = GetCanonicalPlatformName(app.Dapr!.AppId.ToLowerInvariant(), GetNamespace(app.Scope))
        where name is not null && graph.FindComponent(app.Id) is not null
        select new SharedName(SharedNameKind.Host, name, GetCallTargetId(graph.FindComponent(app.Id)!.Id), app.Dapr!.At);

    private IEnumerable<SharedName> GetMessageNames(bool isSent) =>
        from host in CodeHosts
        from message in host.Messages
        where message.IsSent == isSent
        from name in isSent ? message.Names.Take(1) : message.Names
        select new SharedName(SharedNameKind.Message, name, host.NodeId, message.At);
}
