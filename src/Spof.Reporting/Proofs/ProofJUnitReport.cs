using System.Xml.Linq;
using static Spof.Model.SafeText;

namespace Spof.Reporting;

/// <summary>Writes the result of <c>spof prove</c> as JUnit XML, with a test case for the verdict and one for each claim.</summary>
public static class ProofJUnitReport
{
    public static void Write(TextWriter output, ProofVerdict verdict)
    {
        var cases = verdict.Result.Claims.Select(claim =>
            JUnitReport.CreateTestCase(
                $"{claim.Dependency}.{claim.Program}",
                $"{claim.Subject} ({claim.Phase.Describe()})",
                CreateOutcome(claim, verdict.FindFault(claim))
            )
        );
        var failure = verdict.Status == ProofStatus.Passed ? null : CreateElement("failure", verdict.Summarize(), at: null);
        JUnitReport.WriteSuite(output, "spof prove", [JUnitReport.CreateTestCase("spof", "prove", failure), .. cases]);
    }

    private static XElement? CreateOutcome(Claim claim, ProofFault? fault) =>
        fault switch
        {
            { Acceptance: { } acceptance } => CreateElement("skipped", $"accepted: {fault.Describe()}", acceptance.At),
            not null => CreateElement(
                "failure",
                $"{fault.Describe()}: {claim.Outcome!.Description}",
                claim.Cause?.At ?? claim.At
            ),
            _ when claim.IsDecided => null,
            _ => CreateElement("skipped", claim.Reason ?? claim.Outcome?.Description ?? "", claim.At),
        };

    private static XElement CreateElement(string name, string message, SourcePosition? at) =>
        new(name, new XAttribute("message", MakeSafeForXml(message)), MakeSafeForXml($"{at}"));
}
