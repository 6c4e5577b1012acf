using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>A finding about a change, before it becomes a <see cref="Violation"/>.</summary>
/// <param name="RuleId">One of the change rules.</param>
/// <param name="NodeId">The ID of the component or target, which may no longer exist.</param>
/// <param name="NodeName">The name of the component or target.</param>
/// <param name="Problem">The effect of the change, in complete sentences.</param>
/// <param name="Fix">The recommended fix. The first sentence is the action.</param>
/// <param name="EvidenceChain">The evidence, starting with the line to annotate.</param>
internal sealed record ChangeFinding(
    string RuleId,
    string NodeId,
    string NodeName,
    string Problem,
    string Fix,
    ImmutableArray<Evidence> EvidenceChain
)
{
    /// <summary>The ID of the target in the current result, or null if the target no longer exists.</summary>
    public string? TargetId { get; init; }

    /// <summary>A value that distinguishes several findings of one rule about the same node.</summary>
    public string FingerprintDiscriminator { get; init; } = "";

    /// <summary>True if no entry point is known to fail, for example because all affected callers have a fallback.</summary>
    public bool IsMinor { get; init; }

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

    public ChangeViolation ToViolation()
    {
        var isUnknown = RuleId == RuleIds.ChangeAddsUnknown;
        return new(
            TargetId,
            isUnknown || IsMinor ? FindingEffect.RiskyChange : FindingEffect.HarmfulChange,
            FingerprintDiscriminator
        )
        {
            RuleId = RuleId,
            Rule = new(RuleSubject.Change),
            Problem = Problem,
            NodeId = NodeId,
            NodeName = NodeName,
            Chain = EvidenceChain,
            Basis = isUnknown ? PremiseBasis.Unknown : PremiseBasis.Read,
            Verdict = isUnknown ? OutageCertainty.Possible : OutageCertainty.Certain,
            Fix = Remedy.FromText(Fix),
        };
    }
}
