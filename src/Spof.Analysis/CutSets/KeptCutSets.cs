using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Caches the certain cut sets of order 1 and 2 for one mode and failure scope, so that only the affected subgraph of a changed
/// target is solved again. Boundary components of that subgraph reuse their cached cut sets.
/// </summary>
internal sealed class KeptCutSets
{
    private const int MaxOrder = 2;
    private readonly FunctionGraph _graph;
    private readonly EventTable _events;
    private readonly FamilySolver _solver;

    /// <param name="graph">The function graph of the target for one mode.</param>
    /// <param name="order">The evaluation order of the whole graph.</param>
    /// <param name="events">The failure events.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public KeptCutSets(FunctionGraph graph, EvaluationOrder order, EventTable events, CancellationToken cancellation)
    {
        _graph = graph;
        _events = events;
        int[] asked = [.. graph.Index.Target.EntryPoints.Select(graph.EntryFunction)];
        _solver = FamilySolver.Keep(
            graph,
            order,
            asked,
            LeafFamilies.FromGraph(graph, events, MaxOrder),
            events.Count,
            events.PairedCount,
            MaxOrder,
            cancellation
        );
        Families = [.. asked.Select(_solver.FamilyOfFunction)];
    }

    /// <summary>The cut sets of each entry point of the unchanged target.</summary>
    public CutFamily[] Families { get; }

    /// <summary>
    /// Returns the cut sets of a subgraph's entry points. Its own events are numbered after those of the target.
    /// </summary>
    public CutFamily[] After(ChangedPart part, CancellationToken cancellation)
    {
        var graph = part.Graph(_graph.Mode);
        var events = part.Events[(int)_events.Universe];
        int[] asked = [.. graph.Index.Target.EntryPoints.Select(graph.EntryFunction)];
        var count = _events.Count + events.Count - events.NamedCount;
        return FamilySolver.Solve(
            graph,
            new EvaluationOrder(graph, asked),
            asked,
            Leaves(part, graph, events),
            count,
            _events.Universe == Universe.Instances ? count : _events.NamedCount,
            MaxOrder,
            cancellation
        );
    }

    /// <summary>Returns the failure for an event number in the cut sets of the unchanged target.</summary>
    public FailureEvent Event(int e) => _events[e];

    /// <summary>Returns the failure for an event number in the cut sets of a changed subgraph.</summary>
    public FailureEvent Event(int e, ChangedPart part)
    {
        var own = part.Events[(int)_events.Universe];
        return e < _events.Count ? _events[e] : own[e - _events.Count + own.NamedCount];
    }

    private FamilyTable Leaves(ChangedPart part, FunctionGraph graph, EventTable events)
    {
        var own = LeafFamilies.FromGraph(graph, events, MaxOrder);
        var leaves = new FamilyTable();
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            if (part.EndBefore[graph.ComponentOf[f]] is >= 0 and var before)
            {
                var known = _solver.FamilyOfFunction(graph.IsPrimary(f) ? _graph.PrimaryOf[before] : before);
                leaves.AddFamily(known.Singles, known.Pairs);
            }
            else
            {
                leaves.AddFamily(
                    [.. own.Singles(f).ToArray().Select(Moved)],
                    [.. own.Pairs(f).ToArray().Select(p => CutFamily.Pair(Moved(CutFamily.First(p)), Moved(CutFamily.Second(p))))]
                );
            }
        }

        return leaves;

        // Named domains keep their original event numbers.
        int Moved(int e) => e < events.NamedCount ? e : e - events.NamedCount + _events.Count;
    }
}
