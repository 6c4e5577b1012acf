using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Converts the cloud resources of one target to model declarations, independently of the template format.</summary>
internal sealed partial class CloudTarget
{
    private readonly Evaluation _evaluation;
    private readonly ResourceIndex _index;
    private readonly Dictionary<KnownResource, (string Id, string Name, string Host)> _components = [];
    private readonly Dictionary<KnownResource, string> _members = [];
    private readonly HashSet<KnownResource> _backends = [];
    private readonly ILookup<KnownResource, ClusterPool> _pools;
    private readonly UniqueNames _ids = new("~");
    private readonly List<Unknown> _unknowns = [];

    public CloudTarget(IReadOnlyList<CloudResource> resources, Evaluation evaluation)
    {
        (_evaluation, _index) = (evaluation, new(resources, evaluation));
        _pools = _index
            .All.SelectMany(cluster => ClusterPool.AllOf(cluster, evaluation), (cluster, pool) => (cluster, pool))
            .ToLookup(p => p.cluster, p => p.pool);
        AssignNames();
        var hosts = _components.Select(c => KeyValuePair.Create(c.Key, c.Value.Host)).Concat(_members).ToDictionary();
        Containers = new(_index, hosts, evaluation);
        ReportUnsupportedTypes(resources);
    }

    public CloudContainers Containers { get; }

    /// <summary>Gets the scope of the synthetic host names. They are local to this target, even after a merge.</summary>
    private string Scope => _evaluation.Start.Path;

    /// <summary>Returns a copy of a target with the workloads, names, routes and exposures of the resources.</summary>
    public TargetDeclaration Declare(TargetDeclaration head)
    {
        var routes = _components.Keys.SelectMany(RoutesOf, (proxy, route) => (proxy, route)).ToLookup(p => p.proxy, p => p.route);
        var aliases = FindHostAliases();
        return head with
        {
            Workloads = [.. _components.Keys.Select(Workload).OrderBy(w => w.Id, StringComparer.Ordinal)],
            Names = [.. CreateComponentNames(aliases), .. CreateMemberNames()],
            Routes = [.. routes.SelectMany(proxyRoutes => proxyRoutes)],
            CustomDomains = [.. CreateCustomDomains()],
            Exposures = [.. CreateExposures(routes)],
            Traffic = [.. CreateTrafficFromGrants()],
            Unknowns = [.. _unknowns],
        };
    }

    private static string HostOf(string name) => NoHost().Replace(name.ToLowerInvariant(), "-").Trim('-');

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NoHost();

    /// <summary>Matches resource type names that suggest compute or storage.</summary>
    [GeneratedRegex(
        @"(?<!project_|linked_|endpoint_|endpoint|resource_?|cloudfront_|cloudfront::)(cluster|instance|server|service|droplet|machine|_app|/apps|spring|function|broker|cloudformation_stack|template_deployment)s?(_v\d)?$(?<!^Microsoft\..*/.*/.*)"
            + "|^(docker_container|nomad_job|google_app_engine_.*_version|apps/.*)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex MayRun();

    private static Evidence At(KnownResource resource) =>
        new(EvidenceLayer.Manifest, resource.Resource.At, $"{resource.Resource.Type} {resource.Label}");

    private static IEnumerable<KnownResource> ComponentsIn(KnownResource resource, string fact) =>
        resource
            .ListOf(fact)
            .Select(item => item.Data)
            .OfType<KnownResource>()
            .SelectMany(other => other.Components())
            .Distinct();

    /// <summary>
    /// Assigns a unique ID, name and host to each component, and a host to each cluster member. If two components have the same
    /// name, the one that runs application code keeps it.
    /// </summary>
    private void AssignNames()
    {
        var (names, hosts) = (new UniqueNames("-"), new UniqueNames("-"));
        var firstKindByLabel = new Dictionary<string, ComponentKind?>(StringComparer.OrdinalIgnoreCase);
        var components = _index
            .All.Where(r => r.Kind is not null)
            .Union(_pools.SelectMany(pools => pools, (_, pool) => pool.Nodes))
            .OrderBy(r => r.Kind);
        foreach (var resource in components)
        {
            var ownsLabel =
                firstKindByLabel.TryAdd(resource.Label, resource.Kind) || firstKindByLabel[resource.Label] == resource.Kind;
            var name = names.Take(
                ownsLabel ? resource.Label : $"{resource.Label}-{resource.Kind.ToString()!.ToLowerInvariant()}"
            );
            _components[resource] = (_ids.Take(_evaluation.Symbols.Shown(resource.Resource.Id)), name, hosts.Take(HostOf(name)));
        }

        foreach (var member in _index.All.Where(r => r["is_member"].Data is true && r.Components().Count() == 1))
        {
            _members[member] = hosts.Take(HostOf(member.Label));
        }
    }

    private void ReportUnsupportedTypes(IReadOnlyList<CloudResource> resources)
    {
        var unsupported = resources
            .Where(r => !ResourceCatalogue.Rows.ContainsKey(r.Type))
            .DistinctBy(r => r.Type)
            .Where(r => MayRun().IsMatch(r.Type));
        foreach (var resource in unsupported)
        {
            _evaluation.AddGap(resource.At, $"resources of the type '{resource.Type}' are not supported", deploys: true);
        }
    }

    /// <summary>Returns the fully known DNS names of each component.</summary>
    private ILookup<KnownResource, string> FindHostAliases()
    {
        var aliases =
            from resource in _index.All
            from host in resource.ListOf("hosts")
            where
                host.Unknown is null
                && !Symbols.HasMark(host.Text)
                && host.Text is [not '.', .., not '?']
                && resource.Components().Count() == 1
            select (Component: resource.Components().First(), Host: host.String.TrimEnd('.'));
        return aliases.ToLookup(alias => alias.Component, alias => alias.Host);
    }

    private IEnumerable<NameDeclaration> CreateComponentNames(ILookup<KnownResource, string> aliases) =>
        _components.Select(c => new NameDeclaration
        {
            Id = c.Value.Id,
            Name = c.Value.Host,
            Scope = Scope,
            OtherNames = [.. aliases[c.Key], c.Value.Host + CloudContainers.ClusterSuffix],
            WorkloadIds = [c.Value.Id],
            At = At(c.Key),
        });

    private IEnumerable<NameDeclaration> CreateMemberNames() =>
        from member in _members
        let clusterId = _components[member.Key.Components().First()].Id
        select new NameDeclaration
        {
            Id = $"{clusterId}#{member.Value}",
            Name = member.Value,
            Scope = Scope,
            OtherNames = [member.Value + CloudContainers.ClusterSuffix],
            WorkloadIds = [clusterId],
            Pod = member.Value,
            At = At(member.Key),
        };

    private IEnumerable<CustomDomainDeclaration> CreateCustomDomains() =>
        from resource in _index.All
        from domain in resource.ListOf("custom_domains")
        where domain is { Unknown: null, Text: not null } && !Symbols.HasMark(domain.Text)
        select new CustomDomainDeclaration(domain.Text!, resource.Resource.At);

    /// <summary>Creates the public entry points. The backend of a route is not an entry point itself.</summary>
    private IEnumerable<ExposureDeclaration> CreateExposures(ILookup<KnownResource, RouteDeclaration> routes) =>
        from resource in _components.Keys
        where resource["public"].Data is not (null or false) && !_backends.Contains(resource)
        from id in resource["containers"].IsNull ? routes[resource].Select(route => route.Id) : [_components[resource].Id]
        select new ExposureDeclaration(id, ExposureKind.LoadBalancer, id, null, At(resource));

    /// <summary>Infers traffic from each component to the data stores that it has been granted access to.</summary>
    private IEnumerable<TrafficDeclaration> CreateTrafficFromGrants() =>
        from grantee in _components.Keys
        from store in ComponentsIn(grantee, "grants")
        where store.Kind!.Value.IsStore() && store.Kind != ComponentKind.SecretStore
        select new TrafficDeclaration(
            _components[grantee].Id,
            _components[store].Id,
            At(grantee) with
            {
                Text = $"'{grantee.Label}' is allowed to use '{store.Label}'",
            }
        );

    private WorkloadDeclaration Workload(KnownResource resource)
    {
        var (redundancy, containers) = (new CloudRedundancy(resource, _evaluation.Symbols), Containers.ContainersOf(resource));
        var kind = containers.IsEmpty || resource["managed"].Data is true ? resource.Kind : null;
        var technology =
            resource["technology"] is { Unknown: null, Text: { } text } && !Symbols.HasMark(text) ? text : resource.Row.Service;
        return new()
        {
            Id = _components[resource].Id,
            Name = _components[resource].Name,
            Scope = Scope,
            SourceKind = resource.Row.Service,
            Kind = kind,
            Technology = technology,
            Instances = redundancy.Instances,
            InstancesAt = redundancy.InstancesAt,
            Replication = redundancy.Replication,
            Placement = redundancy.Placement,
            Cloud = redundancy.Service with
            {
                NodePools =
                [
                    .. _pools[resource].Select(pool => new NodePool(_components[pool.Nodes].Id, pool.Labels, pool.Taints)),
                ],
            },
            InstanceFix = redundancy.InstanceFix,
            Checks = redundancy.Checks,
            Containers = containers,
            Dapr = SidecarOf(resource),
            RunsOn = [.. ComponentsIn(resource, "needs").Select(node => _components[node].Id)],
            Egress = resource["egress"].Unknown is null
                ? [.. ComponentsIn(resource, "egress").Select(gateway => _components[gateway].Id)]
                : [],
            At = At(resource),
        };
    }

    /// <summary>
    /// Creates the Dapr sidecar of an app, or returns null if it has none. If the app's environment is not among the resources,
    /// all Dapr components are assumed to belong to it.
    /// </summary>
    private DaprSidecar? SidecarOf(KnownResource app)
    {
        if (app["dapr_app"] is not { Text: { } appId })
        {
            return null;
        }

        var evidence = At(app);
        var candidates = app["dapr_components"].IsList
            ? app.ListOf("dapr_components").Select(item => item.Data).OfType<KnownResource>()
            : _index.OfService("Dapr component");
        var components =
            from component in candidates
            let scopes = component.ListOf("scopes")
            where scopes.Count == 0 || scopes.Exists(scope => scope.Text == appId || scope.IsOpaque)
            let metadata = Containers
                .ContainersOf(component)
                .SelectMany(container => container.Environment)
                .Where(setting => !setting.IsFromList)
            select Dapr.DaprComponents.Declare(
                component.Label,
                _evaluation.Symbols.Shown(component["component_type"].Text),
                [.. metadata],
                At(component),
                component["ignores_errors"].Data is true
            ) with
            {
                IsScoped = scopes.Count > 0,
            };
        return new(_evaluation.Symbols.Shown(appId), evidence) { IsManaged = true, Components = [.. components] };
    }

    /// <summary>
    /// Creates the routes of a proxy. Listeners that send the same requests to the same backends form one route.
    /// </summary>
    private IEnumerable<RouteDeclaration> RoutesOf(KnownResource proxy)
    {
        var destinationsByMatch =
            from route in proxy.ListOf("routes")
            let backends = ResolveRouteBackends(proxy, route)
            where !backends.IsEmpty
            let path = "/" + Spof.Text.Redaction.Path(Shown(proxy, route, "path")?.Split('*')[0] ?? "").TrimStart('/')
            let description = string.Join(", ", backends.Take(2).Select(backend => backend.Address))
            group (Description: description, Backends: backends) by (Host: Shown(proxy, route, "host"), Path: path);
        foreach (var match in destinationsByMatch)
        {
            var destinations = match.DistinctBy(d => (d.Description, d.Backends.Length)).ToList();
            foreach (var destination in destinations)
            {
                var idSuffix = destinations.Count > 1 ? " to " + destination.Description : match.Key.Host + match.Key.Path;
                yield return new RouteDeclaration
                {
                    Id = _ids.Take($"{_components[proxy].Id}#{idSuffix}"),
                    ViaWorkloadId = _components[proxy].Id,
                    Host = match.Key.Host,
                    Path = match.Key.Path,
                    Backends = destination.Backends,
                    At = At(proxy),
                };
            }
        }
    }

    private string? Shown(KnownResource proxy, Value route, string part) =>
        _evaluation.Symbols.Shown(proxy.Member(route, part).Text) is { Length: > 0 } text ? text : null;

    private ImmutableArray<BackendDeclaration> ResolveRouteBackends(KnownResource proxy, Value route) =>
        [
            .. proxy
                .All(proxy.Member(route, "to"))
                .Items.SelectMany(address => Backends(proxy, address))
                .DistinctBy(b => b.Address),
        ];

    private IEnumerable<BackendDeclaration> Backends(KnownResource proxy, Value address)
    {
        var resources = _index.Addressed(address, proxy).ToList();
        var components = resources.SelectMany(resource => resource.Components()).Where(component => component != proxy).ToList();
        var at = address.At ?? resources.FirstOrDefault()?.Resource.At ?? proxy.Resource.At;
        _backends.UnionWith(components);
        if (resources.Count == 0 && address.Unknown is { } unknown)
        {
            _unknowns.Add(new("a backend", unknown.Reason, at) { LeadsFrom = _components[proxy].Id });
        }

        var endpoints =
            resources.Count > 0 || address.Unknown is not null
                ? components.Select(c => new EndpointAddress(_components[c].Host))
                : SettingFactory.Create("Host", _evaluation.Symbols.Shown(address.Text), []).Endpoints;
        return endpoints.Select(endpoint => new BackendDeclaration(
            endpoint,
            Scope,
            IsBackup: false,
            new(EvidenceLayer.Manifest, at, "to " + endpoint.Host)
        ));
    }

    /// <summary>Makes names unique by appending a number to each duplicate.</summary>
    private sealed class UniqueNames(string separator)
    {
        private readonly Dictionary<string, int> _last = [];

        public string Take(string name)
        {
            var free = name;
            while (!_last.TryAdd(free, 1))
            {
                free = $"{name}{separator}{++_last[name]}";
            }

            return free;
        }
    }
}
