using Spof.Analysis.Capacities;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Represents the certain and possible overloads that a set of failures causes.</summary>
internal sealed class OverloadsAfter
{
    private readonly HashSet<int> _certain = [];
    private readonly HashSet<int> _possible = [];

    public static OverloadsAfter None { get; } = new();

    /// <summary>The certain overloads, followed by those that are only possible.</summary>
    public ImmutableArray<(Overload Overload, Verdict Verdict)> Steps { get; private init; } = [];

    public static OverloadsAfter AfterLoss(TargetIndex index, LostNodes lost)
    {
        if (!Array.Exists(index.Components, c => c.Capacity is not null))
        {
            return None;
        }

        var instances = Enumerable
            .Range(0, index.Components.Length)
            .Select(c =>
                (Component: c, Lost: Math.Max(lost.Components.GetValueOrDefault(c), index.Shares[c].LostWith(lost.Domains)))
            )
            .Where(l => l.Lost > 0)
            .ToDictionary(l => l.Component, l => l.Lost);
        var certain = new CascadeWalk(index, Reading.Favourable).Follow(instances).Steps;
        var possible = new CascadeWalk(index, Reading.Unfavourable)
            .Follow(instances)
            .Steps.Where(p => !certain.Any(c => c.ComponentId == p.ComponentId));
        var after = new OverloadsAfter
        {
            Steps = [.. certain.Select(o => (o, Verdict.Certain)), .. possible.Select(o => (o, Verdict.Possible))],
        };
        foreach (var (overload, verdict) in after.Steps)
        {
            (verdict == Verdict.Certain ? after._certain : after._possible).Add(index.IndexOf(overload.ComponentId));
        }

        return after;
    }

    public bool BringsDown(int component, Reading reading) =>
        _certain.Contains(component) || (reading == Reading.Unfavourable && _possible.Contains(component));
}
