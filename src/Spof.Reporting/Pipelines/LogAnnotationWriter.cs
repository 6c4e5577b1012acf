namespace Spof.Reporting;

/// <summary>Writes findings as log lines that editors and CI systems recognize. Baseline findings are omitted.</summary>
public static class LogAnnotationWriter
{
    /// <summary>The number of annotations per severity that GitHub shows for one step.</summary>
    private const int MaxGitHubAnnotationsPerSeverity = 10;

    /// <summary>
    /// Writes compiler-style lines. The problem matchers of editors and setup-dotnet require the final brackets.
    /// </summary>
    public static void WriteMsBuild(TextWriter output, Assessment assessment, RunContext run)
    {
        var system = SafeText.MakeSafe(assessment.System.Name).Replace('[', '(').Replace(']', ')');
        foreach (var finding in GetNewFindings(assessment))
        {
            var location = run.GetLocation(finding);
            var severity = finding.Level == FindingLevel.Note ? "info" : SarifText.FormatSeverity(finding.Level);
            var path = SafeText.MakeSafe(location.Path, 1000);
            var message = SafeText.MakeSafe(finding.Message, 1000).Replace('[', '(').Replace(']', ')');
            output.WriteLine($"{path}({location.Line},{location.Column}): {severity} {finding.RuleId}: {message} [{system}]");
        }
    }

    /// <summary>Writes errors and warnings as GitHub Actions workflow commands.</summary>
    public static void WriteGitHub(TextWriter output, Assessment assessment, RunContext run)
    {
        var findingsBySeverity = GetNewFindings(assessment)
            .Where(f => f.Level >= FindingLevel.Warning)
            .GroupBy(f => SarifText.FormatSeverity(f.Level));
        foreach (var findings in findingsBySeverity)
        {
            // If not all findings fit, the last annotation is used to say how many were left out.
            var shownCount =
                findings.Count() > MaxGitHubAnnotationsPerSeverity
                    ? MaxGitHubAnnotationsPerSeverity - 1
                    : MaxGitHubAnnotationsPerSeverity;
            foreach (var finding in findings.Take(shownCount))
            {
                var location = run.GetLocation(finding);
                output.WriteLine(
                    $"::{findings.Key} file={EscapeProperty(location.Path)},line={location.Line},col={location.Column},title={EscapeProperty(ImpactText.GetTitle(finding))}::{EscapeData(finding.Message)}"
                );
            }

            if (findings.Count() > shownCount)
            {
                output.WriteLine($"::{findings.Key}::{findings.Count() - shownCount} more in the summary");
            }
        }

        static string EscapeData(string text) => SafeText.MakeSafe(text, 2000).Replace("%", "%25", StringComparison.Ordinal);
        static string EscapeProperty(string text) =>
            EscapeData(text).Replace(":", "%3A", StringComparison.Ordinal).Replace(",", "%2C", StringComparison.Ordinal);
    }

    /// <summary>Writes errors and warnings as Azure Pipelines logging commands.</summary>
    public static void WriteAzure(TextWriter output, Assessment assessment, RunContext run)
    {
        Finding[] findings = [.. GetNewFindings(assessment).Where(f => f.Level >= FindingLevel.Warning)];
        foreach (var finding in findings)
        {
            var location = run.GetLocation(finding);
            output.WriteLine(
                $"##vso[task.logissue type={SarifText.FormatSeverity(finding.Level)};sourcepath={EscapeProperty(location.Path)};linenumber={location.Line};columnnumber={location.Column};code={finding.RuleId}]{EscapeData(finding.Message)}"
            );
        }

        if (findings.Length > 0 && run.ExitCode == 0)
        {
            output.WriteLine("##vso[task.complete result=SucceededWithIssues]");
        }

        static string EscapeData(string text) => SafeText.MakeSafe(text, 2000).Replace("%", "%AZP25", StringComparison.Ordinal);
        static string EscapeProperty(string text) =>
            EscapeData(text).Replace(";", "%3B", StringComparison.Ordinal).Replace("]", "%5D", StringComparison.Ordinal);
    }

    private static IEnumerable<Finding> GetNewFindings(Assessment assessment) =>
        assessment.UnacceptedFindings.Where(f => !f.IsInBaseline);
}
