using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Provides the sentences about a finding. The terminal, the HTML report, SARIF and the comment share them.</summary>
internal static class FindingText
{
    private const int MaxNamedRoutes = 2;

    /// <summary>Returns the problem, its consequence with an example and its bounds, and the guess on which they depend.</summary>
    public static string Describe(Finding finding) =>
        Join(
            finding.Statement,
            DescribeAffectedRoutes(finding),
            DescribePossibleLoss(finding.PossibleLoss, finding.Modes is [OperationMode.Start] ? "" : "more "),
            DescribeCondition(finding),
            DescribeExpiry(finding)
        );

    /// <summary>Returns the problem and its consequence, with one count. It names routes only if there are at most two.</summary>
    /// <param name="finding">The finding.</param>
    /// <param name="loss">What users lose without its server, as the table of dependencies states it; null if that is unknown.</param>
    public static string Summarize(Finding finding, string? loss)
    {
        var hasSeveralCounts =
            finding is { IsCertainSingleFailure: true, Class: <= FailureClass.ThirdParty, Modes: [OperationMode.Read, ..] }
            && finding.Services.Count(s => !s.IsWhole) > 1;
        if (hasSeveralCounts && loss is not null)
        {
            return Join(finding.Problem, $"If it fails, users lose {loss}.", DescribeExpiry(finding));
        }

        var count = finding.CallPath?.EntryCount ?? finding.Services.Sum(service => service.Routes.Length + service.Jobs.Length);
        var routes = count switch
        {
            <= MaxNamedRoutes => DescribeAffectedRoutes(finding),
            _ => finding.CallPath is null ? null : $"This affects {count} routes or jobs.",
        };
        return Join(finding.Statement, routes, DescribeExpiry(finding));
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

    private static string Join(params string?[] sentences) => string.Join(' ', sentences.OfType<string>());

    private static string? DescribeExpiry(Finding finding) =>
        finding is { IsAccepted: false, Acceptance: { } expired }
            ? $"Its acceptance expired on {expired.Until:yyyy-MM-dd}."
            : null;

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
            { Routes: > 0 } =>
                $"{Phrases.FormatCount(loss.Routes, $"{more}route", $"{more}routes")} that users call may be down.",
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
