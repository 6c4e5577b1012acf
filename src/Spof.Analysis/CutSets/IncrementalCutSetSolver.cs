using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Caches the certain cut sets of order 1 and 2 for one mode and failure scope, so that only the affected subgraph of a changed
/// target is solved again. Boundary components of that subgraph reuse their cached cut sets.
/// </summary>
internal sealed class IncrementalCutSetSolver
{
    private const int MaxOrder = 2;
    private readonly FunctionGraph _graph;
    private readonly FailureEventTable _events;
    private readonly CutSetFamilySolver _solver;

    /// <summary>Solves the unchanged target.</summary>
    /// <param name="graph">The function graph of the target for one mode.</param>
    /// <param name="order">The evaluation order of the whole graph.</param>
    /// <param name="events">The failure events.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public IncrementalCutSetSolver(
        FunctionGraph graph,
        EvaluationOrder order,
        FailureEventTable events,
        CancellationToken cancellation
    )
    {
        _graph = graph;
        _events = events;
        int[] entryFunctions = [.. graph.Index.Target.EntryPoints.Select(graph.GetEntryPointFunction)];
        _solver = CutSetFamilySolver.CreateSolved(
            graph,
            order,
            entryFunctions,
            LeafCutSets.FromGraph(graph, events, MaxOrder),
            events.Count,
            events.PairableEventCount,
            MaxOrder,
            cancellation
        );
        FamiliesByEntryPoint = [.. entryFunctions.Select(_solver.GetFamily)];
    }

    /// <summary>The cut sets of each entry point of the unchanged target.</summary>
    public CutSetFamily[] FamiliesByEntryPoint { get; }

    /// <summary>
    /// Returns the cut sets of a subgraph's entry points. Its own events are numbered after those of the target.
    /// </summary>
    public CutSetFamily[] SolveSubgraph(AffectedSubgraph subgraph, CancellationToken cancellation)
    {
        var graph = subgraph.GetGraph(_graph.Mode);
        var events = subgraph.EventTables[(int)_events.Scope];
        int[] entryFunctions = [.. graph.Index.Target.EntryPoints.Select(graph.GetEntryPointFunction)];
        var count = _events.Count + events.Count - events.NamedDomainCount;
        return CutSetFamilySolver.Solve(
            graph,
            new EvaluationOrder(graph, entryFunctions),
            entryFunctions,
            CreateLeafFamilies(subgraph, graph, events),
            count,
            _events.Scope == FailureScope.Instances ? count : _events.NamedDomainCount,
            MaxOrder,
            cancellation
        );
    }

    /// <summary>Returns the failure for an event number in the cut sets of the unchanged target.</summary>
    public FailureEvent GetEvent(int e) => _events[e];

    /// <summary>Returns the failure for an event number in the cut sets of a changed subgraph.</summary>
    public FailureEvent GetEvent(int e, AffectedSubgraph subgraph)
    {
        var subgraphEvents = subgraph.EventTables[(int)_events.Scope];
        return e < _events.Count ? _events[e] : subgraphEvents[e - _events.Count + subgraphEvents.NamedDomainCount];
    }

    private CutSetFamilyTable CreateLeafFamilies(AffectedSubgraph subgraph, FunctionGraph graph, FailureEventTable events)
    {
        var subgraphLeaves = LeafCutSets.FromGraph(graph, events, MaxOrder);
        var leaves = new CutSetFamilyTable();
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            if (subgraph.OriginalBoundaryIndexes[graph.ComponentByFunction[f]] is >= 0 and var originalComponent)
            {
                var cachedFamily = _solver.GetFamily(
                    graph.IsPrimary(f) ? _graph.PrimaryFunctionByComponent[originalComponent] : originalComponent
                );
                leaves.AddFamily(cachedFamily.Singles, cachedFamily.Pairs);
            }
            else
            {
                var singles = subgraphLeaves.GetSingles(f).ToArray().Select(RenumberEvent);
                var pairs = subgraphLeaves.GetPairs(f).ToArray().Select(RenumberPair);
                leaves.AddFamily([.. singles], [.. pairs]);
            }
        }

        return leaves;

        // Named domains keep their original event numbers.
        int RenumberEvent(int e) => e < events.NamedDomainCount ? e : e - events.NamedDomainCount + _events.Count;

        long RenumberPair(long pair) =>
            CutSetFamily.PackPair(
                RenumberEvent(CutSetFamily.GetFirstEvent(pair)),
                RenumberEvent(CutSetFamily.GetSecondEvent(pair))
            );
    }
}
