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

    /// <summary>Returns the headline and the failure mode table of the HTML report, with two spaces between cells.</summary>
    public static string GetTable(this Assessment assessment)
    {
        var headline = new ScanHeadline(assessment);
        var rows = headline.FailureModes.Rows.Select(row =>
            $"{GetSymbol(row.Status)} {row.Name}  {row.Loss}  {row.ConditionalWhy}  {row.Fix}  {row.Location}".TrimEnd() + "\n"
        );
        return $"{headline}\nServes users: {Phrases.FormatList(headline.FailureModes.ServedBy)}\n{string.Concat(rows)}";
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
