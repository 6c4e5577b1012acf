using Spof.Analysis.Premises;

namespace Spof.Reporting;

/// <summary>
/// Writes one finding in full: the problem, the affected services, the evidence, the fix, and how to accept it.
/// </summary>
/// <param name="output">The writer to write to.</param>
/// <param name="assessment">The analysis result.</param>
/// <param name="finding">The finding to write.</param>
/// <param name="screen">The width and color support of the terminal.</param>
public sealed class FindingReport(TextWriter output, Assessment assessment, Finding finding, TerminalStyle screen)
{
    private const int MaxRoutesShown = 20;

    public void Write()
    {
        var page = RuleBook.Find(finding.RuleId);
        var target = assessment.System.Targets.FirstOrDefault(t => t.Id == finding.TargetId);
        output.WriteLine(
            screen.FormatBold(
                $"{DisplayText.Describe(finding.Level)} {finding.RuleId} {finding.Fingerprint}: {page?.Title ?? finding.RuleId}"
            )
        );
        output.WriteLine();
        output.WriteWithHangingIndent("", FindingText.Describe(finding), screen.Width);
        output.WriteLine();
        if (target is not null)
        {
            output.WriteLine($"Target      {SafeText.MakeSafe(target.Id)}{DisplayText.Describe(target.Role)}");
        }

        output.WriteLine($"Component   {SafeText.MakeSafe(finding.NodeId)}");
        if (!finding.LevelReasons.IsEmpty)
        {
            var reason = SafeText.MakeSafe(string.Join("; ", finding.LevelReasons), 2000);
            output.WriteWithHangingIndent("Severity    ", $"{SarifText.FormatSeverity(finding.Level)}: {reason}", screen.Width);
        }

        WriteLevelOfCode();
        WriteSection(
            ImpactText.GetVerb(finding),
            finding.Services.Select(service => ImpactText.DescribeRoutes(service, MaxRoutesShown))
        );
        WriteSection("Cannot restart", finding.CannotRestart?.Services ?? []);
        if (target is not null)
        {
            WriteOtherServices(new ServiceMap(target));
        }

        var ownership = new OwnershipResolver(assessment.System);
        WriteSection("Evidence", finding.Chain.Select(evidence => DescribeEvidence(evidence, ownership)), wraps: false);
        if (finding.CallPath is { } path)
        {
            WriteSection(
                "Call path",
                path.Steps.Select(step => DescribeEvidence(step, ownership)).Prepend(path.Describe()),
                wraps: false
            );
        }

        new PremiseReport(output, assessment.System, screen).Write("Premises", PremiseFinder.List(assessment, finding));

        WriteSection("Unknown", finding.Unknowns.Select(DisplayText.Describe));
        WriteSection("Fix", [finding.Fix]);
        WriteSection(
            "The fix saves",
            new FixEffectDescriber(assessment).DescribeFixEffect(finding) is { } effect ? [effect] : []
        );
        if (page is not null && page.Sections.TryGetValue("When to accept", out var accept))
        {
            WriteSection("When to accept", accept.Split("\n\n").Select(paragraph => paragraph.Replace('\n', ' ')));
        }

        WriteSection("Accepted", finding.AcceptedElsewhere is { } elsewhere ? [DisplayText.Describe(elsewhere)] : []);
        WriteSection("How to accept", DescribeAcceptance(), wraps: false);
        output.WriteLine();
        output.WriteLine($"More: spof explain {finding.RuleId}");
    }

    private static string DescribeEvidence(Evidence evidence, OwnershipResolver ownership)
    {
        var certainty = evidence.IsGuess ? "  (inferred)" : "";
        var owner = DisplayText.FormatOwnerSuffix(ownership.FindByPosition(evidence.At));
        return $"{DisplayText.Describe(evidence.Layer), -8} {evidence.At}  {evidence.Text}{certainty}{owner}";
    }

    /// <summary>Says so if a build gives the line another severity.</summary>
    private void WriteLevelOfCode()
    {
        var code = assessment.System.CodeFindings.FirstOrDefault(code =>
            code.RuleId == finding.RuleId && code.Evidence.FirstOrDefault()?.At == finding.Chain.FirstOrDefault()?.At
        );
        if (code is not null && code.Level != finding.Level)
        {
            output.WriteWithHangingIndent(
                "Code alone  ",
                $"{SarifText.FormatSeverity(code.Level)}: unlike a build, the scan also knows the routes, the deployment and spof.yml",
                screen.Width
            );
        }
    }

    private void WriteOtherServices(ServiceMap services)
    {
        var uncertain = services.GetImpactOfEntryPoints(finding.MayBeDown);
        WriteSection("May also affect", uncertain.IsEmpty ? [] : [ImpactText.ListServices(uncertain, MaxRoutesShown)]);
        string[] path = [.. finding.Witness.Select(services.GetName).Distinct()];
        WriteSection("Failure path", path.Length > 1 ? [string.Join(" → ", path)] : []);
    }

    private string[] DescribeAcceptance() =>
        finding.Acceptance is { State: AcceptanceState.Accepted } acceptance
            ? ["Accepted " + DisplayText.Describe(acceptance)]
            :
            [
                DisplayText.FormatAcceptCommand(finding, assessment.System),
                "This adds an entry to .spof/risks.yml. The expiry date must be within a year:",
                $"- finding: {finding.Fingerprint}",
                "  owner: TEAM",
                "  reason: WHY THE RISK IS ACCEPTABLE",
                "  until: YYYY-MM-DD",
            ];

    private void WriteSection(string heading, IEnumerable<string> lines, bool wraps = true)
    {
        string[] all = [.. lines];
        if (all.Length == 0)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine(screen.FormatBold(heading));
        foreach (var line in all)
        {
            output.WriteLine(
                wraps
                    ? string.Join(output.NewLine, WrappedText.Wrap("  ", line, screen.Width))
                    : "  " + SafeText.MakeSafe(line, 2000)
            );
        }
    }
}
