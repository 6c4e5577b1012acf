namespace Spof.Linking;

/// <summary>Links one deployment target: workloads to components, code to workloads, addresses to components.</summary>
internal sealed class TargetLinker(
    CodeModel code,
    ProjectMatcher matcher,
    LinkOptions options,
    SettingsOverlay overlay,
    ImmutableArray<CodeProject> notDeployed,
    OwnDomains ownDomains
)
{
    private readonly ProjectClosure _closure = new(code.Projects);
    private readonly Dictionary<string, CodeProject> _projects = ByIdOf(code.Projects);

    private readonly List<RunningProgram> _running = [];

    /// <summary>The programs that run in the targets linked so far.</summary>
    public IReadOnlyList<RunningProgram> Running => _running;

    /// <summary>
    /// The connections to other repositories, by target ID. Empty unless the repository is linked as a fragment.
    /// </summary>
    public Dictionary<string, OpenEnds> Ends { get; } = new(StringComparer.Ordinal);

    public DeploymentTarget Link(TargetDeclaration declaration, TargetRole role) =>
        InternalErrors.RunPhase($"linking the target '{declaration.Id}'", () => LinkDeclaration(declaration, role));

    private DeploymentTarget LinkDeclaration(TargetDeclaration declaration, TargetRole role)
    {
        var graph = NewGraph(declaration);
        var deployed = declaration.Workloads.ToDictionary(w => w.Id, Deployed, StringComparer.Ordinal);
        var runs = deployed
            .Values.SelectMany(d => d)
            .GroupBy(d => d.Project.Id, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.Count(), StringComparer.Ordinal);
        foreach (var workload in declaration.Workloads)
        {
            var projects = deployed[workload.Id].Select(d => d.Project).DistinctBy(p => p.Id).ToImmutableArray();
            graph.AddComponent(ComponentFactory.Create(IdOf(workload, projects, runs), workload, projects));
            if (workload.Dapr is not null && projects is [var program])
            {
                // Set the program early, because callers of a Dapr actor may be linked before the actor's workload.
                graph.SetProgram(graph.Find(workload.Id)!.Id, program);
            }
        }

        DomainRegister.AddPlacements(graph);
        var hosts = new HostResolver(graph);
        var clusters = Clusters.Join(graph, hosts);
        graph.Ends?.Offer(hosts, clusters);
        var named = new NamedProjects(graph, matcher);
        var linker = new AddressLinker(graph, hosts, clusters, named);
        RouteEdges.AddRoutes(graph);
        var codeEdges = new CodeEdges(graph, linker);
        var environmentEdges = new EnvironmentEdges(graph, hosts, linker);
        foreach (var workload in declaration.Workloads)
        {
            AddEdges(graph, workload, deployed[workload.Id], codeEdges, environmentEdges);
        }

        // If a cloud target declares only backing services, the programs are assumed to be deployed by other means.
        var externallyDeployed = notDeployed.Where(p =>
            role == TargetRole.Judged
            && declaration.IsCloud
            && declaration.Workloads.All(w => w.Containers.IsEmpty)
            && graph.Find(p.Id) is null
        );
        foreach (var project in externallyDeployed)
        {
            graph.AddComponent(ComponentFactory.OfProject(project));
            runs[project.Id] = 1;
            AddEdges(graph, project, "", codeEdges);
        }

        for (var next = 0; next < named.Added.Count; next++)
        {
            AddEdges(graph, named.Added[next].Project, named.Added[next].Scope, codeEdges);
        }

        RedirectAddresses.RemoveEdges(graph, code);
        new DestinationEdges(graph, clusters).AddDestinationEdges(SingleCopies(graph));
        RouteEdges.AddRouteEdges(graph, linker);
        CloudEdges.AddInfrastructureEdges(graph);
        ProxiedCalls.AddProxiedCalls(graph);
        SharedHosts.PlaceAlternatives(graph);
        AddOpenWays(graph);
        StartEdges.AddStartEdges(graph);
        TrafficEdges.AddTrafficEdges(graph);
        return Finish(graph, role, notDeployed.Where(p => !runs.ContainsKey(p.Id)));
    }

    private ILookup<string, CodeFinding> SingleCopies(TargetGraph graph)
    {
        var byProject = code
            .Findings.Where(f => f.Stated is null && f.Properties.ContainsKey("destination"))
            .ToLookup(f => f.ProjectId, StringComparer.Ordinal);
        return graph
            .Components.SelectMany(
                c => c.Projects.SelectMany(id => _closure.WithReferences(_projects[id])).SelectMany(p => byProject[p.Id]),
                (c, f) => (c.Id, Finding: f)
            )
            .ToLookup(made => made.Id, made => made.Finding, StringComparer.Ordinal);
    }

    /// <summary>
    /// Adds an unresolved endpoint for each proxy whose routes were not read, so that its dependencies are unknown.
    /// </summary>
    private static void AddOpenWays(TargetGraph graph)
    {
        foreach (var unknown in graph.Declaration.Unknowns)
        {
            if (unknown is { LeadsFrom: { } id, At: { } at } && graph.Find(id) is { } component)
            {
                graph.AddUnlinked(
                    new UnlinkedEndpoint(
                        $"{component.Name}'s configuration",
                        unknown.Reason,
                        component.Id,
                        [],
                        [new Evidence(EvidenceLayer.Manifest, at, component.Name)]
                    )
                );
            }
        }
    }

    /// <summary>
    /// Adds an unresolved endpoint for a container that has no source code and whose environment variables are not available.
    /// The variables are the only evidence of its dependencies.
    /// </summary>
    private static void AddOpenEnvironment(
        TargetGraph graph,
        Component component,
        WorkloadDeclaration workload,
        ContainerDeclaration container
    )
    {
        if (
            workload.Unknowns.FirstOrDefault(u => u.What == Unknown.Environment) is { At: { } at } missing
            && container is { IsInit: false, Image: { } image }
            && ProductImages.ProductFromImage(image) is null
            && graph.ProgramOf(component) is null
        )
        {
            graph.CountEndpoint(resolved: false);
            graph.AddUnlinked(
                new(
                    $"{workload.Name}'s environment",
                    missing.Reason,
                    component.Id,
                    [],
                    [new(EvidenceLayer.Manifest, at, "envFrom")]
                )
            );
        }
    }

    /// <summary>Links programs that no manifest deploys, using only their code and configuration files.</summary>
    public DeploymentTarget LinkCodeAlone(string id, ImmutableArray<CodeProject> programs, TargetRole role)
    {
        var declaration = new TargetDeclaration
        {
            Id = id,
            Kind = TargetKind.Code,
            Name = id,
        };
        var graph = NewGraph(declaration);
        foreach (var project in programs)
        {
            if (graph.Find(project.Id) is null)
            {
                graph.AddComponent(ComponentFactory.OfProject(project));
            }
        }

        var linker = new AddressLinker(
            graph,
            new HostResolver(graph),
            ImmutableDictionary<string, string>.Empty,
            new NamedProjects(graph, matcher)
        );
        var codeEdges = new CodeEdges(graph, linker);
        foreach (var project in programs)
        {
            AddEdges(graph, project, "", codeEdges);
        }

        return Finish(graph, role, []);
    }

    private TargetGraph NewGraph(TargetDeclaration declaration)
    {
        var graph = new TargetGraph(declaration) { OwnDomains = ownDomains };
        if (options.IsFragment)
        {
            graph.Ends = Ends[declaration.Id] = new(graph);
        }

        return graph;
    }

    private string? Environment => options.Environment ?? options.Settings.Environment;

    private ImmutableArray<DeployedProject> Deployed(WorkloadDeclaration workload) =>
        [
            .. workload
                .Containers.Select(c => matcher.Match(workload, c))
                .OfType<DeployedProject>()
                .Select(run => run with { Project = DaprEdges.WithSubscriptions(run.Project, workload.Dapr) }),
        ];

    /// <summary>
    /// Returns the project ID if the workload is the only one that runs its single project, else the workload ID.
    /// </summary>
    private static string IdOf(
        WorkloadDeclaration workload,
        ImmutableArray<CodeProject> projects,
        Dictionary<string, int> runs
    ) => projects is [var only] && runs[only.Id] == 1 ? only.Id : workload.Id;

    /// <summary>Adds the dependencies of an undeployed project from its code and its own configuration files.</summary>
    private void AddEdges(TargetGraph graph, CodeProject project, string scope, CodeEdges codeEdges)
    {
        var closure = _closure.WithReferences(project).ToArray();
        var configuration = new EffectiveConfiguration(closure.Reverse().SelectMany(p => p.Configuration), null, Environment);
        graph.Ends?.AddProgram(project.Id, scope, closure, configuration);
        codeEdges.AddCodeEdges(
            graph.Find(project.Id)!,
            scope,
            new DeployedProject(project, new ContainerDeclaration { Name = project.AssemblyName }, []),
            closure,
            configuration
        );
    }

    private void AddEdges(
        TargetGraph graph,
        WorkloadDeclaration workload,
        ImmutableArray<DeployedProject> deployed,
        CodeEdges codeEdges,
        EnvironmentEdges environmentEdges
    )
    {
        foreach (var container in workload.Containers)
        {
            var component = graph.Find(workload.Id)!;
            var read = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
            var edges = graph.Dependencies.Count;
            string? understood = null;
            var run = deployed.FirstOrDefault(d => ReferenceEquals(d.Container, container));
            if (run is not null)
            {
                var closure = _closure.WithReferences(run.Project).ToArray();
                var configuration = new EffectiveConfiguration(
                    closure.Reverse().SelectMany(p => p.Configuration),
                    container,
                    Environment
                )
                {
                    HasUnknownSources = workload.Unknowns.Any(unknown => unknown.What == Unknown.Environment),
                    IsComplete = graph.Declaration.Kind == TargetKind.Aspire,
                };
                read.UnionWith(codeEdges.AddCodeEdges(component, workload.Scope, run, closure, configuration));
                ProbeEdges.AddProbeEdges(graph, component, container);
                graph.Ends?.AddProgram(component.Id, workload.Scope, closure, configuration);
                _running.Add(new RunningProgram(graph, workload, closure, configuration));

                // If an address is unresolved, any otherwise unused environment variable may contain it.
                var isUnderstood =
                    closure.All(p => p.Load is { Unknown: 0, PackagesMissing.IsEmpty: true }) && !graph.HasUnlinked(component.Id);
                understood = isUnderstood ? run.Project.AssemblyName : null;
            }

            if (run is null)
            {
                graph.Ends?.AddImage(component.Id, workload.Scope, container);
                AddOpenEnvironment(graph, component, workload, container);
            }

            var called = graph.Dependencies.Skip(edges).SelectMany(d => d.Targets).ToHashSet(StringComparer.Ordinal);
            environmentEdges.AddVariableEdges(
                component,
                workload,
                container,
                new ReadCode(run is not null, understood, read, called)
                {
                    HasAllAddresses = run is not null && !graph.HasUnlinked(component.Id),
                }
            );
        }

        if (workload.Dapr is not null)
        {
            codeEdges.ThroughDapr(graph.Find(workload.Id)!, workload.Scope).AddSidecar(isCodeRead: !deployed.IsEmpty);
        }
    }

    private DeploymentTarget Finish(TargetGraph graph, TargetRole role, IEnumerable<CodeProject> missing)
    {
        overlay.ApplyNodes(graph);
        CountUnboundCalls(graph);
        overlay.ApplyLinks(graph);
        AddUnresolvedCalls(graph);
        foreach (var project in missing)
        {
            var at = new Evidence(EvidenceLayer.Code, new SourcePosition(project.Path, 1), project.AssemblyName);
            graph.AddUnlinked(
                new UnlinkedEndpoint(project.AssemblyName, "no workload of this target runs the project", project.Id, [], [at])
            );
        }

        var own = new OwnEndpoints(graph, _projects);
        var entryPoints = overlay.ApplyEntryPoints(graph, new EntryPointFinder(graph, _projects, own).Find());
        var unreached = new ReachedComponents(graph).Missed(entryPoints);
        if (graph.Ends is null)
        {
            EventEdges.AddEventEdges(graph, entryPoints, c => graph.ProgramOf(c)?.Messages ?? [], (_, _) => true);
        }

        return graph.ToTarget(role, WaitingWork.Mark(graph, entryPoints), unreached);
    }

    /// <summary>
    /// Counts each call that may use an endpoint but could not be bound. A few such calls are usually harmless (a health check or
    /// an unrelated method with the same name). If they are the majority, the dependencies of the component are unknown.
    /// </summary>
    private void CountUnboundCalls(TargetGraph graph)
    {
        var counted = new HashSet<string>(StringComparer.Ordinal);
        foreach (var component in graph.Components.Where(c => !c.Projects.IsEmpty).ToArray())
        {
            var projects = component
                .Projects.SelectMany(id => _closure.WithReferences(_projects[id]))
                .DistinctBy(p => p.Path)
                .ToArray();
            graph.CountUnboundCalls(projects.Where(p => counted.Add(p.Path)).Sum(p => p.Load.Unknown));
            var (unknown, calls) = (projects.Sum(p => p.Load.Unknown), projects.Sum(p => p.Load.Candidates));
            if (unknown * 2 > calls)
            {
                var at = new Evidence(EvidenceLayer.Code, new SourcePosition(projects[0].Path, 1), projects[0].AssemblyName);
                graph.AddUnlinked(
                    new UnlinkedEndpoint(
                        $"{unknown} of {calls} calls",
                        "the called methods could not be resolved or matched by name",
                        component.Id,
                        [],
                        [at]
                    )
                );
            }
        }
    }

    /// <summary>
    /// Reports an unresolved call for each program that has no dependencies from code. In other programs, such a call only makes
    /// the dependencies of its route unknown.
    /// </summary>
    private static void AddUnresolvedCalls(TargetGraph graph)
    {
        foreach (var component in graph.Components)
        {
            var unresolved = graph.ProgramOf(component)?.Entries.SelectMany(entry => entry.Unknowns).FirstOrDefault();
            if (unresolved is not null && !graph.DependenciesOf(component.Id).Any(dependency => !dependency.Code.IsEmpty))
            {
                graph.AddUnknown(unresolved with { What = $"the dependencies of '{component.Name}'" });
            }
        }
    }

    private static Dictionary<string, CodeProject> ByIdOf(ImmutableArray<CodeProject> projects)
    {
        var byId = new Dictionary<string, CodeProject>(StringComparer.Ordinal);
        foreach (var project in projects)
        {
            byId.TryAdd(project.Id, project);
        }

        return byId;
    }
}
