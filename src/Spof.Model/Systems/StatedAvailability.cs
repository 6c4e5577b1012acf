namespace Spof.Model;

/// <summary>What the user states about the availability of a component, as those who call it see it.</summary>
/// <param name="Percent">Availability in percent.</param>
/// <param name="IsSla">True when it is what a provider promises: a threshold for refunds and no measurement.</param>
/// <param name="IsOfOneInstance">
/// True when the component had one instance when it was stated: then instances that are added later help. False when the figure already
/// holds the redundancy that the component has.
/// </param>
/// <param name="RepairMinutes">Mean time to repair; null when not stated.</param>
/// <param name="At">Where it is stated.</param>
public sealed record StatedAvailability(
    double Percent,
    bool IsSla,
    bool IsOfOneInstance,
    double? RepairMinutes,
    SourcePosition At
);
