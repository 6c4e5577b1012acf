using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Benchmarks.Systems;

/// <summary>The same question as <see cref="SolvedSystem"/>, kept for changed systems.</summary>
internal sealed class KeptSystem
{
    private readonly NeedIndex _needs;
    private readonly KeptCutSets _cutSets;

    public KeptSystem(SystemModel system)
    {
        var index = new TargetIndex(system.Targets[0]);
        var graph = FunctionGraphBuilder.Build(index, Mode.Read, Reading.Favourable);
        _needs = new NeedIndex(index);
        _cutSets = new KeptCutSets(
            graph,
            new EvaluationOrder(graph, Enumerable.Range(0, graph.FunctionCount)),
            EventTable.ForInstances(index),
            CancellationToken.None
        );
    }

    /// <summary>From the changed model to the cut sets of all entry points that the change can touch.</summary>
    public CutFamily[] After(DeploymentTarget changed) =>
        _cutSets.After(ChangedPart.Between(_needs, changed)!, CancellationToken.None);
}
