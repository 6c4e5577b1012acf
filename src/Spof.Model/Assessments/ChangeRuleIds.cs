namespace Spof.Model;

/// <summary>
/// The ids of the rules that report on a change. They apply only in a comparison with a <see cref="Baseline"/>.
/// </summary>
public static class ChangeRuleIds
{
    /// <summary>The change removes, stops or disconnects something that is still required.</summary>
    public const string Outage = "SPOF7070";

    /// <summary>
    /// After the change, the scan can no longer determine something that it could before. Unless the finding is accepted, the
    /// result of the gate (the pass/fail check for CI builds) is inconclusive.
    /// </summary>
    public const string NewUnknown = "SPOF7071";

    /// <summary>The change removes redundancy.</summary>
    public const string LostRedundancy = "SPOF7072";

    /// <summary>Returns true for the id of one of these rules.</summary>
    public static bool Contains(string ruleId) => ruleId is Outage or NewUnknown or LostRedundancy;
}
