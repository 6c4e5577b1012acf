namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Evaluates the top event of a fault tree from the BDDs of its modules. A bottom-up pass computes the probability by Shannon
/// expansion, and a top-down pass computes the derivatives. A module is one variable of its parent, so the chain rule applies.
/// </summary>
internal sealed class TopFunction(FaultTree tree, IReadOnlyList<SolvedModule> modules)
{
    /// <summary>Returns the probability of the top event, given the probability of each basic event.</summary>
    public double Probability(ReadOnlySpan<double> events) => SweepUp(events)[tree.Top];

    /// <summary>Returns the probability of the top event and its partial derivative for each event and module, by node.</summary>
    public (double Top, double[] Derivatives) Differentiate(ReadOnlySpan<double> events)
    {
        var values = SweepUp(events);
        var derivative = new double[values.Length];
        derivative[tree.Top] = 1;
        for (var m = modules.Count - 1; m >= 0; m--)
        {
            var (order, diagram) = modules[m].Function!;
            var p = NodeValues(modules[m].Function!, values);
            var reach = new double[p.Length];
            reach[diagram.Root] = derivative[modules[m].Root];
            for (var node = p.Length - 1; node > 1; node--)
            {
                var variable = order[diagram.Level[node]];
                var q = values[variable];
                derivative[variable] += reach[node] * (p[diagram.High[node]] - p[diagram.Low[node]]);
                reach[diagram.High[node]] += reach[node] * q;
                reach[diagram.Low[node]] += reach[node] * (1 - q);
            }
        }

        return (values[tree.Top], derivative);
    }

    /// <summary>Returns the probabilities of all events and modules, indexed by node.</summary>
    private double[] SweepUp(ReadOnlySpan<double> events)
    {
        var values = new double[tree.Events.Length + tree.Gates.Length];
        events.CopyTo(values);
        foreach (var module in modules)
        {
            values[module.Root] = NodeValues(module.Function!, values)[module.Function!.Diagram.Root];
        }

        return values;
    }

    private static double[] NodeValues(OrderedDiagram function, double[] values)
    {
        var diagram = function.Diagram;
        var p = new double[diagram.Count];
        p[1] = 1;
        for (var node = 2; node < p.Length; node++)
        {
            var q = values[function.Order[diagram.Level[node]]];
            p[node] = (q * p[diagram.High[node]]) + ((1 - q) * p[diagram.Low[node]]);
        }

        return p;
    }
}
