using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Computes the probability that a given number of a component's independent instances fail. Each such threshold is modeled as
/// an event that is independent of the component's other thresholds.
/// </summary>
internal static class InstanceThresholdProbability
{
    /// <summary>Computes the probability of the event for one threshold, such as "at least 2 of 3 instances are down".</summary>
    /// <param name="rung">The number of failed instances and the pool size, for this threshold and the previous one.</param>
    /// <param name="q">The probability that one instance is down.</param>
    /// <returns>The probability that, combined with the previous threshold's event, gives the total for this threshold.</returns>
    public static double ComputeIncrementalProbability(InstanceFailureStep rung, double q)
    {
        var before = rung.PreviousFailedCount == 0 ? 0 : GetThresholdProbability(rung.PreviousFailedCount, rung.PreviousPoolSize);
        return before >= 1 ? 0 : Math.Max(0, (GetThresholdProbability(rung.FailedCount, rung.PoolSize) - before) / (1 - before));

        // Returns the probability that enough instances are down. When the primary has already failed, the threshold is one
        // lower than usual, so only the extra case counts: exactly that many are down, given that no more than that are down.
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
