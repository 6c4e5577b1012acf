namespace Spof.Reporting;

/// <summary>
/// The result of a scan on one screen: the headline, the services, the most urgent findings, the first fix and the next commands.
/// What does not fit is counted, never cut.
/// </summary>
/// <param name="output">Takes the text.</param>
/// <param name="assessment">The result.</param>
/// <param name="screen">Where it is shown.</param>
/// <param name="commands">The commands that it names.</param>
public sealed class FirstScreen(TextWriter output, Assessment assessment, Screen screen, NextCommands commands)
{
    /// <summary>The height of the screen. The line of the gate follows it, which makes 25.</summary>
    private const int Height = 24;

    private const int MostGapLines = 3;
    private const int MostHeaderLines = 4;
    private const int FewestServiceLines = 5;

    public void Write()
    {
        var services = new ServiceTable(assessment, screen, commands);
        Finding[] findings = [.. new Headline(assessment).Findings.OrderBy(f => f.IsInBaseline)];
        var header = FormatHeader(services.Count);
        var footer = FormatFooter(findings);

        // The findings get the room that the shortest table of services leaves; the services then get what is left.
        var room = Height - screen.CountRows(header) - screen.CountRows(footer) - 1;
        var reserved = services.Count == 0 ? 0 : Math.Min(services.Count, Math.Min(FewestServiceLines, room / 3)) + 1;
        var findingLines = new FindingList(assessment, findings, screen).Format(Math.Max(1, room - reserved - 1));
        room -= findingLines.Count == 0 ? 0 : screen.CountRows(findingLines) + 1;
        var serviceLines = services.Format(Math.Max(1, room - 1));

        List<string>[] blocks = [header, serviceLines, findingLines, footer];
        output.WriteLine(
            string.Join(
                output.NewLine + output.NewLine,
                blocks.Where(b => b.Count > 0).Select(b => string.Join(output.NewLine, b))
            )
        );
    }

    private List<string> FormatHeader(int serviceCount)
    {
        var header = new ScanHeader(assessment, screen, commands);
        var lines = header.FormatTitle(serviceCount);
        var titleLines = lines.Count;

        // A statement in spof.yml that does not apply changes the result, so it comes before the gaps.
        var remarks = assessment
            .System.Remarks.Select(remark => $"{(remark.IsError ? "! " : "")}{remark.At}: {remark.Text}")
            .ToArray();
        var shownRemarks = AddWhileRoom(lines, remarks);
        if (shownRemarks < remarks.Length)
        {
            lines.AddRange(
                Wrap(
                    $"{Phrases.Count(remarks.Length - shownRemarks, "more remark", "more remarks")}: {commands.Scan("-v", "normal")}"
                )
            );
        }

        var gaps = header.GetGaps();
        var hidden = gaps.Length - AddWhileRoom(lines, gaps);
        if (hidden > 0)
        {
            lines.Add($"spof doctor lists {Phrases.Count(hidden, "more gap", "more gaps")}");
        }

        // The first sentence names the other targets; the second compares a variant, and is the first to give way.
        var alternatives = header.DescribeAlternatives().Select(Wrap).ToArray();
        lines.InsertRange(titleLines, alternatives.Take(lines.Count < MostHeaderLines ? 2 : 1).SelectMany(wrapped => wrapped));
        return lines;
    }

    /// <summary>Adds the first sentence, and more while they stay within <see cref="MostGapLines"/>; returns how many it added.</summary>
    private int AddWhileRoom(List<string> lines, string[] sentences)
    {
        var limit = lines.Count + MostGapLines;
        var count = 0;
        foreach (var wrapped in sentences.Select(Wrap).TakeWhile(wrapped => count == 0 || lines.Count + wrapped.Count <= limit))
        {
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
            lines.AddRange(Wrap($"Compared with the baseline: {ChangeText.Counts(assessment, changes)}"));
        }

        var fix = FirstFix.Find(assessment);
        if (fix is not null)
        {
            lines.AddRange(WrappedText.Wrap("Fix first: ", fix.ToString(), screen.Width));
        }

        var first = findings.FirstOrDefault(f => f.NodeId == fix?.Advice.NodeId)
            ?? findings.FirstOrDefault(f => f.Class <= FailureClass.ThirdParty);
        string[] next = [.. GetNextCommands(first ?? findings.FirstOrDefault())];
        if (next.Length > 0)
        {
            lines.Add(
                SafeText.MakeSafe(
                    Phrases.Fit(screen.Width, next.Length, most => "Next: " + string.Join(" · ", next.Take(most))),
                    2000
                )
            );
        }

        return lines;
    }

    private IEnumerable<string> GetNextCommands(Finding? first)
    {
        if (commands.KeepResult is { } keep)
        {
            yield return keep;
        }

        if (first is { Class: not null, Nodes.IsEmpty: true })
        {
            var name = Words.GetUniqueName(assessment.System.Targets.First(t => t.Id == first.TargetId), first.NodeId);
            yield return commands.Explain(name);
            yield return commands.Fail(name);
        }
        else if (first is not null)
        {
            yield return commands.Explain(first.Fingerprint[..8]);
        }

        if (!assessment.System.Targets.IsEmpty)
        {
            yield return first is null ? commands.Scan("-v", "detailed") : commands.Scan("-o", "report.html");
        }
    }

    private List<string> Wrap(string text) => WrappedText.Wrap("", text, screen.Width);
}
