namespace Spof.Reporting;

/// <summary>Writes the first screen: the headline, a block for each risk, the open questions, and the state of the scan.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="assessment">The analysis result.</param>
/// <param name="screen">The width and color support of the terminal.</param>
/// <param name="commands">The builder of the suggested follow-up commands.</param>
public sealed class ScanSummaryReport(TextWriter output, Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
{
    private const string Indent = "  ";
    private const int MaxNamesInQuestion = 3;

    /// <summary>The least number of columns in which a quoted line follows its location.</summary>
    private const int MinQuoteWidth = 60;

    private readonly ScanHeadline _headline = new(assessment);

    public void Write()
    {
        var shown = _headline.Risks.SelectShown();
        var omitted = _headline.Risks.DescribeOmitted(shown);
        WriteBlocks([
            FormatHeader(),
            .. shown.Select(risk => FormatRisk(risk)),
            omitted is null ? [] : Wrap("", $"{omitted}. See '{commands.FormatScanCommand("-v", "normal")}'."),
            shown.Count == 0 ? FormatSafeComponents() : [],
            FormatQuestions(MaxNamesInQuestion),
            [
                .. new ScanStatusText(assessment, screen, commands)
                    .Describe(shown.FirstOrDefault())
                    .SelectMany(text => Wrap("", text)),
            ],
        ]);
    }

    /// <summary>Writes only the headline and the first risks.</summary>
    public void WriteRisks(int count) =>
        WriteBlocks([FormatHeader(), .. _headline.Risks.All.Take(count).Select(risk => FormatRisk(risk))]);

    /// <summary>Returns the lines of the open questions. The last one names the command that records the answers.</summary>
    internal List<string> FormatQuestions(int maxNames)
    {
        var questions = QuestionText.DescribeAll(assessment, _headline.Questions, maxNames);
        if (_headline.Questions.Any(question => question.Choices.Length > 1))
        {
            questions[^1] += $" Answer with '{commands.FormatInitCommand()}'.";
        }

        return
        [
            .. questions
                .Append(QuestionText.DescribeGuesses(assessment))
                .OfType<string>()
                .SelectMany(text => Mark(screen.FormatYellow("?"), text)),
        ];
    }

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
            ? Mark(
                screen.FormatGreen("✓"),
                $"{Phrases.FormatAll(names, MaxNamesInQuestion)} can lose an instance without an outage."
            )
            : [];
    }

    private List<string> FormatRisk(Risk risk, string margin = "")
    {
        var symbol = risk switch
        {
            { IsInBaseline: true } => screen.FormatFaint(risk.Symbol),
            { Level: FindingLevel.Error } => screen.FormatRed(risk.Symbol),
            _ => screen.FormatYellow(risk.Symbol),
        };
        var indent = margin + Indent;
        var lines = Mark(symbol, risk.Text, margin);
        if (WrappedText.GetWidth($"{Wrap(indent, risk.Text)[^1]}{Indent}{risk.RuleId}") > screen.Width)
        {
            lines.Add(margin);
        }

        lines[^1] += Indent + screen.FormatFaint(risk.RuleId);
        return
        [
            .. lines,
            .. risk.Lines.SelectMany(line => FormatQuote(line, indent)),
            .. risk.Fixes.SelectMany(fix => Wrap(indent, fix)),
            .. risk.Parts.SelectMany(part => FormatRisk(part, indent)),
            .. risk.Omitted is null ? [] : Wrap(indent, risk.Omitted),
        ];
    }

    /// <summary>Returns the location and the text of a line. A path is never shortened, so that it stays clickable.</summary>
    private string[] FormatQuote(Evidence line, string indent)
    {
        var location = indent + SafeText.MakeSafe(line.At.ToString(), 2000);
        var text = SafeText.MakeSafe(line.Text, 2000).Trim();
        var room = screen.Width - WrappedText.GetWidth(location) - Indent.Length;
        if (text.Length == 0 || room >= Math.Min(WrappedText.GetWidth(text), MinQuoteWidth))
        {
            return [$"{screen.FormatFaint(location)}{Indent}{WrappedText.Truncate(text, room)}".TrimEnd()];
        }

        return
        [
            screen.FormatFaint(location),
            indent + Indent + WrappedText.Truncate(text, screen.Width - indent.Length - Indent.Length),
        ];
    }

    private List<string> Mark(string symbol, string text, string margin = "")
    {
        var lines = Wrap(margin + Indent, text);
        lines[0] = $"{margin}{symbol} {lines[0].TrimStart()}";
        return lines;
    }

    private List<string> Wrap(string prefix, string text) => WrappedText.Wrap(prefix, text, screen.Width);
}
