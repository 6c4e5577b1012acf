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
        _propagation.Run(failures.GroupBy(e => graph.Index.IndexOf(e.NodeId)).SelectMany(g => GetFailedFunctions(g.Key, [.. g])));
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
        if (failures.Sum(e => e.Count) >= redundancy.Threshold)
        {
            yield return component;
        }

        if (
            graph.PrimaryFunctionByComponent[component] is var primary
            && primary != component
            && (
                redundancy.IsPrimaryRequired
                    ? failures.Any(e => e.Role is not null)
                    : failures.Sum(e => e.Count) >= redundancy.Threshold
            )
        )
        {
            yield return primary;
        }
    }
}
