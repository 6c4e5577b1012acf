using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>Solves the same problem as <see cref="BenchmarkSystemSolver"/>, and keeps the result for incremental updates.</summary>
internal sealed class IncrementalSystemSolver
{
    private readonly DependencyAdjacency _needs;
    private readonly IncrementalCutSetSolver _cutSets;

    public IncrementalSystemSolver(SystemModel system)
    {
        var index = new TargetIndex(system.Targets[0]);
        var graph = FunctionGraphBuilder.Build(index, OperationMode.Read, AnalysisCase.BestCase);
        _needs = new DependencyAdjacency(index);
        _cutSets = new IncrementalCutSetSolver(
            graph,
            new EvaluationOrder(graph, Enumerable.Range(0, graph.FunctionCount)),
            FailureEventTable.CreateForInstances(index),
            CancellationToken.None
        );
    }

    /// <summary>Returns the cut sets of all entry points that the change to the model can affect.</summary>
    public CutSetFamily[] SolveAfterChange(DeploymentTarget changed) =>
        _cutSets.SolveSubgraph(AffectedSubgraph.FromChange(_needs, changed)!, CancellationToken.None);
}
