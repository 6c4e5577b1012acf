using Spof.Analysis.Graphs;

namespace Spof.Analysis.Availability;

/// <summary>
/// The estimated availability of each entry point of a target, kept for changed targets. A component that shares no named domain fails by
/// itself independently of all else. So a second instance or a standby of it is another probability of the event that it is lost, and the
/// fault trees of the entry points stay as they are. After any other change they are built and solved anew.
/// </summary>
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

    /// <summary>In percent; entry points that have no estimate are left out.</summary>
    public Dictionary<(string EntryPointId, Mode Mode), double> Today { get; }

    /// <summary>True when all figures behind today's estimate are the user's.</summary>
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
    /// By mode and component, how probable it is now that the component fails by itself. Null when more than that has changed.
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
                // What was too good to be seen is no part of the trees, and must stay so.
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

    /// <summary>The component as a target of its own, which needs nothing.</summary>
    private Dictionary<Mode, SolvedEntryPoint> Alone(Component component)
    {
        // Its own entry points stay: they say whether it is a job.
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
