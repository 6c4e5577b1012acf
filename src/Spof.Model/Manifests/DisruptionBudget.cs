using System.Globalization;

namespace Spof.Model;

/// <summary>Represents a PodDisruptionBudget, which limits voluntary evictions.</summary>
/// <param name="IsMinAvailable">True if the value is <c>minAvailable</c>; false if it is <c>maxUnavailable</c>.</param>
/// <param name="Value">A number, or a percentage with a percent sign.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DisruptionBudget(bool IsMinAvailable, string Value, Evidence At)
{
    /// <summary>The total instances of all selected workloads; null if only one workload is selected.</summary>
    public Count? SelectedInstances { get; init; }

    /// <summary>
    /// Returns whether none of the given instances can be evicted. As in Kubernetes, percentages are rounded up for both kinds
    /// of value. If the instance count varies, the result is true only if it holds for every count.
    /// </summary>
    public bool IsBlockingAllEvictions(Count instances)
    {
        var isPercentage = Value.EndsWith('%');
        if (!decimal.TryParse(Value.TrimEnd('%'), NumberStyles.None, CultureInfo.InvariantCulture, out var value))
        {
            return false;
        }

        if (!IsMinAvailable)
        {
            return value == 0;
        }

        if (isPercentage)
        {
            return value >= 100 || (instances is { IsExact: true, Max: { } exact } && Math.Ceiling(value * exact / 100) >= exact);
        }

        return instances.Max is { } maxInstances && value >= maxInstances;
    }
}
