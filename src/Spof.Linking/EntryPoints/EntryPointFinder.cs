using Spof.Linking.Inference;

namespace Spof.Linking;

/// <summary>
/// Finds the entry points of a deployment, which are the places where work enters it: publicly reachable components (or, if there
/// are none, components that nothing calls), message consumers and jobs.
/// </summary>
internal sealed class EntryPointFinder(
    TargetGraph graph,
    IReadOnlyDictionary<string, CodeProject> projects,
    ProxyOwnEndpoints ownEndpoints
)
{
    /// <summary>The criticality tier of consumers and jobs.</summary>
    public const int BackgroundWorkTier = 2;

    /// <summary>The highest criticality tier, for entry points that users call.</summary>
    private const int UserFacingTier = 1;

    /// <summary>The criticality tier of a node port that only duplicates a public entry point.</summary>
    private const int InternalNodePortTier = 2;

    private readonly ILookup<string, HostNameDeclaration> _names = graph.Declaration.Names.ToLookup(
        n => n.Id,
        StringComparer.Ordinal
    );
    private readonly HashSet<string?> _jobIds =
    [
        .. graph.Declaration.Workloads.Where(w => w.Role != WorkloadRole.Service).Select(w => graph.FindComponent(w.Id)?.Id),
    ];
    private readonly ProxyChains _chains = new(graph, ownEndpoints);

    private readonly OperatorNameGuess _nameGuess = new(graph, projects);

    public ImmutableArray<EntryPoint> FindEntryPoints()
    {
        var found = new Dictionary<string, EntryPoint>(StringComparer.Ordinal);
        foreach (var exposure in graph.Declaration.Exposures)
        {
            foreach (var entry in GetEntryPointsForExposure(exposure))
            {
                found.TryAdd(entry.Id, entry);
            }
        }

        // If no web program is exposed, its way in is declared elsewhere, such as an ingress in another repository.
        var exposedIds = new ComponentReachability(graph).GetReachableIds(found.Values.Select(e => e.ComponentId));
        var webPrograms = graph.Components.Where(IsWebProgram).ToList();
        if (found.Count == 0 || (webPrograms.Count > 0 && !webPrograms.Exists(c => exposedIds.Contains(c.Id))))
        {
            AddRootEntryPoints(exposedIds, found);
            AddWebProgramsBehindJobs(webPrograms, found);
            ConfirmOnlyWebProgram(webPrograms, found);
        }

        DemoteInternalNodePorts(found);

        var reachableIds = new ComponentReachability(graph).GetReachableIds(found.Values.Select(e => e.ComponentId));
        AddBackgroundEntryPoints(reachableIds, found);

        // Where nothing else runs, a dashboard with a public ingress is the product.
        var hasOnlyTools = projects.Count == 0 && found.Values.All(e => e.Tier == EntryPoint.SideTier);
        return [.. found.Values.Select(e => hasOnlyTools && IsPublicDashboard(e) ? e with { Tier = UserFacingTier } : e)];
    }

    private bool IsWebProgram(Component component) =>
        graph.GetProgram(component) is { Kind: ProjectKind.Web } program
        && program.Entries.Any(BufferedConsumers.IsRequestHandler);

    private bool IsPublicDashboard(EntryPoint entryPoint) =>
        entryPoint.Kind == EntryPointKind.Ingress
        && IsServedOnlyBy(graph.FindComponent(entryPoint.ComponentId)!, c => c.Technology == ProductImages.Dashboard);

    private IEnumerable<EntryPoint> GetEntryPointsForExposure(ExposureDeclaration exposure)
    {
        var kind = exposure.Kind switch
        {
            ExposureKind.Ingress => EntryPointKind.Ingress,
            ExposureKind.GatewayRoute => EntryPointKind.GatewayRoute,
            ExposureKind.LoadBalancer => EntryPointKind.LoadBalancer,
            ExposureKind.NodePort => EntryPointKind.NodePort,
            _ => EntryPointKind.PublishedPort,
        };
        if (graph.FindComponent(exposure.TargetId) is not { } target || IsStore(target))
        {
            yield break;
        }

        if (exposure.Kind == ExposureKind.PublishedPort && target.Kind != ComponentKind.Route)
        {
            // The workload's routes are exposed separately. On this port, the workload serves its own endpoints.
            yield return CreateEntryPoint(
                exposure.Id,
                graph.FindComponent(ownEndpoints.GetOwnEndpointsId(target.Id))!,
                kind,
                exposure.At
            );
            yield break;
        }

        if (_chains.HasPublicRoutes(target))
        {
            // This is the public address of an ingress controller, whose routes are separate entry points.
            yield break;
        }

        foreach (var responder in _chains.GetServingComponents(exposure, target))
        {
            var id = exposure.Id;
            if (ChildId.ParseOutermost(responder.Id).Name is { } position)
            {
                // A route's id consists of the object that exposes it and the route's position in that object.
                id = ChildId.Format(ChildId.ParseOutermost(exposure.Id).Parent, position);
                graph.AddAlias(id, responder.Id);
            }

            yield return CreateEntryPoint(id, responder, kind, exposure.At);
        }

        if (
            exposure.Kind == ExposureKind.PublishedPort
            && ownEndpoints.FindOwnEndpointsOfRouteProxy(target.Id) is { } ownEndpointsComponent
        )
        {
            yield return CreateEntryPoint(ownEndpointsComponent.Id, ownEndpointsComponent, kind, exposure.At);
        }
    }

    /// <summary>
    /// Lowers the tier of node ports whose service is also reached through a load balancer or an ingress. Such a port is usually
    /// for debugging, and users call the public entry point.
    /// </summary>
    private void DemoteInternalNodePorts(Dictionary<string, EntryPoint> found)
    {
        var nodePorts = found.Values.Where(e => e is { Tier: UserFacingTier, Kind: EntryPointKind.NodePort }).ToArray();
        var publicEntryPoints = found.Values.Where(e =>
            e.Kind is EntryPointKind.Ingress or EntryPointKind.GatewayRoute or EntryPointKind.LoadBalancer
        );
        var publiclyReachableIds =
            nodePorts.Length == 0
                ? []
                : new ComponentReachability(graph).GetReachableIds(publicEntryPoints.Select(e => e.ComponentId));
        foreach (var entry in nodePorts.Where(e => publiclyReachableIds.Contains(e.ComponentId)))
        {
            found[entry.Id] = entry with { Tier = InternalNodePortTier };
        }
    }

    // A name that several workloads share counts as a store if all of them are stores.
    private bool IsStore(Component target) =>
        target.Kind.IsStore()
        || (
            target.Kind == ComponentKind.Route
            && _names.Contains(target.Id)
            && GetDirectDependencies(target).All(c => c.Kind.IsStore())
        );

    private EntryPoint CreateEntryPoint(string id, Component component, EntryPointKind kind, Evidence evidence)
    {
        var isKnownTool = IsServedOnlyBy(component, ComponentClassifier.IsOperationsTool);
        var isForOperators =
            _nameGuess.IsCopyForTesting(component)
            || IsServedOnlyBy(component, c => ComponentClassifier.IsOperationsTool(c) || _nameGuess.IsTool(c, kind));
        var defaultTier = kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob ? BackgroundWorkTier : UserFacingTier;
        return new()
        {
            Id = id,
            Name = component.Name,
            Kind = kind,
            ComponentId = component.Id,
            Tier = isForOperators ? EntryPoint.SideTier : defaultTier,
            TierBasis = isForOperators && !isKnownTool ? PremiseBasis.Guessed : PremiseBasis.Read,
            Evidence = [evidence],
        };
    }

    /// <summary>Returns true if a workload, or each backend of a route, meets a condition.</summary>
    private bool IsServedOnlyBy(Component component, Func<Component, bool> condition)
    {
        Component[] servers = component.Kind == ComponentKind.Route ? [.. GetBackends(component, visitedIds: [])] : [component];
        return servers.Length > 0 && servers.All(condition);
    }

    /// <summary>Returns the components that answer the requests of a route, also behind the routes of further proxies.</summary>
    private IEnumerable<Component> GetBackends(Component route, HashSet<string> visitedIds) =>
        GetDirectDependencies(route)
            .Where(c => c.Kind is not (ComponentKind.Gateway or ComponentKind.LoadBalancer) && visitedIds.Add(c.Id))
            .SelectMany(c => c.Kind == ComponentKind.Route ? GetBackends(c, visitedIds) : [c]);

    /// <summary>
    /// Adds the consumers and scheduled jobs that no public entry point reaches, as entry points of a lower tier.
    /// </summary>
    private void AddBackgroundEntryPoints(HashSet<string> reached, Dictionary<string, EntryPoint> found)
    {
        foreach (var workload in graph.Declaration.Workloads)
        {
            if (graph.FindComponent(workload.Id) is not { } component || reached.Contains(component.Id))
            {
                continue;
            }

            var isConsumer =
                IsConsumer(component)
                || workload.Cloud?.IsWorker == true
                || (workload.Role == WorkloadRole.Service && WorksOnStores(workload, component, reached))
                || graph.GetProgram(component)?.Entries.Any(e => e.Kind == EntryKind.Consumer) == true;
            if (workload.Role == WorkloadRole.ScheduledJob || isConsumer)
            {
                // For a serverless app such as Azure Functions, only the code shows whether it serves requests.
                var servesRequests =
                    workload.Cloud is not null
                    && graph.GetProgram(component) is { Kind: ProjectKind.Worker } program
                    && program.Entries.Any(e => e.Kind == EntryKind.Route);
                var kind = (servesRequests, isConsumer, workload.Role) switch
                {
                    (true, _, _) => EntryPointKind.LoadBalancer,
                    (_, true, WorkloadRole.Service) => EntryPointKind.Consumer,
                    _ => EntryPointKind.ScheduledJob,
                };
                found.TryAdd(component.Id, CreateEntryPoint(component.Id, component, kind, workload.At));
            }
        }

        // If no manifest deploys a consumer project, the project itself is the entry point.
        var undeployedConsumers = graph.Components.Where(c =>
            c.Projects.Contains(c.Id) && IsConsumer(c) && !reached.Contains(c.Id)
        );
        foreach (var component in undeployedConsumers)
        {
            var hasRoutes = graph.GetProgram(component)?.Entries.Any(e => e.Kind == EntryKind.Route) == true;
            var kind = hasRoutes ? EntryPointKind.Root : EntryPointKind.Consumer;
            found.TryAdd(component.Id, CreateEntryPoint(component.Id, component, kind, component.Evidence[0]));
        }
    }

    private bool IsConsumer(Component component) =>
        component.Projects.Any(p =>
            projects.TryGetValue(p, out var project)
            && (project.Kind == ProjectKind.Worker || IsBackgroundOnly(graph.GetProgram(component) ?? project))
        );

    /// <summary>
    /// Returns true for a console program that uses a store, or a workload without an address that requires a store of the
    /// system.
    /// </summary>
    private bool WorksOnStores(WorkloadDeclaration workload, Component component, HashSet<string> reached)
    {
        if (graph.GetProgram(component) is { } program)
        {
            return program.Kind == ProjectKind.Console && GetDirectDependencies(component).Any(IsStore);
        }

        var requiredIds = graph
            .GetOwnDependencies(component.Id)
            .Where(d => d.Strength == DependencyStrength.Hard)
            .SelectMany(d => d.Targets);
        return component is { Kind: ComponentKind.Workload, Technology: null }
            && requiredIds.Any(id => reached.Contains(id) && IsStore(graph.FindComponent(id)!))
            && !graph.Declaration.Names.Any(name => name.WorkloadIds.Contains(workload.Id));
    }

    /// <summary>Returns true if a project processes messages or runs jobs, and serves no requests except health checks.</summary>
    private static bool IsBackgroundOnly(CodeProject project) =>
        project.Entries.Any(e => e.Kind is EntryKind.Consumer or EntryKind.Job or EntryKind.Background)
        && !project.Entries.Any(e => e.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod);

    /// <summary>
    /// Adds the components that have no callers, including cycles with no outside caller. Uses DaemonSets, webhooks and
    /// registries only if there is no other root, and stores only if all roots are stores and the code contains no web or worker
    /// project.
    /// </summary>
    private void AddRootEntryPoints(HashSet<string> exposedIds, Dictionary<string, EntryPoint> found)
    {
        var roots = SourceGroups
            .FindGroupsWithoutCallers(graph)
            .SelectMany(group => SelectCycleRepresentatives([.. ExcludeRouteBackends(group).Where(CanBeRoot)]))
            .Where(c => !exposedIds.Contains(c.Id) && !IsUnrelatedMachine(c))
            .ToArray();
        var daemonSetIds = graph
            .Declaration.Workloads.Where(w => w.SourceKind == "DaemonSet")
            .Select(w => graph.FindComponent(w.Id)?.Id)
            .ToHashSet();
        var callers = roots.Where(c => !c.Kind.IsStore() && !IsRouteToStores(c)).ToArray();
        var platformServerIds = graph
            .Dependencies.Where(d => d.Mechanism is PlatformMechanism.AdmissionWebhook or PlatformMechanism.ImageRegistry)
            .SelectMany(d => d.Targets)
            .ToHashSet(StringComparer.Ordinal);
        var services = callers.Where(c => !daemonSetIds.Contains(c.Id) && !platformServerIds.Contains(c.Id)).ToArray();
        var stores = projects.Values.Any(p => p.Kind is ProjectKind.Web or ProjectKind.Worker) ? [] : roots;
        var preferredRoots = services.Length > 0 ? services : callers;
        foreach (var component in preferredRoots.Length > 0 ? preferredRoots : stores)
        {
            AddInferredRoot(component, found);
        }
    }

    /// <summary>If only jobs call the web programs, adds the outermost of those. Otherwise none of their routes would count.</summary>
    private void AddWebProgramsBehindJobs(List<Component> webPrograms, Dictionary<string, EntryPoint> found)
    {
        var reachability = new ComponentReachability(graph);
        if (reachability.GetReachableIds(found.Values.Select(e => e.ComponentId)).Overlaps(webPrograms.Select(c => c.Id)))
        {
            return;
        }

        var reachedIds = webPrograms.Where(CanBeRoot).ToDictionary(c => c.Id, c => reachability.GetReachableIds([c.Id]));
        foreach (var (id, callees) in reachedIds)
        {
            if (!reachedIds.Any(other => other.Value.Contains(id) && !callees.Contains(other.Key)))
            {
                AddInferredRoot(graph.FindComponent(id)!, found);
            }
        }
    }

    /// <summary>If users can call only one of the deployed programs, it is no guess that they call it.</summary>
    private void ConfirmOnlyWebProgram(List<Component> webPrograms, Dictionary<string, EntryPoint> found)
    {
        if (graph.Declaration.Kind.HasManifests && webPrograms.FindAll(c => found.ContainsKey(c.Id)) is [var only])
        {
            found[only.Id] = found[only.Id] with { Evidence = [only.Evidence[^1]] };
        }
    }

    private void AddInferredRoot(Component component, Dictionary<string, EntryPoint> found)
    {
        var evidence = component.Evidence[^1].MarkAsGuess();
        found.TryAdd(component.Id, CreateEntryPoint(component.Id, component, EntryPointKind.Root, evidence));
    }

    /// <summary>Returns true for a machine that runs and calls nothing known, while a cloud service runs a web program.</summary>
    private bool IsUnrelatedMachine(Component component) =>
        component.Projects.IsEmpty
        && graph.Declaration.Workloads.Any(w => w.Id == component.Id && w.Cloud is { IsVirtualMachine: true })
        && !GetDirectDependencies(component).Any(c => !ComponentClassifier.IsInfrastructure(c))
        && graph.Components.Any(c => c.Cloud is not null && IsWebProgram(c));

    private bool CanBeRoot(Component component) =>
        !component.IsExternal
        && !_jobIds.Contains(component.Id)
        && !IsConsumer(component)
        && !ComponentClassifier.IsInfrastructure(component);

    /// <summary>Returns one representative, the smallest id, of each set of components that require each other.</summary>
    private IEnumerable<Component> SelectCycleRepresentatives(Component[] group)
    {
        if (group.Length < 2)
        {
            return group;
        }

        var hardEdges = group
            .SelectMany(c => graph.GetDependencies(c.Id))
            .Where(d => d is { Strength: DependencyStrength.Hard, Access: AccessModes.Both, Targets.Length: 1 })
            .Where(d => (d.Phase & UsagePhases.Request) != 0)
            .Select(d => (d.From, To: graph.FindComponent(d.Targets[0])?.Id ?? d.Targets[0]))
            .ToArray();
        var forward = hardEdges.ToLookup(n => n.From, n => n.To, StringComparer.Ordinal);
        var backward = hardEdges.ToLookup(n => n.To, n => n.From, StringComparer.Ordinal);
        var covered = new HashSet<string>(StringComparer.Ordinal);
        var representatives = new List<Component>();
        foreach (var component in group.OrderBy(c => c.Kind.IsStore()).ThenBy(c => c.Id, StringComparer.Ordinal))
        {
            if (covered.Add(component.Id))
            {
                representatives.Add(component);
                var mutuallyRequiredIds = ComponentReachability.GetTransitiveClosure([component.Id], id => forward[id]);
                mutuallyRequiredIds.IntersectWith(ComponentReachability.GetTransitiveClosure([component.Id], id => backward[id]));
                covered.UnionWith(mutuallyRequiredIds);
            }
        }

        return representatives;
    }

    /// <summary>Removes the backends of a cycle's routes, because callers reach them through those routes.</summary>
    private IEnumerable<Component> ExcludeRouteBackends(IReadOnlyList<Component> group)
    {
        var backendIds = group
            .Where(c => c.Kind == ComponentKind.Route)
            .SelectMany(GetDirectDependencies)
            .Select(c => c.Id)
            .ToHashSet(StringComparer.Ordinal);
        return group.Where(c => !backendIds.Contains(c.Id));
    }

    private bool IsRouteToStores(Component route) =>
        route.Kind == ComponentKind.Route
        && GetDirectDependencies(route).ToArray() is { Length: > 0 } backends
        && backends.All(c => c.Kind.IsStore());

    private IEnumerable<Component> GetDirectDependencies(Component component) =>
        graph.GetOwnDependencies(component.Id).SelectMany(d => d.Targets).Select(graph.FindComponent).OfType<Component>();
}
