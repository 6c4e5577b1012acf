using System.Xml.Linq;
using static Spof.Model.SafeText;

namespace Spof.Reporting;

/// <summary>
/// Writes JUnit XML with a test case for each rule and service that has a finding. A case fails if the finding fails the quality
/// gate, and is skipped otherwise. The gate is also a test case, so that an inconclusive scan does not pass.
/// </summary>
public static class JUnitReport
{
    public static void Write(TextWriter output, Assessment assessment, RunContext run)
    {
        var gateFailure =
            run.ExitCode == 0 ? null : new XElement("failure", new XAttribute("message", MakeSafeForXml(run.Gate ?? "")));
        XElement[] cases = [CreateTestCase("spof", "gate", gateFailure), .. CreateFindingTestCases(assessment, run)];
        WriteSuite(output, assessment.System.Name, cases);
    }

    internal static void WriteSuite(TextWriter output, string name, XElement[] cases)
    {
        var suite = new XElement(
            "testsuite",
            new XAttribute("name", MakeSafeForXml(name)),
            new XAttribute("tests", cases.Length),
            new XAttribute("failures", cases.Elements("failure").Count()),
            new XAttribute("errors", 0),
            new XAttribute("skipped", cases.Elements("skipped").Count()),
            cases
        );
        output.WriteLine("""<?xml version="1.0" encoding="utf-8"?>""");
        output.WriteLine(new XElement("testsuites", suite).ToString().ReplaceLineEndings("\n"));
    }

    private static IEnumerable<XElement> CreateFindingTestCases(Assessment assessment, RunContext run)
    {
        var groups =
            from finding in assessment.AnalyzedFindings.OrderBy(f => f.IsAccepted || f.IsInBaseline)
            from subject in finding.Services.Select(service => service.Name).DefaultIfEmpty(finding.NodeName)
            group finding by (finding.RuleId, finding.TargetId, subject);
        foreach (var findings in groups)
        {
            var (ruleId, targetId, subject) = findings.Key;
            yield return CreateTestCase($"{ruleId}.{targetId ?? "code"}", subject, CreateOutcome(findings, run));
        }
    }

    private static XElement CreateOutcome(IEnumerable<Finding> findings, RunContext run)
    {
        var failsGate =
            run.FailOn > FindingLevel.None
            && findings.Any(f => f is { IsAccepted: false, IsInBaseline: false } && f.Level >= run.FailOn);
        return new XElement(
            failsGate ? "failure" : "skipped",
            new XAttribute("message", MakeSafeForXml(findings.First().Message)),
            string.Join('\n', findings.Take(20).Select(f => MakeSafeForXml($"{run.GetLocation(f)}: {f.Message} {f.Fix}")))
        );
    }

    internal static XElement CreateTestCase(string className, string name, XElement? outcome) =>
        new(
            "testcase",
            new XAttribute("classname", MakeSafeForXml(className)),
            new XAttribute("name", MakeSafeForXml(name)),
            outcome
        );
}
