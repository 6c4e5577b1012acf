using System.Net;
using System.Text;
using static Spof.Reporting.Markdown;

namespace Spof.Reporting;

/// <summary>Specifies when a pull request gets a comment. A failed quality gate always produces one.</summary>
public enum CommentWhen
{
    Changed,
    Worse,
    Always,
}

/// <summary>
/// Writes the job summary and the pull request comment. They list the changes if there is a baseline, and otherwise all open
/// errors and warnings.
/// </summary>
public sealed class MarkdownReport(Assessment assessment, RunContext run)
{
    /// <summary>The maximum length of a comment, in characters. GitHub's limit is 65,536.</summary>
    private const int LongestComment = 60_000;

    /// <summary>The maximum length of a summary, in characters, which is at most 900 KiB. GitHub's limit is 1 MiB.</summary>
    private const int LongestSummary = 300_000;

    private const int MostEdges = 40;

    private readonly FindingChange[] _rows =
    [
        .. assessment.Changes?.Notable
            ?? assessment
                .OpenFindings.Where(f => f.Level >= FindingLevel.Warning)
                .Select(f => new FindingChange(ChangeKind.New, f, null, [])),
    ];

    /// <summary>Writes the comment, if one is due. Its first line is a marker that is unique to the scanned folder.</summary>
    public void WriteComment(TextWriter output, CommentWhen when)
    {
        var isDue =
            assessment.Changes is not { } changes
            || run.ExitCode != 0
            || when switch
            {
                CommentWhen.Changed => !changes.IsSilent,
                CommentWhen.Worse => changes.IsWorse,
                _ => true,
            };
        output.Write(isDue ? Text(LongestComment) : "");
    }

    public void WriteSummary(TextWriter output) => output.Write(Text(LongestSummary));

    /// <summary>
    /// Builds the report. Rows and details that exceed the length limit are omitted, and the report notes that.
    /// </summary>
    private string Text(int most)
    {
        var text = new StringBuilder(
            $"<!-- spof:{(run.PathPrefix.Length == 0 ? "system" : GraphSlice.KeyOf(run.PathPrefix))} -->\n### Single points of failure: {Counts()}\n\n"
        );
        foreach (var warning in ChangeText.Warnings(assessment))
        {
            text.Append($"> **{Escape(warning)}**\n\n");
        }

        var gateIcon = run.ExitCode == 0 ? "✅" : "❌";
        var gate = run.Gate is null ? "" : $"{gateIcon} Gate: {Escape(run.Gate)} · ";
        var end =
            string.Concat(ChangeText.Remarks(assessment).Select(remark => Escape(remark) + "\n\n"))
            + $"{gate}coverage {Words.Known(assessment.System.Coverage.Share)} · spof {run.ToolVersion}\n";
        const string Cut = "The rest does not fit here. See the full report.\n\n";
        var isCut = false;
        Append(FindingRows(), most / 2);
        Append(DowntimeRows(), most * 2 / 3);
        Append(Graphs(), most);
        Append(_rows.Where(c => c.Kind <= ChangeKind.Worse).Select(c => Details(c.Now!)), most);
        return text.Append(isCut ? Cut : "").Append(end).ToString();

        void Append(IEnumerable<string> pieces, int room)
        {
            foreach (var piece in pieces)
            {
                if (text.Length + piece.Length + Cut.Length + end.Length + 4 > room)
                {
                    isCut = true;
                    break;
                }

                text.Append(piece);
            }

            text.Append(text[^2] == '\n' ? "" : "\n");
        }
    }

    private static IEnumerable<string> Lines(string table) =>
        table.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line + "\n");

    private string Counts()
    {
        if (assessment.Changes is { } changes)
        {
            return ChangeText.Counts(assessment, changes);
        }

        var headline = new Headline(assessment);
        if (headline.Findings.IsEmpty)
        {
            var accepted = assessment.JudgedFindings.Count(f => f.IsAccepted);
            var result = headline.IsAllClear ? "no errors or warnings" : "none confirmed";
            return accepted == 0
                ? result
                : $"{Phrases.Count(accepted, "accepted risk", "accepted risks")}, no open errors or warnings";
        }

        return headline.DescribeLevels();
    }

    private IEnumerable<string> FindingRows() =>
        _rows.Length == 0 ? [] : Lines(Table(["Severity", "Component", "Finding", "Location"], _rows.Select(FormatFindingCells)));

    private string[] FormatFindingCells(FindingChange change)
    {
        var changeKind = assessment.Changes is null ? "" : Words.Describe(change.Kind) + " ";
        return
        [
            changeKind + SarifText.LevelOf(change.Now?.Level ?? change.Level),
            $"**{Escape(change.NodeName)}**",
            Escape(ChangeText.Sentence(change, assessment.Changes ?? new())),
            change.Now is { } finding ? Code($"{run.PlaceOf(finding)}") : "",
        ];
    }

    private IEnumerable<string> DowntimeRows() =>
        assessment.Changes is not { Downtimes.IsEmpty: false } changes
            ? []
            : Lines(
                Table(
                    ["Estimated downtime", "Before", "Now"],
                    ChangeText.Downtimes(changes).Select(d => new[] { Escape(d.EntryPoints), d.Before, d.Now })
                )
            );

    /// <summary>Formats a graph of the changed components and their neighbors for each target, if it is small enough.</summary>
    private IEnumerable<string> Graphs() =>
        from target in assessment.Changes is null ? [] : assessment.System.JudgedTargets
        let map = new ComponentMap(target)
        let changed = _rows
            .Where(c => c.Kind != ChangeKind.Moved && (c.Now?.TargetId ?? c.Before?.TargetId) == target.Id)
            .Select(c => c.NodeId)
            .Concat(assessment.Changes!.Parts.Select(p => p.Id))
        let graph = new GraphSlice(assessment, target, map, map.Around(changed.Select(map.PositionOf).OfType<int>(), 1))
        where graph.Edges.Length is > 0 and <= MostEdges
        select $"<details><summary>Changed components</summary>\n\n```mermaid\n{GraphExport.Text(graph, GraphFormat.Mermaid)}```\n\n</details>\n\n";

    private static string DescribeServices(Finding finding) =>
        finding.Services.IsEmpty
            ? ""
            : $"**{ImpactText.GetVerb(finding)}** {Escape(Phrases.List(finding.Services.Select(s => s.Describe()), most: 10))}\n\n";

    private string Details(Finding finding) =>
        $"<details><summary>Evidence and fix: <code>{WebUtility.HtmlEncode(SafeText.MakeSafe(finding.NodeName))}</code></summary>\n\n"
        + DescribeServices(finding)
        + string.Concat(finding.Chain.Take(8).Select(FormatEvidence))
        + $"\n**Fix.** {Escape(finding.Fix)}\n\n**Or accept it.** {Code(Words.HowToAccept(finding, assessment.System))} · [{finding.RuleId}]({RuleBook.HelpLink(finding.RuleId)})\n\n</details>\n\n";

    private string FormatEvidence(Evidence evidence)
    {
        var snippet = evidence.Text.Length > 0 ? Code(evidence.Text) : "";
        var certainty = evidence.How == Certainty.Inferred ? " (inferred)" : "";
        return $"- {Code($"{evidence.At.FromRoot(run.PathPrefix)}")} {snippet}{certainty}\n";
    }
}
