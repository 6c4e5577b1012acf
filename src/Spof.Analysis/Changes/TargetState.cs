using Spof.Analysis.Graphs;

namespace Spof.Analysis.Changes;

/// <summary>A component together with the facts that a baseline records about it.</summary>
internal sealed record ComponentState(TargetState Target, Component Component, BaselineComponent Facts);

/// <summary>An unresolved address together with the facts that a baseline records about it.</summary>
internal sealed record UnresolvedAddressState(TargetState Target, UnlinkedEndpoint Endpoint, BaselineAddress Facts)
{
    /// <summary>The first label of the host, which is the name of a Service or of a cloud resource.</summary>
    public string FirstHostLabel => Endpoint.Text.Split('.')[0];

    /// <summary>The evidence, starting with the line that sets the address.</summary>
    public IEnumerable<Evidence> Evidence =>
        Endpoint.Evidence.Reverse().OrderByDescending(hop => hop.Layer == EvidenceLayer.Config);
}

/// <summary>Derives the facts that a baseline records from the graph of a deployment target.</summary>
internal sealed class TargetState
{
    private readonly Dictionary<string, Component> _components;
    private readonly ILookup<string, Dependency> _dependencies;
    private readonly HashSet<string> _requiredIds;
    private readonly HashSet<string> _possiblyRequiredIds;
    private readonly HashSet<string> _reachableIds;
    private readonly HashSet<string> _externallyReachableIds;
    private readonly HashSet<string> _publicIds;
    private readonly HashSet<string> _entryPointComponentIds;
    private readonly HashSet<string> _unreachedIds;
    private readonly ILookup<string, string> _callees;
    private readonly ILookup<string, string> _assumedCallees;
    private readonly ILookup<string, Dependency> _incomingDependencies;
    private readonly Dictionary<string, ComponentState> _states;

    public TargetState(DeploymentTarget target)
    {
        Target = target;
        Services = new ServiceMap(target);
        _components = target.Components.DistinctBy(c => c.Id).ToDictionary(c => c.Id, StringComparer.Ordinal);
        _dependencies = target.Dependencies.ToLookup(d => d.From, StringComparer.Ordinal);

        EntryPoint[] critical = [.. target.EntryPoints.Where(e => e.Tier < EntryPoint.SideTier)];
        _requiredIds = FindReachableComponents(critical, d => d.Strength == DependencyStrength.Hard);
        _possiblyRequiredIds = FindReachableComponents(critical, d => d.Strength != DependencyStrength.Soft);
        _reachableIds = FindReachableComponents(target.EntryPoints, _ => true);
        _externallyReachableIds = FindReachableComponents(
            target.EntryPoints.Where(e => IsExposed(e) || e.Kind == EntryPointKind.Declared),
            _ => true
        );
        _publicIds = FindReachableComponents(critical.Where(IsExposed), d => IsProxy(d.From));
        _entryPointComponentIds = [.. critical.Select(e => Services.GetOwnerId(Services.GetBackendId(e)))];
        _unreachedIds = [.. target.Unreached];
        var calls = target
            .Dependencies.SelectMany(
                d => d.Targets,
                (d, id) => (From: Services.GetOwnerId(d.From), To: Services.GetOwnerId(id), Dependency: d)
            )
            .Where(call => call.From != call.To)
            .ToArray();
        _callees = calls.ToLookup(call => call.From, call => call.To, StringComparer.Ordinal);
        _assumedCallees = calls
            .Where(call => call.Dependency.Strength == DependencyStrength.Hard)
            .GroupBy(call => (call.From, call.To))
            .Where(pair => pair.All(call => call.Dependency.ServerBasis >= PremiseBasis.Guessed))
            .ToLookup(pair => pair.Key.From, pair => pair.Key.To);
        _incomingDependencies = calls.ToLookup(call => call.To, call => call.Dependency, StringComparer.Ordinal);

        Components =
        [
            .. target
                .Components.Where(c => c.CanFail || IsWorkloadGroup(c))
                .Select(c => new ComponentState(this, c, CreateBaselineFacts(c))),
        ];
        _states = Components.DistinctBy(c => c.Facts.Id).ToDictionary(c => c.Facts.Id, StringComparer.Ordinal);
        UnresolvedAddresses =
        [
            .. target.Unlinked.Where(u => !u.IsProject).Select(u => new UnresolvedAddressState(this, u, CreateBaselineFacts(u))),
        ];
    }

    public DeploymentTarget Target { get; }

    public ServiceMap Services { get; }

    public ImmutableArray<ComponentState> Components { get; }

    public ImmutableArray<UnresolvedAddressState> UnresolvedAddresses { get; }

    /// <summary>
    /// Returns the component with the ID, or null if there is none. A route ID resolves to its program or proxy.
    /// </summary>
    public ComponentState? FindComponent(string id) => _states.GetValueOrDefault(Services.GetOwnerId(id));

    /// <summary>Returns the dependencies of other components on the given one and on its routes.</summary>
    public IEnumerable<Dependency> GetIncomingDependencies(string id) => _incomingDependencies[id];

    /// <summary>
    /// Returns true if any chain of dependencies leads to the component from an exposed or declared entry point.
    /// </summary>
    public bool IsReachedFromOutside(string id) => _externallyReachableIds.Contains(id);

    /// <summary>Returns how much the entry points depend on the component, or on the program or proxy of a route.</summary>
    public ComponentUsage GetUsage(string id)
    {
        id = Services.GetOwnerId(id);
        if (_requiredIds.Contains(id))
        {
            return ComponentUsage.Required;
        }

        var isCloudResource = _components.GetValueOrDefault(id)?.Cloud is not null;
        var hasUnknownCallers = _unreachedIds.Contains(id) || (isCloudResource && !_reachableIds.Contains(id));
        return _possiblyRequiredIds.Contains(id) || hasUnknownCallers ? ComponentUsage.Unknown : ComponentUsage.Optional;
    }

    private static bool IsExposed(EntryPoint entryPoint) => entryPoint.Kind <= EntryPointKind.PublishedPort;

    /// <summary>Returns true for a Service or a cluster that represents several workloads.</summary>
    private static bool IsWorkloadGroup(Component component) =>
        component is { PartOf: null, ServedBy: null, Projects.IsEmpty: true }
        && !component.Id.Contains('#', StringComparison.Ordinal);

    /// <summary>Returns the kinds of domain (host, zone) whose largest instance count satisfies the condition.</summary>
    private static IEnumerable<FailureClass> FindMatchingDomainKinds(Component component, Func<Count, bool> condition) =>
        from placement in component.Placements
        where placement.Kind is FailureDomainKind.Host or FailureDomainKind.Zone
        where condition(CountInstancesInFullestDomain(placement))
        orderby placement.Kind
        select placement.Kind == FailureDomainKind.Host ? FailureClass.Host : FailureClass.Zone;

    private static Count CountInstancesInFullestDomain(Placement placement) =>
        placement.Shares.IsEmpty ? placement.Together : Count.FromExact(placement.Shares.Max(s => s.Instances));

    private bool IsProxy(string id) =>
        _components.GetValueOrDefault(Services.GetOwnerId(id))?.Kind
            is ComponentKind.Route
                or ComponentKind.Gateway
                or ComponentKind.LoadBalancer
        || _components.GetValueOrDefault(id)?.ServedBy is not null;

    /// <summary>Returns the ids of the components that the entry points reach. A route counts as its program or proxy.</summary>
    private HashSet<string> FindReachableComponents(IEnumerable<EntryPoint> entryPoints, Func<Dependency, bool> shouldFollow)
    {
        HashSet<string> reached = [.. entryPoints.Select(e => e.ComponentId)];
        var pending = new Stack<string>(reached);
        while (pending.TryPop(out var id))
        {
            var targetIds = _dependencies[id].Where(shouldFollow).SelectMany(d => d.Targets);
            foreach (var next in targetIds.Where(reached.Add))
            {
                pending.Push(next);
            }
        }

        return [.. reached.Select(Services.GetOwnerId)];
    }

    private BaselineComponent CreateBaselineFacts(Component component)
    {
        var objects = component.RequiredObjects ?? [];
        var withoutCapacity = component with { Capacity = null };
        var redundancy = Redundancy.FromComponent(withoutCapacity, AnalysisCase.WorstCase, OperationMode.Write);
        var isRedundant = component.CanFail && redundancy is { Threshold: > 1, IsPrimaryRequired: false };
        return new BaselineComponent
        {
            TargetId = Target.Id,
            Id = component.Id,
            Name = component.Name,
            Aliases = component.Aliases,
            Kind = component.Kind,
            Projects = component.Projects,
            IsDeployed = component.Projects.IsEmpty || component.Evidence.Any(e => e.Layer != EvidenceLayer.Code),
            Usage = GetUsage(component.Id),
            IsPublic = _publicIds.Contains(component.Id),
            IsEntryPoint = _entryPointComponentIds.Contains(component.Id),
            Instances = component.Instances.Min,
            MaxInstances = component.Instances.Max,
            HasPersistentVolume = component.HasPersistentVolume,
            VolumePaths = component.VolumePaths,
            IsRestarted = component.Repair == SelfHealingPolicy.Unknown ? null : component.Repair != SelfHealingPolicy.None,
            IsPartlyStopped = component.Unknowns.Any(u => u is { What: UnknownFact.RunningSubject, At: not null }),
            IsRedundancyKnown = OutcomeRelevantValues.Enumerate([component], []).All(missing => missing is null),
            Survives = isRedundant
                ? [FailureClass.Instance, .. FindMatchingDomainKinds(component, together => together.Max < redundancy.Threshold)]
                : [],
            ConfinedTo = [.. FindMatchingDomainKinds(component, together => together.Min >= redundancy.Threshold)],
            Dependencies = _callees[component.Id].Distinct().Count(),
            AssumedDependencies = _assumedCallees[component.Id].Count(),
            DeclaredObjects = objects.Where(o => o.IsDeclared).DistinctBy(o => o.Name).Count(),
            MissingObjects = [.. objects.Select(o => o.DescribeMissing()).OfType<string>()],
        };
    }

    private BaselineAddress CreateBaselineFacts(UnlinkedEndpoint endpoint)
    {
        var isRequired = !endpoint.IsSoft || endpoint.GetUses().Any(use => use.Strength != DependencyStrength.Soft);
        return new(
            Services.GetName(endpoint.From),
            endpoint.Text,
            endpoint.Technology,
            isRequired && GetUsage(endpoint.From) != ComponentUsage.Optional
        );
    }
}
