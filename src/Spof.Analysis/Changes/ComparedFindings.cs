using Spof.Analysis.Findings;

namespace Spof.Analysis.Changes;

/// <summary>Records the result of a comparison in the status of a finding.</summary>
internal static class ComparedFindings
{
    /// <summary>Returns a finding that the baseline does or does not cover.</summary>
    public static Finding Mark(Finding finding, bool isInBaseline) =>
        FindingDecider.Decide(finding, finding.Status with { IsInBaseline = isInBaseline, IsOutsideBaseline = !isInBaseline });

    /// <summary>Returns a finding that a change has added or made worse.</summary>
    public static Finding MarkAsAdded(Finding finding) =>
        SeverityPolicy.IsHarmfulIfAdded(finding)
            ? FindingDecider.Decide(finding, finding.Status with { IsAddedHarm = true })
            : finding;
}
