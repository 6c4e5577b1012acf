namespace Spof.Analysis.Findings;

/// <summary>Levels that the user sets for rules win over computed ones; the most specific pattern wins.</summary>
internal static class StatedLevels
{
    public static Assessment Apply(Assessment assessment, SpofSettings settings) =>
        settings.Rules.IsEmpty
            ? assessment
            : assessment with
            {
                Findings = [.. assessment.Findings.Select(f => Apply(f, settings.Rules))],
            };

    public static Finding Apply(Finding finding, ImmutableArray<RuleSetting> rules) =>
        rules.Where(r => r.Covers(finding.RuleId)).MaxBy(r => r.Pattern.TrimEnd('*').Length) is { } rule
            ? finding with
            {
                Level = rule.Level,
                LevelReason = $"set for {rule.Pattern} under 'rules' in spof.yml",
            }
            : finding;
}
