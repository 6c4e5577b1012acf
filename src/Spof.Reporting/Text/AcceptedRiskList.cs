namespace Spof.Reporting;

/// <summary>Lists the accepted risks by expiry date, followed by the findings that are suppressed in other scanners.</summary>
public sealed class AcceptedRiskList
{
    internal static readonly string[] ColumnHeaders = ["what", "rule", "owner", "until", "state", "reason", "where"];

    /// <summary>Initializes the list. Findings that are neither accepted nor suppressed elsewhere are ignored.</summary>
    public AcceptedRiskList(IEnumerable<Finding> findings) =>
        Rows = [
            .. from finding in findings
            where finding.Acceptance is not null || finding.AcceptedElsewhere is not null
            orderby finding.Acceptance?.Until ?? DateOnly.MaxValue
            select CreateRow(finding),
        ];

    internal string[][] Rows { get; }

    public void WriteText(TextWriter output)
    {
        string[][] lines = [.. Rows.Prepend(ColumnHeaders).Select(row => Array.ConvertAll(row, cell => SafeText.MakeSafe(cell)))];
        int[] widths = [.. ColumnHeaders.Select((_, column) => lines.Max(line => line[column].Length))];
        if (Rows.Length == 0)
        {
            output.WriteLine("No accepted risk to list.");
            return;
        }

        foreach (var line in lines)
        {
            output.WriteLine(string.Join("  ", line.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd());
        }
    }

    public void WriteMarkdown(TextWriter output) =>
        output.Write(Markdown.FormatTable(ColumnHeaders, Rows.Select(row => Array.ConvertAll(row, Markdown.Escape))));

    public void WriteCsv(TextWriter output) => Array.ForEach([ColumnHeaders, .. Rows], row => output.WriteRow(row));

    private static string[] CreateRow(Finding finding)
    {
        if (finding.Acceptance is not { } acceptance)
        {
            return
            [
                finding.NodeName,
                finding.RuleId,
                "",
                "",
                "accepted elsewhere",
                $"as {finding.AcceptedElsewhere!.Check}; this does not accept the finding",
                $"{finding.AcceptedElsewhere.At}",
            ];
        }

        var state = (finding.IsAccepted, acceptance.ExpiresSoon) switch
        {
            (false, _) => "expired",
            (true, true) => "expires soon",
            (true, false) => "accepted",
        };
        return
        [
            finding.NodeName,
            finding.RuleId,
            acceptance.Owner,
            $"{acceptance.Until:O}",
            state,
            $"{acceptance.Reason} {acceptance.Ticket}".Trim(),
            $"{acceptance.At}",
        ];
    }
}
