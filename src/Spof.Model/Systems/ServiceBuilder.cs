namespace Spof.Model;

/// <summary>Groups the components and entry points of a deployment target into services.</summary>
internal sealed class ServiceBuilder
{
    private const int InternalTier = 2;

    private readonly DeploymentTarget _target;
    private readonly Dictionary<string, Component> _components;
    private readonly ILookup<string, Dependency> _dependencies;
    private readonly ILookup<string?, Component> _routeGroupsByProgram;
    private readonly ILookup<string, EntryPoint> _entryPointsByOwner;
    private readonly ILookup<string, EntryPoint> _entryPointsByBackend;
    private readonly HashSet<string> _gateways = new(StringComparer.Ordinal);

    public ServiceBuilder(DeploymentTarget target, Dictionary<string, Component> components)
    {
        _target = target;
        _components = components;
        _dependencies = target.Dependencies.ToLookup(d => d.From, StringComparer.Ordinal);
        _routeGroupsByProgram = target.Components.Where(c => c.PartOf is not null).ToLookup(c => c.PartOf);
        EntryPoint[] entryPoints =
        [
            .. target.EntryPoints.Where(e => components.ContainsKey(e.ComponentId)).DistinctBy(e => e.Id),
        ];
        foreach (var entryPoint in entryPoints)
        {
            OwnersByEntryPoint[entryPoint.Id] = FindOwnerAndBackend(components[entryPoint.ComponentId]);
        }

        _entryPointsByOwner = entryPoints.ToLookup(e => OwnersByEntryPoint[e.Id].Owner, StringComparer.Ordinal);
        _entryPointsByBackend = entryPoints.ToLookup(e => OwnersByEntryPoint[e.Id].Backend, StringComparer.Ordinal);
    }

    /// <summary>Maps each entry point id to the service that receives its requests and the service that handles them.</summary>
    public Dictionary<string, (string Owner, string Backend)> OwnersByEntryPoint { get; } = new(StringComparer.Ordinal);

    public ImmutableArray<Service> Build()
    {
        var required = FindRequiredComponents();
        var called = FindCalledPrograms();
        var services = _components.Values.Where(c => IsService(c, required)).Select(c => CreateService(c, called.Contains(c.Id)));
        return
        [
            .. services
                .OrderBy(s => s.Tier == EntryPoint.SideTier)
                .ThenBy(s => s.Role)
                .ThenBy(s => s.Tier)
                .ThenByDescending(s => s.Routes.Length)
                .ThenBy(s => s.Name, StringComparer.Ordinal)
                .ThenBy(s => s.Id, StringComparer.Ordinal),
        ];
    }

    private bool IsService(Component component, HashSet<string> required)
    {
        if (_entryPointsByOwner.Contains(component.Id) || !component.Projects.IsEmpty)
        {
            return true;
        }

        var isDeployed = component.CanFail && !component.IsExternal;
        return component.Kind == ComponentKind.Workload && isDeployed && required.Contains(component.Id);
    }

    /// <summary>
    /// Follows a request through proxy routes to the service that handles it (the backend). The owner is the first proxy on
    /// that path, or the backend itself if there is no proxy. Also records the proxy as a gateway.
    /// </summary>
    private (string Owner, string Backend) FindOwnerAndBackend(Component component)
    {
        string? gateway = null;
        var visited = new HashSet<string>(StringComparer.Ordinal);
        while (component is { Kind: ComponentKind.Route, PartOf: null } && visited.Add(component.Id))
        {
            gateway ??= component.ServedBy;
            if (FindNextHop(component) is not { } next)
            {
                break;
            }

            component = next;
        }

        var backend = component.PartOf ?? component.ServedBy ?? component.Id;
        if (gateway is null || !_components.ContainsKey(gateway))
        {
            return (backend, backend);
        }

        if (gateway != backend)
        {
            _gateways.Add(gateway);
        }

        return (gateway, backend);
    }

    /// <summary>Returns the only backend of a route; null when it has none or several.</summary>
    private Component? FindNextHop(Component route)
    {
        Component[] targets =
        [
            .. _dependencies[route.Id]
                .Where(d => d.Strength == DependencyStrength.Hard)
                .SelectMany(d => d.Targets)
                .Distinct()
                .Select(_components.GetValueOrDefault)
                .OfType<Component>()
                .Where(c => (c.PartOf ?? c.Id) != route.ServedBy),
        ];
        if (targets.Length > 1)
        {
            // A route also depends on the ingress controller or load balancer in front of it, which is not a backend.
            targets = Array.FindAll(targets, c => c.Kind is not (ComponentKind.Gateway or ComponentKind.LoadBalancer));
        }

        if (targets is not [var only])
        {
            return null;
        }

        return only.Kind is ComponentKind.Route || !only.Kind.IsStore() ? only : null;
    }

    private HashSet<string> FindRequiredComponents()
    {
        var required = _target.EntryPoints.Select(e => e.ComponentId).ToHashSet(StringComparer.Ordinal);
        var pending = new Stack<string>(required);
        while (pending.TryPop(out var id))
        {
            var requiredTargets = _dependencies[id].Where(d => d.Strength != DependencyStrength.Soft).SelectMany(d => d.Targets);
            foreach (var target in requiredTargets)
            {
                if (required.Add(target))
                {
                    pending.Push(target);
                }
            }
        }

        return required;
    }

    /// <summary>
    /// Returns the programs on which another program has a hard dependency while it serves requests. Requests that a proxy
    /// forwards do not count.
    /// </summary>
    private HashSet<string> FindCalledPrograms()
    {
        var calls =
            from dependency in _target.Dependencies
            where dependency.Strength == DependencyStrength.Hard && (dependency.Phase & UsagePhases.Request) != 0
            where _components.GetValueOrDefault(GetProgramId(dependency.From))?.Kind == ComponentKind.Workload
            from callee in dependency.Targets.Select(GetProgramId)
            where callee != GetProgramId(dependency.From)
            select callee;
        return calls.ToHashSet(StringComparer.Ordinal);
    }

    private string GetProgramId(string id) => _components.GetValueOrDefault(id)?.PartOf ?? id;

    private Service CreateService(Component component, bool isCalled)
    {
        var routes = CreateRoutes(component);
        EntryPoint[] entryPoints = [.. _entryPointsByOwner[component.Id], .. _entryPointsByBackend[component.Id]];
        var tier = entryPoints.Select(e => e.Tier).DefaultIfEmpty(InternalTier).Min();
        return new(component.Id, component.Name, GetRole(component, entryPoints, routes, isCalled), tier, routes);
    }

    private ServiceRole GetRole(Component component, EntryPoint[] entryPoints, ImmutableArray<ServiceRoute> routes, bool isCalled)
    {
        if (_gateways.Contains(component.Id))
        {
            return ServiceRole.Gateway;
        }

        if (entryPoints.Any(e => !e.IsBackground))
        {
            return isCalled ? ServiceRole.Backend : ServiceRole.Frontend;
        }

        var servesRequests =
            isCalled || routes.Any(r => r.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod);
        return entryPoints.Length > 0 && !servesRequests ? ServiceRole.Worker : ServiceRole.Internal;
    }

    private ImmutableArray<ServiceRoute> CreateRoutes(Component component)
    {
        var routes = new OrderedDictionary<(string Name, string? Backend), ServiceRoute>();
        foreach (var routeGroup in _routeGroupsByProgram[component.Id].Prepend(component))
        {
            foreach (var route in routeGroup.Routes)
            {
                Add(new(route.Name, route.Kind, [routeGroup.Id]));
            }
        }

        ServiceRoute[] declaredRoutes = [.. routes.Values];
        var entryPointRoutes = _entryPointsByOwner[component.Id]
            .SelectMany(e => GetEntryPointRoutes(e, component, declaredRoutes));
        foreach (var route in entryPointRoutes)
        {
            Add(route);
        }

        if (routes.Count == 0)
        {
            return [new(component.Name, null, [component.Id])];
        }

        return [.. routes.Values.OrderBy(r => r.Kind?.IsBackground() == true).ThenBy(r => r.Kind == EntryKind.Other)];

        void Add(ServiceRoute route)
        {
            var key = (route.Name, route.Backend);
            routes[key] = routes.TryGetValue(key, out var existing)
                ? existing with
                {
                    ComponentIds = [.. existing.ComponentIds.Union(route.ComponentIds)],
                }
                : route;
        }
    }

    /// <summary>Returns the routes of a service that an entry point represents.</summary>
    private IEnumerable<ServiceRoute> GetEntryPointRoutes(EntryPoint entryPoint, Component service, ServiceRoute[] declaredRoutes)
    {
        var backendId = OwnersByEntryPoint[entryPoint.Id].Backend;
        var backend = backendId == service.Id ? null : _components.GetValueOrDefault(backendId)?.Name;
        if (!entryPoint.Routes.IsEmpty)
        {
            return entryPoint.Routes.Select(name => new ServiceRoute(name, EntryKind.Route, [entryPoint.ComponentId], backend));
        }

        var isUnresolvedRoute = _components[entryPoint.ComponentId].ServedBy is not null && _gateways.Contains(service.Id);
        if (backend is not null || declaredRoutes.Length == 0 || isUnresolvedRoute)
        {
            var prefix = service.Name + " ";
            var name = entryPoint.Name.StartsWith(prefix, StringComparison.Ordinal)
                ? entryPoint.Name[prefix.Length..]
                : entryPoint.Name;
            return [new(name, null, [entryPoint.ComponentId], backend)];
        }

        var requests = Array.FindAll(declaredRoutes, r => r.Kind?.IsBackground() != true);
        var covered = requests.Length == 0 || entryPoint.IsBackground ? declaredRoutes : requests;
        return covered.Select(r => r with { ComponentIds = [entryPoint.ComponentId] });
    }
}
