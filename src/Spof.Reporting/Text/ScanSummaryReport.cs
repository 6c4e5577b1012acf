namespace Spof.Reporting;

/// <summary>
/// Writes a scan summary that fits on one screen: the headline, the services, the most urgent findings, the top recommendation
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

    private const int MaxGapLines = 3;
    private const int MaxHeaderLines = 4;
    private const int MinServiceLines = 5;

    public void Write()
    {
        var services = new ServiceTable(assessment, screen, commands);
        Finding[] findings = [.. new ScanHeadline(assessment).Findings.OrderBy(f => f.IsInBaseline)];
        var header = FormatHeader(services.Count);
        var footer = FormatFooter(findings);

        // Reserve a minimal service table, give the findings the remaining rows, then let the services use any unused rows.
        var availableRows = MaxRows - screen.CountRows(header) - screen.CountRows(footer) - 1;
        var rowsReservedForServices =
            services.Count == 0 ? 0 : Math.Min(services.Count, Math.Min(MinServiceLines, availableRows / 3)) + 1;
        var findingLines = new FindingList(assessment, findings, screen).Format(
            Math.Max(1, availableRows - rowsReservedForServices - 1)
        );
        availableRows -= findingLines.Count == 0 ? 0 : screen.CountRows(findingLines) + 1;
        var serviceLines = services.Format(Math.Max(1, availableRows - 1));

        List<string>[] blocks = [header, serviceLines, findingLines, footer];
        var blockTexts = blocks.Where(block => block.Count > 0).Select(block => string.Join(output.NewLine, block));
        output.WriteLine(string.Join(output.NewLine + output.NewLine, blockTexts));
    }

    private List<string> FormatHeader(int serviceCount)
    {
        var header = new ScanHeader(assessment, screen, commands);
        var lines = header.FormatTitle(serviceCount);
        var titleLines = lines.Count;

        // Remarks about ignored settings in spof.yml come before the gaps, because the result differs from what the user intended.
        var remarks = assessment.System.Remarks.Select(DescribeRemark).ToArray();
        var shownRemarks = AddSentencesThatFit(lines, remarks);
        if (shownRemarks < remarks.Length)
        {
            var omitted = Phrases.FormatCount(remarks.Length - shownRemarks, "more remark", "more remarks");
            lines.AddRange(Wrap($"{omitted}: {commands.FormatScanCommand("-v", "normal")}"));
        }

        var gaps = header.DescribeGaps();
        var hidden = gaps.Length - AddSentencesThatFit(lines, gaps);
        if (hidden > 0)
        {
            lines.Add($"spof doctor lists {Phrases.FormatCount(hidden, "more gap", "more gaps")}");
        }

        // The first sentence names the other targets. The second compares a variant and is dropped if the header is full.
        var alternatives = header.DescribeAlternatives().Select(Wrap).ToArray();
        lines.InsertRange(titleLines, alternatives.Take(lines.Count < MaxHeaderLines ? 2 : 1).SelectMany(wrapped => wrapped));
        return lines;
    }

    private static string DescribeRemark(SettingRemark remark)
    {
        var marker = remark.IsError ? "! " : "";
        return $"{marker}{remark.At}: {remark.Text}";
    }

    /// <summary>Adds at least one sentence, and more up to <see cref="MaxGapLines"/> lines. Returns the number added.</summary>
    private int AddSentencesThatFit(List<string> lines, string[] sentences)
    {
        var limit = lines.Count + MaxGapLines;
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

    private List<string> FormatFooter(Finding[] findings)
    {
        var lines = new List<string>();
        if (assessment.Changes is { } changes)
        {
            lines.AddRange(Wrap($"Compared with the baseline: {ChangeText.FormatCounts(assessment, changes)}"));
        }

        var fix = TopRecommendation.Find(assessment);
        if (fix is not null)
        {
            lines.AddRange(WrappedText.Wrap("Fix first: ", fix.ToString(), screen.Width));
        }

        if (findings.Where(f => f.Edit is not null).Select(f => f.NodeName).Distinct().ToList() is [_, ..] fixable)
        {
            lines.AddRange(WrappedText.Wrap("Fixable with spof fix: ", Phrases.FormatList(fixable) + ".", screen.Width));
        }

        if (assessment.System.Assumptions.Count(assumption => assumption.Id == Assumption.ObservedId) is > 0 and var observed)
        {
            lines.AddRange(Wrap($"Observed by spof prove: {Phrases.FormatCount(observed, "dependency", "dependencies")}."));
        }

        // A guess must be visible where it may be the only reason that the gate passes.
        if (findings.All(f => f.Level < FindingLevel.Error))
        {
            var guesses = assessment.System.Assumptions.Where(assumption => assumption.IsGuessFromName());
            lines.AddRange(guesses.SelectMany(guess => Wrap(SafeText.MakeSafe(guess.Text, 400))));
        }

        if (MissingInput.FindRequest(assessment) is { } request)
        {
            lines.AddRange(WrappedText.Wrap("To learn more: ", request + ".", screen.Width));
        }

        var topFinding = findings.FirstOrDefault(f => f.NodeId == fix?.Advice.NodeId)
            ?? findings.FirstOrDefault(f => f.Class <= FailureClass.ThirdParty)
            ?? findings.FirstOrDefault();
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
            var name = DisplayText.GetUniqueName(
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

        if (!assessment.System.Targets.IsEmpty)
        {
            yield return topFinding is null
                ? commands.FormatScanCommand("-v", "detailed")
                : commands.FormatScanCommand("-o", "report.html");
        }
    }

    private List<string> Wrap(string text) => WrappedText.Wrap("", text, screen.Width);
}
