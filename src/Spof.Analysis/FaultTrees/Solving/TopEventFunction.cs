namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Evaluates the top event of a fault tree from the BDDs of its modules. A bottom-up pass computes the probability by Shannon
/// expansion, and a top-down pass computes the derivatives. A module is one variable of its parent, so the chain rule applies.
/// </summary>
internal sealed class TopEventFunction(FaultTree tree, IReadOnlyList<SolvedModule> modules)
{
    /// <summary>Returns the probability of the top event, given the probability of each basic event.</summary>
    public double ComputeProbability(ReadOnlySpan<double> eventProbabilities) =>
        ComputeModuleProbabilities(eventProbabilities)[tree.TopNode];

    /// <summary>Returns the probability of the top event and its partial derivative for each event and module, by node.</summary>
    public (double Top, double[] Derivatives) Differentiate(ReadOnlySpan<double> events)
    {
        var values = ComputeModuleProbabilities(events);
        var derivative = new double[values.Length];
        derivative[tree.TopNode] = 1;
        for (var m = modules.Count - 1; m >= 0; m--)
        {
            var (order, diagram) = modules[m].Function!;
            var nodeProbabilities = ComputeBddNodeProbabilities(modules[m].Function!, values);
            var nodeWeights = new double[nodeProbabilities.Length];
            nodeWeights[diagram.Root] = derivative[modules[m].Root];
            for (var node = nodeProbabilities.Length - 1; node > 1; node--)
            {
                var variable = order[diagram.Levels[node]];
                var variableProbability = values[variable];
                derivative[variable] +=
                    nodeWeights[node]
                    * (nodeProbabilities[diagram.HighChildren[node]] - nodeProbabilities[diagram.LowChildren[node]]);
                nodeWeights[diagram.HighChildren[node]] += nodeWeights[node] * variableProbability;
                nodeWeights[diagram.LowChildren[node]] += nodeWeights[node] * (1 - variableProbability);
            }
        }

        return (values[tree.TopNode], derivative);
    }

    /// <summary>Returns the probabilities of all events and modules, indexed by node.</summary>
    private double[] ComputeModuleProbabilities(ReadOnlySpan<double> events)
    {
        var values = new double[tree.Events.Length + tree.Gates.Length];
        events.CopyTo(values);
        foreach (var module in modules)
        {
            values[module.Root] = ComputeBddNodeProbabilities(module.Function!, values)[module.Function!.Diagram.Root];
        }

        return values;
    }

    private static double[] ComputeBddNodeProbabilities(OrderedDiagram function, double[] values)
    {
        var diagram = function.Diagram;
        var nodeProbabilities = new double[diagram.NodeCount];
        nodeProbabilities[1] = 1;
        for (var node = 2; node < nodeProbabilities.Length; node++)
        {
            var variableProbability = values[function.Order[diagram.Levels[node]]];
            nodeProbabilities[node] =
                (variableProbability * nodeProbabilities[diagram.HighChildren[node]])
                + ((1 - variableProbability) * nodeProbabilities[diagram.LowChildren[node]]);
        }

        return nodeProbabilities;
    }
}
