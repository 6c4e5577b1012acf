namespace Spof.Reporting;

/// <summary>Writes the findings as CSV, one per row, including accepted ones.</summary>
public static class FindingCsv
{
    public static void Write(TextWriter output, Assessment assessment, RunContext run)
    {
        output.WriteRow(
            "level",
            "rule",
            "name",
            "stops",
            "message",
            "fix",
            "path",
            "line",
            "target",
            "state",
            "owner",
            "until",
            "fingerprint"
        );
        foreach (var finding in assessment.AnalyzedFindings)
        {
            var (location, acceptance) = (run.GetLocation(finding), finding.Acceptance);
            output.WriteRow(
                SarifText.FormatSeverity(finding.Level),
                finding.RuleId,
                finding.NodeName,
                string.Join("; ", finding.Services.Select(service => service.Describe())),
                finding.Message,
                finding.Fix,
                location.Path,
                $"{location.Line}",
                finding.TargetId,
                DisplayText.GetFindingState(finding, assessment) ?? "open",
                acceptance?.Owner,
                $"{acceptance?.Until:O}",
                finding.Fingerprint
            );
        }
    }
}
