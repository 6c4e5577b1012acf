using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>Solves the benchmark problem step by step: finds the cut sets for reads of each entry point.</summary>
internal sealed class BenchmarkSystemSolver
{
    private readonly FunctionGraph _graph;
    private readonly CutSetFamilyTable _leaves;
    private readonly int[] _asked;

    public BenchmarkSystemSolver(SystemModel system, int maxOrder)
    {
        var index = new TargetIndex(system.Targets[0]);
        Events = FailureEventTable.CreateForInstances(index);
        _graph = FunctionGraphBuilder.Build(index, OperationMode.Read, AnalysisCase.BestCase);
        _leaves = LeafCutSets.FromGraph(_graph, Events, maxOrder);
        _asked = [.. index.Target.EntryPoints.Select(_graph.GetEntryPointFunction)];
        MaxOrder = maxOrder;
    }

    public FailureEventTable Events { get; }

    public int MaxOrder { get; }

    /// <summary>Returns all minimal cut sets up to the maximum order for every entry point of the compiled graph.</summary>
    public CutSetFamily[] Solve() =>
        CutSetFamilySolver.Solve(
            _graph,
            new EvaluationOrder(_graph, _asked),
            _asked,
            _leaves,
            Events.Count,
            Events.PairableEventCount,
            MaxOrder,
            CancellationToken.None
        );
}
