using System.Text.RegularExpressions;
using Spof.Manifests.Clouds.Catalogue;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>Turns the resources of one target into declarations, whatever format they are written in.</summary>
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

    /// <summary>Where two have one name, a program keeps it.</summary>
    public CloudTarget(IReadOnlyList<CloudResource> resources, Evaluation evaluation)
    {
        (_evaluation, _index) = (evaluation, new(resources, evaluation));
        var (names, hosts, owners) = (
            new UniqueNames("-"),
            new UniqueNames("-"),
            new Dictionary<string, ComponentKind?>(StringComparer.OrdinalIgnoreCase)
        );
        _pools = _index
            .All.SelectMany(cluster => ClusterPool.AllOf(cluster, evaluation), (cluster, pool) => (cluster, pool))
            .ToLookup(p => p.cluster, p => p.pool);
        foreach (
            var resource in _index
                .All.Where(r => r.Kind is not null)
                .Union(_pools.SelectMany(pools => pools, (_, pool) => pool.Nodes))
                .OrderBy(r => r.Kind)
        )
        {
            var name = names.Take(
                owners.TryAdd(resource.Label, resource.Kind) || owners[resource.Label] == resource.Kind
                    ? resource.Label
                    : $"{resource.Label}-{resource.Kind.ToString()!.ToLowerInvariant()}"
            );
            _components[resource] = (_ids.Take(evaluation.Symbols.Shown(resource.Resource.Id)), name, hosts.Take(HostOf(name)));
        }

        foreach (var member in _index.All.Where(r => r["is_member"].Data is true && r.Components().Count() == 1))
        {
            _members[member] = hosts.Take(HostOf(member.Label));
        }

        Containers = new(
            _index,
            _components.Select(c => KeyValuePair.Create(c.Key, c.Value.Host)).Concat(_members).ToDictionary(),
            evaluation
        );
        foreach (
            var unknown in resources
                .Where(r => !ResourceCatalogue.Rows.ContainsKey(r.Type))
                .DistinctBy(r => r.Type)
                .Where(r => MayRun().IsMatch(r.Type))
        )
        {
            evaluation.AddGap(unknown.At, $"resources of the type '{unknown.Type}' are not supported", deploys: true);
        }
    }

    public CloudContainers Containers { get; }

    /// <summary>The hosts that stand for components mean something in this target alone, also when it joins another.</summary>
    private string Scope => _evaluation.Start.Path;

    /// <summary>What lies behind a public route is reached through that, and is no way in by itself.</summary>
    public TargetDeclaration Declare(TargetDeclaration head)
    {
        var routes = _components.Keys.SelectMany(RoutesOf, (via, route) => (via, route)).ToLookup(p => p.via, p => p.route);
        var aliases = (
            from resource in _index.All
            from host in resource.ListOf("hosts")
            where
                host.Unknown is null
                && !Symbols.HasMark(host.Text)
                && host.Text is [not '.', .., not '?']
                && resource.Components().Count() == 1
            select (Component: resource.Components().First(), Host: host.String.TrimEnd('.'))
        ).ToLookup(a => a.Component, a => a.Host);
        return head with
        {
            Workloads = [.. _components.Keys.Select(Workload).OrderBy(w => w.Id, StringComparer.Ordinal)],
            Names =
            [
                .. _components.Select(c => new NameDeclaration
                {
                    Id = c.Value.Id,
                    Name = c.Value.Host,
                    Scope = Scope,
                    OtherNames = [.. aliases[c.Key], c.Value.Host + CloudContainers.ClusterSuffix],
                    WorkloadIds = [c.Value.Id],
                    At = At(c.Key),
                }),
                .. from member in _members
                let cluster = _components[member.Key.Components().First()].Id
                select new NameDeclaration
                {
                    Id = $"{cluster}#{member.Value}",
                    Name = member.Value,
                    Scope = Scope,
                    OtherNames = [member.Value + CloudContainers.ClusterSuffix],
                    WorkloadIds = [cluster],
                    Pod = member.Value,
                    At = At(member.Key),
                },
            ],
            Routes = [.. routes.SelectMany(own => own)],
            CustomDomains =
            [
                .. from resource in _index.All
                from domain in resource.ListOf("custom_domains")
                where domain is { Unknown: null, Text: not null } && !Symbols.HasMark(domain.Text)
                select new CustomDomainDeclaration(domain.Text!, resource.Resource.At),
            ],
            Exposures =
            [
                .. from resource in _components.Keys
                where resource["public"].Data is not (null or false) && !_backends.Contains(resource)
                from id in resource["containers"].IsNull ? routes[resource].Select(route => route.Id) : [_components[resource].Id]
                select new ExposureDeclaration(id, ExposureKind.LoadBalancer, id, null, At(resource)),
            ],
            Traffic =
            [
                .. from holder in _components.Keys
                from store in ComponentsIn(holder, "grants")
                where store.Kind!.Value.IsStore() && store.Kind != ComponentKind.SecretStore
                select new TrafficDeclaration(
                    _components[holder].Id,
                    _components[store].Id,
                    At(holder) with
                    {
                        Text = $"'{holder.Label}' is allowed to use '{store.Label}'",
                    }
                ),
            ],
            Unknowns = [.. _unknowns],
        };
    }

    private static string HostOf(string name) => NoHost().Replace(name.ToLowerInvariant(), "-").Trim('-');

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex NoHost();

    /// <summary>Types that run or store something, as far as their name tells.</summary>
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

    private WorkloadDeclaration Workload(KnownResource resource)
    {
        var (redundancy, runs) = (new CloudRedundancy(resource, _evaluation.Symbols), Containers.ContainersOf(resource));
        return new()
        {
            Id = _components[resource].Id,
            Name = _components[resource].Name,
            Scope = Scope,
            SourceKind = resource.Row.Service,
            Kind = runs.IsEmpty || resource["managed"].Data is true ? resource.Kind : null,
            Technology =
                resource["technology"] is { Unknown: null, Text: { } technology } && !Symbols.HasMark(technology)
                    ? technology
                    : resource.Row.Service,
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
            Containers = runs,
            Dapr = SidecarOf(resource),
            RunsOn = [.. ComponentsIn(resource, "needs").Select(node => _components[node].Id)],
            Egress = resource["egress"].Unknown is null
                ? [.. ComponentsIn(resource, "egress").Select(gateway => _components[gateway].Id)]
                : [],
            At = At(resource),
        };
    }

    /// <summary>Where its environment is not among the resources, all components are taken to lie in it.</summary>
    private DaprSidecar? SidecarOf(KnownResource program) =>
        program["dapr_app"] is not { Text: { } appId }
            ? null
            : new(_evaluation.Symbols.Shown(appId), At(program))
            {
                IsManaged = true,
                Components =
                [
                    .. from component in program["dapr_components"].IsList
                        ? program.ListOf("dapr_components").Select(item => item.Data).OfType<KnownResource>()
                        : _index.OfService("Dapr component")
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
                    },
                ],
            };

    /// <summary>Listeners that send the same requests to the same backends are one route.</summary>
    private IEnumerable<RouteDeclaration> RoutesOf(KnownResource proxy) =>
        from route in proxy.ListOf("routes")
        let backends = proxy
            .All(proxy.Member(route, "to"))
            .Items.SelectMany(to => Backends(proxy, to))
            .DistinctBy(b => b.Address)
            .ToImmutableArray()
        where !backends.IsEmpty
        let path = "/" + Spof.Text.Redaction.Path(Shown(proxy, route, "path")?.Split('*')[0] ?? "").TrimStart('/')
        group (To: string.Join(", ", backends.Take(2).Select(b => b.Address)), Backends: backends) by (
            Host: Shown(proxy, route, "host"),
            Path: path
        ) into same
        let ways = same.DistinctBy(way => (way.To, way.Backends.Length)).ToList()
        from way in ways
        select new RouteDeclaration
        {
            Id = _ids.Take($"{_components[proxy].Id}#{(ways.Count > 1 ? " to " + way.To : same.Key.Host + same.Key.Path)}"),
            ViaWorkloadId = _components[proxy].Id,
            Host = same.Key.Host,
            Path = same.Key.Path,
            Backends = way.Backends,
            At = At(proxy),
        };

    private string? Shown(KnownResource proxy, Value route, string part) =>
        _evaluation.Symbols.Shown(proxy.Member(route, part).Text) is { Length: > 0 } text ? text : null;

    private IEnumerable<BackendDeclaration> Backends(KnownResource proxy, Value address)
    {
        var known = _index.Addressed(address, proxy).ToList();
        var components = known.SelectMany(resource => resource.Components()).Where(component => component != proxy).ToList();
        var at = address.At ?? known.FirstOrDefault()?.Resource.At ?? proxy.Resource.At;
        _backends.UnionWith(components);
        if (known.Count == 0 && address.Unknown is { } doubt)
        {
            _unknowns.Add(new("a backend", doubt.Reason, at) { LeadsFrom = _components[proxy].Id });
        }

        return (
            known.Count > 0 || address.Unknown is not null
                ? components.Select(c => new EndpointAddress(_components[c].Host))
                : SettingFactory.Create("Host", _evaluation.Symbols.Shown(address.Text), []).Endpoints
        ).Select(endpoint => new BackendDeclaration(
            endpoint,
            Scope,
            IsBackup: false,
            new(EvidenceLayer.Manifest, at, "to " + endpoint.Host)
        ));
    }

    /// <summary>Numbers the second and further ones of a name.</summary>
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
