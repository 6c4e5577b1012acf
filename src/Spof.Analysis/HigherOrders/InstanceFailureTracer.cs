using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.HigherOrders;

/// <summary>Finds the path along which the failure of several instances propagates to an entry point.</summary>
internal sealed class InstanceFailureTracer(ModeSolution solution)
{
    private readonly FailurePropagation _propagation = new(solution.Graph, solution.Order);

    /// <summary>Returns the component ids from a directly failed component to that of the entry point.</summary>
    public ImmutableArray<string> FindWitness(ImmutableArray<FailureEvent> failures, int entryPoint)
    {
        var graph = solution.Graph;
        var failuresByComponent = failures.GroupBy(failure => graph.Index.IndexOf(failure.NodeId));
        _propagation.Run(failuresByComponent.SelectMany(group => GetFailedFunctions(group.Key, [.. group])));
        return
        [
            .. _propagation
                .GetPathTo(solution.EntryFunctions[entryPoint])
                .Select(f => graph.Index.Components[graph.ComponentByFunction[f]].Id),
        ];
    }

    private IEnumerable<int> GetFailedFunctions(int component, FailureEvent[] failures)
    {
        var (graph, redundancy) = (solution.Graph, solution.Graph.Redundancy[component]);
        var isComponentDown = failures.Sum(e => e.Count) >= redundancy.Threshold;
        if (isComponentDown)
        {
            yield return component;
        }

        var primary = graph.PrimaryFunctionByComponent[component];
        var isPrimaryDown = redundancy.IsPrimaryRequired ? failures.Any(e => e.Role is not null) : isComponentDown;
        if (primary != component && isPrimaryDown)
        {
            yield return primary;
        }
    }
}
