using Spof.Analysis.Acceptances;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>
/// Applies stored entries that identify state by its component, mostly as SPOF7060, to the finding of each store in that
/// component.
/// </summary>
internal static class ComponentStateMigration
{
    /// <summary>Returns the baseline with as many of a component's stores as it has counted.</summary>
    public static Baseline Migrate(Baseline baseline, Assessment now)
    {
        var entries = baseline.Findings.Where(f => f.RuleId == RuleIds.StateBlocksScaleOut || f.StateCount is not null).ToList();
        if (entries.Count == 0 || now.Findings.Any(finding => finding.RuleId == RuleIds.StateBlocksScaleOut))
        {
            return baseline;
        }

        var current = BaselineBuilder.GetFindings(now).ToLookup(finding => finding.Fingerprint);
        var stores =
            from entry in entries
            from store in FindStores(now, (_, component) => component.Id == entry.NodeId || component.Name == entry.NodeName)
                .OrderByDescending(finding => (finding.Level, finding.PrimaryEvidence?.At.Path == entry.Path))
                .Take(entry.StateCount ?? int.MaxValue)
            select current[store.Fingerprint].First();
        var others = baseline.Findings.Where(finding => finding.RuleId != RuleIds.StateBlocksScaleOut);
        return baseline with { Findings = [.. stores.UnionBy(others, finding => finding.Fingerprint)] };
    }

    /// <summary>Returns an acceptance for each store that an acceptance of SPOF7060 covers, and any other entry unchanged.</summary>
    public static IEnumerable<RiskEntry> Migrate(RiskEntry entry, Assessment now)
    {
        var mayBeAboutState =
            entry.Rule is null || entry.Rule.Equals(RuleIds.StateBlocksScaleOut, StringComparison.OrdinalIgnoreCase);
        return (mayBeAboutState ? FindStores(now, IsCovered) : [])
            .Select(store => entry with { Rule = store.RuleId, Node = null, FingerprintPrefix = store.Fingerprint })
            .DefaultIfEmpty(entry);

        bool IsCovered(DeploymentTarget target, Component component) =>
            Fingerprints
                .Compute(RuleIds.StateBlocksScaleOut, component.Id, $"{target.Id}/state")
                .StartsWith(entry.FingerprintPrefix ?? "", StringComparison.OrdinalIgnoreCase)
            && (
                entry.Node is null
                || NodeNameResolver.FindMatchingIds([.. NamedNode.GetAllInTarget(target)], entry.Node).Contains(component.Id)
            );
    }

    private static IEnumerable<Finding> FindStores(Assessment now, Func<DeploymentTarget, Component, bool> isSelected)
    {
        var stores = now.AnalyzedFindings.Where(finding => finding.RuleId == RuleIds.CriticalState).ToList();
        var state = new ComponentProjects(now.System.Projects);
        var projectIds =
            from target in stores.Count == 0 ? [] : now.System.AnalyzedTargets
            from component in target.Components
            where !component.Projects.IsEmpty && isSelected(target, component)
            from project in state.GetProjects(component)
            select project.Id;
        return stores.Join(projectIds.Distinct(), store => store.Properties.ProjectId, id => id, (store, _) => store);
    }
}
