namespace Spof.Model;

/// <summary>
/// The services of a deployment target. The analysis works on components and entry points, which are groups of routes with the
/// same dependencies. This class translates both into the services and routes that reports name.
/// </summary>
public sealed class ServiceMap
{
    private const double PartialImpactShare = 0.5;

    private readonly ILookup<string, Service> _servicesByName;
    private readonly int _totalWeight;
    private readonly Dictionary<string, Component> _components = new(StringComparer.Ordinal);
    private readonly Dictionary<string, EntryPoint> _entryPoints = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (string Owner, string Backend)> _owners;
    private readonly Dictionary<string, int> _serviceIndexesById;
    private readonly ILookup<string, (int Service, int Route)> _routesByComponent;

    public ServiceMap(DeploymentTarget target)
    {
        foreach (var component in target.Components)
        {
            _components.TryAdd(component.Id, component);
        }

        foreach (var entryPoint in target.EntryPoints)
        {
            _entryPoints.TryAdd(entryPoint.Id, entryPoint);
        }

        var builder = new ServiceBuilder(target, _components);
        _owners = builder.OwnersByEntryPoint;
        Services = builder.Build();
        _servicesByName = Services.ToLookup(s => s.Name, StringComparer.Ordinal);
        _totalWeight = Services.Sum(GetWeight);
        _serviceIndexesById = Services.Index().ToDictionary(s => s.Item.Id, s => s.Index, StringComparer.Ordinal);
        var routePositions =
            from service in Services.Index()
            from route in service.Item.Routes.Index()
            from id in route.Item.ComponentIds
            select (Id: id, Position: (service.Index, route.Index));
        _routesByComponent = routePositions.ToLookup(r => r.Id, r => r.Position, StringComparer.Ordinal);
    }

    /// <summary>All services. Those that users reach come first, and operations tools come last.</summary>
    public ImmutableArray<Service> Services { get; }

    /// <summary>Returns the service that the component runs or is a route of; null for any other component.</summary>
    public Service? FindByComponentId(string componentId) =>
        _serviceIndexesById.TryGetValue(GetOwnerId(componentId), out var position) ? Services[position] : null;

    /// <summary>
    /// Returns the id of the program or gateway that a route belongs to, or the given id for any other component.
    /// </summary>
    public string GetOwnerId(string componentId) =>
        _components.GetValueOrDefault(componentId) is { } component
            ? component.PartOf ?? component.ServedBy ?? componentId
            : componentId;

    /// <summary>Returns the name that reports use for a component. A route has the name of its service.</summary>
    public string GetName(string componentId) => _components.GetValueOrDefault(GetOwnerId(componentId))?.Name ?? componentId;

    /// <summary>
    /// Returns the name that <c>spof.yml</c> gives an entry point, or else the name of the service that handles it.
    /// </summary>
    public string GetLabel(EntryPoint entryPoint) =>
        entryPoint.IsNamedByUser ? entryPoint.Name : GetName(GetBackendId(entryPoint));

    /// <summary>Returns the id of the component that handles the requests of an entry point, behind any gateway.</summary>
    public string GetBackendId(EntryPoint entryPoint) =>
        _owners.TryGetValue(entryPoint.Id, out var owner) ? owner.Backend : entryPoint.ComponentId;

    /// <summary>
    /// Returns the services that are affected when the given components are down. They are in the order of
    /// <see cref="Services"/>, except that services in which only jobs are affected come later, and gateways come last.
    /// </summary>
    public ImmutableArray<ServiceImpact> GetImpact(IEnumerable<string> componentIds)
    {
        var affectedRoutes = componentIds.SelectMany(id => _routesByComponent[id]).Distinct();
        var routesByService = affectedRoutes
            .GroupBy(position => position.Service, position => position.Route)
            .OrderBy(routes => routes.Key);
        var impacts = routesByService.Select(routes => CreateImpact(Services[routes.Key], [.. routes.Order()]));
        return [.. impacts.OrderBy(i => i.Backends is not null).ThenBy(i => i is { IsWhole: false, Routes.IsEmpty: true })];
    }

    /// <summary>
    /// Returns the share of the system that is affected, from 0 to 1. Each service is weighted by its tier and counts half when
    /// only some of its routes are affected. The routes of a gateway count as the services behind them.
    /// </summary>
    public double GetAffectedShare(ImmutableArray<ServiceImpact> impacts)
    {
        var shares = new Dictionary<Service, double>(ReferenceEqualityComparer.Instance);
        var impactsWithGatewaysLast = impacts.OrderBy(i => i.Backends is not null);
        foreach (var impact in impactsWithGatewaysLast)
        {
            if (impact.Backends is not { IsEmpty: false } backends)
            {
                shares[Services[_serviceIndexesById[impact.ServiceId]]] = impact.IsWhole ? 1 : PartialImpactShare;
                continue;
            }

            foreach (var backend in backends.SelectMany(name => _servicesByName[name]))
            {
                // Other services still reach a backend when its gateway is down.
                shares.TryAdd(backend, backend.Role == ServiceRole.Backend || !impact.IsWhole ? PartialImpactShare : 1);
            }
        }

        return _totalWeight == 0 ? 0 : shares.Sum(s => s.Value * GetWeight(s.Key)) / _totalWeight;
    }

    /// <summary>Returns the services of the given entry points, with only the routes of these entry points.</summary>
    public ImmutableArray<ServiceImpact> GetImpactOfEntryPoints(IEnumerable<string> entryPointIds) =>
        GetImpact(entryPointIds.Where(_entryPoints.ContainsKey).Select(id => _entryPoints[id].ComponentId));

    /// <summary>
    /// Describes the services and routes of the given entry points, such as "webapp and 3 routes of basket-api".
    /// </summary>
    public string Describe(IEnumerable<string> entryPointIds, int maxNames = 4) =>
        ServiceImpact.Describe(GetImpactOfEntryPoints(entryPointIds), maxNames);

    /// <summary>
    /// Returns the weight of a service, from 4 for the most critical tier (0) to 1 for tier 3. A frontend counts twice, because
    /// users notice its outage first.
    /// </summary>
    private static int GetWeight(Service service) =>
        (4 - Math.Clamp(service.Tier, 0, 3)) * (service.Role == ServiceRole.Frontend ? 2 : 1);

    private static ServiceImpact CreateImpact(Service service, int[] positions)
    {
        var routes = Array.ConvertAll(positions, position => service.Routes[position]);
        var partialRoutes = routes.Length == service.Routes.Length ? [] : routes;
        var impact = new ServiceImpact
        {
            ServiceId = service.Id,
            Name = service.Name,
            Routes = [.. partialRoutes.Where(r => r.Kind?.IsBackground() != true).Select(r => r.Name)],
            Jobs = [.. partialRoutes.Where(r => r.Kind?.IsBackground() == true).Select(r => r.Name)],
        };
        return service.Role == ServiceRole.Gateway
            ? impact with
            {
                Backends = [.. routes.Select(r => r.Backend).OfType<string>().Distinct()],
            }
            : impact;
    }
}
