using Spof.Model;
using Spof.Reporting;

namespace Spof.Tool.Tests.Joins;

/// <summary>Converts the parts of a report to text that tests can match.</summary>
internal static class ReportText
{
    /// <summary>A width at which no sentence wraps.</summary>
    private const int UnlimitedWidth = 2000;

    /// <summary>Returns the first screen.</summary>
    public static string GetScreen(this Assessment assessment, int width = UnlimitedWidth)
    {
        using var text = new StringWriter { NewLine = "\n" };
        new ScanSummaryReport(text, assessment, new(width, HasColor: false), FollowUpCommands.Default).Write();
        return text.ToString();
    }

    /// <summary>Returns the headline and the failure modes: each with its loss, the rules of its risks, and its condition.</summary>
    public static string GetTable(this Assessment assessment)
    {
        var headline = new ScanHeadline(assessment);
        var rows =
            from row in assessment.FailureModes.Rows
            let risks = headline.Findings.IntersectBy(row.GetFingerprints(), finding => finding.Fingerprint).ToList()
            let status = risks.Max(finding => (FindingLevel?)finding.Level) switch
            {
                FindingLevel.Error => FailureModeStatus.Error,
                FindingLevel.Warning => FailureModeStatus.Warning,
                _ => row.Status,
            }
            let rules = risks.Select(finding => finding.RuleId).Distinct().Order()
            let condition = row.Condition is null ? "" : $"  if {row.Condition}"
            select $"{GetSymbol(status)} {row.Name}  {row.DescribeLoss()}  {string.Join(", ", rules)}{condition}\n";
        return $"{headline}\nServes users: {Phrases.FormatList(headline.ServedBy)}\n{string.Concat(rows)}";
    }

    private static char GetSymbol(FailureModeStatus status) =>
        status switch
        {
            FailureModeStatus.Error => '✖',
            FailureModeStatus.Warning => '!',
            FailureModeStatus.Question => '?',
            FailureModeStatus.Safe => '✓',
            _ => '·',
        };
}
