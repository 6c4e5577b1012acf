using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Reports PodDisruptionBudgets that allow no eviction and therefore block node drains (SPOF7008).</summary>
internal sealed class DrainFindings(TargetAnalysis analysis)
{
    public IEnumerable<Finding> FindAll() =>
        from component in analysis.Index.Components
        where component is { DrainBlockedBy: not null, CanFail: true }
        select CreateFinding(component, component.DrainBlockedBy!);

    private Finding CreateFinding(Component component, Evidence budget) =>
        new FindingDraft
        {
            RuleId = "SPOF7008",
            Level = SeverityDecision.CreateNote("a blocked drain causes no outage by itself"),
            Message =
                $"The PodDisruptionBudget of '{component.Name}' ({budget.Text}) allows no eviction. Node drains and cluster upgrades hang.",
            NodeId = component.Id,
            NodeName = component.Name,
            AreEntryPointsDown = false,
            Chain = [component.Evidence[0], budget],
            Witness = [component.Id],
            Confidence = Confidence.VeryHigh,
            Fix = (component.Instances.Max == 1 ? Fixes.ScaleOutAndAllowOneEviction : Fixes.AllowOneEviction).ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "drain"),
        }.ToFinding(analysis);
}
