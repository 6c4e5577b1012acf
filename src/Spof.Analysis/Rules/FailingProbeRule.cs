using Spof.Analysis.CutSets;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports probes that a program cannot pass (SPOF7016).</summary>
internal sealed class FailingProbeRule(TargetAnalysis analysis) : DeploymentDefectRule(RuleIds.FailingProbe, analysis)
{
    protected override FindingEffect? GetEffect(DefectKind kind, EntryPoint[] dependents) =>
        kind switch
        {
            DefectKind.FailingProbe => FindingEffect.Malfunction,
            DefectKind.InterruptedStartup => FindingEffect.ReducedAvailability,
            _ => null,
        };
}
