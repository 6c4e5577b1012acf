using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Reports the differences from a baseline as terminal text or as JSON.</summary>
public static partial class ChangeReport
{
    private const int LabelWidth = 10;

    private static readonly JsonSerializerOptions Options = JsonReports.CreateOptions(ChangeJsonContext.Default);

    /// <summary>Writes the differences as terminal text.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="assessment">An assessment that was compared with a baseline.</param>
    /// <param name="screen">The width and color support of the terminal.</param>
    /// <param name="detail">The verbosity. Detailed and above also list notes; quiet writes only if something got worse.</param>
    public static void WriteText(TextWriter output, Assessment assessment, TerminalStyle screen, TextDetail detail)
    {
        var changes = assessment.Changes!;
        var hasExpiredAcceptance = assessment.UnacceptedFindings.Any(f => f.Acceptance is not null);
        if (detail == TextDetail.Quiet && !changes.IsWorse && !hasExpiredAcceptance)
        {
            return;
        }

        output.WriteLine(
            $"{screen.FormatBold(SafeText.MakeSafe(assessment.System.Name))}: {ChangeText.FormatCounts(assessment, changes)}"
        );
        foreach (var warning in ChangeText.GetWarnings(assessment))
        {
            output.WriteWithHangingIndent("! ", warning, screen.Width);
        }

        var shownChanges = detail >= TextDetail.Detailed ? changes.Findings : changes.NotableChanges;
        foreach (var change in shownChanges)
        {
            var severity = SarifText.FormatSeverity(change.Now?.Level ?? change.Level);
            var heading =
                $"{DisplayText.Describe(change.Kind), -LabelWidth}{SafeText.MakeSafe(change.NodeName)}  {severity} {change.RuleId}";
            var coloredHead = change.Kind switch
            {
                <= FindingChangeKind.Worse => screen.FormatRed(heading),
                FindingChangeKind.Gone => screen.FormatGreen(heading),
                _ => heading,
            };
            var location = screen.FormatFaint(SafeText.MakeSafe($"{change.Now?.PrimaryEvidence?.At}"));
            output.WriteLine();
            output.WriteLine($"{coloredHead}  {location}".TrimEnd());
            output.WriteWithHangingIndent(new string(' ', LabelWidth), DescribeWithFix(change, changes), screen.Width);
        }

        string[] closingLines =
        [
            .. ChangeText.GetDowntimeRows(changes).Take(20).Select(d => $"Downtime of {d.EntryPoints}: {d.Before} → {d.Now}."),
            .. ChangeText.GetRemarks(assessment),
        ];
        output.Write(closingLines.Length > 0 ? output.NewLine : "");
        Array.ForEach(closingLines, line => output.WriteWithHangingIndent("", line, screen.Width));
    }

    /// <summary>Describes a change and, for a new or worse finding, appends the fix.</summary>
    private static string DescribeWithFix(FindingChange change, SystemChanges changes)
    {
        var sentence = ChangeText.DescribeChange(change, changes);
        return change is { Kind: <= FindingChangeKind.Worse, Now.Fix: var fix } ? $"{sentence} {fix}" : sentence;
    }

    /// <summary>Returns the differences as JSON. The schema is documented in <c>docs/pull-requests.md</c>.</summary>
    public static string FormatJson(Assessment assessment)
    {
        var changes = assessment.Changes!;
        var hidden = changes.Hidden.Select(f => new FindingChangeRow(
            "hidden",
            f.RuleId,
            SarifText.FormatSeverity(f.Level),
            f.NodeId,
            f.NodeName,
            f.Message,
            f.PrimaryEvidence?.At.ToString(),
            f.Fingerprint
        ));
        var findings = changes.Findings.Select(c => new FindingChangeRow(
            DisplayText.Describe<FindingChangeKind>(c.Kind),
            c.RuleId,
            SarifText.FormatSeverity(c.Now?.Level ?? c.Level),
            c.NodeId,
            c.NodeName,
            ChangeText.DescribeChange(c, changes),
            c.Now?.PrimaryEvidence?.At.ToString(),
            c.Now?.Fingerprint ?? c.Before!.Fingerprint
        ));
        var document = new ChangeDocument(
            "1.1",
            changes.IsWorse,
            assessment.System.Coverage.Share,
            changes.KnownBefore,
            [.. findings, .. hidden],
            [.. changes.Downtimes],
            [.. changes.Parts],
            [.. changes.SkippedChecks]
        );
        return JsonSerializer.Serialize(document, Options.GetJsonTypeInfo<ChangeDocument>());
    }

    private sealed record ChangeDocument(
        string SchemaVersion,
        bool IsWorse,
        double? Known,
        double? KnownBefore,
        FindingChangeRow[] Findings,
        DowntimeChange[] Downtimes,
        ComponentChange[] Parts,
        string[] SkippedChecks
    );

    private sealed record FindingChangeRow(
        string Change,
        string RuleId,
        string Level,
        string NodeId,
        string NodeName,
        string Text,
        string? At,
        string Fingerprint
    );

    [JsonSerializable(typeof(ChangeDocument))]
    private sealed partial class ChangeJsonContext : JsonSerializerContext;
}
