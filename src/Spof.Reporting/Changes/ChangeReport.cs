using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Reports the differences from a baseline as terminal text or as JSON.</summary>
public static partial class ChangeReport
{
    private const int LabelWidth = 10;

    private static readonly JsonSerializerOptions Options = JsonReports.Options(ChangeTypes.Default);

    /// <summary>Writes the differences as terminal text.</summary>
    /// <param name="output">The writer to write to.</param>
    /// <param name="assessment">An assessment that was compared with a baseline.</param>
    /// <param name="screen">The width and color support of the terminal.</param>
    /// <param name="detail">The verbosity. Detailed and above also list notes; quiet writes only if something got worse.</param>
    public static void WriteText(TextWriter output, Assessment assessment, Screen screen, TextDetail detail)
    {
        var changes = assessment.Changes!;
        if (detail == TextDetail.Quiet && !changes.IsWorse && assessment.OpenFindings.All(f => f.Acceptance is null))
        {
            return;
        }

        output.WriteLine($"{screen.Bold(SafeText.MakeSafe(assessment.System.Name))}: {ChangeText.Counts(assessment, changes)}");
        foreach (var warning in ChangeText.Warnings(assessment))
        {
            output.WriteFilled("! ", warning, screen.Width);
        }

        foreach (var change in detail >= TextDetail.Detailed ? changes.Findings : changes.Notable)
        {
            var head =
                $"{Words.Describe(change.Kind), -LabelWidth}{SafeText.MakeSafe(change.NodeName)}  {SarifText.LevelOf(change.Now?.Level ?? change.Level)} {change.RuleId}";
            var coloredHead = change.Kind switch
            {
                <= ChangeKind.Worse => screen.Red(head),
                ChangeKind.Gone => screen.Green(head),
                _ => head,
            };
            var location = screen.Faint(SafeText.MakeSafe($"{change.Now?.Place?.At}"));
            output.WriteLine();
            output.WriteLine($"{coloredHead}  {location}".TrimEnd());
            output.WriteFilled(new string(' ', LabelWidth), DescribeWithFix(change, changes), screen.Width);
        }

        string[] rest =
        [
            .. ChangeText.Downtimes(changes).Take(20).Select(d => $"Downtime of {d.EntryPoints}: {d.Before} → {d.Now}."),
            .. ChangeText.Remarks(assessment),
        ];
        output.Write(rest.Length > 0 ? output.NewLine : "");
        Array.ForEach(rest, line => output.WriteFilled("", line, screen.Width));
    }

    /// <summary>
    /// Adds the fix to a new or worse finding. Its message usually has the action already, which is not repeated.
    /// </summary>
    private static string DescribeWithFix(FindingChange change, SystemChanges changes)
    {
        var sentence = ChangeText.Sentence(change, changes);
        if (change is not { Kind: <= ChangeKind.Worse, Now.Fix: var fix })
        {
            return sentence;
        }

        var action = Remedy.GetAction(fix);
        var isRepeated = fix.StartsWith(action, StringComparison.Ordinal) && sentence.Contains(action, StringComparison.Ordinal);
        return isRepeated ? sentence + fix[action.Length..] : $"{sentence} {fix}";
    }

    /// <summary>Returns the differences as JSON. The schema is documented in <c>docs/pull-requests.md</c>.</summary>
    public static string Json(Assessment assessment)
    {
        var changes = assessment.Changes!;
        var hidden = changes.Hidden.Select(f => new Row(
            "hidden",
            f.RuleId,
            SarifText.LevelOf(f.Level),
            f.NodeId,
            f.NodeName,
            f.Message,
            f.Place?.At.ToString(),
            f.Fingerprint
        ));
        var findings = changes.Findings.Select(c => new Row(
            Words.Describe<ChangeKind>(c.Kind),
            c.RuleId,
            SarifText.LevelOf(c.Now?.Level ?? c.Level),
            c.NodeId,
            c.NodeName,
            ChangeText.Sentence(c, changes),
            c.Now?.Place?.At.ToString(),
            c.Now?.Fingerprint ?? c.Before!.Fingerprint
        ));
        return JsonSerializer.Serialize(
            new Document(
                "1.0",
                changes.IsWorse,
                assessment.System.Coverage.Share,
                changes.KnownBefore,
                [.. findings, .. hidden],
                [.. changes.Downtimes],
                [.. changes.Parts]
            ),
            Options.TypeInfo<Document>()
        );
    }

    private sealed record Document(
        string SchemaVersion,
        bool IsWorse,
        double? Known,
        double? KnownBefore,
        Row[] Findings,
        DowntimeChange[] Downtimes,
        PartChange[] Parts
    );

    private sealed record Row(
        string Change,
        string RuleId,
        string Level,
        string NodeId,
        string NodeName,
        string Text,
        string? At,
        string Fingerprint
    );

    [JsonSerializable(typeof(Document))]
    private sealed partial class ChangeTypes : JsonSerializerContext;
}
