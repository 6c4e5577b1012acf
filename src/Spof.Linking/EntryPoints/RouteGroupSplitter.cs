using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Splits a program into groups of routes that have the same dependencies, so that a failure affects only the routes that need
/// the failed component. Each group is a virtual component that depends on the program and on the group's own dependencies. A
/// caller of a route depends only on that route's group. Consumers and jobs are grouped the same way, and each such group is an
/// entry point.
/// </summary>
/// <param name="graph">The graph of the deployment target.</param>
/// <param name="routeSettings">
/// The user's settings for individual routes, by the id of the entry point that leads to them.
/// </param>
internal sealed class RouteGroupSplitter(TargetGraph graph, ILookup<string, EntryPointSetting> routeSettings)
{
    /// <summary>The suffix of a program's id that identifies the component for all its routes together.</summary>
    public const string AnyRouteSuffix = "#any route";

    /// <summary>The route groups by program id. The list is empty for a program that is not split.</summary>
    private readonly Dictionary<string, IReadOnlyList<RouteGroup>> _groupsByProgram = new(StringComparer.Ordinal);

    /// <summary>The route index of each program whose routes are called, by program id.</summary>
    private readonly Dictionary<string, RouteIndex<RouteGroup>> _routeIndexByProgram = new(StringComparer.Ordinal);

    private readonly List<(string Program, EntryPointSetting Setting)> _routeSettingsByProgram = [];

    /// <summary>The consumers and jobs that need an entry point of their own, by program id.</summary>
    private readonly Dictionary<string, ProgramEntry[]> _backgroundEntriesByProgram = new(StringComparer.Ordinal);

    private readonly List<EntryPoint> _backgroundEntryPoints = [];

    /// <summary>Splits the programs, and returns the entry points with one per route group instead of one per program.</summary>
    public ImmutableArray<EntryPoint> SplitIntoGroups(ImmutableArray<EntryPoint> entryPoints)
    {
        var servingPrograms = entryPoints.Select(e => FindServingProgram(graph, e)).ToArray();
        _routeSettingsByProgram.AddRange(
            entryPoints.SelectMany(
                (e, i) => servingPrograms[i] is { } program ? routeSettings[e.Id].Select(s => (program.Id, s)) : []
            )
        );

        var backgroundWork = BackgroundWorkFinder.FindBackgroundWork(graph, entryPoints).ToList();
        backgroundWork.ForEach(w => _backgroundEntriesByProgram.Add(w.Program.Id, w.Entries));
        var unresolved = UnresolvedCalls.AddPlaceholderEdges(graph);
        var programsToSplit = servingPrograms
            .OfType<Component>()
            .Concat(backgroundWork.Select(w => w.Program))
            .Concat(GetCallablePrograms());
        foreach (var program in programsToSplit)
        {
            SplitIntoGroups(program);
        }

        foreach (var (programId, groups) in _groupsByProgram.Where(p => p.Value.Count > 1))
        {
            UnknownRouteCalls.WeakenCallsTo(graph, graph.FindComponent(programId)!, groups);
        }

        unresolved.RecordUses();

        // The tier that the user gives a side workload also applies to its consumers and jobs.
        var demotedIds = entryPoints
            .Zip(servingPrograms, (entryPoint, program) => (EntryPoint: entryPoint, program?.Id))
            .GroupBy(pair => pair.Id, pair => pair.EntryPoint)
            .Where(served => served.All(e => e is { Tier: EntryPoint.SideTier, TierBasis: not PremiseBasis.Guessed }))
            .Where(served => served.Any(e => e.IsNamedByUser))
            .Select(served => served.Key)
            .ToHashSet();
        var backgroundEntryPoints = _backgroundEntryPoints.Select(e =>
            !e.IsNamedByUser && demotedIds.Contains(graph.FindComponent(e.ComponentId)!.PartOf)
                ? e with
                {
                    Tier = EntryPoint.SideTier,
                }
                : e
        );

        // Other repositories may call any program.
        graph.ExternalConnections?.ProgramRouteGroups.AddRange(
            _groupsByProgram.SelectMany(
                p => p.Value,
                (p, g) => new ServedRouteGroup(p.Key + AnyRouteSuffix, GetGroupId(p.Key, g), g.RouteNames)
            )
        );

        return
        [
            .. entryPoints
                .SelectMany((e, i) => SplitEntryPoint(e, servingPrograms[i]))
                .Concat(backgroundEntryPoints.OrderBy(e => e.Id, StringComparer.Ordinal))
                .OrderBy(e => e.Tier),
        ];
    }

    private IEnumerable<EntryPoint> SplitEntryPoint(EntryPoint entryPoint, Component? program)
    {
        if (program is not null && _groupsByProgram[program.Id] is { Count: > 0 } groups)
        {
            return GetGroupsReachableFrom(entryPoint, groups).Select(g => CreateGroupEntryPoint(entryPoint, program, g));
        }

        var componentId = graph.FindComponent(entryPoint.ComponentId + AnyRouteSuffix)?.Id ?? entryPoint.ComponentId;
        return [entryPoint with { ComponentId = componentId }];
    }

    /// <summary>
    /// Returns the programs that others may call. A gateway stays whole, because its forwarded routes require all of it.
    /// </summary>
    private Component[] GetCallablePrograms()
    {
        var gateways = graph.Components.Select(c => c.ServedBy).ToHashSet();
        return [.. graph.Components.Where(c => graph.ExternalConnections is not null || !gateways.Contains(c.Id))];
    }

    /// <summary>Returns true if a setting selects a route by its path, or by its method and path.</summary>
    public static bool MatchesRoute(EntryPointSetting setting, string route) =>
        setting.Path is { } path && MatchesRoute(path, route);

    /// <summary>Returns true if a pattern selects a route by its path, or by its method and path.</summary>
    public static bool MatchesRoute(string path, string route) =>
        IdPattern.Matches(
            path,
            path.Contains(' ', StringComparison.Ordinal) ? route : route[(route.IndexOf(' ', StringComparison.Ordinal) + 1)..]
        );

    /// <summary>Splits a program after splitting the programs whose routes it calls. Visits each program only once.</summary>
    private void SplitIntoGroups(Component program)
    {
        if (!_groupsByProgram.TryAdd(program.Id, []) || graph.GetProgram(program) is not { } project)
        {
            return;
        }

        var dependencyIdsWithRoute = GetDependencyIds(project.Entries.AsSpan(), n => n.Route is not null);
        var calledComponentIds = graph
            .GetDependencies(program.Id)
            .Where(d => d.CodeDependencyIds.Any(dependencyIdsWithRoute.Contains))
            .SelectMany(d => d.Targets)
            .ToArray();
        foreach (var target in calledComponentIds)
        {
            if (graph.FindComponent(target) is { } other)
            {
                SplitIntoGroups(other);
            }
        }

        // A dependency that no route uses explicitly may be used by a library on behalf of any route, so it is not moved to a
        // group and stays a dependency of the whole program.
        var routes = project.Entries.Where(IsRequestHandler).ToArray();
        var routeEdges = GetEdgesUsedByEntries(program, routes, UsagePhases.Request);
        var candidateGroups = CreateGroups(program, routes, routeEdges);
        var canSplit = routes.Any(r => r.Kind != EntryKind.Other);
        var groups = canSplit ? candidateGroups : [];
        var backgroundEntries = _backgroundEntriesByProgram.GetValueOrDefault(program.Id, []);
        var backgroundGroups = CreateGroups(
            program,
            backgroundEntries,
            GetEdgesUsedByEntries(program, backgroundEntries, UsagePhases.Request | UsagePhases.Background)
        );
        if (groups.Length > 1 || groups is [{ UserSetting: not null }])
        {
            _groupsByProgram[program.Id] = groups;
            AddGroupComponents(program, routeEdges, groups, sharedEdges: [], ungrouped: []);
        }
        else if (
            (backgroundEntries.Length > 0 && routeEdges.Length > 0)
            || (groups is [var singleGroup] && singleGroup.Dependencies.Any(d => IsRouteSpecific(d) || IsOperationSpecific(d)))
        )
        {
            // The routes remain one entry point. The split keeps background work independent of the routes'
            // dependencies, and keeps the routes independent of remote routes that they do not call.
            var sharedEdges = groups is [var only]
                ? only.Dependencies
                : routeEdges.Select(d => d with { Phase = UsagePhases.Request });
            AddGroupComponents(program, routeEdges, groups: [], sharedEdges, ungrouped: routes);
        }
        else if (!ProxyOwnEndpoints.HasSeparateComponent(graph, program.Id))
        {
            // Record the routes on the program itself. This is skipped for a gateway whose endpoints are a separate component:
            // their dependencies have moved there, so the routes would appear to depend on nothing.
            graph.ReplaceComponent(graph.FindComponent(program.Id)! with { Routes = [.. routes.Select(ProgramRoute.FromEntry)] });
        }

        foreach (var group in backgroundGroups)
        {
            AddBackgroundEntryPoint(
                program,
                group,
                Array.FindAll(backgroundEntries, e => group.Members.Contains(ProgramRoute.FromEntry(e)))
            );
        }
    }

    /// <summary>Returns true for a dependency on one route in another repository, or on one route group in this one.</summary>
    private bool IsRouteSpecific(Dependency dependency) =>
        dependency.Route is not null
        || (
            dependency.Targets is [var only]
            && graph.FindComponent(only)?.PartOf is not null
            && !only.EndsWith(AnyRouteSuffix, StringComparison.Ordinal)
        );

    /// <summary>Returns true for an edge that <see cref="StoreFailover.ApplyOperations"/> has adjusted.</summary>
    private bool IsOperationSpecific(Dependency dependency) =>
        dependency.Weakness?.Kind == WeaknessKind.UnusableAlternative
        || (dependency.Access != AccessModes.Both && graph.FindComponent(dependency.Targets[0])?.Kind.IsStore() == true);

    private void AddBackgroundEntryPoint(Component program, RouteGroup group, ProgramEntry[] entries)
    {
        var groupComponent = AddGroupComponent(
            graph,
            program,
            GetGroupId(program.Id, group),
            group.Key,
            group.Dependencies.Select(n => n with { Phase = UsagePhases.Background }),
            group.Members
        );
        var hasOnlyJobs = Array.TrueForAll(entries, e => e.Kind == EntryKind.Job);
        var entryPoint = new EntryPoint
        {
            Id = groupComponent.Id,
            Name = program.Name,
            Kind = hasOnlyJobs ? EntryPointKind.ScheduledJob : EntryPointKind.Consumer,
            ComponentId = groupComponent.Id,
            Routes = group.RouteNames,
            Tier = EntryPointFinder.BackgroundWorkTier,
            Evidence = [entries[0].At ?? program.Evidence[^1]],
        };
        _backgroundEntryPoints.Add(ApplyUserSettings(group, entryPoint));
    }

    /// <summary>Returns the workload that serves an entry point, directly or as a route's only program, or null.</summary>
    public static Component? FindServingProgram(TargetGraph graph, EntryPoint entryPoint)
    {
        var component = graph.FindComponent(entryPoint.ComponentId);
        if (component is not { Kind: ComponentKind.Route })
        {
            return component;
        }

        var edgesToPrograms = graph
            .GetOwnDependencies(component.Id)
            .Where(d => d.Targets is [var only] && graph.FindComponent(only) is { Projects.IsEmpty: false })
            .ToArray();
        return edgesToPrograms is [var edge] ? graph.FindComponent(edge.Targets[0]) : null;
    }

    /// <summary>Groups routes by the components that they call, whichever clients they use for that.</summary>
    private RouteGroup[] CreateGroups(Component program, ProgramEntry[] routes, Dependency[] edges)
    {
        // Most routes have the same dependencies as another route. A group shows the evidence of its first route.
        var dependenciesBySignature = new Dictionary<(EntryPointSetting?, string), (Dependency[] Needs, string Key)>();
        var routesByDependencies =
            from route in routes
            let setting = FindSetting(route)
            let routeDependencies = dependenciesBySignature.GetOrAdd((setting, GetDependencySignature(route)), _ =>
                GetRouteDependencies(route)
            )
            group (Route: ProgramRoute.FromEntry(route), routeDependencies.Needs) by (Stated: setting, routeDependencies.Key);
        var groups = new List<RouteGroup>();
        foreach (var members in routesByDependencies)
        {
            var dependencies = members.Select(r => r.Needs).Distinct().SelectMany(n => n).DistinctBy(GetEdgeKey);
            groups.Add(
                new RouteGroup(
                    members.First().Route.Name,
                    [.. members.Select(r => r.Route)],
                    [.. dependencies],
                    members.Key.Stated
                )
            );
        }

        return [.. groups.Select(MakeKeyUnique)];

        EntryPointSetting? FindSetting(ProgramEntry route) =>
            _routeSettingsByProgram.Find(s => s.Program == program.Id && MatchesRoute(s.Setting, route.Name)).Setting;

        // Two routes can have the same display name if part of their path is hidden.
        RouteGroup MakeKeyUnique(RouteGroup group, int index)
        {
            var isDuplicate = groups.Take(index).Any(before => before.Key == group.Key);
            return isDuplicate ? group with { Key = $"{group.Key} ({index + 1})" } : group;
        }

        (Dependency[] Needs, string Key) GetRouteDependencies(ProgramEntry route)
        {
            Dependency[] dependencies = [.. edges.SelectMany(e => NarrowEdgeToRoute(e, route))];
            return (dependencies, string.Join(',', dependencies.Select(GetEffectKey).Distinct().Order(StringComparer.Ordinal)));
        }
    }

    /// <summary>Returns a key that contains everything that determines a route's group.</summary>
    private static string GetDependencySignature(ProgramEntry route) =>
        string.Concat(
            route.Needs.Select(n =>
                $"{n.Dependency}\0{(int)n.Level}\0{n.Route}\0{n.IsFireAndForget}{n.IsForwarded}{n.FailsOnTimeout}{n.Access}{n.TakesLock}{n.IsDisabled}"
            )
        ) + string.Concat(route.Unknowns.Select(call => call.What));

    public static bool IsRequestHandler(ProgramEntry entry) =>
        entry.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod or EntryKind.Other;

    /// <summary>
    /// Returns the groups under an entry point's path, or all groups if the proxy rewrites the path or none matches.
    /// </summary>
    private IEnumerable<RouteGroup> GetGroupsReachableFrom(EntryPoint entryPoint, IReadOnlyList<RouteGroup> groups)
    {
        var exposedRoute = graph.Declaration.Routes.FirstOrDefault(r => graph.FindComponent(r.Id)?.Id == entryPoint.ComponentId);
        if (exposedRoute is not { Path: { } path, RewrittenPathPrefix: null })
        {
            return groups;
        }

        var exposedPath = RequestPath.FromPattern(path);
        var matchingGroups = groups
            .Select(g => g with { Members = g.Members.RemoveAll(r => !IsExposed(r)) })
            .Where(g => !g.Members.IsEmpty)
            .ToArray();
        return matchingGroups.Length > 0 ? matchingGroups : groups;

        bool IsExposed(ProgramRoute route)
        {
            var routePath = route.Name[(route.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..];
            return exposedPath.Covers(RequestPath.FromPattern(routePath));
        }
    }

    private Dependency[] GetEdgesUsedByEntries(Component program, ProgramEntry[] entries, UsagePhases phase)
    {
        var usedDependencyIds = GetDependencyIds(entries, n => n.Level > DependencyStrength.Start);
        return
        [
            .. graph
                .GetDependencies(program.Id)
                .Where(d =>
                    (d.Phase & phase) != 0 && (d.CodeDependencyIds.Any(usedDependencyIds.Contains) || MayBeUnresolvedCall(d))
                ),
        ];

        bool MayBeUnresolvedCall(Dependency edge) =>
            edge.Callers == ClientCallers.Unresolved && entries.Any(entry => entry.GetUnresolvedWork().Any());
    }

    private static HashSet<string> GetDependencyIds(
        ReadOnlySpan<ProgramEntry> entries,
        Predicate<ProgramEntryDependency> shouldInclude
    )
    {
        HashSet<string> ids = [];
        foreach (var entry in entries)
        {
            foreach (var dependency in entry.Needs)
            {
                if (shouldInclude(dependency))
                {
                    ids.Add(dependency.Dependency);
                }
            }
        }

        return ids;
    }

    /// <summary>Returns a key that is equal for edges whose failure has the same effect on a route.</summary>
    private static string GetEffectKey(Dependency edge) =>
        $"{edge.Strength} {edge.Access} {edge.Reaches} {edge.Needed} {string.Join('|', edge.Targets)} {edge.Route}"
        + $" {edge.Client?.Retries} {edge.Client?.TotalSeconds} {edge.Client?.FailsOnTimeout}";

    private static string GetEdgeKey(Dependency edge) => $"{string.Join('|', edge.CodeDependencyIds)} {GetEffectKey(edge)}";

    /// <summary>
    /// Returns a program's edge as it applies to one route: no edge if the route does not use it, or several if the route calls
    /// several route groups of another program.
    /// </summary>
    private IEnumerable<Dependency> NarrowEdgeToRoute(Dependency edge, ProgramEntry route)
    {
        var uses = route
            .Needs.Where(n =>
                n is { Level: > DependencyStrength.Start, IsDisabled: false } && edge.CodeDependencyIds.Contains(n.Dependency)
            )
            .ToArray();
        if (edge.ForwardedRoutes is { } forwarded)
        {
            uses =
            [
                .. uses.Where(n => forwarded.ContainsKey(n.Route ?? "")).Select(n => n with { Route = forwarded[n.Route ?? ""] }),
            ];
        }

        if (uses.Length == 0)
        {
            if (
                route
                    .GetUnresolvedWork()
                    .FirstOrDefault(call => call.What != UnknownFact.PackageCallSubject || edge.Callers != ClientCallers.Known)
                is not { } unresolvedCall
            )
            {
                return [];
            }

            var possibleEdge = edge with
            {
                Strength = GetWeakerStrength(edge.Strength, DependencyStrength.Unknown),
                Unknowns = [unresolvedCall with { What = UnknownFact.StrengthSubject }],
            };
            return [possibleEdge];
        }

        if (FindEdgesToCalledGroups(edge, uses) is { } groupEdges)
        {
            return groupEdges;
        }

        if (
            edge.Targets is [var host]
            && graph.ExternalConnections is not null
            && CrossRepositoryNames.IsPossiblyInternalHost(host)
        )
        {
            return uses.GroupBy(n => n.Route)
                .Select(usesOfRoute => CreateRouteEdge(usesOfRoute.MaxBy(n => n.Level)!, edge) with { Route = usesOfRoute.Key });
        }

        return [new StoreFailover(graph).ApplyOperations(CreateRouteEdge(uses.MaxBy(n => n.Level)!, edge), uses)];
    }

    /// <summary>
    /// Returns one edge for each called route group of another program, or null unless every call matches a group.
    /// </summary>
    private IEnumerable<Dependency>? FindEdgesToCalledGroups(Dependency edge, ProgramEntryDependency[] uses)
    {
        if (edge.Targets is not [var target] || !target.EndsWith(AnyRouteSuffix, StringComparison.Ordinal))
        {
            return null;
        }

        var program = target[..^AnyRouteSuffix.Length];
        var routeIndex = _routeIndexByProgram.GetOrAdd(program, id => new(_groupsByProgram[id], g => g.RouteNames));
        var called = uses.Select(n => (Need: n, Groups: routeIndex.FindMatchingGroups(n.Route))).ToArray();
        if (Array.Exists(called, c => c.Groups.IsEmpty))
        {
            return null;
        }

        return called
            .SelectMany(c => c.Groups, (c, g) => (c.Need, Id: GetGroupId(program, g)))
            .GroupBy(c => c.Id, StringComparer.Ordinal)
            .Select(g => CreateRouteEdge(g.MaxBy(c => c.Need.Level).Need, edge) with { Targets = [g.Key] });
    }

    private static Dependency CreateRouteEdge(ProgramEntryDependency use, Dependency edge)
    {
        // An edge that merges fallbacks keeps its strength, because each call in it is individually allowed to fail.
        var keepsStrength =
            edge.CodeDependencyIds.Length > 1 || (edge.IsStrengthConfigured && use.Level == DependencyStrength.Unknown);
        var strength = keepsStrength
            ? edge.Strength
            : GetWeakerStrength(edge.Strength, EntryDependencyResolver.ToEdgeStrength(use.Level));
        return edge with
        {
            Strength = strength,
            Phase = UsagePhases.Request,
            Client = use switch
            {
                { IsFireAndForget: true } => null,
                { IsForwarded: true } => Resilience.YarpDefaults,
                { FailsOnTimeout: true } when edge.Client is { } client => client with { FailsOnTimeout = true },
                _ => edge.Client,
            },
            Evidence = [.. use.Chain, .. edge.Evidence.Where(e => e.Layer != EvidenceLayer.Code)],
            Unknowns = strength == DependencyStrength.Unknown ? GetUnknownStrengthReasons(use, edge) : [],
        };
    }

    private static ImmutableArray<UnknownFact> GetUnknownStrengthReasons(ProgramEntryDependency use, Dependency edge)
    {
        if (use.Reason is null && !edge.Unknowns.IsEmpty)
        {
            return edge.Unknowns;
        }

        var reason = use.Reason ?? "nothing shows what follows when it fails";
        return [new UnknownFact(UnknownFact.StrengthSubject, reason, use.Chain.FirstOrDefault()?.At)];
    }

    private void AddGroupComponents(
        Component program,
        Dependency[] routeEdges,
        RouteGroup[] groups,
        IEnumerable<Dependency> sharedEdges,
        ProgramEntry[] ungrouped
    )
    {
        // A caller that addresses the program by name may use any of its routes.
        var anyRouteId = program.Id + AnyRouteSuffix;
        var moved = routeEdges.ToHashSet(ReferenceEqualityComparer.Instance);
        graph.ReplaceDependencies(d =>
        {
            if (moved.Contains(d))
            {
                return d.Phase == UsagePhases.Request ? null : d with { Phase = d.Phase & ~UsagePhases.Request };
            }

            return d.Targets.Contains(program.Id) ? d with { Targets = d.Targets.Replace(program.Id, anyRouteId) } : d;
        });
        AddGroupComponent(graph, program, anyRouteId, "(any route)", sharedEdges, [.. ungrouped.Select(ProgramRoute.FromEntry)]);
        foreach (var group in groups)
        {
            var groupComponent = AddGroupComponent(
                graph,
                program,
                GetGroupId(program.Id, group),
                group.Key,
                group.Dependencies,
                group.Members
            );
            graph.AddDependency(
                new Dependency
                {
                    From = anyRouteId,
                    Targets = [groupComponent.Id],
                    Strength = DependencyStrength.Hard,
                    Evidence = [program.Evidence[^1]],
                }
            );
        }
    }

    /// <summary>Adds a component that stands for some routes of a program, and requires that program.</summary>
    public static Component AddGroupComponent(
        TargetGraph graph,
        Component program,
        string id,
        string label,
        IEnumerable<Dependency> dependencies,
        ImmutableArray<ProgramRoute> routes
    )
    {
        var groupComponent = ComponentFactory.CreateVirtual(
            id,
            $"{program.Name} {label}",
            ComponentKind.Route,
            technology: null,
            [program.Evidence[^1]]
        ) with
        {
            PartOf = program.Id,
            Routes = routes,
        };
        graph.AddComponent(groupComponent);
        graph.AddDependency(
            new Dependency
            {
                From = id,
                Targets = [program.Id],
                Strength = DependencyStrength.Hard,
                Evidence = [program.Evidence[^1]],
            }
        );
        foreach (var dependency in dependencies)
        {
            graph.AddDependency(dependency with { From = id });
        }

        return groupComponent;
    }

    private EntryPoint CreateGroupEntryPoint(EntryPoint programEntryPoint, Component program, RouteGroup group)
    {
        var id = GetGroupId(program.Id, group);
        if (programEntryPoint.ComponentId != program.Id)
        {
            id = GetOrAddRouteToGroup(graph.FindComponent(programEntryPoint.ComponentId)!, program, group, id);
        }

        var groupEntryPoint = programEntryPoint with
        {
            Id = ChildId.Format(programEntryPoint.Id, group.Key),

            ComponentId = id,
            Routes = group.RouteNames,
        };
        return ApplyUserSettings(group, groupEntryPoint);
    }

    private static EntryPoint ApplyUserSettings(RouteGroup group, EntryPoint entryPoint) =>
        group.UserSetting is not { } setting
            ? entryPoint
            : entryPoint with
            {
                Name = setting.Name,
                IsNamedByUser = true,
                Tier = setting.Tier ?? entryPoint.Tier,
                Owner = setting.Owner ?? entryPoint.Owner,
                Target = setting.Target ?? entryPoint.Target,
                ReadTarget = setting.ReadTarget ?? entryPoint.ReadTarget,
                WriteTarget = setting.WriteTarget ?? entryPoint.WriteTarget,
            };

    /// <summary>
    /// Returns the id of a copy of a proxy or ingress route that leads only to one group. Adds the copy if needed.
    /// </summary>
    private string GetOrAddRouteToGroup(Component route, Component program, RouteGroup group, string target)
    {
        var anyRouteId = program.Id + AnyRouteSuffix;
        var id = ChildId.Format(route.Id, group.Key);
        if (graph.FindComponent(id) is null)
        {
            graph.AddComponent(route with { Id = id, Aliases = [], Name = $"{route.Name} {group.Key}" });
            foreach (var edge in graph.GetDependencies(route.Id))
            {
                graph.AddDependency(
                    edge with
                    {
                        From = id,
                        Targets = [.. edge.Targets.Select(t => t == anyRouteId ? target : t)],
                    }
                );
            }
        }

        return id;
    }

    private static string GetGroupId(string program, RouteGroup group) => ChildId.Format(program, group.Key);

    private static DependencyStrength GetWeakerStrength(DependencyStrength a, DependencyStrength b) => a < b ? a : b;
}

/// <summary>Represents the routes of a program that have the same dependencies.</summary>
/// <param name="Key">The name of the first route, which identifies the group.</param>
/// <param name="Members">The routes in the group.</param>
/// <param name="Dependencies">The dependencies of the routes, other than the program itself.</param>
/// <param name="UserSetting">The user's settings for the routes, or null if there are none.</param>
internal sealed record RouteGroup(
    string Key,
    ImmutableArray<ProgramRoute> Members,
    ImmutableArray<Dependency> Dependencies,
    EntryPointSetting? UserSetting
)
{
    /// <summary>The names of the routes.</summary>
    public ImmutableArray<string> RouteNames => [.. Members.Select(route => route.Name)];
}
