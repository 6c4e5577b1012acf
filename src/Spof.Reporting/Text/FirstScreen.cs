namespace Spof.Reporting;

/// <summary>
/// The answer on one screen: what was judged and how much of it is known, what stops which entry point, one line a finding with its place and
/// the first step of its cure, the best change, and the next commands.
/// </summary>
/// <param name="output">Where it is written.</param>
/// <param name="assessment">The answer.</param>
/// <param name="screen">How it is shown.</param>
/// <param name="commands">The commands that it names.</param>
public sealed class FirstScreen(TextWriter output, Assessment assessment, Screen screen, NextCommands commands)
{
    private const int Lines = 25;
    private const int FewestFindings = 5;

    public void Write()
    {
        using var head = new StringWriter { NewLine = "\n" };
        new SystemSummary(head, assessment, screen, commands).Write();
        output.Write(head.ToString());
        foreach (var remark in assessment.System.Remarks)
        {
            output.WriteFilled(remark.IsError ? "! " : "  ", $"{remark.At}  {remark.Text}", screen.Width);
        }

        Finding[] open = [.. assessment.OpenFindings.Where(f => f.Level >= FindingLevel.Warning).OrderBy(f => f.IsInBaseline)];
        var end = End(open);
        if (open.Length > 0)
        {
            var used = head.ToString().Count(c => c == '\n') + end.Count(c => c == '\n') + 2;
            new FindingLines(output, assessment, screen).Write(open, Math.Max(FewestFindings, Lines - used - 1));
            output.WriteLine();
        }

        output.Write(end);
    }

    private string End(Finding[] open)
    {
        using var text = new StringWriter { NewLine = "\n" };
        if (assessment.Changes is { } changes)
        {
            text.WriteLine($"Beside the baseline: {ChangeText.Counts(assessment, changes)}");
        }

        if (assessment.Basis != AnswerBasis.TooLittle && BestChange.In(assessment) is { } best)
        {
            text.WriteFilled("Best change: ", best, screen.Width);
        }

        var first = open.FirstOrDefault(f => f.Class is FailureClass.Instance or FailureClass.ThirdParty)
            ?? open.FirstOrDefault();
        string[] next =
        [
            .. commands.KeepResult is { } keep ? new[] { keep } : [],
            .. first is null ? [] : new[] { commands.Explain(first.Class is null ? first.Fingerprint[..8] : first.NodeName) },
            .. first?.Class is null ? [] : new[] { commands.Fail(first.NodeName) },
            .. assessment.System.Targets.IsEmpty ? [] : new[] { commands.Scan("-v", open.Length > 0 ? "normal" : "detailed") },
        ];
        if (next.Length == 0)
        {
            return text.ToString();
        }

        text.WriteLine(
            next.Sum(n => n.Length + 3) - 3 <= screen.Width
                ? SafeText.MakeSafe(string.Join(" · ", next))
                : string.Join('\n', next.Select(n => SafeText.MakeSafe(n)))
        );
        return text.ToString();
    }
}
