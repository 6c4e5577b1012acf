using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Provides the sentences about a finding. The terminal, the HTML report, SARIF and the comment share them.</summary>
internal static class FindingText
{
    /// <summary>Returns the problem, its consequence, and the guess on which they depend.</summary>
    public static string Describe(Finding finding)
    {
        string?[] sentences =
        [
            finding.Statement,
            DescribeAffectedRoutes(finding),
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
            var condition when finding.Statement.StartsWith(condition, StringComparison.Ordinal) =>
                "This assumes that nothing outside the scanned files changes that.",
            var condition => $"This assumes that {condition}.",
        };

    /// <summary>Names one of the routes or jobs that fail, because a count alone does not say what users lose.</summary>
    private static string? DescribeAffectedRoutes(Finding finding)
    {
        if (finding.CallPath is { } path)
        {
            return $"This affects {DescribeEntries(path)}.";
        }

        var names = finding.Services.Where(s => s.Backends is null).SelectMany(s => s.Routes.Concat(s.Jobs));
        var isPartialOutage =
            finding is { IsCertainSingleFailure: true } && finding.Services.All(s => !s.IsWhole || s.ServiceId == finding.NodeId);
        return
            isPartialOutage
            && names.Where(name => !name.Contains(Redaction.Mask, StringComparison.Ordinal)).Take(2).ToArray() is [_, ..] examples
            ? $"This includes {Phrases.FormatAll(examples)}."
            : null;
    }

    private static string DescribeEntries(FailingCallPath path) =>
        path switch
        {
            _ when path.Entry.Contains(Redaction.Mask, StringComparison.Ordinal) => Phrases.FormatCount(
                path.EntryCount,
                "route",
                "routes"
            ),
            { EntryCount: 1 } => path.Entry,
            _ => $"{path.Entry} and {Phrases.FormatCount(path.EntryCount - 1, "other route or job", "other routes or jobs")}",
        };
}
