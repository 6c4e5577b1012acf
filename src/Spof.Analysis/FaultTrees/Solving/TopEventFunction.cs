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
            var p = ComputeBddNodeProbabilities(modules[m].Function!, values);
            var reach = new double[p.Length];
            reach[diagram.Root] = derivative[modules[m].Root];
            for (var node = p.Length - 1; node > 1; node--)
            {
                var variable = order[diagram.Levels[node]];
                var q = values[variable];
                derivative[variable] += reach[node] * (p[diagram.HighChildren[node]] - p[diagram.LowChildren[node]]);
                reach[diagram.HighChildren[node]] += reach[node] * q;
                reach[diagram.LowChildren[node]] += reach[node] * (1 - q);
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
        var p = new double[diagram.NodeCount];
        p[1] = 1;
        for (var node = 2; node < p.Length; node++)
        {
            var q = values[function.Order[diagram.Levels[node]]];
            p[node] = (q * p[diagram.HighChildren[node]]) + ((1 - q) * p[diagram.LowChildren[node]]);
        }

        return p;
    }
}
