namespace Spof.Model;

/// <summary>Identifies the cause of a finding. Reports state findings with an equal cause together.</summary>
/// <param name="RuleId">The ID of the rule.</param>
/// <param name="Class">The kind of the failure; null if the finding is not about one.</param>
/// <param name="Setting">The kind of the setting without which the failure would have no effect; null if there is none.</param>
/// <param name="IsSingleInstance">True if nothing but its one instance makes a component a single point of failure.</param>
/// <param name="BlocksOnlyStartup">True if running instances are not affected.</param>
/// <param name="Variant">
/// The kind of the store that fails, or the change that resolves a defect; null if the rest identifies the cause.
/// </param>
public sealed record FindingCause(
    string RuleId,
    FailureClass? Class,
    string? Setting,
    bool IsSingleInstance,
    bool BlocksOnlyStartup,
    string? Variant
)
{
    /// <summary>Returns the cause of a finding.</summary>
    public static FindingCause FromFinding(Finding finding)
    {
        var isSingleInstance =
            finding is { RuleId: RuleIds.SinglePointOfFailure, Class: FailureClass.Instance, IsCertainSingleFailure: true }
            && finding.Properties is { Instances: "1", Cause: null, Cluster: null };
        var variant = finding switch
        {
            // Missing retries are one cause, although each kind of client has its own fix.
            { Rule.Use: RequiredUse.FailingCall, Properties.MissedException: null } => null,
            { IsAboutFailure: false } => finding.Remedy.GetShortAction(),
            { Properties.ComponentKind: { } kind } when kind.IsStore() => kind.ToString(),
            _ => null,
        };
        return new(
            finding.RuleId,
            finding.Class,
            finding.Properties.Cause,
            isSingleInstance,
            finding.Modes is [OperationMode.Start],
            variant
        );
    }
}
