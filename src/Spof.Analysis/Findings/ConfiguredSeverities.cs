namespace Spof.Analysis.Findings;

/// <summary>Overrides computed severities with those configured in spof.yml. The most specific rule pattern applies.</summary>
internal static class ConfiguredSeverities
{
    public static Assessment Apply(Assessment assessment, SpofSettings settings)
    {
        if (settings.Rules.IsEmpty)
        {
            return assessment;
        }

        return assessment with
        {
            Findings = [.. assessment.Findings.Select(f => Apply(f, settings.Rules))],
        };
    }

    public static Finding Apply(Finding finding, ImmutableArray<RuleSetting> rules)
    {
        var mostSpecificRule = rules.Where(r => r.AppliesTo(finding.RuleId)).MaxBy(r => r.Pattern.TrimEnd('*').Length);
        if (mostSpecificRule is not { } rule)
        {
            return finding;
        }

        return finding with
        {
            Level = rule.Level,
            LevelReason = $"set for {rule.Pattern} under 'rules' in spof.yml",
        };
    }
}
