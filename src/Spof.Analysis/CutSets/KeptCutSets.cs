using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The cut sets of order 1 and 2 for one mode and failure class, read favourably, kept so that a changed target is solved in no more than
/// the part that the change can touch. An end of that part has the family that it had before, whatever lies below it.
/// </summary>
internal sealed class KeptCutSets
{
    private const int MaxOrder = 2;
    private readonly FunctionGraph _graph;
    private readonly EventTable _events;
    private readonly FamilySolver _solver;

    /// <param name="graph">One mode of the target.</param>
    /// <param name="order">Order of the whole graph.</param>
    /// <param name="events">What can be lost.</param>
    /// <param name="cancellation">Ends the work early.</param>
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

    /// <summary>By entry point.</summary>
    public CutFamily[] Families { get; }

    /// <summary>The families of the entry points of a changed part. Events that it has by itself are numbered after those of the target.</summary>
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

    /// <summary>What is lost, by its number in the families of the target.</summary>
    public FailureEvent Event(int e) => _events[e];

    /// <summary>The same in the families of a changed part.</summary>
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

        // Named domains have the numbers that they had.
        int Moved(int e) => e < events.NamedCount ? e : e - events.NamedCount + _events.Count;
    }
}
