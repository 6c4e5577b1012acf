using Spof.Shared;

namespace Spof.Fixing;

/// <summary>What stays the same about a finding when an edit moves its lines. Findings about the code can share a key.</summary>
internal readonly record struct FindingKey(string RuleId, string NodeId, string Scope)
{
    public static FindingKey From(Finding finding) =>
        new(
            finding.RuleId,
            finding.NodeId,
            finding.TargetId
                ?? $"{finding.Properties.GetValueOrDefault(FindingKeys.ProjectId)} {finding.NodeName} {finding.Properties.ContainsKey(FindingKeys.IsAdoNet)}"
        );
}

/// <summary>Finds the findings of one scan that match those of another.</summary>
internal sealed class FindingIndex(Assessment assessment)
{
    public ILookup<FindingKey, Finding> ByKey { get; } = assessment.AnalyzedFindings.ToLookup(FindingKey.From);

    /// <summary>Returns the finding that is the same as one of another scan; null if there is none.</summary>
    /// <remarks>The fingerprint of a code finding contains its ordinal, which changes when an earlier finding is resolved.</remarks>
    public Finding? FindSame(Finding finding) =>
        ByKey[FindingKey.From(finding)]
            .FirstOrDefault(other =>
                finding.TargetId is null ? IsSameCode(other, finding) : other.Fingerprint == finding.Fingerprint
            );

    /// <summary>An edit elsewhere keeps the text of a line. One in the same line keeps the problem.</summary>
    private static bool IsSameCode(Finding one, Finding other) =>
        one.Chain[0].At.Path == other.Chain[0].At.Path
        && (one.Chain[0].Text == other.Chain[0].Text || one.Problem == other.Problem);
}
