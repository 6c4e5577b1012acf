using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Computes the probability that a given number of a component's independent instances fail. Each such threshold is modeled as
/// an event that is independent of the component's other thresholds.
/// </summary>
internal static class InstanceThresholdProbability
{
    /// <param name="rung">The number of failed instances and the pool size, for this threshold and the previous one.</param>
    /// <param name="q">The probability that one instance is down.</param>
    /// <returns>The probability that, combined with the previous threshold's event, gives the total for this threshold.</returns>
    public static double ComputeIncrementalProbability(InstanceFailureStep rung, double q)
    {
        var before = rung.PreviousFailedCount == 0 ? 0 : GetThresholdProbability(rung.PreviousFailedCount, rung.PreviousPoolSize);
        return before >= 1 ? 0 : Math.Max(0, (GetThresholdProbability(rung.FailedCount, rung.PoolSize) - before) / (1 - before));

        // After the primary fails, one failure fewer is enough. This adds the case of exactly that many failures, given that no
        // more have occurred.
        double GetThresholdProbability(int lost, int pool)
        {
            if (!rung.IsAfterPrimaryFailure)
            {
                return BinomialDistribution.GetProbabilityOfAtLeast(lost, pool, q);
            }

            var moreFailures = BinomialDistribution.GetProbabilityOfAtLeast(lost + 1, pool, q);
            return moreFailures >= 1 ? 0 : BinomialDistribution.GetProbabilityOfExactly(lost, pool, q) / (1 - moreFailures);
        }
    }
}
