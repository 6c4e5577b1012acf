using System.Globalization;

namespace Spof.Model;

/// <summary>What a PodDisruptionBudget states about instances that are taken away on purpose.</summary>
/// <param name="IsLeast">True for those that must stay (<c>minAvailable</c>), false for those that may go (<c>maxUnavailable</c>).</param>
/// <param name="Value">A number, or a share with a percent sign.</param>
/// <param name="At">Where it stands.</param>
public sealed record DisruptionBudget(bool IsLeast, string Value, Evidence At)
{
    /// <summary>The instances of all workloads that it selects; null where that is one workload.</summary>
    public Count? Covered { get; init; }

    /// <summary>
    /// True when not one of so many instances may go. Shares are rounded up, both of those that stay and of those that may go, as Kubernetes does
    /// it; where the number of instances varies, only what holds for every number counts.
    /// </summary>
    public bool LetsNoneGo(Count instances)
    {
        var isShare = Value.EndsWith('%');
        if (!decimal.TryParse(Value.TrimEnd('%'), NumberStyles.None, CultureInfo.InvariantCulture, out var value))
        {
            return false;
        }

        return !IsLeast ? value == 0
            : isShare
                ? value >= 100 || (instances is { IsExact: true, Max: { } exact } && Math.Ceiling(value * exact / 100) >= exact)
            : instances.Max is { } most && value >= most;
    }
}
