using System.Xml.Linq;
using static Spof.Reporting.SafeText;

namespace Spof.Reporting;

/// <summary>
/// JUnit XML: a test case for each rule and service that has a finding, failed where that trips the gate and else skipped. The gate is a case too, so that a scan
/// without a verdict is not green.
/// </summary>
public static class JUnitReport
{
    public static void Write(TextWriter output, Assessment assessment, RunContext run)
    {
        XElement[] cases =
        [
            Case(
                "spof",
                "gate",
                run.ExitCode == 0 ? null : new XElement("failure", new XAttribute("message", ForXml(run.Gate ?? "")))
            ),
            .. from finding in assessment.JudgedFindings.OrderBy(f => f.IsAccepted || f.IsInBaseline)
            from subject in finding.Services.Select(service => service.Name).DefaultIfEmpty(finding.NodeName)
            group finding by (finding.RuleId, finding.TargetId, subject) into same
            let fails = run.FailOn > FindingLevel.None
                && same.Any(f => f is { IsAccepted: false, IsInBaseline: false } && f.Level >= run.FailOn)
            select Case(
                $"{same.Key.RuleId}.{same.Key.TargetId ?? "code"}",
                same.Key.subject,
                new XElement(
                    fails ? "failure" : "skipped",
                    new XAttribute("message", ForXml(same.First().Message)),
                    string.Join('\n', same.Take(20).Select(f => ForXml($"{run.PlaceOf(f)}: {f.Message} {f.Fix}")))
                )
            ),
        ];
        output.WriteLine("""<?xml version="1.0" encoding="utf-8"?>""");
        output.WriteLine(
            new XElement(
                "testsuites",
                new XElement(
                    "testsuite",
                    new XAttribute("name", ForXml(assessment.System.Name)),
                    new XAttribute("tests", cases.Length),
                    new XAttribute("failures", cases.Elements("failure").Count()),
                    new XAttribute("errors", 0),
                    new XAttribute("skipped", cases.Elements("skipped").Count()),
                    cases
                )
            )
                .ToString()
                .ReplaceLineEndings("\n")
        );
    }

    private static XElement Case(string group, string name, XElement? outcome) =>
        new("testcase", new XAttribute("classname", ForXml(group)), new XAttribute("name", ForXml(name)), outcome);
}
