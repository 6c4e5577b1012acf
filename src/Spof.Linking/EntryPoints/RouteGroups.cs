using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Splits a program into groups of routes that have the same dependencies, so that a failure affects only the routes that need
/// the failed component. Each group is a virtual component that depends on the program and on the group's own dependencies. A
/// caller of a route depends only on that route's group. Consumers and jobs are grouped the same way, and each such group is an
/// entry point.
/// </summary>
/// <param name="graph">The graph of the deployment target.</param>
/// <param name="stated">The user's settings for individual routes, by the id of the entry point that leads to them.</param>
internal sealed class RouteGroups(TargetGraph graph, ILookup<string, EntryPointSetting> stated)
{
    /// <summary>A program with more groups is analyzed as a whole, which bounds the size of the graph.</summary>
    private const int MaxGroups = 200;

    /// <summary>The suffix of a program's id that identifies the component for all its routes together.</summary>
    public const string AnyRoute = "#any route";

    /// <summary>The route groups by program id. The list is empty for a program that is not split.</summary>
    private readonly Dictionary<string, IReadOnlyList<RouteGroup>> _groups = new(StringComparer.Ordinal);

    /// <summary>The route index of each program whose routes are called, by program id.</summary>
    private readonly Dictionary<string, RouteIndex<RouteGroup>> _called = new(StringComparer.Ordinal);

    private readonly List<(string Program, EntryPointSetting Setting)> _stated = [];

    /// <summary>The consumers and jobs that no entry point represents yet, by program id.</summary>
    private readonly Dictionary<string, ProgramEntry[]> _work = new(StringComparer.Ordinal);

    private readonly List<EntryPoint> _ofWork = [];

    /// <summary>Splits the programs, and returns the entry points with one per route group instead of one per program.</summary>
    public ImmutableArray<EntryPoint> Divide(ImmutableArray<EntryPoint> entryPoints)
    {
        var answering = entryPoints.Select(e => ProgramOf(graph, e)).ToArray();
        _stated.AddRange(
            entryPoints.SelectMany((e, i) => answering[i] is { } program ? stated[e.Id].Select(s => (program.Id, s)) : [])
        );

        var working = WorkBesideRequests.Find(graph, entryPoints).ToList();
        working.ForEach(w => _work.Add(w.Program.Id, w.Entries));
        var unresolved = UnresolvedCalls.AddEdges(graph);
        foreach (
            var program in answering.OfType<Component>().Concat(working.Select(w => w.Program)).Concat(GetCallablePrograms())
        )
        {
            Divide(program);
        }

        unresolved.RecordUses();

        // Other repositories may call any program.
        graph.Ends?.Parts.AddRange(
            _groups.SelectMany(p => p.Value, (p, g) => new ServedPart(p.Key + AnyRoute, IdOf(p.Key, g), g.Routes))
        );

        return
        [
            .. entryPoints
                .SelectMany((e, i) => SplitEntryPoint(e, answering[i]))
                .Concat(_ofWork.OrderBy(e => e.Id, StringComparer.Ordinal))
                .OrderBy(e => e.Tier),
        ];
    }

    private IEnumerable<EntryPoint> SplitEntryPoint(EntryPoint entryPoint, Component? program)
    {
        if (program is not null && _groups[program.Id] is { Count: > 0 } groups)
        {
            return Behind(entryPoint, groups).Select(g => EntryOf(entryPoint, program, g));
        }

        return [entryPoint with { ComponentId = graph.Find(entryPoint.ComponentId + AnyRoute)?.Id ?? entryPoint.ComponentId }];
    }

    /// <summary>
    /// Returns the programs that others may call. A gateway stays whole, because its forwarded routes require all of it.
    /// </summary>
    private Component[] GetCallablePrograms()
    {
        var gateways = graph.Components.Select(c => c.ServedBy).ToHashSet();
        return [.. graph.Components.Where(c => graph.Ends is not null || !gateways.Contains(c.Id))];
    }

    /// <summary>Returns true if a setting selects a route by its path, or by its method and path.</summary>
    public static bool IsMeant(EntryPointSetting setting, string route) =>
        setting.Path is { } path
        && IdPattern.Matches(
            path,
            path.Contains(' ', StringComparison.Ordinal) ? route : route[(route.IndexOf(' ', StringComparison.Ordinal) + 1)..]
        );

    /// <summary>Splits a program after splitting the programs whose routes it calls. Visits each program only once.</summary>
    private void Divide(Component program)
    {
        if (!_groups.TryAdd(program.Id, []) || graph.ProgramOf(program) is not { } project)
        {
            return;
        }

        var called = DependenciesOf(project.Entries.AsSpan(), n => n.Route is not null);
        foreach (
            var target in graph
                .DependenciesOf(program.Id)
                .Where(d => d.Code.Any(called.Contains))
                .SelectMany(d => d.Targets)
                .ToArray()
        )
        {
            if (graph.Find(target) is { } other)
            {
                Divide(other);
            }
        }

        // A dependency that no entry names may be used by libraries for any entry, so it stays on the program.
        var routes = project.Entries.Where(AnswersRequests).ToArray();
        var asked = NamedNeeds(program, routes, Phase.Request);
        var groups =
            GroupsOf(program, routes, asked) is { Length: <= MaxGroups } few && routes.Any(r => r.Kind != EntryKind.Other)
                ? few
                : [];
        var work = _work.GetValueOrDefault(program.Id, []);
        var workGroups = GroupsOf(program, work, NamedNeeds(program, work, Phase.Request | Phase.Background));
        if (groups.Length > 1 || groups is [{ Stated: not null }])
        {
            _groups[program.Id] = groups;
            TakeApart(program, asked, groups, [], []);
        }
        else if ((work.Length > 0 && asked.Length > 0) || (groups is [var all] && all.Needs.Any(IsOfOneRoute)))
        {
            // The routes remain one entry point. The split keeps background work independent of the routes' dependencies, and keeps
            // the routes independent of remote routes that they do not call.
            TakeApart(
                program,
                asked,
                [],
                groups is [var only] ? only.Needs : asked.Select(d => d with { Phase = Phase.Request }),
                routes
            );
        }
        else if (!OwnEndpoints.AreSeparate(graph, program.Id))
        {
            // A gateway with separate endpoints no longer has their dependencies, so its routes would appear to need nothing.
            graph.Replace(graph.Find(program.Id)! with { Routes = [.. routes.Select(ProgramRoute.FromEntry)] });
        }

        if (workGroups.Length > MaxGroups)
        {
            var mergedGroup = new RouteGroup(
                work[0].Name,
                [.. work.Select(ProgramRoute.FromEntry)],
                [.. workGroups.SelectMany(g => g.Needs).DistinctBy(KeyOf)],
                null
            );
            workGroups = [mergedGroup];
        }

        foreach (var group in workGroups)
        {
            AddWork(program, group, Array.FindAll(work, e => group.Members.Contains(ProgramRoute.FromEntry(e))));
        }
    }

    /// <summary>Returns true for a dependency on one route in another repository, or on one route group in this one.</summary>
    private bool IsOfOneRoute(Dependency need) =>
        need.Route is not null
        || (
            need.Targets is [var only]
            && graph.Find(only)?.PartOf is not null
            && !only.EndsWith(AnyRoute, StringComparison.Ordinal)
        );

    private void AddWork(Component program, RouteGroup group, ProgramEntry[] entries)
    {
        var part = AddPart(
            program,
            IdOf(program.Id, group),
            group.Key,
            group.Needs.Select(n => n with { Phase = Phase.Background }),
            group.Members
        );
        _ofWork.Add(
            AsStated(
                group,
                new()
                {
                    Id = part.Id,
                    Name = program.Name,
                    Kind = Array.TrueForAll(entries, e => e.Kind == EntryKind.Job)
                        ? EntryPointKind.ScheduledJob
                        : EntryPointKind.Consumer,
                    ComponentId = part.Id,
                    Routes = group.Routes,
                    Tier = EntryPointFinder.TierOfWork,
                    Evidence = [entries[0].At ?? program.Evidence[^1]],
                }
            )
        );
    }

    /// <summary>Returns the workload that serves an entry point, directly or as a route's only program, or null.</summary>
    public static Component? ProgramOf(TargetGraph graph, EntryPoint entryPoint) =>
        graph.Find(entryPoint.ComponentId) switch
        {
            { Kind: ComponentKind.Route } route => graph
                .DependenciesOf(route.Id)
                .Where(d => d.Targets is [var only] && graph.Find(only) is { Projects.IsEmpty: false })
                .ToArray()
                is [var way]
                ? graph.Find(way.Targets[0])
                : null,
            var component => component,
        };

    /// <summary>
    /// Groups routes by their dependencies. Separates callers of different remote routes if the group limit allows.
    /// </summary>
    private RouteGroup[] GroupsOf(Component program, ProgramEntry[] routes, Dependency[] edges) =>
        GroupsOf(program, routes, edges, KeyOf) is var fine && (fine.Length <= MaxGroups || graph.Ends is null)
            ? fine
            : GroupsOf(program, routes, edges, need => KeyOf(need with { Route = null }));

    private RouteGroup[] GroupsOf(Component program, ProgramEntry[] routes, Dependency[] edges, Func<Dependency, string> keyOf)
    {
        // Most routes have the same dependencies as another route. A group shows the evidence of its first route.
        var alike = new Dictionary<(EntryPointSetting?, string), (Dependency[] Needs, string Key)>();
        var groups = (
            from route in routes
            let said = _stated.Find(s => s.Program == program.Id && IsMeant(s.Setting, route.Name)).Setting
            let asked = alike.GetOrAdd((said, AskedBy(route)), _ => NeedsOf(route))
            group (Route: ProgramRoute.FromEntry(route), asked.Needs) by (Stated: said, asked.Key) into g
            select new RouteGroup(
                g.First().Route.Name,
                [.. g.Select(r => r.Route)],
                [.. g.Select(r => r.Needs).Distinct().SelectMany(n => n).DistinctBy(Text)],
                g.Key.Stated
            )
        ).ToArray();

        // Two routes can have the same display name if part of their path is hidden.
        return
        [
            .. groups.Select(
                (g, i) => groups.Take(i).Any(before => before.Key == g.Key) ? g with { Key = $"{g.Key} ({i + 1})" } : g
            ),
        ];

        (Dependency[] Needs, string Key) NeedsOf(ProgramEntry route)
        {
            Dependency[] needs = [.. edges.SelectMany(e => NeedsAlong(e, route))];
            return (needs, string.Join(',', needs.Select(keyOf)));
        }
    }

    /// <summary>Returns a key that contains everything that determines a route's group.</summary>
    private static string AskedBy(ProgramEntry route) =>
        string.Concat(route.Needs.Select(n => $"{n.Dependency}\0{(int)n.Level}\0{n.Route}\0"))
        + (route.Unknowns.IsEmpty ? "" : "?");

    public static bool AnswersRequests(ProgramEntry entry) =>
        entry.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod or EntryKind.Other;

    /// <summary>
    /// Returns the groups under an entry point's path, or all groups if the proxy rewrites the path or none matches.
    /// </summary>
    private IEnumerable<RouteGroup> Behind(EntryPoint entryPoint, IReadOnlyList<RouteGroup> groups)
    {
        if (
            graph.Declaration.Routes.FirstOrDefault(r => graph.Find(r.Id)?.Id == entryPoint.ComponentId)
            is not { Path: { } path, SentPath: null }
        )
        {
            return groups;
        }

        var taken = RequestPath.FromPattern(path);
        var below = groups
            .Select(g =>
                g with
                {
                    Members = g.Members.RemoveAll(r =>
                        !taken.Covers(RequestPath.FromPattern(r.Name[(r.Name.IndexOf(' ', StringComparison.Ordinal) + 1)..]))
                    ),
                }
            )
            .Where(g => !g.Members.IsEmpty)
            .ToArray();
        return below.Length > 0 ? below : groups;
    }

    private Dependency[] NamedNeeds(Component program, ProgramEntry[] entries, Phase phase)
    {
        var named = DependenciesOf(entries, n => n.Level > NeedLevel.Start);
        return [.. graph.DependenciesOf(program.Id).Where(d => (d.Phase & phase) != 0 && d.Code.Any(named.Contains))];
    }

    private static HashSet<string> DependenciesOf(ReadOnlySpan<ProgramEntry> entries, Predicate<EntryNeed> counts)
    {
        HashSet<string> ids = [];
        foreach (var entry in entries)
        {
            foreach (var need in entry.Needs)
            {
                if (counts(need))
                {
                    ids.Add(need.Dependency);
                }
            }
        }

        return ids;
    }

    private static string KeyOf(Dependency need) => (int)need.Strength + Text(need);

    private static string Text(Dependency need) =>
        string.Join('|', need.Code) + ">" + string.Join('|', need.Targets) + need.Route;

    /// <summary>
    /// Returns a program's edge as it applies to one route: no edge if the route does not use it, or several if the route calls
    /// several route groups of another program.
    /// </summary>
    private IEnumerable<Dependency> NeedsAlong(Dependency edge, ProgramEntry route)
    {
        var needs = route.Needs.Where(n => n.Level > NeedLevel.Start && edge.Code.Contains(n.Dependency)).ToArray();
        if (edge.ForwardedRoutes is { } forwarded)
        {
            needs =
            [
                .. needs
                    .Where(n => forwarded.ContainsKey(n.Route ?? ""))
                    .Select(n => n with { Route = forwarded[n.Route ?? ""] }),
            ];
        }

        if (needs.Length == 0)
        {
            return route.Unknowns is [var open, ..]
                ?
                [
                    edge with
                    {
                        Strength = Weaker(edge.Strength, Strength.Unknown),
                        Unknowns = [open with { What = Unknown.Strength }],
                    },
                ]
                : [];
        }

        if (
            edge.Targets is [var only]
            && only.EndsWith(AnyRoute, StringComparison.Ordinal)
            && only[..^AnyRoute.Length] is var program
        )
        {
            var called = needs
                .Select(n =>
                    (Need: n, Groups: _called.GetOrAdd(program, id => new(_groups[id], g => g.Routes)).GroupsFor(n.Route))
                )
                .ToArray();
            if (Array.TrueForAll(called, c => !c.Groups.IsEmpty))
            {
                return called
                    .SelectMany(c => c.Groups, (c, g) => (c.Need, Id: IdOf(program, g)))
                    .GroupBy(c => c.Id, StringComparer.Ordinal)
                    .Select(g => NeedOf(g.MaxBy(c => c.Need.Level).Need, edge) with { Targets = [g.Key] });
            }
        }

        return edge.Targets is [var host] && graph.Ends is not null && OpenEnds.MayBeOurs(host)
            ? needs.GroupBy(n => n.Route).Select(same => NeedOf(same.MaxBy(n => n.Level)!, edge) with { Route = same.Key })
            : [NeedOf(needs.MaxBy(n => n.Level)!, edge)];
    }

    private static Dependency NeedOf(EntryNeed need, Dependency edge)
    {
        // An edge that merges fallbacks keeps its strength, because each call in it is individually allowed to fail.
        var strength =
            edge.Code.Length > 1 || (edge.IsStated && need.Level == NeedLevel.Unknown)
                ? edge.Strength
                : Weaker(edge.Strength, EntryNeeds.StrengthOf(need.Level));
        return edge with
        {
            Strength = strength,
            Phase = Phase.Request,
            Evidence = [.. need.Chain, .. edge.Evidence.Where(e => e.Layer != EvidenceLayer.Code)],
            Unknowns = strength == Strength.Unknown ? GetUnknownStrengthReasons(need, edge) : [],
        };
    }

    private static ImmutableArray<Unknown> GetUnknownStrengthReasons(EntryNeed need, Dependency edge)
    {
        if (need.Reason is null && !edge.Unknowns.IsEmpty)
        {
            return edge.Unknowns;
        }

        var reason = need.Reason ?? "nothing shows what follows when it fails";
        return [new Unknown(Unknown.Strength, reason, need.Chain.FirstOrDefault()?.At)];
    }

    private void TakeApart(
        Component program,
        Dependency[] asked,
        RouteGroup[] groups,
        IEnumerable<Dependency> ofAll,
        ProgramEntry[] ungrouped
    )
    {
        // A caller that addresses the program by name may use any of its routes.
        var any = program.Id + AnyRoute;
        var moved = asked.ToHashSet(ReferenceEqualityComparer.Instance);
        graph.ReplaceDependencies(d =>
        {
            if (moved.Contains(d))
            {
                return d.Phase == Phase.Request ? null : d with { Phase = d.Phase & ~Phase.Request };
            }

            return d.Targets.Contains(program.Id) ? d with { Targets = d.Targets.Replace(program.Id, any) } : d;
        });
        AddPart(program, any, "(any route)", ofAll, [.. ungrouped.Select(ProgramRoute.FromEntry)]);
        foreach (var group in groups)
        {
            var part = AddPart(program, IdOf(program.Id, group), group.Key, group.Needs, group.Members);
            graph.AddDependency(
                new Dependency
                {
                    From = any,
                    Targets = [part.Id],
                    Strength = Strength.Hard,
                    Evidence = [program.Evidence[^1]],
                }
            );
        }
    }

    private Component AddPart(
        Component program,
        string id,
        string label,
        IEnumerable<Dependency> needs,
        ImmutableArray<ProgramRoute> routes
    )
    {
        var part = ComponentFactory.Virtual(id, $"{program.Name} {label}", ComponentKind.Route, null, [program.Evidence[^1]]) with
        {
            PartOf = program.Id,
            Routes = routes,
        };
        graph.AddComponent(part);
        graph.AddDependency(
            new Dependency
            {
                From = id,
                Targets = [program.Id],
                Strength = Strength.Hard,
                Evidence = [program.Evidence[^1]],
            }
        );
        foreach (var need in needs)
        {
            graph.AddDependency(need with { From = id });
        }

        return part;
    }

    private EntryPoint EntryOf(EntryPoint whole, Component program, RouteGroup group)
    {
        var id = IdOf(program.Id, group);
        if (whole.ComponentId != program.Id)
        {
            id = BehindRoute(graph.Find(whole.ComponentId)!, program, group, id);
        }

        var part = whole with
        {
            Id = $"{whole.Id}#{group.Key}",

            ComponentId = id,
            Routes = group.Routes,
        };
        return AsStated(group, part);
    }

    private static EntryPoint AsStated(RouteGroup group, EntryPoint found) =>
        group.Stated is not { } said
            ? found
            : found with
            {
                Name = said.Name,
                IsNamedByUser = true,
                Tier = said.Tier ?? found.Tier,
                Owner = said.Owner ?? found.Owner,
                Target = said.Target ?? found.Target,
                ReadTarget = said.ReadTarget ?? found.ReadTarget,
                WriteTarget = said.WriteTarget ?? found.WriteTarget,
            };

    /// <summary>
    /// Returns the id of a copy of a proxy or ingress route that leads only to one group. Adds the copy if needed.
    /// </summary>
    private string BehindRoute(Component route, Component program, RouteGroup group, string target)
    {
        var any = program.Id + AnyRoute;
        var id = $"{route.Id}#{group.Key}";
        if (graph.Find(id) is null)
        {
            graph.AddComponent(route with { Id = id, Aliases = [], Name = $"{route.Name} {group.Key}" });
            foreach (var way in graph.DependenciesOf(route.Id))
            {
                graph.AddDependency(way with { From = id, Targets = [.. way.Targets.Select(t => t == any ? target : t)] });
            }
        }

        return id;
    }

    private static string IdOf(string program, RouteGroup group) => $"{program}#{group.Key}";

    private static Strength Weaker(Strength a, Strength b) => Rank(a) < Rank(b) ? a : b;

    private static int Rank(Strength strength) =>
        strength switch
        {
            Strength.Soft => 0,
            Strength.Unknown => 1,
            _ => 2,
        };
}

/// <summary>Represents the routes of a program that have the same dependencies.</summary>
/// <param name="Key">The name of the first route, which identifies the group.</param>
/// <param name="Members">The routes in the group.</param>
/// <param name="Needs">The dependencies of the routes, other than the program itself.</param>
/// <param name="Stated">The user's settings for the routes, or null if there are none.</param>
internal sealed record RouteGroup(
    string Key,
    ImmutableArray<ProgramRoute> Members,
    ImmutableArray<Dependency> Needs,
    EntryPointSetting? Stated
)
{
    /// <summary>The names of the routes.</summary>
    public ImmutableArray<string> Routes => [.. Members.Select(route => route.Name)];
}
