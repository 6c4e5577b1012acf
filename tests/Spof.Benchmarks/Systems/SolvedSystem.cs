using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>The question of the benchmark, step by step: what stops reading of each entry point.</summary>
internal sealed class SolvedSystem
{
    private readonly FunctionGraph _graph;
    private readonly FamilyTable _leaves;
    private readonly int[] _asked;

    public SolvedSystem(SystemModel system, int maxOrder)
    {
        var index = new TargetIndex(system.Targets[0]);
        Events = EventTable.ForInstances(index);
        _graph = FunctionGraphBuilder.Build(index, Mode.Read, Reading.Favourable);
        _leaves = LeafFamilies.FromGraph(_graph, Events, maxOrder);
        _asked = [.. index.Target.EntryPoints.Select(_graph.EntryFunction)];
        MaxOrder = maxOrder;
    }

    public EventTable Events { get; }

    public int MaxOrder { get; }

    /// <summary>All minimal cut sets up to the order, of every entry point, from the compiled graph.</summary>
    public CutFamily[] Solve() =>
        FamilySolver.Solve(
            _graph,
            new EvaluationOrder(_graph, _asked),
            _asked,
            _leaves,
            Events.Count,
            Events.PairedCount,
            MaxOrder,
            CancellationToken.None
        );
}
