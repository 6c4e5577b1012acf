using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Bounds of the probability of a top event, for trees that no diagram holds. The upper one rests on association: J. Esary, F. Proschan
/// and D. Walkup, <em>Association of random variables, with applications</em>, Annals of Mathematical Statistics 38 (1967). The lower one
/// is the probability that one of the single events that bring the top down happens, which is exact for these.
/// </summary>
internal sealed class ProbabilityBounds(FaultTree tree)
{
    private readonly int[] _singles =
    [
        .. FaultTreeSolution
            .Solve(tree, new FaultTreeOptions { MaxOrder = 1, Probability = false })
            .CutSets?.OfOrder(1)
            .Select(set => set[0])
            ?? [],
    ];

    /// <param name="events">Probability of each event.</param>
    public (double Lower, double Upper) AnyOfEvents(double[] events) =>
        (1 - _singles.Aggregate(1.0, (up, e) => up * (1 - events[e])), Upper(events));

    private double Upper(double[] events)
    {
        var upper = new double[events.Length + tree.Gates.Length];
        events.CopyTo(upper, 0);
        for (var g = 0; g < tree.Gates.Length; g++)
        {
            var gate = tree.Gates[g];
            double[] children = [.. gate.Children.Select(c => upper[c]).Order()];

            // Of any n - k + 1 children at least one has failed when k have; so of the least probable ones.
            var least = children.Length - gate.Threshold + 1;
            upper[events.Length + g] = gate.IsAlways ? 1 : 1 - children.Take(least).Aggregate(1.0, (all, q) => all * (1 - q));
        }

        return upper[tree.Top];
    }
}
