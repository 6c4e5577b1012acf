namespace Spof.Linking;

/// <summary>
/// Builds the dependency graph of one deployment: creates a component for each workload, matches projects to workloads, and
/// resolves the addresses that they use to components.
/// </summary>
internal sealed class TargetLinker(
    CodeModel code,
    ProjectMatcher matcher,
    LinkOptions options,
    SettingsOverlay overlay,
    ImmutableArray<CodeProject> notDeployed,
    OwnDomains ownDomains
)
{
    private readonly ProjectReferenceGraph _projectReferences = new(code.Projects);
    private readonly Dictionary<string, CodeProject> _projectsById = IndexProjectsById(code.Projects);

    private readonly List<RunningProgram> _runningPrograms = [];

    /// <summary>The programs that run in the deployments that this instance has processed so far.</summary>
    public IReadOnlyList<RunningProgram> RunningPrograms => _runningPrograms;

    /// <summary>
    /// The connections to other repositories, by deployment ID. Empty unless the repository is analyzed as one part of a system
    /// that spans several repositories.
    /// </summary>
    public Dictionary<string, CrossRepositoryNames> ExternalConnectionsByTargetId { get; } = new(StringComparer.Ordinal);

    /// <inheritdoc cref="ProjectMatcher.ImagesByProject"/>
    public ILookup<string, ImageBuild> ImagesByProject => matcher.ImagesByProject;

    public DeploymentTarget Link(TargetDeclaration declaration, TargetRole role) =>
        InternalErrors.RunPhase($"linking the target '{declaration.Id}'", () => LinkDeclaration(declaration, role));

    private DeploymentTarget LinkDeclaration(TargetDeclaration declaration, TargetRole role)
    {
        var graph = CreateGraph(declaration);
        var deployed = declaration.Workloads.ToDictionary(w => w.Id, GetDeployedProjects, StringComparer.Ordinal);
        var deploymentCounts = deployed
            .Values.SelectMany(d => d)
            .GroupBy(d => d.Project.Id, StringComparer.Ordinal)
            .ToDictionary(g => g.Key, g => g.Count(), StringComparer.Ordinal);
        foreach (var workload in declaration.Workloads)
        {
            var projects = deployed[workload.Id].Select(d => d.Project).DistinctBy(p => p.Id).ToImmutableArray();
            var componentId = GetComponentId(workload, projects, deploymentCounts);
            var projectEvidence = deployed[workload.Id].SelectMany(d => d.Evidence).MaxBy(evidence => evidence.Basis);
            graph.AddComponent(
                ComponentFactory.Create(componentId, workload, projects) with
                {
                    ProjectEvidence = projectEvidence,
                }
            );
            if (workload.Dapr is not null && projects is [var program])
            {
                // Set the program early, because callers of a Dapr actor may be linked before the actor's workload.
                graph.SetProgram(graph.FindComponent(workload.Id)!.Id, program);
            }
        }

        FailureDomainCollector.AddFailureDomains(graph);
        var hosts = new HostResolver(graph);
        var clusters = ClusterComponentBuilder.AddClusters(graph, hosts);
        graph.ExternalConnections?.SetHostResolver(hosts, clusters);
        var namedProjects = new ProjectHostResolver(graph, matcher);
        var linker = new AddressLinker(graph, hosts, clusters, namedProjects);
        RouteEdges.AddRouteComponents(graph);
        var codeEdges = new CodeEdges(graph, linker);
        var environmentEdges = new EnvironmentEdges(graph, hosts, linker);
        foreach (var workload in declaration.Workloads)
        {
            AddEdges(graph, workload, deployed[workload.Id], codeEdges, environmentEdges);
        }

        // If a cloud target declares only backing services, the programs are assumed to be deployed by other means.
        var expected = notDeployed.Where(matcher.IsExpected).ToList();
        var externallyDeployed = (expected.Count > 0 ? expected : notDeployed.AsEnumerable()).Where(p =>
            role == TargetRole.Analyzed && HasOnlyBackingServices(declaration) && graph.FindComponent(p.Id) is null
        );
        foreach (var project in externallyDeployed)
        {
            graph.AddComponent(ComponentFactory.CreateForUndeployedProject(project));
            deploymentCounts[project.Id] = 1;
            AddEdges(graph, project, scope: "", codeEdges);
        }

        // The list can grow during the loop, because the code of an added project can name further projects as hosts.
        for (var index = 0; index < namedProjects.AddedProjects.Count; index++)
        {
            var added = namedProjects.AddedProjects[index];
            AddEdges(graph, added.Project, added.Scope, codeEdges);
        }

        LinkClientsWithoutAddress(graph, linker);
        foreach (var workload in declaration.Workloads)
        {
            foreach (var program in deployed[workload.Id])
            {
                ProbeEdges.AddProbeEdges(graph, graph.FindComponent(workload.Id)!, program.Container);
            }
        }

        new DestinationEdges(graph, clusters).AddDestinationEdges(GetUnreplicatedDestinationFindings(graph));
        RouteEdges.AddRouteEdges(graph, linker);
        RedirectAddresses.RemoveRedirectEdges(graph, code);
        new PlatformEdges(graph, linker).AddPlatformEdges();
        CloudEdges.AddInfrastructureEdges(graph);
        ProxiedCalls.AddProxiedCalls(graph);
        PoolerEdges.AddPoolerEdges(graph);
        SharedHostAnalysis.AddPlacementsForAlternatives(graph);
        UnreadProxies.AddUnknownBackends(graph);
        StartupOrderEdges.AddStartupOrderEdges(graph);
        TrafficEdges.AddTrafficEdges(graph);
        linker.Ports.AddFailedChecks();
        _runningPrograms.FindAll(program => program.Graph == graph).ForEach(AffinityCheck.Apply);
        return CompleteTarget(graph, role, notDeployed.Where(p => !deploymentCounts.ContainsKey(p.Id)));
    }

    /// <summary>Returns true for a cloud target that declares stores and networks, but nothing that runs programs.</summary>
    public static bool HasOnlyBackingServices(TargetDeclaration target) =>
        target.IsCloud && target.Workloads.All(w => w.Containers.IsEmpty);

    /// <summary>
    /// Returns the findings about a queue or topic that the code has not accepted, by the ID of their component.
    /// </summary>
    private ILookup<string, CodeFinding> GetUnreplicatedDestinationFindings(TargetGraph graph)
    {
        var byProject = code
            .Findings.Where(f => f.Stated is null && f.Properties.Destination is not null)
            .ToLookup(f => f.ProjectId, StringComparer.Ordinal);
        return graph
            .Components.SelectMany(GetFindings, (component, finding) => (component.Id, Finding: finding))
            .ToLookup(pair => pair.Id, pair => pair.Finding, StringComparer.Ordinal);

        IEnumerable<CodeFinding> GetFindings(Component component) =>
            component
                .Projects.SelectMany(id => _projectReferences.GetProjectAndReferences(_projectsById[id]))
                .SelectMany(p => byProject[p.Id]);
    }

    /// <summary>
    /// Adds an unresolved endpoint for a container that has no source code and whose environment variables are not available.
    /// The variables are the only evidence of its dependencies.
    /// </summary>
    private static void AddUnknownEnvironmentEndpoint(
        TargetGraph graph,
        Component component,
        WorkloadDeclaration workload,
        ContainerDeclaration container
    )
    {
        var unknownEnvironment = workload.Unknowns.FirstOrDefault(u => u.What == UnknownFact.EnvironmentSubject);
        if (unknownEnvironment is not { At: { } position })
        {
            return;
        }

        if (container is not { IsInitContainer: false, Image: { } image })
        {
            return;
        }

        if (ProductImages.FindProductByImage(image) is not null || graph.GetProgram(component) is not null)
        {
            return;
        }

        var evidence = new Evidence(EvidenceLayer.Manifest, position, "envFrom");
        graph.CountEndpoint(resolved: false);
        graph.AddUnlinkedEndpoint(
            new($"{workload.Name}'s environment", unknownEnvironment.Reason, component.Id, Candidates: [], [evidence])
        );
    }

    /// <summary>Links programs that no manifest deploys, using only their code and configuration files.</summary>
    public DeploymentTarget LinkCodeOnlyTarget(string id, ImmutableArray<CodeProject> programs, TargetRole role)
    {
        var declaration = new TargetDeclaration
        {
            Id = id,
            Kind = TargetKind.Code,
            Name = id,
        };
        var graph = CreateGraph(declaration);
        foreach (var project in programs)
        {
            if (graph.FindComponent(project.Id) is null)
            {
                graph.AddComponent(ComponentFactory.CreateForUndeployedProject(project));
            }
        }

        var linker = new AddressLinker(
            graph,
            new HostResolver(graph),
            ImmutableDictionary<string, string>.Empty,
            new ProjectHostResolver(graph, matcher)
        );
        var codeEdges = new CodeEdges(graph, linker);
        foreach (var project in programs)
        {
            AddEdges(graph, project, scope: "", codeEdges);
        }

        LinkClientsWithoutAddress(graph, linker);
        UnreadProxies.AddUnknownBackends(graph);
        return CompleteTarget(graph, role, undeployedProjects: []);
    }

    private void LinkClientsWithoutAddress(TargetGraph graph, AddressLinker linker)
    {
        overlay.ApplyAddresses(graph);

        // In a part of a larger system, another repository may declare the server.
        if (graph.ExternalConnections is null)
        {
            new MissingAddressLinker(graph, linker).LinkClients();
        }

        ProviderEdges.AddProviderEdges(graph);
    }

    private TargetGraph CreateGraph(TargetDeclaration declaration)
    {
        var graph = new TargetGraph(declaration) { OwnDomains = ownDomains };
        if (options.IsFragment)
        {
            graph.ExternalConnections = ExternalConnectionsByTargetId[declaration.Id] = new(graph);
        }

        return graph;
    }

    private string? Environment => options.Environment ?? options.Settings.Environment;

    private ImmutableArray<DeployedProject> GetDeployedProjects(WorkloadDeclaration workload) =>
        [
            .. workload
                .Containers.Select(c => matcher.Match(workload, c))
                .OfType<DeployedProject>()
                .Select(deployed => deployed with { Project = DaprEdges.WithSubscriptions(deployed.Project, workload.Dapr) }),
        ];

    /// <summary>
    /// Returns the project ID if the workload is the only one that runs its single project, else the workload ID.
    /// </summary>
    private static string GetComponentId(
        WorkloadDeclaration workload,
        ImmutableArray<CodeProject> projects,
        Dictionary<string, int> deploymentCounts
    ) => projects is [var only] && deploymentCounts[only.Id] == 1 ? only.Id : workload.Id;

    /// <summary>Adds the dependencies of an undeployed project from its code and its own configuration files.</summary>
    private void AddEdges(TargetGraph graph, CodeProject project, string scope, CodeEdges codeEdges)
    {
        var projectAndReferences = _projectReferences.GetProjectAndReferences(project).ToArray();
        var configuration = new EffectiveConfiguration(
            projectAndReferences.Reverse().SelectMany(p => p.Configuration),
            null,
            Environment
        )
        {
            OrdinalComparisons = project.OrdinalComparisons,
        };
        graph.ExternalConnections?.AddProgram(project.Id, scope, projectAndReferences, configuration);
        codeEdges.AddCodeEdges(
            graph.FindComponent(project.Id)!,
            scope,
            new DeployedProject(project, new ContainerDeclaration { Name = project.AssemblyName }, []),
            projectAndReferences,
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
            var component = graph.FindComponent(workload.Id)!;
            var usedKeys = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
            var initialDependencyCount = graph.Dependencies.Count;
            string? fullyAnalyzedAssembly = null;
            var deployedProject = deployed.FirstOrDefault(d => ReferenceEquals(d.Container, container));
            if (deployedProject is not null)
            {
                var projectAndReferences = _projectReferences.GetProjectAndReferences(deployedProject.Project).ToArray();
                var configuration = new EffectiveConfiguration(
                    projectAndReferences.Reverse().SelectMany(p => p.Configuration),
                    container,
                    Environment,
                    projectAndReferences.SelectMany(p => p.VariablePrefixes ?? []),
                    container.Image is null && container.Build is null ? [] : matcher.FindImageVariables(deployedProject.Project)
                )
                {
                    HasUnknownSources = workload.Unknowns.Any(unknown => unknown.What == UnknownFact.EnvironmentSubject),
                    IsComplete = graph.Declaration.Kind.SuppliesAllAddresses,
                    OrdinalComparisons = deployedProject.Project.OrdinalComparisons,
                };
                usedKeys.UnionWith(
                    codeEdges.AddCodeEdges(component, workload.Scope, deployedProject, projectAndReferences, configuration)
                );
                var isAwaited = container.HealthCheck is not null && ProbeDefects.IsAwaited(workload, graph.Declaration);
                var probeDefects = ProbeDefects.FindAll(
                    workload,
                    deployedProject,
                    configuration,
                    matcher.FindImageVariables,
                    isAwaited
                );
                graph.ReplaceComponent(graph.FindComponent(workload.Id)!.WithDefects(probeDefects));
                graph.ExternalConnections?.AddProgram(component.Id, workload.Scope, projectAndReferences, configuration);
                _runningPrograms.Add(new RunningProgram(graph, workload, projectAndReferences, configuration));

                // If an address is unresolved, any otherwise unused environment variable may contain it.
                var isFullyAnalyzed =
                    projectAndReferences.All(p => p.Load is { Unknown: 0, PackagesMissing.IsEmpty: true })
                    && !graph.HasUnlinkedEndpoints(component.Id);
                fullyAnalyzedAssembly = isFullyAnalyzed ? deployedProject.Project.AssemblyName : null;
            }

            if (deployedProject is null)
            {
                graph.ExternalConnections?.AddImage(component.Id, workload.Scope, container);
                AddUnknownEnvironmentEndpoint(graph, component, workload, container);
            }

            var calledIds = graph
                .Dependencies.Skip(initialDependencyCount)
                .SelectMany(d => d.Targets)
                .ToHashSet(StringComparer.Ordinal);
            environmentEdges.AddVariableEdges(
                component,
                workload,
                container,
                new ContainerCodeSummary(deployedProject is not null, fullyAnalyzedAssembly, usedKeys, calledIds)
                {
                    HasAllAddresses = deployedProject is not null && !graph.HasUnlinkedEndpoints(component.Id),
                }
            );
        }

        if (workload.Dapr is not null)
        {
            codeEdges
                .CreateDaprEdges(graph.FindComponent(workload.Id)!, workload.Scope)
                .AddSidecarEdges(isCodeRead: !deployed.IsEmpty);
        }
    }

    private DeploymentTarget CompleteTarget(TargetGraph graph, TargetRole role, IEnumerable<CodeProject> undeployedProjects)
    {
        // Proxies and platform settings have added further addresses since the clients were linked.
        overlay.ApplyAddresses(graph);
        overlay.ApplyNamedAddresses(graph);
        WeakenCallsOfUnfinishedPrograms(graph);
        var undeclaredIngress = UndeclaredIngress.Resolve(graph, options.Settings);
        overlay.ApplyNodes(graph, role);
        CountUnboundCalls(graph);
        overlay.ApplyLinks(graph);
        graph.CorrectedClients.UpdatePrograms(graph);
        AddUnresolvedCalls(graph);
        new MissingJoinReporter(graph, matcher).Report(undeployedProjects);
        var ownEndpoints = new ProxyOwnEndpoints(graph, _projectsById);
        var discoveredEntryPoints = new EntryPointFinder(graph, _projectsById, ownEndpoints).FindEntryPoints();
        var entryPoints = overlay.ApplyEntryPoints(graph, new SideWorkloads(graph).Demote(discoveredEntryPoints));
        var unreached = new ComponentReachability(graph).FindUnreachedIds(entryPoints);
        if (graph.ExternalConnections is null)
        {
            EventEdges.AddEventEdges(graph, entryPoints, c => graph.GetProgram(c)?.Messages ?? [], (_, _) => true);
        }

        return graph.ToTarget(role, BufferedConsumers.MarkBufferedConsumers(graph, entryPoints), unreached) with
        {
            UndeclaredIngress = undeclaredIngress,
        };
    }

    /// <summary>
    /// If the search for the routes of a program exceeded a limit, none of its clients is known to be required, and it may have others.
    /// </summary>
    private void WeakenCallsOfUnfinishedPrograms(TargetGraph graph)
    {
        foreach (var gap in code.Gaps.Where(gap => gap.IsOverLimit))
        {
            var ids = graph
                .Components.Where(c => graph.GetProgram(c) is { Entries.IsEmpty: true } program && program.Path == gap.At.Path)
                .Select(c => c.Id)
                .ToHashSet();
            var unknown = new UnknownFact(UnknownFact.StrengthSubject, "the analysis of its routes exceeded a limit", gap.At);
            graph.WeakenUnlinkedClients(ids, unknown);
            foreach (var id in ids)
            {
                var evidence = new Evidence(EvidenceLayer.Code, gap.At, gap.Reason);
                graph.AddUnlinkedEndpoint(new("target of other calls", unknown.Reason, id, Candidates: [], [evidence]));
            }

            graph.ReplaceDependencies(d =>
                d is { Strength: DependencyStrength.Hard, CodeDependencyIds.IsEmpty: false } && ids.Contains(d.From)
                    ? d with
                    {
                        Strength = DependencyStrength.Unknown,
                        Unknowns = [unknown],
                    }
                    : d
            );
        }
    }

    /// <summary>
    /// Counts the calls that may be remote but whose method could not be resolved. A few such calls are usually harmless (a
    /// health check or an unrelated method with the same name). If they are the majority, the dependencies of the component are
    /// reported as unknown.
    /// </summary>
    private void CountUnboundCalls(TargetGraph graph)
    {
        var countedProjectPaths = new HashSet<string>(StringComparer.Ordinal);
        foreach (var component in graph.Components.Where(c => !c.Projects.IsEmpty).ToArray())
        {
            var projects = component
                .Projects.SelectMany(id => _projectReferences.GetProjectAndReferences(_projectsById[id]))
                .DistinctBy(p => p.Path)
                .ToArray();
            graph.CountUnboundCalls(projects.Where(p => countedProjectPaths.Add(p.Path)).Sum(p => p.Load.Unknown));
            var (unboundCallCount, candidateCallCount) = (
                projects.Sum(p => p.Load.Unknown),
                projects.Sum(p => p.Load.Candidates)
            );
            if (unboundCallCount * 2 > candidateCallCount)
            {
                var evidence = new Evidence(
                    EvidenceLayer.Code,
                    new SourcePosition(projects[0].Path, 1),
                    projects[0].AssemblyName
                );
                graph.AddUnlinkedEndpoint(
                    new UnlinkedEndpoint(
                        $"target of {unboundCallCount} of {candidateCallCount} calls",
                        "the called methods could not be resolved or matched by name",
                        component.Id,
                        Candidates: [],
                        [evidence]
                    )
                );
            }
        }
    }

    /// <summary>
    /// Reports the dependencies of a program as unknown if it has an unresolved call and no dependency was found in its code.
    /// If some were found, an unresolved call affects only the route that makes it.
    /// </summary>
    private static void AddUnresolvedCalls(TargetGraph graph)
    {
        foreach (var component in graph.Components)
        {
            var unresolved = graph
                .GetProgram(component)
                ?.Entries.SelectMany(entry => entry.Unknowns)
                .FirstOrDefault(call => call.What != UnknownFact.OptionalCallSubject);
            if (unresolved is not null && !HasDependencyFromCode(graph, component))
            {
                graph.AddUnknown(unresolved with { What = $"the dependencies of '{component.Name}'" });
            }
        }
    }

    private static bool HasDependencyFromCode(TargetGraph graph, Component component) =>
        graph.GetDependencies(component.Id).Any(dependency => !dependency.CodeDependencyIds.IsEmpty);

    private static Dictionary<string, CodeProject> IndexProjectsById(ImmutableArray<CodeProject> projects)
    {
        var byId = new Dictionary<string, CodeProject>(StringComparer.Ordinal);
        foreach (var project in projects)
        {
            byId.TryAdd(project.Id, project);
        }

        return byId;
    }
}
