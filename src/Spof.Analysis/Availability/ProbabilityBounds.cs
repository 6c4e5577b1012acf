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
    private readonly int[] _singleEventCutSets =
    [
        .. FaultTreeSolution
            .Solve(tree, new FaultTreeOptions { MaxOrder = 1, ShouldComputeProbability = false })
            .CutSets?.EnumerateByOrder(1)
            .Select(set => set[0])
            ?? [],
    ];

    /// <summary>Computes a lower and an upper bound on the probability of the top event.</summary>
    /// <param name="events">The probability of each basic event.</param>
    public (double Lower, double Upper) ComputeBounds(double[] events) =>
        (1 - _singleEventCutSets.Aggregate(1.0, (up, e) => up * (1 - events[e])), ComputeUpperBound(events));

    private double ComputeUpperBound(double[] events)
    {
        var upper = new double[events.Length + tree.Gates.Length];
        events.CopyTo(upper, 0);
        for (var g = 0; g < tree.Gates.Length; g++)
        {
            var gate = tree.Gates[g];
            double[] children = [.. gate.Children.Select(c => upper[c]).Order()];

            // If k of n children have failed, any n - k + 1 of them include a failed one. Use the least probable children.
            var least = children.Length - gate.Threshold + 1;
            upper[events.Length + g] = gate.IsAlwaysFailed
                ? 1
                : 1 - children.Take(least).Aggregate(1.0, (all, q) => all * (1 - q));
        }

        return upper[tree.TopNode];
    }
}
