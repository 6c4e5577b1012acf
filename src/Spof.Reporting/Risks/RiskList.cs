namespace Spof.Reporting;

/// <summary>Groups the open errors and warnings by their server and their cause.</summary>
internal sealed class RiskList
{
    /// <summary>The number of risks that the first screen and the comment describe.</summary>
    public const int MaxShown = 6;

    public RiskList(Assessment assessment, DependencyTable table)
    {
        var describer = new RiskDescriber(assessment, table);
        var open = assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning).ToList();
        var parts = FindParts(assessment, open);
        var findings = open.Except(parts.SelectMany(same => same)).OrderBy(f => (f.IsInBaseline, -(int)f.Level)).ToList();
        Func<Finding, (bool KeepsVariant, bool IsAlone)>[] groupings =
        [
            finding => (true, parts.Contains(finding.Fingerprint)),
            finding => (true, false),
            finding => (!finding.IsAboutFailure, false),
            finding => (false, false),
        ];
        var candidates = groupings.Select(grouping => GroupBy(findings, grouping));
        var groups = candidates.FirstOrDefault(grouping => grouping.Count <= MaxShown) ?? candidates.Last();
        All = groups.ConvertAll(group => describer.Describe(group, group.SelectMany(finding => parts[finding.Fingerprint])));
    }

    /// <summary>
    /// The risks: errors, then warnings, then those that a baseline contains. If there would be more than <see cref="MaxShown"/>,
    /// servers with the same cause share one, then all stores do, and then each kind of cause has only one.
    /// </summary>
    public List<Risk> All { get; }

    /// <summary>Returns the first <see cref="MaxShown"/> risks.</summary>
    public List<Risk> SelectShown() => [.. All.Take(MaxShown)];

    /// <summary>Returns a sentence that names the risks that are not shown, without a period; null if there are none.</summary>
    public string? DescribeOmitted(List<Risk> shown)
    {
        var omitted = All.Except(shown).ToList();
        var titles = omitted.Select(risk => $"{RiskDescriber.GetName(risk.Findings[0])} ({risk.RuleId})");
        return omitted.Count == 0
            ? null
            : $"{Phrases.FormatCount(omitted.Count, "more risk", "more risks")}: {string.Join(", ", titles)}";
    }

    /// <summary>Returns the clients of each server, and the parts of each finding, by the fingerprint of that finding.</summary>
    /// <remarks>A crash leads its block, because it does not depend on the server whose failure it is part of.</remarks>
    private static ILookup<string, Finding> FindParts(Assessment assessment, List<Finding> open)
    {
        var findings = open.ToLookup(finding => finding.Fingerprint);
        var clients =
            from row in assessment.FailureModes.Rows
            from server in findings[row.Failure ?? ""]
            from client in row.Weaknesses.SelectMany(fingerprint => findings[fingerprint])
            where client.Rule.Subject == RuleSubject.Client
            select (Whole: server, Part: client);
        var parts =
            from part in open
            from whole in (part.PartOf ?? []).SelectMany(fingerprint => findings[fingerprint])
            select part.Rule.Subject == RuleSubject.Outcome ? (Whole: part, Part: whole) : (Whole: whole, Part: part);
        var pairs = parts
            .Concat(clients)
            .Where(pair => pair.Part.IsInBaseline == pair.Whole.IsInBaseline && pair.Part.Level <= pair.Whole.Level)
            .DistinctBy(pair => pair.Part)
            .ToList();
        var nested = pairs.Select(pair => pair.Part).ToHashSet();
        return pairs.Where(pair => !nested.Contains(pair.Whole)).ToLookup(pair => pair.Whole.Fingerprint, pair => pair.Part);
    }

    private static List<List<Finding>> GroupBy(
        List<Finding> findings,
        Func<Finding, (bool KeepsVariant, bool IsAlone)> grouping
    ) =>
        [
            .. from finding in findings
            let cause = FindingCause.FromFinding(finding)
            let how = grouping(finding)
            group finding by (
                how.KeepsVariant ? cause : cause with { Variant = null },
                finding.IsInBaseline,
                how.IsAlone ? finding.Fingerprint : null
            ) into same
            select same.ToList(),
        ];
}
