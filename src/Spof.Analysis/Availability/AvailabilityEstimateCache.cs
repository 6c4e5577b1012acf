using Spof.Analysis.Graphs;

namespace Spof.Analysis.Availability;

/// <summary>Caches the availability estimates of a target's entry points, for reuse when the target changes.</summary>
/// <remarks>
/// A component that is in no named domain fails independently of all others. Adding an instance or a standby to it changes only
/// the probability of its failure event, so the fault trees are reused. Any other change rebuilds and solves them again.
/// </remarks>
internal sealed class AvailabilityEstimateCache
{
    private readonly DeploymentTarget _target;
    private readonly AvailabilityDefaults _defaults;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<(string EntryPointId, OperationMode Mode), SolvedEntryPoint> _solved;

    public AvailabilityEstimateCache(TargetIndex index, AvailabilityDefaults defaults, CancellationToken cancellation)
    {
        _target = index.Target;
        _defaults = defaults;
        _cancellation = cancellation;
        _solved = AvailabilityAnalysis.SolveEntryPoints(index, defaults, cancellation);
        BaselinePercentages = ToAvailabilityPercentages(_solved);
    }

    /// <summary>The availability of the unchanged target in percent. Entry points that have no estimate are omitted.</summary>
    public Dictionary<(string EntryPointId, OperationMode Mode), double> BaselinePercentages { get; }

    /// <summary>Returns true if the baseline estimate uses only availabilities that the user configured.</summary>
    public bool IsBasedOnConfiguredValues((string EntryPointId, OperationMode Mode) key) =>
        _solved[key].IsBasedOnConfiguredValues;

    public Dictionary<(string EntryPointId, OperationMode Mode), double> EstimateAfterChange(DeploymentTarget changed)
    {
        if (GetChangedFailureProbabilities(changed) is not { } probabilitiesByMode)
        {
            return ToAvailabilityPercentages(
                AvailabilityAnalysis.SolveEntryPoints(new TargetIndex(changed), _defaults, _cancellation)
            );
        }

        return _solved.ToDictionary(
            s => s.Key,
            s =>
                AvailabilityAnalysis.ToAvailabilityPercent(
                    s.Value.ComputeUnavailabilityWithOverrides(probabilitiesByMode[s.Key.Mode])
                )
        );
    }

    private static Dictionary<(string, OperationMode), double> ToAvailabilityPercentages(
        Dictionary<(string, OperationMode), SolvedEntryPoint> solved
    ) =>
        solved.ToDictionary(
            s => s.Key,
            s => AvailabilityAnalysis.ToAvailabilityPercent(s.Value.ComputeUnavailability(f => f.Expected).Upper)
        );

    /// <summary>
    /// Returns the new failure probability of each changed component, by mode and component ID. Returns null when the change
    /// affects more than these probabilities.
    /// </summary>
    private Dictionary<OperationMode, Dictionary<string, double>>? GetChangedFailureProbabilities(DeploymentTarget changed)
    {
        if (
            changed.Dependencies != _target.Dependencies
            || changed.Domains != _target.Domains
            || changed.EntryPoints != _target.EntryPoints
            || changed.Components.Length != _target.Components.Length
        )
        {
            return null;
        }

        var probabilities = Modes.Serving.ToDictionary(m => m, _ => new Dictionary<string, double>(StringComparer.Ordinal));
        var changedComponents = _target
            .Components.Zip(changed.Components)
            .Where(pair => !ReferenceEquals(pair.First, pair.Second));
        foreach (var (before, after) in changedComponents)
        {
            if (before.Id != after.Id || !HasIndependentFailures(before) || !HasIndependentFailures(after))
            {
                return null;
            }

            var (oldTrees, newTrees) = (SolveInIsolation(before), SolveInIsolation(after));
            foreach (var mode in Modes.Serving)
            {
                // Negligible events were left out of the trees, so the new probability must not exceed the old one.
                var probability = newTrees[mode].ComputeUnavailability(f => f.Expected).Upper;
                if (
                    !oldTrees[mode].HasAtMostOneEvent
                    || newTrees[mode].InexactReason is not null
                    || probability > oldTrees[mode].ComputeUnavailability(f => f.Expected).Upper
                )
                {
                    return null;
                }

                probabilities[mode].Add(after.Id, probability);
            }
        }

        return probabilities;
    }

    private static bool HasIndependentFailures(Component component) =>
        component.Placements.All(p => p.Shares.IsEmpty)
        && Modes.Serving.All(m => !Redundancy.FromComponent(component, AnalysisCase.BestCase, m).HasPrimary);

    /// <summary>Solves the fault tree of a component as a target of its own, without dependencies.</summary>
    private Dictionary<OperationMode, SolvedEntryPoint> SolveInIsolation(Component component)
    {
        // Keep the component's own entry points, because they determine whether it is a job.
        var syntheticEntryPoint = new EntryPoint
        {
            Id = component.Id,
            Name = component.Name,
            Kind = EntryPointKind.Ingress,
            ComponentId = component.Id,
        };
        ImmutableArray<EntryPoint> entryPoints =
        [
            .. _target.EntryPoints.Where(e => e.ComponentId == component.Id).DefaultIfEmpty(syntheticEntryPoint),
        ];
        var isolatedIndex = new TargetIndex(
            _target with
            {
                Components = [component],
                Dependencies = [],
                Domains = [],
                EntryPoints = entryPoints,
            }
        );
        return AvailabilityAnalysis
            .SolveEntryPoints(isolatedIndex, _defaults, _cancellation)
            .Where(s => s.Key.EntryPointId == entryPoints[0].Id)
            .ToDictionary(s => s.Key.Mode, s => s.Value);
    }
}
