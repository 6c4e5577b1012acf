namespace Spof.Reporting;

/// <summary>The risks that somebody took, those that end first at the top, and those that other scanners are told to pass over.</summary>
public sealed class RiskList
{
    internal static readonly string[] Head = ["what", "rule", "owner", "until", "state", "reason", "where"];

    /// <param name="findings">With or without an acceptance.</param>
    public RiskList(IEnumerable<Finding> findings) =>
        Rows = [
            .. from finding in findings
            let taken = finding.Acceptance
            where taken is not null || finding.AcceptedElsewhere is not null
            orderby taken?.Until ?? DateOnly.MaxValue
            select taken is null
                ? new[]
                {
                    finding.NodeName,
                    finding.RuleId,
                    "",
                    "",
                    "accepted elsewhere",
                    $"as {finding.AcceptedElsewhere!.Check}; this does not accept the finding",
                    $"{finding.AcceptedElsewhere.At}",
                }
                :
                [
                    finding.NodeName,
                    finding.RuleId,
                    taken.Owner,
                    $"{taken.Until:O}",
                    !finding.IsAccepted ? "expired"
                    : taken.EndsSoon ? "expires soon"
                    : "accepted",
                    $"{taken.Reason} {taken.Ticket}".Trim(),
                    $"{taken.At}",
                ],
        ];

    internal string[][] Rows { get; }

    public void WriteText(TextWriter output)
    {
        string[][] lines = [.. Rows.Prepend(Head).Select(row => Array.ConvertAll(row, cell => SafeText.MakeSafe(cell)))];
        int[] widths = [.. Head.Select((_, column) => lines.Max(line => line[column].Length))];
        foreach (
            var line in Rows.Length == 0
                ?
                [
                    ["No accepted risk to list."],
                ]
                : lines
        )
        {
            output.WriteLine(string.Join("  ", line.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd());
        }
    }

    public void WriteMarkdown(TextWriter output) =>
        output.Write(Markdown.Table(Head, Rows.Select(row => Array.ConvertAll(row, Markdown.Escape))));

    public void WriteCsv(TextWriter output) => Array.ForEach([Head, .. Rows], row => output.WriteRow(row));
}
