using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports PodDisruptionBudgets that allow no eviction and therefore block node drains (SPOF7008).</summary>
internal sealed class BlockedDrainRule(TargetAnalysis analysis) : ISystemRule
{
    public IEnumerable<SystemViolation> FindAll() =>
        from component in analysis.Index.Components
        where component is { DrainBlockedBy: not null, CanFail: true }
        select CreateViolation(component, component.DrainBlockedBy!);

    private SystemViolation CreateViolation(Component component, Evidence budget) =>
        new SystemViolation(analysis)
        {
            RuleId = RuleIds.BlockedDrain,
            EquivalentChecks = ["kube-linter:pdb-max-unavailable", "kube-linter:pdb-min-available"],
            Severity = new(FindingEffect.Weakness),
            Problem =
                $"The PodDisruptionBudget of '{component.Name}' ({budget.Text}) allows no eviction. Node drains and cluster upgrades hang.",
            NodeId = component.Id,
            NodeName = component.Name,
            AreEntryPointsDown = false,
            Chain = [component.Evidence[0], budget],
            Witness = [component.Id],
            Basis = PremiseBasis.Read,
            Fix = component.Instances.Max == 1 ? Fixes.ScaleOutAndAllowOneEviction : Fixes.AllowOneEviction,
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "drain"),
        };
}
