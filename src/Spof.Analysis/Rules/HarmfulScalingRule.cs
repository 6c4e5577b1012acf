using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports scaling that removes instances that are needed (SPOF7014).</summary>
internal sealed class HarmfulScalingRule(TargetAnalysis analysis, IEnumerable<SystemViolation> singleFailures)
    : DeploymentDefectRule(RuleIds.HarmfulScaling, analysis)
{
    protected override FindingEffect? GetEffect(DefectKind kind, EntryPoint[] dependents) =>
        kind switch
        {
            DefectKind.NoWakeUp or DefectKind.NoWakeUpForBackgroundWork => FindingEffect.Malfunction,
            DefectKind.NoWakeUpForRequests when dependents.Any(e => e.Kind <= EntryPointKind.PublishedPort) =>
                FindingEffect.ReducedAvailability,
            DefectKind.CountReset => FindingEffect.ReducedAvailability,
            _ => null,
        };

    protected override string? FindMitigation(Component component, DeploymentDefect defect) =>
        defect.Kind == DefectKind.CountReset && IsReportedAsSingleInstance(component)
            ? "another finding reports the outage"
            : defect.Mitigation;

    private bool IsReportedAsSingleInstance(Component component) =>
        singleFailures.Any(f =>
            f.Class == FailureClass.Instance && f.NodeId == component.Id && SeverityPolicy.Rate(f).Level > FindingLevel.Note
        );
}
