using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>Simulates overload cascades. One instance can be reused for many failures.</summary>
/// <remarks>
/// The load of a failed instance moves to the other instances, and the load of a failed component moves to its alternatives.
/// A component whose load then exceeds its capacity fails too. Load is never shed, so the process is monotone and its least
/// fixpoint does not depend on the order of evaluation.
/// </remarks>
internal sealed class CascadeWalk
{
    // Loads are rounded, because dividing a load and adding it up again can change its last digits.
    private const int Digits = 9;

    private readonly TargetIndex _index;
    private readonly Dictionary<int, (Capacity Capacity, int Instances)> _groups = [];
    private readonly MovingLoad _moving;
    private readonly (FunctionGraph Graph, Propagation Propagation)[] _modes;

    /// <param name="index">The target.</param>
    /// <param name="reading">
    /// The optimistic assumption uses only declared loads; the pessimistic one adds autoscaler targets.
    /// </param>
    public CascadeWalk(TargetIndex index, Reading reading)
    {
        _index = index;
        _moving = new MovingLoad(index);
        for (var c = 0; c < index.Components.Length; c++)
        {
            if (GroupOf(index.Components[c], reading) is { } group)
            {
                _groups.Add(c, group);
            }
        }

        // This class checks capacity itself, so the graphs are built without it.
        var unloaded = new TargetIndex(
            index.Target with
            {
                Components = [.. index.Target.Components.Select(c => c with { Capacity = null })],
            }
        );
        _modes =
        [
            .. Modes.Serving.Select(mode =>
            {
                var graph = FunctionGraphBuilder.Build(unloaded, mode, reading);
                return (graph, new Propagation(graph));
            }),
        ];
    }

    /// <summary>The components for which the failure of one instance may cause an overload.</summary>
    public IEnumerable<int> Candidates =>
        _moving.Exists ? Enumerable.Range(0, _index.Components.Length).Where(c => _index.Components[c].CanFail) : _groups.Keys;

    /// <summary>Simulates the cascade that follows a failure.</summary>
    /// <param name="lost">The number of failed instances, by component.</param>
    /// <returns>
    /// The overloads, all entry points that are down by mode, and those that are down only because of overload.
    /// </returns>
    public (
        ImmutableArray<Overload> Steps,
        ImmutableArray<(Mode Mode, int EntryPoint)> Stops,
        ImmutableArray<(Mode Mode, int EntryPoint)> ByLoad
    ) Follow(IReadOnlyDictionary<int, int> lost)
    {
        var steps = ImmutableArray.CreateBuilder<Overload>();
        var overloaded = new HashSet<int>();
        HashSet<(Mode, int)> before = [];
        for (var round = 1; ; round++)
        {
            Run(lost, overloaded);
            var next = lost
                .Keys.Concat(Fallen().SelectMany(_moving.From))
                .Distinct()
                .Order()
                .Where(c => _groups.ContainsKey(c) && !IsDown(c))
                .Select(c => (Component: c, Step: Overloaded(c, lost, round)))
                .Where(n => n.Step is not null)
                .ToArray();
            if (next.Length == 0)
            {
                ImmutableArray<(Mode, int)> stops = steps.Count == 0 ? [] : [.. Stopped()];
                return (steps.ToImmutable(), stops, [.. stops.Where(s => !before.Contains(s))]);
            }

            before = round == 1 ? [.. Stopped()] : before;
            steps.AddRange(next.Select(n => n.Step!));
            overloaded.UnionWith(next.Select(n => n.Component));
        }
    }

    /// <summary>
    /// Returns the component IDs on the path from the initial failure to an entry point that is down. Call <see cref="Follow"/>
    /// first.
    /// </summary>
    public ImmutableArray<string> Witness(Mode mode, int entryPoint)
    {
        var (graph, propagation) = Array.Find(_modes, m => m.Graph.Mode == mode);
        var way = new List<string>();
        for (var f = graph.EntryFunction(_index.Target.EntryPoints[entryPoint]); f >= 0; f = propagation.CauseOf(f))
        {
            way.Add(_index.Components[graph.ComponentOf[f]].Id);
        }

        way.Reverse();
        return [.. way];
    }

    /// <summary>Converts the graphs and capacities to the form used by <see cref="LossModel"/>.</summary>
    public LoadModel Describe(Func<FunctionGraph, LossWalk> walkOf) =>
        new(
            Array.ConvertAll(_modes, mode => walkOf(mode.Graph)),
            [
                .. from one in _groups
                let capacity = one.Value.Capacity
                let most = SurvivorLoads.Carriers(_index.Components[one.Key], one.Value.Instances)
                select new LoadGroup(
                    one.Key,
                    one.Value.Instances,
                    most,
                    capacity.LoadOf(one.Value.Instances),
                    capacity.Most!.Value * capacity.MaxUtilisation,
                    _moving.SourcesOf(one.Key)
                ),
            ]
        );

    private void Run(IReadOnlyDictionary<int, int> lost, HashSet<int> overloaded)
    {
        foreach (var (graph, propagation) in _modes)
        {
            propagation.Run(
                lost.SelectMany(l => Functions(graph, l.Key).Where(f => l.Value >= LeafFamilies.DomainThreshold(graph, f)))
                    .Concat(overloaded.SelectMany(c => Functions(graph, c)))
            );
        }
    }

    private static int[] Functions(FunctionGraph graph, int component) =>
        graph.PrimaryOf[component] == component ? [component] : [component, graph.PrimaryOf[component]];

    /// <summary>Returns the components that no longer serve reads. They are fully down only if writes fail too.</summary>
    private IEnumerable<int> Fallen() => _modes[0].Propagation.Fallen.Select(f => _modes[0].Graph.ComponentOf[f]);

    /// <summary>Returns true if the component serves neither reads nor writes. Otherwise it still takes load.</summary>
    private bool IsDown(int component) =>
        Array.TrueForAll(_modes, m => m.Propagation.IsDown(m.Graph.Mode == Mode.Read ? component : m.Graph.PrimaryOf[component]));

    private IEnumerable<(Mode, int)> Stopped() =>
        from mode in _modes
        from entryPoint in Enumerable.Range(0, _index.Target.EntryPoints.Length)
        let function = mode.Graph.EntryFunction(_index.Target.EntryPoints[entryPoint])
        where function >= 0 && mode.Propagation.IsDown(function)
        select (mode.Graph.Mode, entryPoint);

    private Overload? Overloaded(int number, IReadOnlyDictionary<int, int> lost, int round)
    {
        var component = _index.Components[number];
        var (capacity, instances) = _groups[number];
        var left = instances - Math.Min(lost.GetValueOrDefault(number), instances);
        var (moved, from) = _moving.To(number, IsDown);
        var load = Math.Round(capacity.LoadOf(instances) + moved, Digits);
        var carriers = SurvivorLoads.Carriers(component, left);
        var room = carriers * capacity.Most!.Value;

        if (left <= 0)
        {
            return null;
        }

        // An overload that exists before the failure is not attributed to the failure.
        var isAffected = carriers < SurvivorLoads.Carriers(component, instances) || moved > 0;
        if (!isAffected || load <= room * capacity.MaxUtilisation)
        {
            return null;
        }

        return new Overload(
            round,
            component.Id,
            left,
            load,
            room,
            [.. from.Select(f => _index.Components[f].Id).Order(StringComparer.Ordinal)]
        );
    }

    private static (Capacity, int)? GroupOf(Component component, Reading reading)
    {
        var instances = Redundancy.IsThirdParty(component) ? 1 : component.Instances.Min ?? 0;
        var isKnown =
            component.Capacity is { Most: not null } capacity
            && (capacity.Source == LoadSource.Declared ? component.Instances.IsExact : reading == Reading.Unfavourable);
        return component.CanFail && isKnown && instances > 0 ? (component.Capacity!, instances) : null;
    }
}
