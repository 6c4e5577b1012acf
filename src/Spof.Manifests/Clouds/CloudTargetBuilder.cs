using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Converts the cloud resources of one target to model declarations, independently of the template format.</summary>
internal sealed partial class CloudTargetBuilder
{
    private readonly EvaluationContext _evaluation;
    private readonly CloudResourceIndex _index;
    private readonly Dictionary<CatalogResource, (string Id, string Name, string Host)> _components = [];
    private readonly Dictionary<CatalogResource, string> _displayNames = [];
    private readonly Dictionary<CatalogResource, string> _clusterMemberHosts = [];
    private readonly HashSet<CatalogResource> _routedComponents = [];
    private readonly ILookup<CatalogResource, ClusterNodePool> _nodePoolsByCluster;
    private readonly UniqueNameGenerator _ids = new("~");
    private readonly List<UnknownFact> _unknowns = [];

    public CloudTargetBuilder(IReadOnlyList<CloudResource> resources, EvaluationContext evaluation)
    {
        (_evaluation, _index) = (evaluation, new(resources, evaluation));
        _nodePoolsByCluster = _index
            .Resources.SelectMany(cluster => ClusterNodePool.ReadPools(cluster, evaluation), (cluster, pool) => (cluster, pool))
            .ToLookup(p => p.cluster, p => p.pool);
        AssignNames();
        var hosts = _components.Select(c => KeyValuePair.Create(c.Key, c.Value.Host)).Concat(_clusterMemberHosts).ToDictionary();
        ContainerMapper = new(_index, hosts, evaluation);
        ReportUnsupportedTypes(resources);
        evaluation.DeclaredSecrets?.Add(() => Value.CreateList(_index.Resources.Select(resource => resource["secret_values"])));
    }

    public CloudContainerMapper ContainerMapper { get; }

    /// <summary>Gets the resources that are components, with their workload IDs.</summary>
    public IEnumerable<(string Id, CatalogResource Resource)> Components => _components.Select(c => (c.Value.Id, c.Key));

    /// <summary>
    /// Gets the scope in which the host names generated for the resources resolve. It stays specific to this deployment, even after
    /// the deployment is merged with another.
    /// </summary>
    private string NameScope => _evaluation.StartPosition.Path;

    /// <summary>Returns a copy of a target with the workloads, names, routes and exposures of the resources.</summary>
    public TargetDeclaration Build(TargetDeclaration target)
    {
        var routes = _components
            .Keys.SelectMany(CreateRoutes, (proxy, route) => (proxy, route))
            .ToLookup(p => p.proxy, p => p.route);
        var aliases = FindHostAliases();
        return target with
        {
            Workloads = [.. _components.Keys.Select(CreateWorkload).OrderBy(w => w.Id, StringComparer.Ordinal)],
            Names = [.. CreateComponentNames(aliases), .. CreateMemberNames()],
            Routes = [.. routes.SelectMany(proxyRoutes => proxyRoutes)],
            CustomDomains = [.. CreateCustomDomains()],
            Exposures = [.. CreateExposures(routes)],
            AllowedTraffic = [.. CreateTrafficFromGrants()],
            Unknowns = [.. _unknowns],
        };
    }

    private static string ToHostName(string name) =>
        GetInvalidHostCharactersRegex().Replace(name.ToLowerInvariant(), "-").Trim('-');

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex GetInvalidHostCharactersRegex();

    /// <summary>Matches resource type names that suggest compute or storage.</summary>
    [GeneratedRegex(
        @"(?<!project_|linked_|endpoint_|endpoint|resource_?|cloudfront_|cloudfront::)(cluster|instance|server|service|droplet|machine|_app|/apps|spring|function|broker|cloudformation_stack|template_deployment)s?(_v\d)?$(?<!^Microsoft\..*/.*/.*)"
            + "|^(docker_container|nomad_job|google_app_engine_.*_version|apps/.*)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex GetWorkloadTypeRegex();

    private static Evidence CreateEvidence(CatalogResource resource) =>
        new(
            EvidenceLayer.Manifest,
            resource.Resource.At,
            $"{resource.Resource.InferredFrom ?? resource.Resource.Type} {resource.DisplayName}",
            resource.Basis
        );

    private static IEnumerable<CatalogResource> GetReferencedComponents(CatalogResource resource, string fact) =>
        resource
            .GetFactItems(fact)
            .Select(item => item.Data)
            .OfType<CatalogResource>()
            .SelectMany(other => other.GetComponents())
            .Distinct();

    /// <summary>
    /// Assigns a unique ID, name and host to each component, and a host to each cluster member. If two components have the same
    /// name, the one that runs application code keeps it.
    /// </summary>
    private void AssignNames()
    {
        var (names, hosts) = (new UniqueNameGenerator("-"), new UniqueNameGenerator("-"));
        var firstKindByLabel = new Dictionary<string, ComponentKind?>(StringComparer.OrdinalIgnoreCase);
        var components = _index
            .Resources.Where(r => r.Kind is not null)
            .Union(_nodePoolsByCluster.SelectMany(pools => pools, (_, pool) => pool.NodeComponent))
            .OrderBy(r => r.Kind);
        foreach (var resource in components)
        {
            var ownsLabel =
                firstKindByLabel.TryAdd(resource.DisplayName, resource.Kind)
                || firstKindByLabel[resource.DisplayName] == resource.Kind;
            var preferredName = ownsLabel
                ? resource.DisplayName
                : $"{resource.DisplayName}-{resource.Kind.ToString()!.ToLowerInvariant()}";
            var name = names.Reserve(preferredName);
            var id = _ids.Reserve(_evaluation.Symbols.GetDisplayName(resource.Resource.Id));
            var host = hosts.Reserve(ToHostName(name));
            _components[resource] = (id, name, host);
        }

        foreach (var resource in _components.Keys.Where(r => r.ComponentName != r.DisplayName))
        {
            _displayNames[resource] = names.Reserve(resource.ComponentName);
        }

        var clusterMembers = _index.Resources.Where(r => r["is_member"].Data is true && r.GetComponents().Count() == 1);
        foreach (var member in clusterMembers)
        {
            _clusterMemberHosts[member] = hosts.Reserve(ToHostName(member.DisplayName));
        }
    }

    private void ReportUnsupportedTypes(IReadOnlyList<CloudResource> resources)
    {
        var unsupported = resources
            .Where(r => !ResourceCatalog.EntriesByType.ContainsKey(r.Type))
            .DistinctBy(r => r.Type)
            .Where(r => GetWorkloadTypeRegex().IsMatch(r.Type));
        foreach (var resource in unsupported)
        {
            _evaluation.AddGap(
                resource.At,
                $"resources of the type '{resource.Type}' are not supported",
                mayDeployResources: true
            );
        }
    }

    /// <summary>Returns the DNS names of each component, except names that contain a part that could not be evaluated.</summary>
    private ILookup<CatalogResource, string> FindHostAliases()
    {
        var aliases =
            from resource in _index.Resources
            from host in resource.GetFactItems("hosts")
            where IsFullyKnownName(host) && resource.GetComponents().Count() == 1
            select (Component: resource.GetComponents().First(), Host: host.AsString.TrimEnd('.'));
        return aliases.ToLookup(alias => alias.Component, alias => alias.Host);

        static bool IsFullyKnownName(Value host) =>
            host.Unknown is null && !SymbolicValueTable.ContainsPlaceholder(host.Text) && host.Text is [not '.', .., not '?'];
    }

    private IEnumerable<HostNameDeclaration> CreateComponentNames(ILookup<CatalogResource, string> aliases) =>
        _components.Select(c => new HostNameDeclaration
        {
            Id = c.Value.Id,
            Name = c.Value.Host,
            Scope = NameScope,
            OtherNames = [.. aliases[c.Key], c.Value.Host + CloudContainerMapper.ClusterHostSuffix],
            WorkloadIds = [c.Value.Id],
            At = CreateEvidence(c.Key),
        });

    private IEnumerable<HostNameDeclaration> CreateMemberNames() =>
        from member in _clusterMemberHosts
        let clusterId = _components[member.Key.GetComponents().First()].Id
        select new HostNameDeclaration
        {
            Id = ChildId.Format(clusterId, member.Value),
            Name = member.Value,
            Scope = NameScope,
            OtherNames = [member.Value + CloudContainerMapper.ClusterHostSuffix],
            WorkloadIds = [clusterId],
            Pod = member.Value,
            At = CreateEvidence(member.Key),
        };

    private IEnumerable<CustomDomainDeclaration> CreateCustomDomains() =>
        from resource in _index.Resources
        from domain in resource.GetFactItems("custom_domains")
        where domain is { Unknown: null, Text: not null } && !SymbolicValueTable.ContainsPlaceholder(domain.Text)
        select new CustomDomainDeclaration(domain.Text!, resource.Resource.At);

    /// <summary>Creates the public entry points. The backend of a route is not an entry point itself.</summary>
    private IEnumerable<ExposureDeclaration> CreateExposures(ILookup<CatalogResource, RouteDeclaration> routes) =>
        from resource in _components.Keys
        where resource["public"].Data is not (null or false) && !_routedComponents.Contains(resource)
        from id in resource["containers"].IsNull ? routes[resource].Select(route => route.Id) : [_components[resource].Id]
        select new ExposureDeclaration(id, ExposureKind.LoadBalancer, id, null, CreateEvidence(resource));

    /// <summary>Infers traffic from each component to the data stores that it has been granted access to.</summary>
    private IEnumerable<TrafficDeclaration> CreateTrafficFromGrants() =>
        from grantee in _components.Keys
        from store in GetReferencedComponents(grantee, "grants")
        where store.Kind!.Value.IsStore() && store.Kind != ComponentKind.SecretStore
        select new TrafficDeclaration(
            _components[grantee].Id,
            _components[store].Id,
            CreateEvidence(grantee) with
            {
                Text = $"'{grantee.DisplayName}' is allowed to use '{store.DisplayName}'",
            }
        );

    private WorkloadDeclaration CreateWorkload(CatalogResource resource)
    {
        var redundancy = new CloudRedundancy(resource, _evaluation.Symbols);
        var containers = ContainerMapper.CreateContainers(resource);
        var kind = containers.IsEmpty || resource["managed"].Data is true ? resource.Kind : null;
        var technology =
            resource["technology"] is { Unknown: null, Text: { } text } && !SymbolicValueTable.ContainsPlaceholder(text)
                ? text
                : resource.CatalogEntry.Service;
        return new()
        {
            Id = _components[resource].Id,
            Name = _components[resource].Name,
            DisplayName = _displayNames.GetValueOrDefault(resource),
            Scope = NameScope,
            SourceKind = resource.CatalogEntry.Service,
            Role = resource["job"].Data is true ? WorkloadRole.ScheduledJob : WorkloadRole.Service,
            Kind = kind,
            Technology = technology,
            Instances = redundancy.Instances,
            InstancesAt = redundancy.InstanceCountEvidence,
            Replication = redundancy.Replication,
            Placement = redundancy.Placement,
            Update = redundancy.UpdateOfAllInstances is null ? UpdateStyle.Unknown : UpdateStyle.AllAtOnce,
            UpdateAt = redundancy.UpdateOfAllInstances,
            Rollout = redundancy.Rollout,
            ScaleToZero = redundancy.ScaleToZero,
            Cloud = redundancy.Service with
            {
                NodePools =
                [
                    .. _nodePoolsByCluster[resource]
                        .Select(pool => new NodePool(_components[pool.NodeComponent].Id, pool.Labels, pool.Taints)),
                ],
            },
            InstanceFix = redundancy.AddInstanceRemedy,
            FailedChecks = redundancy.FailedChecks,
            BalancerWithoutAffinity = resource["affinity"] is { Unknown: null, Data: false } ? CreateEvidence(resource) : null,
            Containers = containers,
            Dapr = CreateDaprSidecar(resource),
            MachineGroupIds = [.. GetReferencedComponents(resource, "needs").Select(node => _components[node].Id)],
            EgressGatewayIds = resource["egress"].Unknown is null
                ? [.. GetReferencedComponents(resource, "egress").Select(gateway => _components[gateway].Id)]
                : [],
            At = CreateEvidence(resource),
        };
    }

    /// <summary>
    /// Creates the Dapr sidecar of an app, or returns null if it has none. If the app's environment is not among the resources,
    /// all Dapr components are assumed to belong to it.
    /// </summary>
    private DaprSidecar? CreateDaprSidecar(CatalogResource app)
    {
        if (app["dapr_app"] is not { Text: { } appId })
        {
            return null;
        }

        var evidence = CreateEvidence(app);
        var candidates = app["dapr_components"].IsList
            ? app.GetFactItems("dapr_components").Select(item => item.Data).OfType<CatalogResource>()
            : _index.GetByService("Dapr component");
        var components = candidates.Select(candidate => CreateDaprComponent(candidate, appId)).OfType<DaprComponent>();
        return new(_evaluation.Symbols.GetDisplayName(appId), evidence) { IsManaged = true, Components = [.. components] };
    }

    /// <summary>Creates a Dapr component, or returns null if its scopes exclude the app.</summary>
    private DaprComponent? CreateDaprComponent(CatalogResource resource, string appId)
    {
        var scopes = resource.GetFactItems("scopes");
        var isScoped = scopes.Count > 0;
        if (isScoped && !scopes.Exists(scope => scope.Text == appId || scope.IsOpaque))
        {
            return null;
        }

        var metadata = ContainerMapper
            .CreateContainers(resource)
            .SelectMany(container => container.Environment)
            .Where(setting => !setting.IsBulkImported);
        var component = Dapr.DaprComponentFactory.Create(
            resource.DisplayName,
            _evaluation.Symbols.GetDisplayName(resource["component_type"].Text),
            [.. metadata],
            CreateEvidence(resource),
            resource["ignores_errors"].Data is true
        );
        return component with { IsScoped = isScoped };
    }

    /// <summary>
    /// Creates the routes of a proxy. Listeners that send the same requests to the same backends form one route.
    /// </summary>
    private IEnumerable<RouteDeclaration> CreateRoutes(CatalogResource proxy)
    {
        var destinationsByMatch =
            from route in proxy.GetFactItems("routes")
            let backends = ResolveRouteBackends(proxy, route)
            where !backends.IsEmpty
            let path = GetRoutePathPrefix(proxy, route)
            let description = string.Join(", ", backends.Take(2).Select(backend => backend.Address))
            group (Description: description, Backends: backends) by (Host: GetRouteText(proxy, route, "host"), Path: path);
        foreach (var match in destinationsByMatch)
        {
            var destinations = match.DistinctBy(d => (d.Description, d.Backends.Length)).ToList();
            foreach (var destination in destinations)
            {
                var idSuffix = destinations.Count > 1 ? " to " + destination.Description : match.Key.Host + match.Key.Path;
                yield return new RouteDeclaration
                {
                    Id = _ids.Reserve(ChildId.Format(_components[proxy].Id, idSuffix)),
                    ProxyWorkloadId = _components[proxy].Id,
                    Host = match.Key.Host,
                    Path = match.Key.Path,
                    Backends = destination.Backends,
                    At = CreateEvidence(proxy),
                };
            }
        }
    }

    private string GetRoutePathPrefix(CatalogResource proxy, Value route)
    {
        var prefix = GetRouteText(proxy, route, "path")?.Split('*')[0] ?? "";
        return "/" + Spof.Shared.Redaction.RedactPath(prefix).TrimStart('/');
    }

    private string? GetRouteText(CatalogResource proxy, Value route, string property) =>
        _evaluation.Symbols.GetDisplayName(proxy.GetAttribute(route, property).Text) is { Length: > 0 } text ? text : null;

    private ImmutableArray<BackendDeclaration> ResolveRouteBackends(CatalogResource proxy, Value route) =>
        [
            .. proxy
                .FlattenToList(proxy.GetAttribute(route, "to"))
                .Items.SelectMany(address => ResolveBackends(proxy, address))
                .DistinctBy(b => b.Address),
        ];

    private IEnumerable<BackendDeclaration> ResolveBackends(CatalogResource proxy, Value address)
    {
        var resources = _index.FindByAddress(address, proxy).ToList();
        var components = resources
            .SelectMany(resource => resource.GetComponents())
            .Where(component => component != proxy)
            .ToList();
        var location = address.At ?? resources.FirstOrDefault()?.Resource.At ?? proxy.Resource.At;
        _routedComponents.UnionWith(components);
        if (resources.Count == 0 && address.Unknown is { } unknown)
        {
            _unknowns.Add(new("a backend", unknown.Reason, location) { UnresolvedCallerId = _components[proxy].Id });
        }

        var isLiteralAddress = resources.Count == 0 && address.Unknown is null;
        var endpoints = isLiteralAddress
            ? SettingFactory.Create("Host", _evaluation.Symbols.GetDisplayName(address.Text), evidence: []).Endpoints
            : components.Select(c => new EndpointAddress(_components[c].Host));
        return endpoints.Select(endpoint => new BackendDeclaration(
            endpoint,
            NameScope,
            IsBackup: false,
            new(EvidenceLayer.Manifest, location, "to " + endpoint.Host)
        ));
    }

    /// <summary>Makes names unique by appending a number to each duplicate.</summary>
    private sealed class UniqueNameGenerator(string separator)
    {
        private readonly Dictionary<string, int> _lastSuffixByName = [];

        public string Reserve(string name)
        {
            var candidate = name;
            while (!_lastSuffixByName.TryAdd(candidate, 1))
            {
                candidate = $"{name}{separator}{++_lastSuffixByName[name]}";
            }

            return candidate;
        }
    }
}
