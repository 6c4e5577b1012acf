namespace Spof.Model;

/// <summary>The availability of a component as the user specifies it, from the perspective of its callers.</summary>
/// <param name="Percent">Availability in percent.</param>
/// <param name="IsSla">True if it is a provider's SLA, which is a refund threshold and not a measurement.</param>
/// <param name="IsOfOneInstance">
/// True if the figure was specified for one instance, so that more instances improve it. False if it already includes the
/// component's redundancy.
/// </param>
/// <param name="RepairMinutes">Mean time to repair; null when not stated.</param>
/// <param name="At">The location that specifies the figure.</param>
public sealed record StatedAvailability(
    double Percent,
    bool IsSla,
    bool IsOfOneInstance,
    double? RepairMinutes,
    SourcePosition At
);
