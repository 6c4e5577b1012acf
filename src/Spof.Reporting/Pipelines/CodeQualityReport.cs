using System.Text.Json;

namespace Spof.Reporting;

/// <summary>Writes a GitLab Code Quality report. GitLab uses the fingerprints to identify new findings.</summary>
public static class CodeQualityReport
{
    public static void Write(Stream stream, Assessment assessment, RunContext run)
    {
        var criticalEntryPoints = assessment
            .System.AnalyzedTargets.SelectMany(t => t.EntryPoints.Where(e => e.Tier == 0), (t, e) => ((string?)t.Id, e.Id))
            .ToHashSet();
        using var json = new Utf8JsonWriter(stream, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        json.WriteStartArray();
        foreach (var finding in assessment.UnacceptedFindings.DistinctBy(f => f.Fingerprint))
        {
            var location = run.GetLocation(finding);
            json.WriteStartObject();
            json.WriteString("description", SafeText.MakeSafe(finding.Message, 1000));
            json.WriteString("check_name", finding.RuleId);
            json.WriteString("fingerprint", finding.Fingerprint);
            var severity = finding.Level switch
            {
                FindingLevel.Error when finding.Stops.Any(id => criticalEntryPoints.Contains((finding.TargetId, id))) =>
                    "blocker",
                FindingLevel.Error => "critical",
                FindingLevel.Warning => "major",
                _ => "minor",
            };
            json.WriteString("severity", severity);
            json.WriteStartObject("location");
            json.WriteString("path", location.Path);
            json.WriteStartObject("lines");
            json.WriteNumber("begin", location.Line);
            json.WriteEndObject();
            json.WriteEndObject();
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
