namespace Spof.Analysis.Changes;

/// <summary>Separates the settings that decide what fails the gate from those that state facts about the system.</summary>
public static class GatePolicy
{
    /// <summary>Returns the facts of the current settings, with the severities, exclusions and gate of the earlier ones.</summary>
    public static SpofSettings Keep(SpofSettings before, SpofSettings current) =>
        current with
        {
            Rules = before.Rules,
            Targets = before.Targets,
            IncludePatterns = before.IncludePatterns,
            ExcludePatterns = before.ExcludePatterns,
            Nodes = [.. current.Nodes.Where(node => !node.IsIgnored), .. before.Nodes.Where(node => node.IsIgnored)],
            FailOnSeverity = before.FailOnSeverity,
            MinimumCoverage = before.MinimumCoverage,
            IsAvailabilityGateEnabled = before.IsAvailabilityGateEnabled,
        };

    /// <summary>Describes each of those settings that a change may relax, such as "gate.failOn from error to none".</summary>
    public static IEnumerable<string> DescribeRelaxations(SpofSettings before, SpofSettings current)
    {
        var earlierSeverity = before.FailOnSeverity ?? FindingLevel.Error;
        var severity = current.FailOnSeverity ?? FindingLevel.Error;
        if (earlierSeverity != FindingLevel.None && (severity == FindingLevel.None || severity > earlierSeverity))
        {
            yield return $"gate.failOn from {QualityGate.FormatSeverity(earlierSeverity)} to {QualityGate.FormatSeverity(severity)}";
        }

        if (current.MinimumCoverage < before.MinimumCoverage)
        {
            yield return $"gate.coverage from {before.MinimumCoverage:0.#} to {current.MinimumCoverage:0.#}";
        }

        if (before.IsAvailabilityGateEnabled && !current.IsAvailabilityGateEnabled)
        {
            yield return "gate.budget is turned off";
        }

        foreach (var entry in ListLimitingEntries(current).Except(ListLimitingEntries(before)))
        {
            yield return SafeText.MakeSafe(entry);
        }
    }

    private static IEnumerable<string> ListLimitingEntries(SpofSettings settings) =>
        [
            .. settings
                .Rules.Where(rule => rule.Level < FindingLevel.Error)
                .Select(rule => $"{rule.Pattern} is set to {QualityGate.FormatSeverity(rule.Level)}"),
            .. settings.Targets.Select(target => $"production is '{target.Name}'"),
            .. settings.IncludePatterns.Select(pattern => $"the manifests are limited to '{pattern}'"),
            .. settings.ExcludePatterns.Select(pattern => $"'{pattern}' is excluded"),
            .. settings.Nodes.Where(node => node.IsIgnored).Select(node => $"'{node.NodePattern}' is ignored"),
        ];
}
