using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>
/// Distributes the load of a failed component evenly among its callers' surviving alternatives. Load moves only when that is
/// certain: the load is declared, all callers list the same alternatives, and the loads use the same unit.
/// </summary>
internal sealed class LoadRedistribution
{
    private readonly Dictionary<int, int[]> _alternatives = [];
    private readonly ILookup<int, int> _sources;
    private readonly TargetIndex _index;

    public LoadRedistribution(TargetIndex index)
    {
        _index = index;
        var callers = index
            .Target.Dependencies.Where(d => d.Phase != UsagePhases.Startup)
            .SelectMany(d => d.Targets.Select(t => (Target: index.IndexOf(t), Dependency: d)))
            .ToLookup(c => c.Target, c => c.Dependency);
        for (var c = 0; c < index.Components.Length; c++)
        {
            if (
                index.Components[c].Capacity is { Source: LoadSource.Declared, Load: > 0 }
                && FindCommonAlternatives([.. callers[c]]) is { } alternatives
            )
            {
                _alternatives.Add(c, alternatives);
            }
        }

        _sources = _alternatives
            .SelectMany(a => a.Value.Where(to => to != a.Key && HasSameLoadUnit(a.Key, to)).Select(to => (To: to, From: a.Key)))
            .ToLookup(m => m.To, m => m.From);
    }

    /// <summary>
    /// False when no load can move between components, so a failure affects only the component's other instances.
    /// </summary>
    public bool CanMoveLoad => _sources.Count > 0;

    /// <summary>Returns the components that share the load of the given component when it is down.</summary>
    public IEnumerable<int> GetAlternatives(int component) => _alternatives.GetValueOrDefault(component, []);

    /// <summary>Returns the load that a component receives from failed components, and those components.</summary>
    public (decimal Load, int[] From) GetReceivedLoad(int component, Func<int, bool> isDown)
    {
        int[] from = [.. _sources[component].Where(isDown)];
        return (from.Sum(f => _index.Components[f].Capacity!.Load / _alternatives[f].Count(a => !isDown(a))), from);
    }

    /// <summary>Returns all components whose load may move to the given component.</summary>
    public MovedLoad[] GetLoadSources(int component) =>
        [.. _sources[component].Select(from => new MovedLoad(from, _index.Components[from].Capacity!.Load, _alternatives[from]))];

    private int[]? FindCommonAlternatives(Dependency[] callers)
    {
        if (callers.Length == 0 || callers.Any(d => d.Needed >= d.Targets.Length))
        {
            return null;
        }

        var sets = callers.Select(d => d.Targets.Select(_index.IndexOf).Order().ToArray()).ToArray();
        return Array.TrueForAll(sets, s => s.AsSpan().SequenceEqual(sets[0])) && sets[0][0] >= 0 ? sets[0] : null;
    }

    private bool HasSameLoadUnit(int one, int other) =>
        _index.Components[other].Capacity is { Source: LoadSource.Declared } capacity
        && capacity.Unit.Equals(_index.Components[one].Capacity!.Unit, StringComparison.OrdinalIgnoreCase);
}
