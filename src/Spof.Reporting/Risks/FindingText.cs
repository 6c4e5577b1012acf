using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Provides the sentences about a finding. The terminal, the HTML report, SARIF and the comment share them.</summary>
internal static class FindingText
{
    /// <summary>Returns the problem, its consequence, and the guess on which they depend.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="omitsConsequence">True if the reader has just seen the same consequence.</param>
    /// <param name="omitsCallPath">True if the reader has just seen the same routes.</param>
    public static string Describe(Finding finding, bool omitsConsequence = false, bool omitsCallPath = false)
    {
        string?[] sentences =
        [
            omitsConsequence ? finding.Problem : finding.Statement,
            omitsCallPath && finding.CallPath is not null ? null : DescribeAffectedRoutes(finding),
            DescribePossibleLoss(finding.PossibleLoss, finding.Modes is [OperationMode.Start] ? "" : "more "),
            DescribeCondition(finding),
            finding is { IsAccepted: false, Acceptance: { } expired }
                ? $"Its acceptance expired on {expired.Until:yyyy-MM-dd}."
                : null,
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>Returns the action as the end of a sentence, such as "add a standby."</summary>
    public static string DescribeAction(Finding finding) => Phrases.Uncapitalize(finding.Remedy.GetAction());

    /// <summary>Returns the lines that show the cause. A line that is edited or checked in comes before one that is not.</summary>
    public static IEnumerable<Evidence> GetLines(Finding finding)
    {
        Evidence?[] lines = finding.KeyEvidence.IsEmpty
            ? [finding.PrimaryEvidence]
            : [finding.ChangedLine ?? finding.CheckedInEvidence, .. finding.KeyEvidence];
        return lines.OfType<Evidence>().DistinctBy(line => (line.At.Path, line.At.Line));
    }

    private static string? DescribeCondition(Finding finding) =>
        finding.Condition switch
        {
            null => null,
            _ when IsOwnPremiseGuessed(finding) => "This assumes that nothing outside the scanned files changes that.",
            var condition => $"This assumes that {condition}.",
        };

    /// <summary>Returns true if the guess is the replica count of the component, which the problem already states.</summary>
    private static bool IsOwnPremiseGuessed(Finding finding) =>
        finding is { Class: FailureClass.Instance, Properties: { Instances: "1", Cause: null, Cluster: null } }
        && finding.Premises.FirstOrDefault(premise => premise.IsOpen)?.Kind == PremiseKind.Redundancy;

    /// <summary>Names one of the routes or jobs that fail, because a count alone does not say what users lose.</summary>
    private static string? DescribeAffectedRoutes(Finding finding)
    {
        if (finding.CallPath is { } path)
        {
            return DescribeRoutes(path.Entry, path.EntryCount);
        }

        var isPartialOutage =
            finding.IsCertainSingleFailure && finding.Services.All(s => !s.IsWhole || s.ServiceId == finding.NodeId);
        var names = finding.Services.Where(s => s.Backends is null).SelectMany(s => s.Routes.Concat(s.Jobs)).ToList();
        var example = isPartialOutage ? names.Find(name => !name.Contains(Redaction.Mask, StringComparison.Ordinal)) : null;
        return example is null ? null : $"{(names.Count == 1 ? "That" : "One")} is {example}.";
    }

    /// <summary>Returns the upper bound of a loss whose statement gives the lower bound.</summary>
    private static string? DescribePossibleLoss(LossExtent? loss, string more) =>
        loss switch
        {
            { Routes: > 0, Scope: not LossScope.Part } =>
                $"All {Phrases.FormatCount(loss.Routes, "route", "routes")} may be down.",
            { Routes: > 0 } => $"{Phrases.FormatCount(loss.Routes, $"{more}route", $"{more}routes")} may be down.",
            { Jobs: > 0 } => $"{Phrases.FormatCount(loss.Jobs, $"{more}job", $"{more}jobs")} may be down.",
            _ => null,
        };

    private static string DescribeRoutes(string example, int count) =>
        count switch
        {
            _ when example.Contains(Redaction.Mask, StringComparison.Ordinal) =>
                $"This affects {Phrases.FormatCount(count, "route", "routes")}.",
            1 => $"This affects {example}.",
            _ => $"This affects {example} and {Phrases.FormatCount(count - 1, "other route or job", "other routes or jobs")}.",
        };
}
