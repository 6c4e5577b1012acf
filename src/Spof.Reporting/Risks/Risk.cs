namespace Spof.Reporting;

/// <summary>Represents one block of a report: the failure of a server with its clients, or findings with the same cause.</summary>
/// <param name="Findings">The findings that the text describes.</param>
/// <param name="Text">The problem and its consequence, in complete sentences.</param>
/// <param name="Lines">The lines that show the cause.</param>
/// <param name="Fixes">The fixes, as sentences that start with "Fix".</param>
internal sealed record Risk(List<Finding> Findings, string Text, List<Evidence> Lines, List<string> Fixes)
{
    /// <summary>The further findings of the block.</summary>
    public List<Finding> Others { get; init; } = [];

    /// <summary>The descriptions of the first <see cref="Others"/>.</summary>
    public List<Risk> Parts { get; init; } = [];

    /// <summary>The sentence that names the further findings for which the block has no room; null if there are none.</summary>
    public string? Omitted { get; init; }

    public string RuleId => Findings[0].RuleId;

    public FindingLevel Level => Findings.Max(finding => finding.Level);

    public bool IsInBaseline => Findings[0].IsInBaseline;

    public string Symbol =>
        this switch
        {
            { IsInBaseline: true } => "=",
            { Level: FindingLevel.Error } => "✖",
            _ => "!",
        };

    /// <summary>Returns one sentence that names the <see cref="Others"/> by their rules; null if there are none.</summary>
    public string? DescribeOthers()
    {
        var clauses = Others
            .GroupBy(finding => finding.RuleId)
            .OrderBy(same => same.Key != RuleId)
            .Select(same =>
            {
                var names = same.Select(RiskDescriber.GetName).Distinct().ToList();
                var list = Phrases.FormatList(names, maxShown: 2);
                if (same.Key != RuleId)
                {
                    return $"{RuleBook.Find(same.Key)?.Title} ({list}, {same.Key})";
                }

                return names.Contains(RiskDescriber.GetName(Findings[0]))
                    ? Phrases.FormatCount(same.Count(), "more place", "more places")
                    : list;
            });
        return Others.Count == 0 ? null : $"Also: {string.Join("; ", clauses)}.";
    }
}
