using Spof.Analysis.Graphs;

namespace Spof.Analysis.Availability;

/// <summary>Caches the availability estimates of a target's entry points, for reuse when the target changes.</summary>
/// <remarks>
/// A component that is in no named domain fails independently of all others. Adding an instance or a standby to it changes only
/// the probability of its failure event, so the fault trees are reused. Any other change rebuilds and solves them again.
/// </remarks>
internal sealed class KeptEstimates
{
    private readonly DeploymentTarget _target;
    private readonly AvailabilityFigures _figures;
    private readonly CancellationToken _cancellation;
    private readonly Dictionary<(string EntryPointId, Mode Mode), SolvedEntryPoint> _solved;

    public KeptEstimates(TargetIndex index, AvailabilityFigures figures, CancellationToken cancellation)
    {
        _target = index.Target;
        _figures = figures;
        _cancellation = cancellation;
        _solved = AvailabilityAnalysis.EstimatesOf(index, figures, cancellation);
        Today = Percent(_solved);
    }

    /// <summary>The availability of the unchanged target in percent. Entry points that have no estimate are omitted.</summary>
    public Dictionary<(string EntryPointId, Mode Mode), double> Today { get; }

    /// <summary>Returns true if the baseline estimate uses only availabilities that the user configured.</summary>
    public bool IsStated((string EntryPointId, Mode Mode) key) => _solved[key].IsStated;

    public Dictionary<(string EntryPointId, Mode Mode), double> After(DeploymentTarget changed)
    {
        if (ChangedLosses(changed) is not { } losses)
        {
            return Percent(AvailabilityAnalysis.EstimatesOf(new TargetIndex(changed), _figures, _cancellation));
        }

        return _solved.ToDictionary(
            s => s.Key,
            s => AvailabilityAnalysis.Percent(s.Value.UnavailabilityWith(losses[s.Key.Mode]))
        );
    }

    private static Dictionary<(string, Mode), double> Percent(Dictionary<(string, Mode), SolvedEntryPoint> solved) =>
        solved.ToDictionary(s => s.Key, s => AvailabilityAnalysis.Percent(s.Value.Unavailability(f => f.Expected).Upper));

    /// <summary>
    /// Returns the new failure probability of each changed component, by mode and component ID. Returns null when the change
    /// affects more than these probabilities.
    /// </summary>
    private Dictionary<Mode, Dictionary<string, double>>? ChangedLosses(DeploymentTarget changed)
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

        var losses = Modes.Serving.ToDictionary(m => m, _ => new Dictionary<string, double>(StringComparer.Ordinal));
        foreach (
            var (before, after) in _target.Components.Zip(changed.Components).Where(c => !ReferenceEquals(c.First, c.Second))
        )
        {
            if (before.Id != after.Id || !FailsByItself(before) || !FailsByItself(after))
            {
                return null;
            }

            var (was, becomes) = (Alone(before), Alone(after));
            foreach (var mode in Modes.Serving)
            {
                // Negligible events were left out of the trees, so the new probability must not exceed the old one.
                var loss = becomes[mode].Unavailability(f => f.Expected).Upper;
                if (
                    !was[mode].HasOneEvent
                    || becomes[mode].WhyBounds is not null
                    || loss > was[mode].Unavailability(f => f.Expected).Upper
                )
                {
                    return null;
                }

                losses[mode].Add(after.Id, loss);
            }
        }

        return losses;
    }

    private static bool FailsByItself(Component component) =>
        component.Placements.All(p => p.Shares.IsEmpty)
        && Modes.Serving.All(m => !Redundancy.OfComponent(component, Reading.Favourable, m).HasPrimary);

    /// <summary>Solves the fault tree of a component as a target of its own, without dependencies.</summary>
    private Dictionary<Mode, SolvedEntryPoint> Alone(Component component)
    {
        // Keep the component's own entry points, because they determine whether it is a job.
        var asked = new EntryPoint
        {
            Id = component.Id,
            Name = component.Name,
            Kind = EntryPointKind.Ingress,
            ComponentId = component.Id,
        };
        ImmutableArray<EntryPoint> own = [.. _target.EntryPoints.Where(e => e.ComponentId == component.Id).DefaultIfEmpty(asked)];
        var alone = new TargetIndex(
            _target with
            {
                Components = [component],
                Dependencies = [],
                Domains = [],
                EntryPoints = own,
            }
        );
        return AvailabilityAnalysis
            .EstimatesOf(alone, _figures, _cancellation)
            .Where(s => s.Key.EntryPointId == own[0].Id)
            .ToDictionary(s => s.Key.Mode, s => s.Value);
    }
}
