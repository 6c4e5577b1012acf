namespace Spof.Reporting;

/// <summary>Lists the findings about other components that affect a service, one line each.</summary>
public static class RelatedFindings
{
    private const int FingerprintLength = 8;

    /// <summary>Writes the list, or nothing if there are no findings.</summary>
    /// <param name="output">Receives the text.</param>
    /// <param name="service">The name of the affected service.</param>
    /// <param name="findings">The findings, in the order in which they are listed.</param>
    /// <param name="commands">Builds the command that explains one of them.</param>
    public static void Write(TextWriter output, string service, IReadOnlyList<Finding> findings, FollowUpCommands commands)
    {
        if (findings.Count == 0)
        {
            return;
        }

        output.WriteLine($"Other findings that affect {SafeText.MakeSafe(service)}");
        foreach (var finding in findings)
        {
            var severity = SarifText.FormatSeverity(finding.Level);
            output.WriteLine(
                $"  {GetShortFingerprint(finding)}  {severity, -7}  {finding.RuleId}  {SafeText.MakeSafe(finding.NodeName)}"
            );
        }

        output.WriteLine($"Next: {commands.FormatExplainCommand(GetShortFingerprint(findings[0]))}");
    }

    private static string GetShortFingerprint(Finding finding) => finding.Fingerprint[..FingerprintLength];
}
