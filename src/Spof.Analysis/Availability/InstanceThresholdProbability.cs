using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Computes the probability that a given number of a component's independent instances fail. Each such threshold is modeled as
/// an event that is independent of the component's other thresholds.
/// </summary>
internal static class InstanceThresholdProbability
{
    /// <summary>Computes the probability of the event for one threshold, such as "at least 2 of 3 instances are down".</summary>
    /// <param name="step">The number of failed instances and the pool size, for this threshold and the previous one.</param>
    /// <param name="instanceUnavailability">The probability that one instance is down.</param>
    /// <returns>The probability that, combined with the previous threshold's event, gives the total for this threshold.</returns>
    public static double ComputeIncrementalProbability(InstanceFailureStep step, double instanceUnavailability)
    {
        var previousProbability =
            step.PreviousFailedCount == 0 ? 0 : GetThresholdProbability(step.PreviousFailedCount, step.PreviousPoolSize);
        return previousProbability >= 1
            ? 0
            : Math.Max(
                0,
                (GetThresholdProbability(step.FailedCount, step.PoolSize) - previousProbability) / (1 - previousProbability)
            );

        // Returns the probability that enough instances are down. When the primary has already failed, the threshold is one
        // lower than usual, so only the extra case counts: exactly that many are down, given that no more than that are down.
        double GetThresholdProbability(int failedCount, int pool)
        {
            if (!step.IsAfterPrimaryFailure)
            {
                return BinomialDistribution.GetProbabilityOfAtLeast(failedCount, pool, instanceUnavailability);
            }

            var moreFailures = BinomialDistribution.GetProbabilityOfAtLeast(failedCount + 1, pool, instanceUnavailability);
            return moreFailures >= 1
                ? 0
                : BinomialDistribution.GetProbabilityOfExactly(failedCount, pool, instanceUnavailability) / (1 - moreFailures);
        }
    }
}
