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
        foreach (var finding in assessment.JudgedFindings)
        {
            var (at, taken) = (run.PlaceOf(finding), finding.Acceptance);
            output.WriteRow(
                SarifText.LevelOf(finding.Level),
                finding.RuleId,
                finding.NodeName,
                string.Join("; ", finding.Services.Select(service => service.Describe())),
                finding.Message,
                finding.Fix,
                at.Path,
                $"{at.Line}",
                finding.TargetId,
                Words.StateOf(finding, assessment) ?? "open",
                taken?.Owner,
                $"{taken?.Until:O}",
                finding.Fingerprint
            );
        }
    }
}
