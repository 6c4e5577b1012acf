namespace Spof.Reporting;

/// <summary>
/// Writes a scan summary that fits on one screen: the headline, the failure modes, the other findings, the top recommendation
/// and the follow-up commands. Items that do not fit are counted instead of truncated.
/// </summary>
/// <param name="output">The writer to write to.</param>
/// <param name="assessment">The analysis result.</param>
/// <param name="screen">The width and color support of the terminal.</param>
/// <param name="commands">The builder of the suggested follow-up commands.</param>
public sealed class ScanSummaryReport(TextWriter output, Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
{
    /// <summary>The maximum number of rows. The quality gate's line follows them, for a total of 25.</summary>
    private const int MaxRows = 24;

    private const int MaxRemarkLines = 2;
    private const int MinTableRows = 5;
    private const int LinesOfOneFinding = 4;

    public void Write()
    {
        var headline = new ScanHeadline(assessment);
        var table = new FailureModeList(headline.FailureModes, screen);
        Finding[] others = [.. headline.OtherFindings.OrderBy(f => f.IsInBaseline)];
        var header = FormatHeader(headline);
        var footer = FormatFooter(headline);

        if (MissingInput.FindRequest(assessment) is { } request)
        {
            // Unless the result depends on it, the request gives way to the first rows. 'spof doctor' has it too.
            var lines = WrappedText.Wrap("To learn more: ", request + ".", screen.Width);
            var fits =
                screen.CountRows([.. header, "", .. table.FormatRows(MinTableRows), "", "", .. lines, .. footer]) <= MaxRows;
            footer.InsertRange(
                Math.Max(0, footer.Count - 1),
                fits || assessment.Basis == AssessmentBasis.Inconclusive ? lines : []
            );
        }

        // The first rows of the table come first, then one other finding, then further rows. An error is always shown.
        var availableRows = MaxRows - screen.CountRows([.. header, "", "", .. footer]);
        var spareRows = availableRows - screen.CountRows(table.FormatRows(MinTableRows));
        var reservedRows = others switch
        {
            [] => 0,
            _ when spareRows > LinesOfOneFinding || others[0].Level == FindingLevel.Error => LinesOfOneFinding + 1,
            _ => 1,
        };
        var body = table.Format(availableRows - reservedRows);
        var otherLines = new FindingList(assessment, others, screen).Format(
            Math.Max(1, availableRows - screen.CountRows(body) - 1)
        );
        body.AddRange(body.Count > 0 && otherLines.Count > 1 ? ["", .. otherLines] : otherLines);

        List<string>[] blocks = [header, body, footer];
        var blockTexts = blocks.Where(block => block.Count > 0).Select(block => string.Join(output.NewLine, block));
        output.WriteLine(string.Join(output.NewLine + output.NewLine, blockTexts));
    }

    private List<string> FormatHeader(ScanHeadline headline)
    {
        var header = new ScanHeader(assessment, screen, commands, MaxRemarkLines);
        var lines = header.FormatTitle(headline);

        // Remarks about ignored settings in spof.yml come before the gaps, because the result differs from what the user intended.
        var remarks = assessment.System.Remarks.Select(DescribeRemark).ToArray();
        var shownRemarks = AddSentencesThatFit(lines, remarks);
        if (shownRemarks < remarks.Length)
        {
            var omitted = Phrases.FormatCount(remarks.Length - shownRemarks, "more remark", "more remarks");
            lines.AddRange(Wrap($"{omitted}: {commands.FormatScanCommand("-v", "normal")}"));
        }

        var gaps = header.DescribeGaps();
        var alternatives = header.DescribeAlternatives().ToArray();
        AddSentencesThatFit(lines, [.. gaps.Take(1), .. alternatives.Take(1), .. gaps.Skip(1), .. alternatives.Skip(1)]);
        return lines;
    }

    private static string DescribeRemark(SettingRemark remark)
    {
        var marker = remark.IsError ? "! " : "";
        return $"{marker}{remark.At}: {remark.Text}";
    }

    /// <summary>
    /// Adds at least one sentence, and more up to <see cref="MaxRemarkLines"/> lines. Returns the number added.
    /// </summary>
    private int AddSentencesThatFit(List<string> lines, string[] sentences)
    {
        var limit = lines.Count + MaxRemarkLines;
        var count = 0;
        foreach (var sentence in sentences)
        {
            var wrapped = Wrap(sentence);
            if (count > 0 && lines.Count + wrapped.Count > limit)
            {
                break;
            }
            lines.AddRange(wrapped);
            count++;
        }

        return count;
    }

    private List<string> FormatFooter(ScanHeadline headline)
    {
        var findings = headline.Findings;
        var lines = new List<string>();
        if (headline.FailureModes.DescribeUnresolvedCalls(commands.FormatRoutesCommand()) is { } unresolvedCalls)
        {
            lines.AddRange(Wrap(unresolvedCalls));
        }

        if (assessment.Changes is { } changes)
        {
            lines.AddRange(Wrap($"Compared with the baseline: {ChangeText.FormatCounts(assessment, changes)}"));
        }

        if (ChangeText.DescribePackageDifference(assessment.Changes) is { } difference)
        {
            lines.AddRange(Wrap(difference));
        }

        var fix = TopRecommendation.Find(headline.FailureModes);
        if (fix is not null)
        {
            lines.AddRange(WrappedText.Wrap("Fix first: ", fix.ToString(), screen.Width));
        }

        if (findings.Where(f => f.Edit is not null).Select(f => f.NodeName).Distinct().ToList() is [_, ..] fixable)
        {
            lines.AddRange(WrappedText.Wrap("Fixable with spof fix: ", Phrases.FormatList(fixable) + ".", screen.Width));
        }

        if (assessment.System.Assumptions.Count(assumption => assumption.Basis == PremiseBasis.Confirmed) is > 0 and var observed)
        {
            lines.AddRange(Wrap($"Observed by spof prove: {Phrases.FormatCount(observed, "dependency", "dependencies")}."));
        }

        // A guess must be visible where it may be the only reason that the gate passes.
        if (findings.All(f => f.Level < FindingLevel.Error))
        {
            var guesses = assessment.System.GuessedAssumptions;
            lines.AddRange(guesses.SelectMany(guess => Wrap(SafeText.MakeSafe(guess.Statement, 400))));
        }

        var topFinding = fix?.Finding ?? findings.FirstOrDefault();
        string[] nextCommands = [.. GetNextCommands(topFinding)];
        if (nextCommands.Length > 0)
        {
            var line = Phrases.FormatToFit(screen.Width, nextCommands.Length, count =>
                "Next: " + string.Join(" · ", nextCommands.Take(count))
            );
            lines.Add(SafeText.MakeSafe(line, 2000));
        }

        return lines;
    }

    private IEnumerable<string> GetNextCommands(Finding? topFinding)
    {
        if (commands.SaveResultCommand is { } saveCommand)
        {
            yield return saveCommand;
        }

        if (topFinding is { Class: not null })
        {
            var name = NamedNode.GetUniqueName(
                assessment.System.Targets.First(t => t.Id == topFinding.TargetId),
                topFinding.NodeId
            );
            yield return commands.FormatExplainCommand(name);
            yield return commands.FormatFailCommand(name);
        }
        else if (topFinding is not null)
        {
            yield return commands.FormatExplainCommand(topFinding.Fingerprint[..8]);
        }

        if (
            assessment.System.Repositories.IsEmpty
            && assessment.FailureModes.Rows.Any(row => !row.UnknownIds.IsEmpty || row.Condition is not null)
        )
        {
            yield return commands.FormatInitCommand();
        }

        if (!assessment.System.Targets.IsEmpty)
        {
            yield return topFinding is null
                ? commands.FormatScanCommand("-v", "detailed")
                : commands.FormatScanCommand("-o", "report.html");
        }
    }

    private List<string> Wrap(string text) => WrappedText.Wrap("", text, screen.Width);
}
