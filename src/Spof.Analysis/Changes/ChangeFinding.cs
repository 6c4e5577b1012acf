using Spof.Analysis.Findings;

namespace Spof.Analysis.Changes;

/// <summary>A finding about a change, before it becomes a <see cref="Finding"/>.</summary>
/// <param name="RuleId">One of <see cref="ChangeRules"/>.</param>
/// <param name="NodeId">The ID of the component or target, which may no longer exist.</param>
/// <param name="NodeName">The name of the component or target.</param>
/// <param name="Problem">The effect of the change, in complete sentences.</param>
/// <param name="Fix">The recommended fix. The first sentence is the action.</param>
/// <param name="Chain">The evidence, starting with the line to annotate.</param>
internal sealed record ChangeFinding(
    string RuleId,
    string NodeId,
    string NodeName,
    string Problem,
    string Fix,
    ImmutableArray<Evidence> Chain
)
{
    /// <summary>The ID of the target in the current result, or null if the target no longer exists.</summary>
    public string? TargetId { get; init; }

    /// <summary>A value that distinguishes several findings of one rule about the same node.</summary>
    public string Subject { get; init; } = "";

    /// <summary>True if all affected callers have a fallback.</summary>
    public bool IsSoft { get; init; }

    /// <summary>True if a line of the input states the problem directly, so an unread input cannot disprove it.</summary>
    public bool IsExplicit { get; init; }

    /// <summary>Creates a finding about a component of the result.</summary>
    public static ChangeFinding Create(
        string ruleId,
        ComponentState component,
        string problem,
        string fix,
        IEnumerable<Evidence> chain
    ) => new(ruleId, component.Facts.Id, component.Facts.Name, problem, fix, [.. chain]) { TargetId = component.Facts.TargetId };

    /// <summary>Creates the evidence for a line of a manifest.</summary>
    public static Evidence CreateEvidence(SourcePosition at, string text = "") => new(EvidenceLayer.Manifest, at, text);

    public Finding ToFinding()
    {
        var level = this switch
        {
            { RuleId: ChangeRules.NewUnknown } => JudgedLevel.Warning("the effect of the change is unknown"),
            { RuleId: ChangeRules.LostRedundancy } => new JudgedLevel(FindingLevel.Error, "the change removes redundancy"),
            { IsSoft: true } => JudgedLevel.Warning("the callers have a fallback"),
            _ => new JudgedLevel(FindingLevel.Error, "the change causes an outage"),
        };
        return SystemFindings.WithValueHops(
            new Finding
            {
                RuleId = RuleId,
                Level = level.Level,
                LevelReason = level.Reason,
                Message = Messages.Limit($"{Problem} {Remedy.GetAction(Fix)}"),
                NodeId = NodeId,
                NodeName = NodeName,
                TargetId = TargetId,
                Chain = Chain,
                Confidence = Confidence.High,
                Verdict = RuleId == ChangeRules.NewUnknown ? Verdict.Possible : Verdict.Certain,
                Fix = Fix,
                Fingerprint = Fingerprints.FingerprintOf(RuleId, NodeId, $"{TargetId}/{Subject}"),
                Rank = Ranks.RankOfFinding(
                    level.Level,
                    tier: 0,
                    share: 1,
                    FailureClass.Instance,
                    Confidence.VeryHigh,
                    TargetRole.Judged
                ),
            }
        );
    }
}
