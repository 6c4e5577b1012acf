using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.HigherOrders;

/// <summary>Finds the path along which the failure of several instances propagates to an entry point.</summary>
internal sealed class InstanceWitnesses(ModeSolution solution)
{
    private readonly Propagation _propagation = new(solution.Graph, solution.Order);

    /// <summary>Returns the component ids from a directly failed component to that of the entry point.</summary>
    public ImmutableArray<string> WitnessesOfLoss(ImmutableArray<FailureEvent> lost, int entryPoint)
    {
        var graph = solution.Graph;
        _propagation.Run(lost.GroupBy(e => graph.Index.IndexOf(e.NodeId)).SelectMany(g => DownBy(g.Key, [.. g])));
        return [.. _propagation.WayTo(solution.Asked[entryPoint]).Select(f => graph.Index.Components[graph.ComponentOf[f]].Id)];
    }

    private IEnumerable<int> DownBy(int component, FailureEvent[] lost)
    {
        var (graph, redundancy) = (solution.Graph, solution.Graph.Redundancy[component]);
        if (lost.Sum(e => e.Count) >= redundancy.Threshold)
        {
            yield return component;
        }

        if (
            graph.PrimaryOf[component] is var primary
            && primary != component
            && (redundancy.PrimaryDecides ? lost.Any(e => e.Role is not null) : lost.Sum(e => e.Count) >= redundancy.Threshold)
        )
        {
            yield return primary;
        }
    }
}
