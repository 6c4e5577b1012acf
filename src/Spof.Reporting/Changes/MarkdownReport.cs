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
/// Writes the job summary and the pull request comment. They list the changes if there is a baseline, and otherwise all errors
/// and warnings that are not accepted risks.
/// </summary>
public sealed class MarkdownReport(Assessment assessment, RunContext run)
{
    /// <summary>The maximum length of a comment, in characters. GitHub's limit is 65,536.</summary>
    private const int MaxCommentLength = 60_000;

    /// <summary>The maximum length of a summary, in characters, which is at most 900 KiB. GitHub's limit is 1 MiB.</summary>
    private const int MaxSummaryLength = 300_000;

    private const int MaxGraphEdges = 40;

    private readonly ScanHeadline _headline = new(assessment);

    private readonly FindingChange[] _reportedChanges =
    [
        .. assessment.Changes?.NotableChanges
            ?? assessment
                .UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning)
                .Select(f => new FindingChange(FindingChangeKind.New, f, null, [])),
    ];

    /// <summary>
    /// Writes the comment, or nothing if the condition <paramref name="when"/> is not met. The first line is a hidden marker that
    /// is unique to the scanned folder.
    /// </summary>
    public void WriteComment(TextWriter output, CommentWhen when)
    {
        var isDue =
            assessment.Changes is not { } changes
            || run.ExitCode != 0
            || when switch
            {
                CommentWhen.Changed => !changes.HasNothingToReport,
                CommentWhen.Worse => changes.IsWorse,
                _ => true,
            };
        output.Write(isDue ? BuildMarkdown(isComment: true) : "");
    }

    public void WriteSummary(TextWriter output) => output.Write(BuildMarkdown(isComment: false));

    /// <summary>
    /// Builds the report. Rows and details that exceed the length limit are omitted, and the report notes that.
    /// </summary>
    /// <param name="isComment">True to state each finding once, and to leave the evidence, edits and graphs to the summary.</param>
    private string BuildMarkdown(bool isComment)
    {
        var maxLength = isComment ? MaxCommentLength : MaxSummaryLength;
        var markerKey = run.PathPrefix.Length == 0 ? "system" : GraphSlice.CreateKey(run.PathPrefix);
        var text = new StringBuilder($"<!-- spof:{markerKey} -->\n### Single points of failure: {FormatCounts()}\n\n");
        foreach (var warning in ChangeText.GetWarnings(assessment))
        {
            text.Append($"> **{Escape(warning)}**\n\n");
        }

        var gateIcon = run.ExitCode == 0 ? "✅" : "❌";
        var gate = run.Gate is null ? "" : $"{gateIcon} Gate: {Escape(run.Gate)} · ";
        var footer =
            string.Concat(
                ChangeText
                    .GetRemarks(assessment, showsGuesses: !isComment || run.ExitCode == 0)
                    .Select(remark => Escape(remark) + "\n\n")
            ) + $"{gate}coverage {DisplayText.FormatCoverage(assessment.System.Coverage.Share)} · spof {run.ToolVersion}\n";
        const string TruncationNotice = "The rest does not fit here. See the full report.\n\n";
        var isTruncated = false;
        AppendWhileFits(FormatRisks(), maxLength / 4);
        if (isComment)
        {
            AppendWhileFits(FormatFindingRows(FindChangesWithoutBlock()), maxLength);
            AppendWhileFits(FormatAcceptHint(), maxLength);
        }
        else
        {
            AppendWhileFits(FormatFindingRows(_reportedChanges), maxLength / 2);
            AppendWhileFits(FormatDowntimeRows(), maxLength * 2 / 3);
            AppendWhileFits(FormatChangeGraphs(), maxLength);
            AppendWhileFits(
                _reportedChanges.Where(c => c.Kind <= FindingChangeKind.Worse).Select(c => FormatDetails(c.Now!)),
                maxLength
            );
        }

        return text.Append(isTruncated ? TruncationNotice : "").Append(footer).ToString();

        void AppendWhileFits(IEnumerable<string> pieces, int lengthLimit)
        {
            foreach (var piece in pieces)
            {
                if (text.Length + piece.Length + TruncationNotice.Length + footer.Length + 4 > lengthLimit)
                {
                    isTruncated = true;
                    break;
                }

                text.Append(piece);
            }

            text.Append(text[^2] == '\n' ? "" : "\n");
        }
    }

    private static IEnumerable<string> SplitLines(string table) =>
        table.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line + "\n");

    private string FormatCounts()
    {
        if (assessment.Changes is { } changes)
        {
            return ChangeText.FormatCounts(assessment, changes);
        }

        if (_headline.Findings.IsEmpty)
        {
            var accepted = assessment.AnalyzedFindings.Count(f => f.IsAccepted);
            var result = _headline.IsAllClear ? "no errors or warnings" : "none confirmed";
            return accepted == 0
                ? result
                : $"{Phrases.FormatCount(accepted, "accepted risk", "accepted risks")}, no open errors or warnings";
        }

        return _headline.FormatSeverityCounts();
    }

    /// <summary>Returns the risks and the dependencies. After a comparison, it returns only the risks that are new or worse.</summary>
    private IEnumerable<string> FormatRisks()
    {
        var shown = _headline.Risks.SelectShown();
        var risks = shown.Where(risk => !risk.IsInBaseline).Select(FormatRisk);
        if (assessment.Changes is not null)
        {
            return risks;
        }

        var rows = _headline.Dependencies.Rows.ConvertAll(row => Array.ConvertAll([row.Name, row.Loss, row.Redundancy], Escape));
        string?[] paragraphs =
        [
            _headline.Risks.DescribeOmitted(shown) is { } omitted ? Escape(omitted) : null,
            rows.Count == 0 ? null : FormatTable(DependencyTable.Headers, rows).TrimEnd(),
            QuestionText.FindDecisive(assessment, _headline.Questions) is { } question ? Escape($"? {question}") : null,
            _headline.DescribeUnresolvedCalls() is { } calls ? Escape(calls) : null,
        ];
        return risks.Concat(paragraphs.OfType<string>().Select(paragraph => paragraph + "\n\n"));
    }

    private string FormatRisk(Risk risk) =>
        $"{risk.Symbol} **{Escape(risk.Text)}** [{risk.RuleId}]({RuleBook.GetHelpLink(risk.RuleId)})\n\n"
        + string.Concat(risk.Lines.Select(FormatEvidence))
        + string.Concat(risk.Fixes.Select(fix => $"- {Escape(fix)}\n"))
        + "\n"
        + string.Concat(risk.Parts.Select(part => $"> {FormatRisk(part).TrimEnd().Replace("\n", "\n> ")}\n\n"))
        + (risk.Omitted is null ? "" : $"{Escape(risk.Omitted)}\n\n");

    /// <summary>Returns the changes that no block describes. A block does not say what a failure newly takes down.</summary>
    private FindingChange[] FindChangesWithoutBlock()
    {
        var described = _headline
            .Risks.SelectShown()
            .Where(risk => !risk.IsInBaseline)
            .SelectMany(risk => risk.Findings.Concat(risk.Others), (_, finding) => finding.Fingerprint)
            .ToHashSet();
        return Array.FindAll(_reportedChanges, change =>
            !change.AlsoStops.IsEmpty || !described.Contains(change.Now?.Fingerprint!)
        );
    }

    /// <summary>Returns the command that accepts the first new error. A remark has that for a finding about the change itself.</summary>
    private IEnumerable<string> FormatAcceptHint() =>
        from finding in _reportedChanges
            .Where(change => change.Kind <= FindingChangeKind.Worse)
            .Select(change => change.Now!)
            .Take(1)
        where run.ExitCode != 0 && finding.Rule.Subject != RuleSubject.Change
        select $"To accept it: {FormatCode(DisplayText.FormatAcceptCommand(finding, assessment.System))}\n\n";

    private IEnumerable<string> FormatFindingRows(FindingChange[] changes) =>
        changes.Length == 0
            ? []
            : SplitLines(FormatTable(["Severity", "Component", "Finding", "Location"], changes.Select(FormatFindingCells)));

    private string[] FormatFindingCells(FindingChange change)
    {
        var changeKind = assessment.Changes is null ? "" : DisplayText.Describe(change.Kind) + " ";
        return
        [
            changeKind + SarifText.FormatSeverity(change.Now?.Level ?? change.Level),
            $"**{Escape(change.NodeName)}**",
            Escape(ChangeText.DescribeChange(change, assessment.Changes ?? new())),
            change.Now is { } finding ? FormatCode($"{run.GetLocation(finding)}") : "",
        ];
    }

    private IEnumerable<string> FormatDowntimeRows()
    {
        if (assessment.Changes is not { Downtimes.IsEmpty: false } changes)
        {
            return [];
        }

        var rows = ChangeText.GetDowntimeRows(changes).Select(d => new[] { Escape(d.EntryPoints), d.Before, d.Now });
        return SplitLines(FormatTable(["Estimated downtime", "Before", "Now"], rows));
    }

    /// <summary>Formats a graph of the changed components and their neighbors for each target, if it is small enough.</summary>
    private IEnumerable<string> FormatChangeGraphs()
    {
        if (assessment.Changes is not { } changes)
        {
            yield break;
        }

        foreach (var target in assessment.System.AnalyzedTargets)
        {
            var map = new ComponentMap(target);
            var changedIds = _reportedChanges
                .Where(c => c.Kind != FindingChangeKind.Moved && (c.Now?.TargetId ?? c.Before?.TargetId) == target.Id)
                .Select(c => c.NodeId)
                .Concat(changes.Parts.Select(part => part.Id));
            var neighborhood = map.GetNeighborhood(changedIds.Select(map.FindIndex).OfType<int>(), depth: 1);
            var graph = new GraphSlice(assessment, target, map, neighborhood);
            if (graph.Edges.Length is > 0 and <= MaxGraphEdges)
            {
                var diagram = GraphExport.Export(graph, GraphFormat.Mermaid);
                yield return $"<details><summary>Changed components</summary>\n\n```mermaid\n{diagram}```\n\n</details>\n\n";
            }
        }
    }

    private static string DescribeServices(Finding finding) =>
        finding.Services.IsEmpty
            ? ""
            : $"**{ImpactText.GetVerb(finding)}** {Escape(Phrases.FormatList(finding.Services.Select(s => s.Describe()), maxShown: 10))}\n\n";

    private string FormatDetails(Finding finding) =>
        $"<details><summary>Evidence and fix: <code>{WebUtility.HtmlEncode(SafeText.MakeSafe(finding.NodeName))}</code></summary>\n\n"
        + DescribeServices(finding)
        + string.Concat(finding.Chain.Take(8).Select(FormatEvidence))
        + $"\n**Fix.** {Escape(finding.Fix)}\n\n{FormatEdit(finding.Edit)}**Or accept it.** {FormatCode(DisplayText.FormatAcceptCommand(finding, assessment.System))} · [{finding.RuleId}]({RuleBook.GetHelpLink(finding.RuleId)})\n\n</details>\n\n";

    private string FormatEdit(FindingFix? fix)
    {
        if (fix is null)
        {
            return "";
        }

        // No line can close the code block, because each one starts with a sign or is a header with a marker.
        var lines = FixPreview.FormatLines(fix, run.PathPrefix).Select(line => line[0] is '-' or '+' ? line : $"@@ {line} @@");
        return $"**Suggested edit**, which `spof fix --write` makes. {Escape(FixPreview.Describe(fix))}\n\n```diff\n{string.Join('\n', lines)}\n```\n\n";
    }

    private string FormatEvidence(Evidence evidence)
    {
        var snippet = evidence.Text.Length > 0 ? FormatCode(evidence.Text) : "";
        var certainty = evidence.IsGuess ? " (inferred)" : "";
        return $"- {FormatCode($"{evidence.At.ToRepositoryRelative(run.PathPrefix)}")} {snippet}{certainty}\n";
    }
}
