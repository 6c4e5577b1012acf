using Spof.Shared;

namespace Spof.Analysis.Ranking;

/// <summary>Represents a route that users call, or a job that does their work.</summary>
/// <param name="service">The service that handles it.</param>
/// <param name="route">The route or job.</param>
internal sealed class PrimaryRoute(Service service, ServiceRoute route)
{
    public Service Service => service;

    public ServiceRoute Route => route;

    public bool IsJob => route.Kind?.IsBackground() == true || service.Role == ServiceRole.Worker;

    /// <summary>False if the routes of the service are unknown, so that this one represents any number of them.</summary>
    public bool IsCounted => route.Kind is not (null or EntryKind.Other);
}

/// <summary>Holds the routes and jobs of a deployment that serve users, and what each of them depends on.</summary>
internal sealed class PrimaryFunction
{
    private readonly DependencyResolver _resolver;
    private readonly HashSet<string> _publicComponentIds;
    private readonly HashSet<string> _guessedRootIds;
    private readonly ILookup<string, string> _undeclaredIdsByName;
    private readonly ILookup<string, PrimaryRoute> _routesByServiceName;
    private readonly Dictionary<string, HashSet<PrimaryRoute>> _startupUses = [];
    private readonly Dictionary<string, PrimaryRoute> _bypassedGateways = [];

    public PrimaryFunction(DeploymentTarget target)
    {
        Target = target;
        _resolver = new DependencyResolver(target);
        _publicComponentIds = [.. target.EntryPoints.Where(e => !e.IsBackground).Select(e => e.ComponentId)];
        _guessedRootIds =
        [
            .. target
                .EntryPoints.Where(e => e.Evidence.GetBasis() == PremiseBasis.Guessed)
                .Select(e => e.ComponentId)
                .Intersect(target.Components.Where(c => c.Projects.IsEmpty).Select(c => c.Id)),
        ];
        _undeclaredIdsByName = target.Components.Where(c => c.IsUndeclared).ToLookup(c => c.Name, c => c.Id);
        var serviceNames = _resolver.Services.Services.Select(service => service.Name).ToHashSet<string?>();
        var services = _resolver.Services.Services.RemoveAll(service => service.Tier >= EntryPoint.SideTier);
        var isInternal = services
            .SelectMany(GetOwnRoutes)
            .Where(r => !serviceNames.Contains(r.Route.Backend))
            .ToLookup(r => !r.IsJob && r.Service.Role == ServiceRole.Internal);
        AddRoutes([.. isInternal[false]]);

        // Behind a front end without C#, the routes of the programs show best what users can do.
        if (!Routes.Exists(r => r.IsCounted && !r.IsJob))
        {
            AddRoutes([
                .. isInternal[true].Where(r => r.IsCounted && (target.IsDevelopmentSetup || Uses.ContainsKey(r.Service.Id))),
            ]);
        }
        else if (target.IsDevelopmentSetup)
        {
            // Nothing shows which programs are public, so one that no route is known to require may have users of its own.
            AddRoutes([.. isInternal[true].Where(r => r.IsCounted && !IsRequired(r.Service.Id))]);
        }

        _routesByServiceName = Routes.ToLookup(route => route.Service.Name);
        foreach (var gateway in services.Where(service => service.Role == ServiceRole.Gateway))
        {
            AddGatewayUses(gateway);
        }
    }

    public DeploymentTarget Target { get; }

    public ServiceMap Services => _resolver.Services;

    /// <summary>The routes and jobs. A route that a gateway forwards counts once, for the service that handles it.</summary>
    public List<PrimaryRoute> Routes { get; } = [];

    /// <summary>The routes that depend on each component, by its ID, and on each unresolved address, by its name.</summary>
    public Dictionary<string, Dictionary<PrimaryRoute, DependencyKind>> Uses { get; } = [];

    /// <summary>Returns the routes and jobs that a finding affects.</summary>
    public IEnumerable<PrimaryRoute> GetRoutes(ServiceImpact impact)
    {
        var names = impact.Routes.Concat(impact.Jobs).ToHashSet();
        var own = _routesByServiceName[impact.Name]
            .Where(r => r.Service.Id == impact.ServiceId && (impact.IsWhole || names.Contains(r.Route.Name)));
        var forwarded = (impact.Backends ?? []).SelectMany(backend => GetForwardedRoutes(backend, names.Contains));
        return impact.IsWhole && _bypassedGateways.TryGetValue(impact.ServiceId, out var gateway)
            ? own.Append(gateway)
            : own.Concat(forwarded);
    }

    /// <summary>Returns true if a route that stays up without a component belongs to a service that cannot start without it.</summary>
    public bool BlocksRestart(string key) =>
        _startupUses.TryGetValue(key, out var routes) && routes.Any(route => Uses[key][route] != DependencyKind.Required);

    /// <summary>Returns true if a route or job is known to fail without a component.</summary>
    public bool IsRequired(string key) => Uses.GetValueOrDefault(key)?.ContainsValue(DependencyKind.Required) == true;

    /// <summary>Lists the services that users call, the largest first. Without any, lists the workers.</summary>
    public IEnumerable<PrimaryService> ListServices() =>
        from route in Routes.All(r => r.IsJob) ? Routes : Routes.Where(r => !r.IsJob)
        group route by route.Service.Name into routes
        let count = routes.Count(r => r.IsCounted && !r.IsJob)
        orderby count descending
        select new PrimaryService(routes.Key, count) { Basis = GetUserBasis(routes.First()) };

    /// <summary>Returns the key of an unresolved address in <see cref="Uses"/>.</summary>
    public string GetKey(UnlinkedEndpoint endpoint) => GetKey(endpoint.GetServerName());

    private static IEnumerable<PrimaryRoute> GetOwnRoutes(Service service)
    {
        var hasKnownRoutes = service.Routes.Any(route =>
            route.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod
        );
        return service
            .Routes.Where(route => !hasKnownRoutes || route.Kind != EntryKind.Other)
            .Select(route => new PrimaryRoute(service, route));
    }

    private IEnumerable<RouteDependency> Resolve(Service service, ServiceRoute route) =>
        _resolver
            .FindAllUses(service, route)
            .Where(d => d.Kind != DependencyKind.Soft)
            .Prepend(new(service.Name, service.Id, DependencyKind.Required));

    private string GetKey(RouteDependency dependency) => dependency.ComponentId ?? GetKey(dependency.ServerName!);

    private string GetKey(string serverName) => _undeclaredIdsByName[serverName].FirstOrDefault(serverName);

    private void AddRoutes(List<PrimaryRoute> routes)
    {
        Routes.AddRange(routes);
        foreach (var group in routes.GroupBy(r => (r.Service.Id, string.Join('\n', r.Route.ComponentIds))))
        {
            AddUses(Resolve(group.First().Service, group.First().Route), [.. group]);
        }
    }

    /// <summary>Adds the gateway, and what only the gateway requires, to the routes behind it.</summary>
    private void AddGatewayUses(Service gateway)
    {
        var routesByBackend = gateway.Routes.Where(route => route.Backend is not null).ToLookup(route => route.Backend!);
        if (routesByBackend.Count > 0 && routesByBackend.All(forwarded => _routesByServiceName[forwarded.Key].Any(IsPublic)))
        {
            // No route is lost with such a gateway, but its own address is.
            _bypassedGateways[gateway.Id] = new(gateway, new(gateway.Name, Kind: null, [gateway.Id]));
        }

        foreach (var forwarded in routesByBackend)
        {
            var routes = _bypassedGateways.TryGetValue(gateway.Id, out var ownAddress)
                ? [ownAddress]
                : GetForwardedRoutes(forwarded.Key, forwarded.Select(route => route.Name).ToHashSet().Contains);
            var dependencies = forwarded
                .DistinctBy(route => route.ComponentIds[0])
                .SelectMany(route => Resolve(gateway, route))
                .Distinct();
            AddUses([.. dependencies.Where(d => d.ComponentId == gateway.Id || !IsUsedBy(d, forwarded.Key))], routes);
        }
    }

    private bool IsUsedBy(RouteDependency dependency, string serviceName) =>
        Uses.TryGetValue(GetKey(dependency), out var uses) && _routesByServiceName[serviceName].Any(uses.ContainsKey);

    /// <summary>Returns a guess for a workload with unread code that is an entry point only because nothing calls it.</summary>
    private PremiseBasis GetUserBasis(PrimaryRoute route) =>
        _guessedRootIds.Contains(route.Service.Id) ? PremiseBasis.Guessed : PremiseBasis.Read;

    private bool IsPublic(PrimaryRoute route) => route.Route.ComponentIds.Any(_publicComponentIds.Contains);

    /// <summary>Returns the routes that users reach only through a gateway.</summary>
    private List<PrimaryRoute> GetForwardedRoutes(string backend, Predicate<string> isForwarded)
    {
        var all = _routesByServiceName[backend].Where(route => !route.IsJob).ToList();
        var forwarded = all.FindAll(route => isForwarded(route.Route.Name)) is [_, ..] named ? named : all;
        return forwarded.FindAll(route => !IsPublic(route));
    }

    private void AddUses(IEnumerable<RouteDependency> dependencies, List<PrimaryRoute> routes)
    {
        foreach (var dependency in dependencies)
        {
            foreach (var route in routes)
            {
                var uses = Uses.GetOrAddNew(GetKey(dependency));
                if (dependency.Kind > uses.GetValueOrDefault(route))
                {
                    uses[route] = dependency.Kind;
                }

                if (dependency.Kind == DependencyKind.Startup && uses[route] != DependencyKind.Required)
                {
                    _startupUses.GetOrAddNew(GetKey(dependency)).Add(route);
                }
            }
        }
    }
}
