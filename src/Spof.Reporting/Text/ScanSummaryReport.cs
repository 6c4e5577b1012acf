namespace Spof.Reporting;

/// <summary>Writes the first screen: the headline, a block for each risk, the table of dependencies, and the state of the scan.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="assessment">The analysis result.</param>
/// <param name="screen">The width and color support of the terminal.</param>
/// <param name="commands">The builder of the suggested follow-up commands.</param>
public sealed class ScanSummaryReport(TextWriter output, Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
{
    private const string Indent = "  ";
    private const int MaxNames = 3;

    /// <summary>The least number of columns in which a quoted line follows its location.</summary>
    private const int MinQuoteWidth = 20;

    /// <summary>The height of the screen, including the line of the gate and that of the written files.</summary>
    private const int MaxLines = 50 - 2;

    private readonly ScanHeadline _headline = new(assessment);

    public void Write()
    {
        var shown = _headline.Risks.SelectShown();
        var (header, table, question) = (FormatHeader(), FormatDependencies(_headline.Dependencies.Rows), FormatQuestion());
        List<string> status =
        [
            .. new ScanStatusText(assessment, screen, commands)
                .Describe(shown.FirstOrDefault())
                .SelectMany(text => Wrap("", text)),
        ];
        while (shown.Count > 1 && ListBlocks().Where(block => block.Count > 0).Sum(block => block.Count + 1) - 1 > MaxLines)
        {
            shown.RemoveAt(shown.Count - 1);
        }

        WriteBlocks(ListBlocks());

        List<List<string>> ListBlocks() =>
            [
                header,
                .. shown.Select(FormatRisk),
                _headline.Risks.DescribeOmitted(shown) is { } omitted
                    ? Wrap("", $"{omitted}. See '{commands.FormatScanCommand("-v", "normal")}'.")
                    : [],
                shown.Count == 0 ? FormatSafeComponents() : [],
                table,
                question,
                status,
            ];
    }

    /// <summary>Writes only the headline and the first risks.</summary>
    public void WriteRisks(int count) => WriteBlocks([FormatHeader(), .. _headline.Risks.All.Take(count).Select(FormatRisk)]);

    /// <summary>Writes all rows of the table of dependencies, and the question. Each part ends with an empty line.</summary>
    internal void WriteAllDependencies()
    {
        foreach (
            var block in ((List<string>[])[FormatDependencies(_headline.Dependencies.All), FormatQuestion()]).Where(block =>
                block.Count > 0
            )
        )
        {
            WriteBlocks([block]);
            output.WriteLine();
        }
    }

    private List<string> FormatDependencies(List<DependencyRow> rows) =>
        new DependencyTableText(_headline.Dependencies, screen, commands).Format(rows, CanRecordAnswers);

    private bool CanRecordAnswers => _headline.Questions.Any(question => question.Choices.Length > 1);

    private List<string> FormatQuestion() =>
        QuestionText.FindDecisive(assessment, _headline.Questions) switch
        {
            null => [],
            var text => Mark(
                screen.FormatYellow("?"),
                CanRecordAnswers ? $"{text} Answer with '{commands.FormatInitCommand()}'." : text
            ),
        };

    private void WriteBlocks(List<List<string>> blocks)
    {
        var texts = blocks.Where(block => block.Count > 0).Select(block => string.Join(output.NewLine, block));
        output.WriteLine(string.Join(output.NewLine + output.NewLine, texts));
    }

    private List<string> FormatHeader()
    {
        var title = new ScanHeader(assessment, screen).FormatTitle(_headline);
        if (assessment.Changes is not { } changes)
        {
            return title;
        }

        string?[] sentences =
        [
            $"Compared with the baseline: {ChangeText.FormatCounts(assessment, changes)}",
            ChangeText.DescribePackageDifference(changes),
            ChangeText.DescribeSkippedChecks(changes),
        ];
        return [.. title, .. sentences.OfType<string>().SelectMany(sentence => Wrap("", sentence))];
    }

    /// <summary>Shows what a scan without a risk has checked.</summary>
    private List<string> FormatSafeComponents()
    {
        var rows = assessment.FailureModes.Rows.Where(row => row.Status == FailureModeStatus.Safe);
        return rows.Select(row => $"'{row.Name}'").Distinct().ToArray() is [_, ..] names
            ? Mark(screen.FormatGreen("✓"), $"{Phrases.FormatAll(names, MaxNames)} can lose an instance without an outage.")
            : [];
    }

    /// <summary>Returns what happens, the line that causes it, and the fix. <c>spof explain</c> has the rest.</summary>
    private List<string> FormatRisk(Risk risk)
    {
        var symbol = risk switch
        {
            { IsInBaseline: true } => screen.FormatFaint(risk.Symbol),
            { Level: FindingLevel.Error } => screen.FormatRed(risk.Symbol),
            _ => screen.FormatYellow(risk.Symbol),
        };
        var lines = Mark(symbol, risk.Text);
        if (WrappedText.GetWidth($"{Wrap(Indent, risk.Text)[^1]}{Indent}{risk.RuleId}") > screen.Width)
        {
            lines.Add("");
        }

        lines[^1] += Indent + screen.FormatFaint(risk.RuleId);
        return
        [
            .. lines,
            .. risk.Lines.Take(1).Select(FormatQuote),
            .. risk.Fixes.Take(1).SelectMany(fix => Wrap(Indent, fix)),
            .. risk.DescribeOthers() is { } others ? Wrap(Indent, others) : [],
        ];
    }

    /// <summary>Returns the location and the text of a line. A path is never shortened, so that it stays clickable.</summary>
    private string FormatQuote(Evidence line)
    {
        var location = Indent + SafeText.MakeSafe(line.At.ToString(), 2000);
        var text = SafeText.MakeSafe(line.Text, 2000).Trim();
        var room = screen.Width - WrappedText.GetWidth(location) - Indent.Length;
        return room >= Math.Min(WrappedText.GetWidth(text), MinQuoteWidth)
            ? $"{screen.FormatFaint(location)}{Indent}{WrappedText.Truncate(text, room)}".TrimEnd()
            : screen.FormatFaint(location);
    }

    private List<string> Mark(string symbol, string text)
    {
        var lines = Wrap(Indent, text);
        lines[0] = $"{symbol} {lines[0].TrimStart()}";
        return lines;
    }

    private List<string> Wrap(string prefix, string text) => WrappedText.Wrap(prefix, text, screen.Width);
}
