namespace Spof.Reporting;

/// <summary>Groups the open errors and warnings by their cause.</summary>
internal sealed class RiskList
{
    /// <summary>The number of risks that the first screen and the comment describe.</summary>
    public const int MaxShown = 10;

    public RiskList(Assessment assessment)
    {
        var describer = new RiskDescriber(assessment);
        var findings = assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning).OrderBy(f => f.IsInBaseline);
        List<List<Finding>>[] groupings =
        [
            GroupBy(findings, keepsVariant: _ => true),
            GroupBy(findings, keepsVariant: finding => !finding.IsAboutFailure),
            GroupBy(findings, keepsVariant: _ => false),
        ];
        var groups = Array.Find(groupings, grouping => grouping.Count <= MaxShown) ?? groupings[^1];
        All = groups.ConvertAll(describer.Describe);
    }

    /// <summary>
    /// The risks in the order of the ranking. Those that a baseline contains come last. If there would be more than
    /// <see cref="MaxShown"/>, the failures of stores share one, and then each kind of cause has only one.
    /// </summary>
    public List<Risk> All { get; }

    /// <summary>Returns up to <see cref="MaxShown"/> risks in their order. New risks and errors are the last to be cut.</summary>
    public List<Risk> SelectShown() =>
        [.. All.Intersect(All.OrderByDescending(risk => (!risk.IsInBaseline, risk.Level)).Take(MaxShown))];

    /// <summary>Returns a sentence that names the risks that are not shown, without a period; null if there are none.</summary>
    public string? DescribeOmitted(List<Risk> shown)
    {
        var omitted = All.Except(shown).ToList();
        var titles = omitted.Select(risk =>
            $"{RuleBook.Find(risk.RuleId)?.Title ?? risk.RuleId} ({Phrases.FormatList(risk.Names, maxShown: 2)})"
        );
        return omitted.Count == 0
            ? null
            : $"{Phrases.FormatCount(omitted.Count, "more risk", "more risks")}: {string.Join("; ", titles)}";
    }

    private static List<List<Finding>> GroupBy(IEnumerable<Finding> findings, Func<Finding, bool> keepsVariant) =>
        [
            .. from finding in findings
            let cause = FindingCause.FromFinding(finding)
            group finding by (keepsVariant(finding) ? cause : cause with { Variant = null }, finding.IsInBaseline) into same
            select same.ToList(),
        ];
}
