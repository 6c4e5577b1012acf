using System.Text.Json;
using static Spof.Reporting.SarifText;

namespace Spof.Reporting;

/// <summary>Writes findings as SARIF results, with their locations, evidence and fingerprints.</summary>
internal sealed class SarifResultWriter(Utf8JsonWriter json, SarifLocationWriter locationWriter)
{
    /// <summary>Writes one result.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="ruleId">The ID of the finding's rule in this SARIF run.</param>
    /// <param name="ruleIndex">The index of that rule in the run's list of rules.</param>
    /// <param name="baselineState">The SARIF baseline state; null if there is no baseline.</param>
    /// <param name="sharesLine">True if another result of that rule is on the same line.</param>
    public void Write(Finding finding, string ruleId, int ruleIndex, string? baselineState, bool sharesLine)
    {
        var primary = finding.PrimaryEvidence;
        var related = finding.Chain.Where(e => e != primary).ToArray();
        json.WriteStartObject();
        json.WriteString("ruleId", ruleId);
        json.WriteNumber("ruleIndex", ruleIndex);
        json.WriteString("level", FormatSeverity(finding.Level));
        json.WriteNumber("rank", Math.Clamp(Math.Round(finding.Rank, 1), 0, 100));
        if (baselineState is not null)
        {
            json.WriteString("baselineState", baselineState);
        }

        json.WriteMessage("message", FormatMessage(finding, related));
        json.WriteStartArray("locations");
        json.WriteStartObject();
        locationWriter.Write(primary?.At ?? new SourcePosition("spof.yml", 1), primary?.Text);
        WriteLogicalLocation(finding);
        json.WriteEndObject();
        json.WriteEndArray();
        WriteRelatedLocations(related);
        WriteCodeFlow(finding.CallPath?.Steps ?? finding.Chain);
        WriteFix(finding.Edit);
        json.WriteStartObject("partialFingerprints");
        if (sharesLine)
        {
            // Code scanning tells alerts apart only by their rule, file and this value.
            json.WriteString("primaryLocationLineHash", $"{finding.Fingerprint}:1");
        }
        else if (primary is not null && locationWriter.GetLineHash(primary.At) is { } hash)
        {
            json.WriteString("primaryLocationLineHash", hash);
        }

        json.WriteString("spofFinding/v1", finding.Fingerprint);
        json.WriteEndObject();
        json.WriteStartObject("properties");
        json.WriteString("precision", FormatPrecision(finding.Basis));
        json.WriteString("verdict", DisplayText.Describe(finding.Verdict));
        if (finding.Advice is { } advice)
        {
            json.WriteString("advice", SafeText.MakeSafe(advice, 1000));
        }

        WriteServices(finding);
        foreach (var (key, value) in finding.Properties)
        {
            json.WriteString(key, SafeText.MakeSafe(value, 1000));
        }

        json.WriteEndObject();
        json.WriteEndObject();
    }

    private void WriteFix(FindingFix? fix)
    {
        if (fix is null || TextHunk.ListReplacements(fix.Changes) is not { } replacements)
        {
            return;
        }

        json.WriteStartArray("fixes");
        json.WriteStartObject();
        json.WriteMessage("description", Escape(FixPreview.Describe(fix)));
        json.WriteStartArray("artifactChanges");
        foreach (var inFile in replacements.GroupBy(replacement => replacement.Start.Path))
        {
            locationWriter.WriteArtifactChange([.. inFile]);
        }

        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteEndArray();
    }

    private void WriteServices(Finding finding)
    {
        const int MaxServices = 50;
        if (finding.Services.IsEmpty)
        {
            return;
        }

        json.WriteStartArray("services");
        foreach (var service in finding.Services.Take(MaxServices))
        {
            json.WriteStringValue(SafeText.MakeSafe(ImpactText.DescribeRoutes(service, maxItems: 5), 1000));
        }

        json.WriteEndArray();
    }

    private void WriteRelatedLocations(Evidence[] related)
    {
        if (related.Length == 0)
        {
            return;
        }

        json.WriteStartArray("relatedLocations");
        for (var i = 0; i < related.Length; i++)
        {
            json.WriteStartObject();
            json.WriteNumber("id", i + 1);
            locationWriter.Write(related[i].At, related[i].Text);
            json.WriteMessage("message", DescribeEvidence(related[i]));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private void WriteCodeFlow(ImmutableArray<Evidence> steps)
    {
        if (steps.Length < 2)
        {
            return;
        }

        json.WriteStartArray("codeFlows");
        json.WriteStartObject();
        json.WriteStartArray("threadFlows");
        json.WriteStartObject();
        json.WriteStartArray("locations");
        foreach (var step in steps.Take(50))
        {
            json.WriteStartObject();
            json.WriteStartObject("location");
            locationWriter.Write(step.At, step.Text);
            json.WriteMessage("message", DescribeEvidence(step));
            json.WriteEndObject();
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteEndArray();
        json.WriteEndObject();
        json.WriteEndArray();
    }

    private void WriteLogicalLocation(Finding finding)
    {
        json.WriteStartArray("logicalLocations");
        json.WriteStartObject();
        json.WriteString("fullyQualifiedName", SafeText.MakeSafe(finding.NodeId, 1000));
        json.WriteString("kind", "resource");
        json.WriteEndObject();
        json.WriteEndArray();
    }

    private static string FormatMessage(Finding finding, Evidence[] related)
    {
        var chain = related.Select((e, i) => $"[{DisplayText.Describe(e.Layer)}]({i + 1})").ToArray();
        var message = Escape($"{FindingText.Describe(finding)} Fix: {FindingText.DescribeAction(finding)}");
        return chain.Length == 0 ? message : $"{message} Evidence: {string.Join(" → ", chain)}.";
    }

    private static string DescribeEvidence(Evidence evidence)
    {
        var text = evidence.Text.Length == 0 ? evidence.At.ToString() : evidence.Text;
        var certainty = evidence.IsGuess ? " (inferred)" : "";
        return Escape($"{evidence.Layer}: {text}{certainty}.");
    }
}
