using Spof.Analysis.CutSets;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports placement rules that leave no room for instances (SPOF7015).</summary>
internal sealed class UnschedulableInstancesRule(TargetAnalysis analysis)
    : DeploymentDefectRule(RuleIds.UnschedulableInstances, analysis)
{
    protected override FindingEffect? GetEffect(DefectKind kind, EntryPoint[] dependents) =>
        kind switch
        {
            DefectKind.NoRoom or DefectKind.BlockedRollout or DefectKind.NoReplacement => FindingEffect.ReducedAvailability,
            _ => null,
        };
}
