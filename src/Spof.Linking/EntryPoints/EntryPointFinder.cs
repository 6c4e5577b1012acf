namespace Spof.Linking;

/// <summary>Finds what must not stop: what callers outside can reach, then consumers and jobs, else the roots of the graph.</summary>
internal sealed class EntryPointFinder(TargetGraph graph, IReadOnlyDictionary<string, CodeProject> projects, OwnEndpoints own)
{
    /// <summary>Of consumers and jobs.</summary>
    public const int TierOfWork = 2;

    private static readonly string[] HealthPageWords = ["status", "health", "watchdog", "monitor"];

    private readonly ILookup<string, NameDeclaration> _names = graph.Declaration.Names.ToLookup(
        n => n.Id,
        StringComparer.Ordinal
    );
    private readonly ProxyChains _chains = new(graph, own);

    public ImmutableArray<EntryPoint> Find()
    {
        var found = new Dictionary<string, EntryPoint>(StringComparer.Ordinal);
        foreach (var exposure in graph.Declaration.Exposures)
        {
            foreach (var entry in OfExposure(exposure))
            {
                found.TryAdd(entry.Id, entry);
            }
        }

        if (found.Count == 0)
        {
            AddRoots(found);
        }

        LowerInnerPorts(found);

        AddBackground(new ReachedComponents(graph).From(found.Values.Select(e => e.ComponentId)), found);

        return [.. found.Values];
    }

    private IEnumerable<EntryPoint> OfExposure(ExposureDeclaration exposure)
    {
        var kind = exposure.Kind switch
        {
            ExposureKind.Ingress => EntryPointKind.Ingress,
            ExposureKind.GatewayRoute => EntryPointKind.GatewayRoute,
            ExposureKind.LoadBalancer => EntryPointKind.LoadBalancer,
            ExposureKind.NodePort => EntryPointKind.NodePort,
            _ => EntryPointKind.PublishedPort,
        };
        if (graph.Find(exposure.TargetId) is not { } target || IsStore(target))
        {
            yield break;
        }

        if (exposure.Kind == ExposureKind.PublishedPort && target.Kind != ComponentKind.Route)
        {
            // Its routes are exposed by themselves: on this port the workload answers on its own.
            yield return Entry(exposure.Id, graph.Find(own.IdOfOwnEndpoints(target.Id))!, kind, exposure.At);
            yield break;
        }

        if (_chains.HasPublicRoutes(target))
        {
            // The door of an ingress controller: its routes are entry points themselves.
            yield break;
        }

        foreach (var answering in _chains.From(exposure, target))
        {
            var id = exposure.Id;
            if (answering.Id.IndexOf('#', StringComparison.Ordinal) is >= 0 and var place)
            {
                // A route is known by the object that exposes it and by its place there.
                id = exposure.Id.Split('#')[0] + answering.Id[place..];
                graph.AddAlias(id, answering.Id);
            }

            yield return Entry(id, answering, kind, exposure.At);
        }

        if (exposure.Kind == ExposureKind.PublishedPort && own.Beside(target.Id) is { } itself)
        {
            yield return Entry(itself.Id, itself, kind, exposure.At);
        }
    }

    /// <summary>
    /// A port that is open on each node, of a service that is called from behind a load balancer or an ingress, is most often there for those who
    /// look for errors: users see the caller.
    /// </summary>
    private void LowerInnerPorts(Dictionary<string, EntryPoint> found)
    {
        var inner = found.Values.Where(e => e is { Tier: 1, Kind: EntryPointKind.NodePort }).ToArray();
        var doors = found.Values.Where(e =>
            e.Kind is EntryPointKind.Ingress or EntryPointKind.GatewayRoute or EntryPointKind.LoadBalancer
        );
        var called = inner.Length == 0 ? [] : new ReachedComponents(graph).From(doors.Select(e => e.ComponentId));
        foreach (var entry in inner.Where(e => called.Contains(e.ComponentId)))
        {
            found[entry.Id] = entry with { Tier = 2 };
        }
    }

    // A name that several workloads answer to is what they are.
    private bool IsStore(Component target) =>
        target.Kind.IsStore()
        || (target.Kind == ComponentKind.Route && _names.Contains(target.Id) && Behind(target).All(c => c.Kind.IsStore()));

    private EntryPoint Entry(string id, Component component, EntryPointKind kind, Evidence at) =>
        new()
        {
            Id = id,
            Name = component.Name,
            Kind = kind,
            ComponentId = component.Id,
            Tier =
                IsForOperators(component) ? 3
                : kind is EntryPointKind.Consumer or EntryPointKind.ScheduledJob ? TierOfWork
                : 1,
            Evidence = [at],
        };

    /// <summary>True for a tool of those who run the system, for the way to one, and for the program that brings a database up to date.</summary>
    private bool IsForOperators(Component component) =>
        component.Kind == ComponentKind.Route
            ? Behind(component).Where(c => c.Kind is not (ComponentKind.Gateway or ComponentKind.LoadBalancer)).ToArray()
                is [_, ..] ends
                && ends.All(IsTool)
            : IsTool(component) || (component.Projects is [var only] && Migrates(projects.GetValueOrDefault(only)));

    private bool IsTool(Component component) => ComponentKinds.IsForOperators(component) || ShowsHealth(component);

    /// <summary>True for a program that is called after the page of health checks which it is set up to show, and whose routes need nothing.</summary>
    private bool ShowsHealth(Component component) =>
        graph.ProgramOf(component) is { } program
        && Array.Exists(HealthPageWords, word => program.AssemblyName.Contains(word, StringComparison.OrdinalIgnoreCase))
        && program.Entries.All(e => e.Needs.All(n => n.Level <= NeedLevel.Soft))
        && graph
            .Declaration.Workloads.Where(w => graph.Find(w.Id)?.Id == component.Id)
            .SelectMany(w => w.Containers)
            .SelectMany(c => c.Environment)
            .Concat(program.Configuration.SelectMany(f => f.Settings))
            .Any(s => s.Key.Replace("-", "").StartsWith("HealthChecksUI", StringComparison.OrdinalIgnoreCase));

    private static bool Migrates(CodeProject? project) =>
        project is { Kind: not ProjectKind.Web }
        && NameLikeness.Core(project.AssemblyName).TrimEnd('s') is var name
        && (name.EndsWith("migrator", StringComparison.Ordinal) || name.EndsWith("migration", StringComparison.Ordinal));

    /// <summary>Consumers and scheduled jobs that nothing public leads to stop silently; they are asked about on a lower tier.</summary>
    private void AddBackground(HashSet<string> reached, Dictionary<string, EntryPoint> found)
    {
        foreach (var workload in graph.Declaration.Workloads)
        {
            if (graph.Find(workload.Id) is not { } component || reached.Contains(component.Id))
            {
                continue;
            }

            var isConsumer =
                IsConsumer(component)
                || workload.Cloud?.IsWorker == true
                || graph.ProgramOf(component)?.Entries.Any(e => e.Kind == EntryKind.Consumer) == true;
            if (workload.Role == WorkloadRole.ScheduledJob || isConsumer)
            {
                // Only its code shows that a function app takes requests.
                var isCalled =
                    workload.Cloud is not null
                    && graph.ProgramOf(component) is { Kind: ProjectKind.Worker } program
                    && program.Entries.Any(e => e.Kind == EntryKind.Route);
                var kind =
                    isCalled ? EntryPointKind.LoadBalancer
                    : isConsumer && workload.Role == WorkloadRole.Service ? EntryPointKind.Consumer
                    : EntryPointKind.ScheduledJob;
                found.TryAdd(component.Id, Entry(component.Id, component, kind, workload.At));
            }
        }

        // Where no manifest deploys them, the projects themselves are the consumers.
        foreach (
            var component in graph.Components.Where(c => c.Projects.Contains(c.Id) && IsConsumer(c) && !reached.Contains(c.Id))
        )
        {
            found.TryAdd(component.Id, Entry(component.Id, component, EntryPointKind.Consumer, component.Evidence[0]));
        }
    }

    private bool IsConsumer(Component component) =>
        component.Projects.Any(p =>
            projects.TryGetValue(p, out var project)
            && (project.Kind == ProjectKind.Worker || WorksAside(graph.ProgramOf(component) ?? project))
        );

    /// <summary>True for a web project that takes messages or does jobs, and answers nobody but a probe.</summary>
    private static bool WorksAside(CodeProject project) =>
        project.Entries.Any(e => e.Kind is EntryKind.Consumer or EntryKind.Job or EntryKind.Background)
        && !project.Entries.Any(e => e.Kind is EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod);

    /// <summary>
    /// What nothing else needs: routes and callers, and the members of a cycle that nothing outside of it needs; the agents on each node
    /// that nobody calls only where there is nothing else, stores only where there is nothing but stores and the names that lead to them: no
    /// manifest, and no program in the code that runs elsewhere.
    /// </summary>
    private void AddRoots(Dictionary<string, EntryPoint> found)
    {
        var roots = SourceGroups
            .GroupsWithoutCallers(graph)
            .SelectMany(g =>
                OnePerFate([
                    .. WithoutBackends(g)
                        .Where(c =>
                            !c.Id.StartsWith("host:", StringComparison.Ordinal)
                            && !IsConsumer(c)
                            && !ComponentKinds.IsInfrastructure(c)
                        ),
                ])
            )
            .ToArray();
        var agents = graph
            .Declaration.Workloads.Where(w => w.SourceKind == "DaemonSet")
            .Select(w => graph.Find(w.Id)?.Id)
            .ToHashSet();
        var callers = roots.Where(c => !c.Kind.IsStore() && !LeadsToStores(c)).ToArray();
        var services = callers.Where(c => !agents.Contains(c.Id)).ToArray();
        var stores = projects.Values.Any(p => p.Kind is ProjectKind.Web or ProjectKind.Worker) ? [] : roots;
        foreach (
            var component in services.Length > 0 ? services
            : callers.Length > 0 ? callers
            : stores
        )
        {
            found.TryAdd(
                component.Id,
                Entry(component.Id, component, EntryPointKind.Root, component.Evidence[^1] with { How = Certainty.Inferred })
            );
        }
    }

    /// <summary>Members of a cycle that fail without each other stop together: the one with the smallest id speaks for all of them.</summary>
    private IEnumerable<Component> OnePerFate(Component[] group)
    {
        if (group.Length < 2)
        {
            return group;
        }

        var needs = group
            .SelectMany(c => graph.DependenciesOf(c.Id))
            .Where(d =>
                d is { Strength: Strength.Hard, Access: Access.Both, Targets.Length: 1 } && (d.Phase & Phase.Request) != 0
            )
            .Select(d => (d.From, To: graph.Find(d.Targets[0])?.Id ?? d.Targets[0]))
            .ToArray();
        var forward = needs.ToLookup(n => n.From, n => n.To, StringComparer.Ordinal);
        var backward = needs.ToLookup(n => n.To, n => n.From, StringComparer.Ordinal);
        var spoken = new HashSet<string>(StringComparer.Ordinal);
        var speakers = new List<Component>();
        foreach (var component in group.OrderBy(c => c.Kind.IsStore()).ThenBy(c => c.Id, StringComparer.Ordinal))
        {
            if (spoken.Add(component.Id))
            {
                speakers.Add(component);
                var together = ReachedComponents.Follow([component.Id], id => forward[id]);
                together.IntersectWith(ReachedComponents.Follow([component.Id], id => backward[id]));
                spoken.UnionWith(together);
            }
        }

        return speakers;
    }

    /// <summary>In a cycle, a route speaks for what it joins: callers reach the others through it.</summary>
    private IEnumerable<Component> WithoutBackends(IReadOnlyList<Component> group)
    {
        var behind = group
            .Where(c => c.Kind == ComponentKind.Route)
            .SelectMany(Behind)
            .Select(c => c.Id)
            .ToHashSet(StringComparer.Ordinal);
        return group.Where(c => !behind.Contains(c.Id));
    }

    private bool LeadsToStores(Component route) =>
        route.Kind == ComponentKind.Route
        && Behind(route).ToArray() is { Length: > 0 } behind
        && behind.All(c => c.Kind.IsStore());

    private IEnumerable<Component> Behind(Component component) =>
        graph.DependenciesOf(component.Id).SelectMany(d => d.Targets).Select(graph.Find).OfType<Component>();
}
