using System.Text.Json.Nodes;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof fix</c>. The JSON form is documented in <c>docs/fix.md</c>.</summary>
/// <param name="plan">The fixes.</param>
/// <param name="isWritten">True if the edits were written; false for a preview.</param>
public sealed class FixReport(FixPlan plan, bool isWritten)
{
    private const string Indent = "  ";

    private readonly FixExamples _examples = new(plan.System);

    /// <summary>Writes the fixes, then the blocked and the manual findings.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="screen">The width and color support of the terminal.</param>
    /// <param name="hasDetails">True to show an edit or example for each finding that is not fixed.</param>
    /// <param name="writeCommand">The command that writes the edits.</param>
    /// <param name="commands">The builder of other follow-up commands.</param>
    public void WriteText(
        TextWriter output,
        TerminalStyle screen,
        bool hasDetails,
        string writeCommand,
        FollowUpCommands commands
    )
    {
        foreach (var fix in plan.GetFixes(FixStatus.Fixable))
        {
            var goal = fix.Steps.LastOrDefault(step => step.AddsInstance)?.Summary
                ?? (fix.IsPreparation ? "prepare for a second instance" : fix.Steps[0].Summary);
            var title = HasSeparateSteps(fix) ? $"{goal}, in {fix.Steps.Length} steps" : fix.Summary;
            WrappedText
                .Wrap("", $"{fix.Finding.NodeName}: {title}", screen.Width)
                .ForEach(line => output.WriteLine(screen.FormatBold(line)));
            WriteSteps(output, screen, fix);
            output.WriteWithHangingIndent($"{Indent}resolves ", DescribeResolved(fix), screen.Width);
            output.WriteLine();
        }

        var open = plan.GetFixes(FixStatus.Blocked).Concat(plan.GetFixes(FixStatus.Manual)).ToList();
        open.FindAll(fix => hasDetails || fix.Refusal is not null)
            .ForEach(fix => WriteOpenFinding(output, screen, fix, hasDetails));
        if (open.Count > 0 && !hasDetails)
        {
            output.WriteLine("'spof advise' ranks the changes that have no edit.");
            if (open.FindLast(fix => !fix.Steps.IsEmpty || FindExample(fix) is not null) is { } example)
            {
                var command = SafeText.MakeSafe(commands.FormatFixCommand(example.Finding.NodeName), 2000);
                output.WriteLine($"For an example in your format, name the component: {command}");
            }

            output.WriteLine();
        }

        output.WriteLine(SafeText.MakeSafe(Summarize(writeCommand), 2000));
    }

    /// <summary>Writes one JSON document.</summary>
    public void WriteJson(TextWriter output) =>
        JsonReports.Write(output, new() { ["written"] = isWritten, ["fixes"] = plan.Fixes.ToJsonArray(ConvertFix) });

    /// <summary>Returns the counts, and what happened to the files.</summary>
    public string Summarize(string writeCommand)
    {
        var fixCount = plan.GetFixes(FixStatus.Fixable).Count();
        if (plan.Fixes.IsEmpty)
        {
            return "There are no errors or warnings to fix. Notes are fixed only with --notes.";
        }

        var counts =
            $"{Phrases.FormatCount(fixCount, "fix", "fixes")}, {plan.GetFixes(FixStatus.Blocked).Count()} blocked, {plan.GetFixes(FixStatus.Manual).Count()} manual.";
        if (fixCount == 0)
        {
            return counts;
        }

        return isWritten
            ? $"{counts} Changed {Phrases.FormatCount(plan.Changes.Length, "file", "files")}."
            : $"{counts} Nothing was written. To apply: {writeCommand}";
    }

    private static string DescribeResolved(FindingFix fix) =>
        Phrases.FormatList(
            fix.Resolves.Select(finding =>
                    finding.NodeId == fix.Finding.NodeId ? finding.RuleId : $"{finding.RuleId} of {finding.NodeName}"
                )
                .Distinct()
        );

    /// <summary>Returns true for a fix whose steps change the code and then the deployment, or prepare a blocked change of it.</summary>
    private static bool HasSeparateSteps(FindingFix fix) =>
        fix is { Finding.Remedy.Edit: not null, Steps: [{ ChangesCode: true }, ..] }
        && (fix.Steps.Length > 1 || fix.Status == FixStatus.Blocked);

    private static void WriteSteps(TextWriter output, TerminalStyle screen, FindingFix fix)
    {
        var parts = HasSeparateSteps(fix) ? fix.Steps.Select(step => fix with { Steps = [step] }) : [fix];
        foreach (var (index, part) in parts.Index())
        {
            if (HasSeparateSteps(fix))
            {
                output.WriteLine();
                output.WriteWithHangingIndent($"{Indent}Step {index + 1}: ", part.Summary, screen.Width);
            }

            WriteEdit(output, screen, part);
            WriteRemarks("checked  ", part.Steps.Select(step => step.Checked));
            WriteRemarks("unsafe   ", part.Steps.Select(step => step.UnsafeReason).Where(IsNotInRefusal));
            WriteRemarks("caveat   ", part.Steps.Select(step => step.Caution));
        }

        WriteRemarks("unsafe   ", new[] { fix.Assumption }.Where(IsNotInRefusal));

        bool IsNotInRefusal(string? reason) =>
            reason is not null && fix.Refusal?.Reason.Contains(reason, StringComparison.Ordinal) != true;

        void WriteRemarks(string label, IEnumerable<string?> remarks)
        {
            foreach (var remark in remarks.OfType<string>().Distinct())
            {
                output.WriteWithHangingIndent(Indent + label, remark, screen.Width);
            }
        }
    }

    private static void WriteEdit(TextWriter output, TerminalStyle screen, FindingFix fix)
    {
        foreach (var line in FixPreview.FormatLines(fix))
        {
            var styled = line[0] switch
            {
                '-' => screen.FormatRed(line),
                '+' => screen.FormatGreen(line),
                _ => line,
            };
            output.WriteLine(Indent + styled);
        }
    }

    private static JsonObject ConvertFinding(Finding finding) =>
        new()
        {
            ["ruleId"] = finding.RuleId,
            ["name"] = finding.NodeName,
            ["level"] = finding.Level.ToString().ToLowerInvariant(),
            ["fingerprint"] = finding.Fingerprint,
        };

    private static JsonObject ConvertReplacement(TextReplacement replacement) =>
        new()
        {
            ["path"] = replacement.Start.Path,
            ["startLine"] = replacement.Start.Line,
            ["startColumn"] = replacement.Start.Column,
            ["endLine"] = replacement.End.Line,
            ["endColumn"] = replacement.End.Column,
            ["text"] = replacement.Text,
        };

    private void WriteOpenFinding(TextWriter output, TerminalStyle screen, FindingFix fix, bool hasDetails)
    {
        var label = fix.Status == FixStatus.Blocked ? "Blocked: " : "Manual:  ";
        var reason = fix.Refusal?.Reason ?? fix.Finding.Fix;
        var location = (fix.Refusal?.At ?? fix.Finding.PrimaryEvidence?.At) is { } at ? $" ({at})" : "";
        var more =
            hasDetails || fix.FurtherObstacles.IsEmpty
                ? ""
                : $" {Phrases.FormatCount(fix.FurtherObstacles.Length, "more obstacle", "more obstacles")}.";
        output.WriteWithHangingIndent(
            label,
            $"{fix.Finding.NodeName}, {fix.Finding.RuleId}: {reason}{location}{more}",
            screen.Width
        );
        foreach (var obstacle in fix.FurtherObstacles.Where(_ => hasDetails))
        {
            output.WriteWithHangingIndent("    and: ", $"{obstacle.Reason} ({obstacle.At})", screen.Width);
        }

        if (hasDetails)
        {
            if (!fix.Steps.IsEmpty)
            {
                output.WriteLine($"{Indent}Not written while the fix is blocked:");
            }

            WriteSteps(output, screen, fix);
            foreach (var line in FindExample(fix)?.Split('\n') ?? [])
            {
                output.WriteLine($"{Indent}{SafeText.MakeSafe(line, 300)}".TrimEnd());
            }

            output.WriteLine();
        }
    }

    private string? FindExample(FindingFix fix) =>
        fix is { Status: FixStatus.Manual, Steps.IsEmpty: true } ? _examples.Find(fix.Finding) : null;

    private JsonObject ConvertFix(FindingFix fix) =>
        new()
        {
            ["status"] = DisplayText.Describe(fix.Status),
            ["finding"] = ConvertFinding(fix.Finding),
            ["summary"] = fix.Steps.IsEmpty ? fix.Finding.Fix : fix.Summary,
            ["resolves"] = fix.Resolves.ToJsonArray(ConvertFinding),
            ["cautions"] = fix.Cautions.ToJsonArray(caution => caution),
            ["reason"] = fix.Refusal?.Reason,
            ["at"] = fix.Refusal?.At?.ToString(),
            ["furtherObstacles"] = fix.FurtherObstacles.ToJsonArray(obstacle => new JsonObject
            {
                ["reason"] = obstacle.Reason,
                ["at"] = obstacle.At?.ToString(),
            }),
            ["isSafe"] = fix is { Status: FixStatus.Fixable, NeedsConsent: false },
            ["edits"] = TextHunk.ListReplacements(fix.Changes)?.ToJsonArray(ConvertReplacement),
            ["example"] = FindExample(fix),
        };
}
