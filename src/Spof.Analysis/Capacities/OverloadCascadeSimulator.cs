using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>Simulates overload cascades. One instance can be reused for many failures.</summary>
/// <remarks>
/// The load of a failed instance moves to the other instances, and the load of a failed component moves to its alternatives.
/// A component whose load then exceeds its capacity fails too. Load is never shed, so the process is monotone and its least
/// fixpoint does not depend on the order of evaluation.
/// </remarks>
internal sealed class OverloadCascadeSimulator
{
    // Loads are rounded, because dividing a load and adding it up again can change its last digits.
    private const int LoadDecimalPlaces = 9;

    private readonly TargetIndex _index;
    private readonly Dictionary<int, (Capacity Capacity, int Instances)> _capacityByComponent = [];
    private readonly LoadRedistribution _loadRedistribution;
    private readonly (FunctionGraph Graph, FailurePropagation Propagation)[] _propagationsByMode;

    /// <summary>Prepares the capacities and dependency graphs of a deployment.</summary>
    /// <param name="index">The deployment to analyze.</param>
    /// <param name="analysisCase">The best case uses only declared loads. The worst case also uses loads implied by autoscalers.</param>
    public OverloadCascadeSimulator(TargetIndex index, AnalysisCase analysisCase)
    {
        _index = index;
        _loadRedistribution = new LoadRedistribution(index);
        for (var c = 0; c < index.Components.Length; c++)
        {
            if (GetKnownCapacity(index.Components[c], analysisCase) is { } group)
            {
                _capacityByComponent.Add(c, group);
            }
        }

        // This class checks capacity itself, so the graphs are built without it.
        ImmutableArray<Component> componentsWithoutCapacity =
        [
            .. index.Target.Components.Select(c => c with { Capacity = null }),
        ];
        var unloaded = new TargetIndex(index.Target with { Components = componentsWithoutCapacity });
        _propagationsByMode =
        [
            .. Modes.Serving.Select(mode =>
            {
                var graph = FunctionGraphBuilder.Build(unloaded, mode, analysisCase);
                return (graph, new FailurePropagation(graph));
            }),
        ];
    }

    /// <summary>The components for which the failure of one instance may cause an overload.</summary>
    public IEnumerable<int> CandidateComponents =>
        _loadRedistribution.CanMoveLoad
            ? Enumerable.Range(0, _index.Components.Length).Where(c => _index.Components[c].CanFail)
            : _capacityByComponent.Keys;

    /// <summary>Simulates the cascade that follows a failure.</summary>
    /// <param name="failedInstances">The number of failed instances, by component.</param>
    /// <returns>
    /// The overloads, all entry points that are down by mode, and those that are down only because of overload.
    /// </returns>
    public (
        ImmutableArray<Overload> Steps,
        ImmutableArray<(OperationMode Mode, int EntryPoint)> Stops,
        ImmutableArray<(OperationMode Mode, int EntryPoint)> ByLoad
    ) Simulate(IReadOnlyDictionary<int, int> failedInstances)
    {
        var steps = ImmutableArray.CreateBuilder<Overload>();
        var overloaded = new HashSet<int>();
        HashSet<(OperationMode, int)> downBeforeOverload = [];
        for (var round = 1; ; round++)
        {
            PropagateFailures(failedInstances, overloaded);
            var alternatives = GetComponentsDownForReads().SelectMany(_loadRedistribution.GetAlternatives);
            var candidates = failedInstances.Keys.Concat(alternatives).Distinct().Order();
            var newOverloads = candidates
                .Where(c => _capacityByComponent.ContainsKey(c) && !IsDown(c))
                .Select(c => (Component: c, Step: FindOverload(c, failedInstances, round)))
                .Where(n => n.Step is not null)
                .ToArray();
            if (newOverloads.Length == 0)
            {
                ImmutableArray<(OperationMode, int)> downEntryPoints = steps.Count == 0 ? [] : [.. GetDownEntryPoints()];
                return (steps.ToImmutable(), downEntryPoints, [.. downEntryPoints.Where(s => !downBeforeOverload.Contains(s))]);
            }

            if (round == 1)
            {
                downBeforeOverload = [.. GetDownEntryPoints()];
            }

            steps.AddRange(newOverloads.Select(n => n.Step!));
            overloaded.UnionWith(newOverloads.Select(n => n.Component));
        }
    }

    /// <summary>
    /// Returns the component IDs on the path from the initial failure to an entry point that is down. Call <see cref="Simulate"/>
    /// first.
    /// </summary>
    public ImmutableArray<string> GetFailurePath(OperationMode mode, int entryPoint)
    {
        var (graph, propagation) = Array.Find(_propagationsByMode, m => m.Graph.Mode == mode);
        var path = new List<string>();
        for (var f = graph.GetEntryPointFunction(_index.Target.EntryPoints[entryPoint]); f >= 0; f = propagation.GetCause(f))
        {
            path.Add(_index.Components[graph.ComponentByFunction[f]].Id);
        }

        path.Reverse();
        return [.. path];
    }

    /// <summary>Converts the graphs and capacities to the form used by <see cref="FailureSimulationModel"/>.</summary>
    public LoadModel ToLoadModel(Func<FunctionGraph, EncodedFunctionGraph> encodeGraph) =>
        new(
            Array.ConvertAll(_propagationsByMode, mode => encodeGraph(mode.Graph)),
            [
                .. from entry in _capacityByComponent
                let capacity = entry.Value.Capacity
                let servingInstances = SurvivorLoadCalculator.CountServingInstances(
                    _index.Components[entry.Key],
                    entry.Value.Instances
                )
                select new LoadGroup(
                    entry.Key,
                    entry.Value.Instances,
                    servingInstances,
                    capacity.GetTotalLoad(entry.Value.Instances),
                    capacity.Most!.Value * capacity.MaxUtilisation,
                    _loadRedistribution.GetLoadSources(entry.Key)
                ),
            ]
        );

    private void PropagateFailures(IReadOnlyDictionary<int, int> failedInstances, HashSet<int> overloaded)
    {
        foreach (var (graph, propagation) in _propagationsByMode)
        {
            var failedFunctions = failedInstances.SelectMany(failure =>
                GetComponentFunctions(graph, failure.Key).Where(f => failure.Value >= LeafCutSets.GetDomainThreshold(graph, f))
            );
            var overloadedFunctions = overloaded.SelectMany(component => GetComponentFunctions(graph, component));
            propagation.Run(failedFunctions.Concat(overloadedFunctions));
        }
    }

    private static int[] GetComponentFunctions(FunctionGraph graph, int component) =>
        graph.PrimaryFunctionByComponent[component] == component
            ? [component]
            : [component, graph.PrimaryFunctionByComponent[component]];

    /// <summary>Returns the components that no longer serve reads. They are fully down only if writes fail too.</summary>
    private IEnumerable<int> GetComponentsDownForReads() =>
        _propagationsByMode[0].Propagation.DownFunctions.Select(f => _propagationsByMode[0].Graph.ComponentByFunction[f]);

    /// <summary>Returns true if the component serves neither reads nor writes. Otherwise it still takes load.</summary>
    private bool IsDown(int component) =>
        Array.TrueForAll(_propagationsByMode, m =>
            m.Propagation.IsDown(m.Graph.Mode == OperationMode.Read ? component : m.Graph.PrimaryFunctionByComponent[component])
        );

    private IEnumerable<(OperationMode, int)> GetDownEntryPoints() =>
        from mode in _propagationsByMode
        from entryPoint in Enumerable.Range(0, _index.Target.EntryPoints.Length)
        let function = mode.Graph.GetEntryPointFunction(_index.Target.EntryPoints[entryPoint])
        where function >= 0 && mode.Propagation.IsDown(function)
        select (mode.Graph.Mode, entryPoint);

    private Overload? FindOverload(int componentIndex, IReadOnlyDictionary<int, int> failedInstances, int round)
    {
        var component = _index.Components[componentIndex];
        var (capacity, instances) = _capacityByComponent[componentIndex];
        var survivors = instances - Math.Min(failedInstances.GetValueOrDefault(componentIndex), instances);
        var (moved, from) = _loadRedistribution.GetReceivedLoad(componentIndex, IsDown);
        var load = Math.Round(capacity.GetTotalLoad(instances) + moved, LoadDecimalPlaces);
        var servingInstances = SurvivorLoadCalculator.CountServingInstances(component, survivors);
        var totalCapacity = servingInstances * capacity.Most!.Value;

        if (survivors <= 0)
        {
            return null;
        }

        // An overload that exists before the failure is not attributed to the failure.
        var isAffected = servingInstances < SurvivorLoadCalculator.CountServingInstances(component, instances) || moved > 0;
        if (!isAffected || load <= totalCapacity * capacity.MaxUtilisation)
        {
            return null;
        }

        return new Overload(
            round,
            component.Id,
            survivors,
            load,
            totalCapacity,
            [.. from.Select(f => _index.Components[f].Id).Order(StringComparer.Ordinal)]
        );
    }

    private static (Capacity, int)? GetKnownCapacity(Component component, AnalysisCase analysisCase)
    {
        var instances = Redundancy.IsThirdParty(component) ? 1 : component.Instances.Min ?? 0;
        if (!component.CanFail || instances <= 0 || component.Capacity is not { Most: not null } capacity)
        {
            return null;
        }

        var isKnown =
            capacity.Source == LoadSource.Declared ? component.Instances.IsExact : analysisCase == AnalysisCase.WorstCase;
        return isKnown ? (capacity, instances) : null;
    }
}
