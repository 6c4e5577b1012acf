using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Recommendations;

/// <summary>
/// Finds the single points of failure and double failures of a target. For a changed target, it solves only the part that the
/// change can affect.
/// </summary>
internal sealed class WeakPointSearch
{
    private readonly DependencyAdjacency _adjacency;
    private readonly List<IncrementalCutSetSolver> _cachedCutSets = [];
    private readonly WeakPoints[] _weakPointsByEntryPoint;
    private readonly CancellationToken _cancellation;

    public WeakPointSearch(TargetIndex index, CancellationToken cancellation)
    {
        _adjacency = new DependencyAdjacency(index);
        _cancellation = cancellation;
        _weakPointsByEntryPoint = [.. index.Target.EntryPoints.Select(_ => new WeakPoints())];
        var eventTables = FailureEventTable.CreateAll(index);
        foreach (var mode in Modes.All)
        {
            var graph = FunctionGraphBuilder.Build(index, mode, AnalysisCase.BestCase);
            var order = new EvaluationOrder(graph, Enumerable.Range(0, graph.FunctionCount));
            foreach (var eventTable in eventTables)
            {
                var cutSets = new IncrementalCutSetSolver(graph, order, eventTable, cancellation);
                _cachedCutSets.Add(cutSets);
                for (var e = 0; e < _weakPointsByEntryPoint.Length; e++)
                {
                    _weakPointsByEntryPoint[e].AddCutSets(cutSets.FamiliesByEntryPoint[e], cutSets.GetEvent);
                }
            }
        }

        BaselineWeakPoints = new WeakPoints();
        Array.ForEach(_weakPointsByEntryPoint, BaselineWeakPoints.Merge);
    }

    public WeakPoints BaselineWeakPoints { get; }

    public WeakPoints FindAfterChange(DeploymentTarget changed)
    {
        if (AffectedSubgraph.FromChange(_adjacency, changed) is not { } subgraph)
        {
            return new WeakPointSearch(new TargetIndex(changed), _cancellation).BaselineWeakPoints;
        }

        var points = new WeakPoints();
        foreach (var cutSets in _cachedCutSets)
        {
            foreach (var family in cutSets.SolveSubgraph(subgraph, _cancellation))
            {
                points.AddCutSets(family, e => cutSets.GetEvent(e, subgraph));
            }
        }

        foreach (var untouched in Enumerable.Range(0, _weakPointsByEntryPoint.Length).Except(subgraph.OriginalEntryPointIndexes))
        {
            points.Merge(_weakPointsByEntryPoint[untouched]);
        }

        return points;
    }
}
