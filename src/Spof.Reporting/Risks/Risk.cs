namespace Spof.Reporting;

/// <summary>Represents the errors and warnings that have the same cause, as the reports state them.</summary>
/// <param name="Findings">The findings, starting with the one that the text describes.</param>
/// <param name="Text">The problem and its consequence, in complete sentences.</param>
/// <param name="Lines">The lines that show the cause.</param>
/// <param name="Fixes">The fixes, as sentences that start with "Fix".</param>
/// <param name="Names">The quoted names of the components or clients that have the problem.</param>
internal sealed record Risk(List<Finding> Findings, string Text, List<Evidence> Lines, List<string> Fixes, List<string> Names)
{
    public string RuleId => Findings[0].RuleId;

    public FindingLevel Level => Findings.Max(finding => finding.Level);

    public bool IsInBaseline => Findings[0].IsInBaseline;

    public string Symbol =>
        this switch
        {
            { IsInBaseline: true } => "=",
            { Level: FindingLevel.Error } => "✖",
            _ => "!",
        };
}
