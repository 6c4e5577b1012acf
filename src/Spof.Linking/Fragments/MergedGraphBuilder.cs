namespace Spof.Linking;

/// <summary>Builds the single graph of a merged system.</summary>
internal sealed class MergedGraphBuilder
{
    private readonly IReadOnlyList<RepositoryFragment> _fragments;
    private readonly (string Repository, DeploymentTarget Target)[] _targets;
    private readonly ProviderIndex _providers;
    private readonly TargetGraph _graph;
    private readonly CrossRepositoryCodeLinker _codeLinker;
    private readonly CrossRepositoryHostLinker _hostLinker;
    private readonly CrossRepositoryAutoscalers _autoscalers;

    /// <summary>
    /// Maps each program that another repository runs, and its route groups, to the id of the hosting workload.
    /// </summary>
    private readonly Dictionary<string, string> _hostingWorkloadById = new(StringComparer.Ordinal);

    /// <summary>Creates a builder with an empty graph.</summary>
    /// <param name="fragments">The fragments, ordered by repository name. At least one must have a target.</param>
    /// <param name="providers">The index of the names that the repositories provide.</param>
    /// <param name="autoscalers">The autoscalers that target workloads of other repositories.</param>
    public MergedGraphBuilder(
        IReadOnlyList<RepositoryFragment> fragments,
        ProviderIndex providers,
        CrossRepositoryAutoscalers autoscalers
    )
    {
        (_fragments, _providers, _autoscalers) = (fragments, providers, autoscalers);
        _targets = [.. fragments.SelectMany(f => f.Body.System.Targets, (f, t) => (f.Head.Repository, t))];
        var mostCommonPlatform = _targets
            .CountBy(t => t.Target.EffectivePlatform)
            .OrderBy(k => !k.Key.HasManifests)
            .ThenByDescending(k => k.Value)
            .ThenBy(k => k.Key)
            .First()
            .Key;
        var declaration = new TargetDeclaration
        {
            Id = FragmentMerge.MergedTargetId,
            Name = FragmentMerge.MergedTargetId,
            Kind = mostCommonPlatform,
            Unknowns = [.. _targets.SelectMany(t => t.Target.Unknowns)],
        };
        _graph = new(declaration);
        _codeLinker = new(providers, fragments);
        _hostLinker = new(_graph, providers, fragments);
    }

    /// <summary>Adds the components and edges of all fragments and returns the merged target.</summary>
    /// <param name="analyzedRepositories">The names of the repositories whose entry points are analyzed, or null for all.</param>
    public DeploymentTarget Build(IReadOnlySet<string>? analyzedRepositories)
    {
        AddComponents();
        foreach (var (repository, target) in _targets)
        {
            AddEdges(repository, target);
        }

        _codeLinker.AddEdges(_graph, _hostLinker);
        AddCatalogEdges();
        AddIngressControllerEdges();
        var entryPoints = GetEntryPoints(analyzedRepositories);
        var reached = new ComponentReachability(_graph).GetReachableIds(entryPoints.Select(e => e.ComponentId));
        AddEventEdges(entryPoints);
        var unreached = _targets
            .Where(t => analyzedRepositories?.Contains(t.Repository) != false)
            .SelectMany(t => t.Target.Unreached)
            .Where(id => !reached.Contains(id) && !_hostingWorkloadById.ContainsKey(id));
        return _graph.ToTarget(TargetRole.Analyzed, entryPoints, [.. unreached]);
    }

    private void AddEventEdges(ImmutableArray<EntryPoint> entryPoints)
    {
        var messages = _fragments
            .SelectMany(f => f.Body.Hosts)
            .DistinctBy(h => h.NodeId)
            .ToDictionary(h => h.NodeId, h => h.Messages, StringComparer.Ordinal);
        var brokerUses =
            from dependency in _graph.Dependencies
            from target in dependency.Targets.Select(_graph.FindComponent)
            where target is { Kind: ComponentKind.Broker } or { BackingStore: ComponentKind.Broker }
            select (Client: GetProgramId(dependency.From), Broker: target.HostedBy ?? target.Id);
        var brokers = brokerUses.ToLookup(b => b.Client, b => b.Broker, StringComparer.Ordinal);
        EventEdges.AddEventEdges(_graph, entryPoints, c => messages.GetValueOrDefault(c.Id, []), MayShareBroker);

        bool MayShareBroker(string one, string other)
        {
            if (_graph.FindComponent(one)!.Repository == _graph.FindComponent(other)!.Repository)
            {
                return true;
            }

            var areBrokersKnown = brokers.Contains(one) && brokers.Contains(other);
            return !areBrokersKnown || brokers[one].Intersect(brokers[other]).Any();
        }
    }

    private string GetProgramId(string id) => _graph.FindComponent(id)?.PartOf ?? id;

    private void AddComponents()
    {
        var checks = _fragments
            .SelectMany(f => f.Body.Checks)
            .DistinctBy(c => c.NodeId)
            .ToDictionary(c => c.NodeId, c => c.Checks, StringComparer.Ordinal);
        var movedTo = RecordComponentsHostedElsewhere().ToLookup(c => _hostingWorkloadById[c.Id], StringComparer.Ordinal);
        foreach (var (_, target) in _targets)
        {
            var newComponents = GetNonExternalComponents(target)
                .Where(c => !_hostingWorkloadById.ContainsKey(c.Id) && _graph.FindComponent(c.Id) is null);
            foreach (var component in newComponents)
            {
                var merged = WithHostedCode(component, movedTo[component.Id]) with
                {
                    Checks = checks.GetValueOrDefault(component.Id, component.Checks),
                    ServedBy = component.ServedBy is { } proxy ? _hostingWorkloadById.GetValueOrDefault(proxy, proxy) : null,
                };
                _graph.AddComponent(_codeLinker.WithPrograms(_autoscalers.Apply(merged)));
            }

            foreach (var domain in target.Domains)
            {
                _graph.AddDomain(domain);
            }
        }
    }

    /// <summary>Returns the components that are not external hosts. A program comes before its route groups.</summary>
    private static IEnumerable<Component> GetNonExternalComponents(DeploymentTarget target) =>
        target.Components.Where(c => !new NodeId(c.Id).IsHost).OrderBy(c => c.PartOf is not null);

    /// <summary>Records and returns the programs that another repository runs, and their groups of routes.</summary>
    private List<Component> RecordComponentsHostedElsewhere()
    {
        var moved = new List<Component>();
        foreach (var component in _targets.SelectMany(t => GetNonExternalComponents(t.Target)))
        {
            var hostingWorkloadId = component.PartOf is { } program
                ? _hostingWorkloadById.GetValueOrDefault(program)
                : _codeLinker.FindHostingWorkloadId(component);
            if (hostingWorkloadId is not null)
            {
                _hostingWorkloadById[component.Id] = hostingWorkloadId;
                moved.Add(component);
            }
        }

        return moved;
    }

    /// <summary>
    /// Returns a workload with the routes and in-process state of the other repositories' programs that it runs.
    /// </summary>
    private static Component WithHostedCode(Component workload, IEnumerable<Component> hostedComponents) =>
        workload with
        {
            Routes = [.. workload.Routes.Union(hostedComponents.SelectMany(c => c.Routes))],
            ScaleOutBlockers =
            [
                .. workload.ScaleOutBlockers.UnionBy(hostedComponents.SelectMany(c => c.ScaleOutBlockers), b => b.Name),
            ],
        };

    private void AddEdges(string repository, DeploymentTarget target)
    {
        var keptEdges = target.Dependencies.Where(d =>
            !_hostingWorkloadById.ContainsKey(d.From) && !_codeLinker.IsSupersededByCode(d)
        );
        foreach (var edge in keptEdges)
        {
            _hostLinker.AddEdge(repository, RedirectToHostingWorkloads(edge));
        }

        // A program's unresolved addresses are dropped if another repository runs it, because they are resolved again there.
        var unlinkedByIsKept = target.Unlinked.ToLookup(u =>
            u.IsProject
                ? _codeLinker.FindHostingWorkloadId($"{repository}/{u.From}") is null
                : !_hostingWorkloadById.ContainsKey(u.From)
        );
        var droppedEndpointCount = unlinkedByIsKept[false].Count(u => !u.IsProject);
        var endpointCount = Math.Max(target.Coverage.EndpointsResolved, target.Coverage.Endpoints - droppedEndpointCount);
        _graph.AddEndpointCounts(target.Coverage with { Endpoints = endpointCount });
        foreach (var call in unlinkedByIsKept[true])
        {
            _graph.AddUnlinkedEndpoint(call);
        }
    }

    /// <summary>Replaces each program that the edge points to with the workload that runs it in another repository, if any.</summary>
    private Dependency RedirectToHostingWorkloads(Dependency edge) =>
        edge.Targets.Any(_hostingWorkloadById.ContainsKey)
            ? edge with
            {
                Targets = [.. edge.Targets.Select(t => _hostingWorkloadById.GetValueOrDefault(t, t))],
            }
            : edge;

    /// <summary>
    /// Links routes to ingress controllers. A class without a provider is assumed to be served by the platform.
    /// </summary>
    private void AddIngressControllerEdges()
    {
        foreach (var (repository, requiredName) in GetRequiredNames(SharedNameKind.IngressClass))
        {
            var found = _providers.FindProviders(repository, requiredName.Kind, requiredName.Name, all => all);
            if (found is [var controller])
            {
                _graph.AddDependency(
                    new()
                    {
                        From = requiredName.NodeId,
                        Targets = [controller.Name.NodeId],
                        Strength = DependencyStrength.Hard,
                        Evidence = [requiredName.At, .. controller.Evidence],
                    }
                );
            }
            else if (found.Length > 1)
            {
                _graph.CountEndpoint(resolved: false);
                _hostLinker.ReportUnresolvedName(
                    requiredName.NodeId,
                    requiredName,
                    requiredName.Name.Length > 0 ? requiredName.Name : "the default IngressClass",
                    found,
                    [requiredName.At],
                    isSoft: false
                );
            }
        }
    }

    private IEnumerable<(string Repository, SharedName Need)> GetRequiredNames(SharedNameKind kind) =>
        _fragments.SelectMany(f => f.Body.Needs.Where(n => n.Kind == kind), (f, n) => (f.Head.Repository, n));

    /// <summary>
    /// Adds an edge of unknown strength for each dependency in a Backstage catalog, unless an address already revealed it.
    /// </summary>
    private void AddCatalogEdges()
    {
        var knownCalls = new Lazy<HashSet<(string, string)>>(() =>
            [.. _graph.Dependencies.SelectMany(d => d.Targets, (d, to) => (GetProgramId(d.From), GetProgramId(to)))]
        );
        foreach (var (repository, requiredName) in GetRequiredNames(SharedNameKind.Api))
        {
            var from = _hostingWorkloadById.GetValueOrDefault(requiredName.NodeId, requiredName.NodeId);
            var found = _providers.FindProviders(repository, requiredName.Kind, requiredName.Name, all => all);
            _graph.CountEndpoint(resolved: found.Length == 1);
            if (found is not [var provider])
            {
                _hostLinker.ReportUnresolvedName(
                    from,
                    requiredName,
                    requiredName.Name,
                    found,
                    [requiredName.At],
                    isSoft: found.Length == 0
                );
            }
            else if (
                _hostingWorkloadById.GetValueOrDefault(provider.Name.NodeId, provider.Name.NodeId) is var to
                && knownCalls.Value.Add((GetProgramId(from), GetProgramId(to)))
            )
            {
                _graph.AddDependency(
                    new()
                    {
                        From = from,
                        Targets = [to],
                        Strength = DependencyStrength.Unknown,
                        Evidence = [requiredName.At, .. provider.Evidence],
                        Unknowns =
                        [
                            new(
                                UnknownFact.StrengthSubject,
                                $"the catalog lists '{requiredName.Name}' as a dependency, but no address refers to it",
                                requiredName.At.At
                            ),
                        ],
                    }
                );
            }
        }
    }

    /// <summary>
    /// Returns the entry points. A component that counted as an entry point only because nothing in its repository calls it is
    /// left out if an entry point of another repository reaches it.
    /// </summary>
    private ImmutableArray<EntryPoint> GetEntryPoints(IReadOnlySet<string>? analyzedRepositories)
    {
        var idsCalledFromOtherRepositories = _graph
            .Dependencies.SelectMany(d =>
                d.Targets.Where(to => _graph.FindComponent(to)?.Repository != _graph.FindComponent(d.From)?.Repository)
            )
            .Select(GetProgramId)
            .ToHashSet(StringComparer.Ordinal);
        var candidates = _targets
            .Where(t => analyzedRepositories?.Contains(t.Repository) != false)
            .SelectMany(t => t.Target.EntryPoints)
            .Where(e => !new NodeId(e.ComponentId).IsHost && !IsHostedRoot(e));
        var byIsCalledRoot = candidates
            .Select(e => e with { ComponentId = _hostingWorkloadById.GetValueOrDefault(e.ComponentId, e.ComponentId) })
            .ToLookup(e => e.Kind == EntryPointKind.Root && idsCalledFromOtherRepositories.Contains(GetProgramId(e.ComponentId)));
        var reached = new ComponentReachability(_graph).GetReachableIds(byIsCalledRoot[false].Select(e => e.ComponentId));
        var unreachedRoots = byIsCalledRoot[true].Where(e => !reached.Contains(GetProgramId(e.ComponentId)));
        var entryPoints = byIsCalledRoot[false].Concat(unreachedRoots).DistinctBy(e => e.Id);
        return [.. entryPoints.OrderBy(e => e.Tier).ThenBy(e => e.Id, StringComparer.Ordinal)];

        bool IsHostedRoot(EntryPoint entryPoint) =>
            entryPoint.Kind == EntryPointKind.Root && _hostingWorkloadById.ContainsKey(entryPoint.ComponentId);
    }
}
