using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Availability;

/// <summary>Computes bounds on the top event probability of a fault tree that is too large for a BDD.</summary>
/// <remarks>
/// The upper bound relies on association: J. Esary, F. Proschan and D. Walkup, <em>Association of random variables, with
/// applications</em>, Annals of Mathematical Statistics 38 (1967). The lower bound is the exact probability that any
/// single-event cut set occurs.
/// </remarks>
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

    /// <param name="events">The probability of each basic event.</param>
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

            // If k of n children have failed, any n - k + 1 of them include a failed one. Use the least probable children.
            var least = children.Length - gate.Threshold + 1;
            upper[events.Length + g] = gate.IsAlways ? 1 : 1 - children.Take(least).Aggregate(1.0, (all, q) => all * (1 - q));
        }

        return upper[tree.Top];
    }
}
