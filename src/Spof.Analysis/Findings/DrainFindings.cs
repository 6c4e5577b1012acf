using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Reports PodDisruptionBudgets that allow no eviction and therefore block node drains (SPOF7008).</summary>
internal sealed class DrainFindings(TargetAnalysis analysis)
{
    public IEnumerable<Finding> All() =>
        from component in analysis.Index.Components
        where component is { DrainBlockedBy: not null, CanFail: true }
        select FromBlockingBudget(component, component.DrainBlockedBy!);

    private Finding FromBlockingBudget(Component component, Evidence budget) =>
        new FindingDraft
        {
            RuleId = "SPOF7008",
            Level = JudgedLevel.Note("a blocked drain causes no outage by itself"),
            Message =
                $"The PodDisruptionBudget of '{component.Name}' ({budget.Text}) allows no eviction. Node drains and cluster upgrades hang.",
            NodeId = component.Id,
            NodeName = component.Name,
            Stops = false,
            Chain = [component.Evidence[0], budget],
            Witness = [component.Id],
            Confidence = Confidence.VeryHigh,
            Fix = (component.Instances.Max == 1 ? Fixes.BudgetOfOne : Fixes.Budget).ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "drain"),
        }.In(analysis);
}
