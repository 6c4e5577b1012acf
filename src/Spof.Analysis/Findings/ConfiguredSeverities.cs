namespace Spof.Analysis.Findings;

/// <summary>Overrides computed severities with those configured in spof.yml. The most specific rule pattern applies.</summary>
internal static class ConfiguredSeverities
{
    public static Assessment Apply(Assessment assessment, SpofSettings settings) =>
        settings.Rules.IsEmpty
            ? assessment
            : assessment with
            {
                Findings = [.. assessment.Findings.Select(f => Apply(f, settings.Rules))],
            };

    public static Finding Apply(Finding finding, ImmutableArray<RuleSetting> rules) =>
        rules.Where(r => r.AppliesTo(finding.RuleId)).MaxBy(r => r.Pattern.TrimEnd('*').Length) is { } rule
            ? finding with
            {
                Level = rule.Level,
                LevelReason = $"set for {rule.Pattern} under 'rules' in spof.yml",
            }
            : finding;
}
