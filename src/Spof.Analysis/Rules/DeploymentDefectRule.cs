using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports settings that keep instances from serving although nothing has failed: in scaling (SPOF7014), in scheduling
/// (SPOF7015) and in probes (SPOF7016).
/// </summary>
/// <param name="analysis">The analyzed target.</param>
/// <param name="singleFailureFindings">The single-failure findings of the target.</param>
internal sealed class DeploymentDefectRule(TargetAnalysis analysis, IEnumerable<Finding> singleFailureFindings) : ISystemRule
{
    private readonly OutageFinder _outages = new(analysis);

    public IEnumerable<Finding> FindAll() =>
        from component in analysis.Index.Components
        where component is { Defects: not null, CanFail: true, PartOf: null }
        let dependents = FindDependentEntryPoints(component)
        from defect in component.Defects!.Value.DistinctBy(defect => defect.Kind)
        where defect.Kind != DefectKind.NoWakeUpForRequests || dependents.Any(e => e.Kind <= EntryPointKind.PublishedPort)
        select CreateFinding(component, defect, dependents);

    private static string GetRuleId(DefectKind kind) =>
        kind switch
        {
            DefectKind.FailingProbe or DefectKind.InterruptedStartup => RuleIds.FailingProbe,
            DefectKind.NoRoom or DefectKind.BlockedRollout or DefectKind.NoReplacement => RuleIds.UnschedulableInstances,
            _ => RuleIds.HarmfulScaling,
        };

    private EntryPoint[] FindDependentEntryPoints(Component component) =>
        [
            .. _outages
                .FindDownEntryPoints([analysis.Index.IndexOf(component.Id)], OutageCertainty.Certain, Modes.Serving)
                .EntryPoints.Select(e => analysis.Index.Target.EntryPoints[e]),
        ];

    private SeverityFacts GetSeverityFacts(Component component, DeploymentDefect defect)
    {
        var stopsWork = defect.Kind is DefectKind.NoWakeUp or DefectKind.NoWakeUpForBackgroundWork or DefectKind.FailingProbe;
        var effect = stopsWork ? FindingEffect.Malfunction : FindingEffect.ReducedAvailability;
        var isDuplicate = defect.Kind == DefectKind.CountReset && IsReportedAsSingleInstance(component);
        return new(effect)
        {
            Uncertainty = defect.Uncertainty,
            Mitigation = isDuplicate ? "another finding reports the outage" : defect.Mitigation,
        };
    }

    private bool IsReportedAsSingleInstance(Component component) =>
        singleFailureFindings.Any(f =>
            f is { Class: FailureClass.Instance, Level: > FindingLevel.Note } && f.NodeId == component.Id
        );

    private Finding CreateFinding(Component component, DeploymentDefect defect, EntryPoint[] dependents) =>
        new FindingDraft
        {
            RuleId = GetRuleId(defect.Kind),
            Severity = GetSeverityFacts(component, defect),
            Message = defect.Problem,
            NodeId = component.Id,
            NodeName = component.Name,
            EntryPoints = dependents,
            AreEntryPointsDown = false,
            Chain = [.. defect.Evidence.Distinct()],
            Witness = [component.Id],
            Confidence = ConfidenceCalculator.GetChainConfidence(defect.Evidence),
            Fix = defect.Fix.ToString(),
            Discriminator = defect.Kind.ToString(),
        }.ToFinding(analysis);
}
