using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports settings that keep instances from serving although nothing has failed: in scaling (SPOF7014), in scheduling
/// (SPOF7015) and in probes (SPOF7016).
/// </summary>
/// <param name="analysis">The analyzed target.</param>
/// <param name="singleFailureFindings">The single-failure findings of the target.</param>
internal sealed class DefectFindings(TargetAnalysis analysis, IReadOnlyList<Finding> singleFailureFindings)
{
    public const string ProbeRuleId = "SPOF7016";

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
            DefectKind.FailingProbe or DefectKind.InterruptedStartup => ProbeRuleId,
            DefectKind.NoRoom or DefectKind.BlockedRollout or DefectKind.NoReplacement => "SPOF7015",
            _ => "SPOF7014",
        };

    private EntryPoint[] FindDependentEntryPoints(Component component) =>
        [
            .. _outages
                .FindDownEntryPoints([analysis.Index.IndexOf(component.Id)], OutageCertainty.Certain, Modes.Serving)
                .EntryPoints.Select(e => analysis.Index.Target.EntryPoints[e]),
        ];

    private SeverityDecision ChooseSeverity(Component component, DeploymentDefect defect, EntryPoint[] dependents)
    {
        if (defect.MinorReason is { } reason)
        {
            return SeverityDecision.CreateNote(reason);
        }

        if (defect.StopsAllInstances() || defect.Kind == DefectKind.NoWakeUpForBackgroundWork)
        {
            return SeverityDecision.CreateWarning("the work stops although nothing has failed");
        }

        if (defect.Kind == DefectKind.CountReset && IsReportedAsSingleInstance(component))
        {
            return SeverityDecision.CreateNote("another finding reports the outage");
        }

        return dependents.Any(e => e.Tier <= FailureSeverities.MaxCriticalTier)
            ? SeverityDecision.CreateWarning("an entry point of tier 0 or 1 requires it")
            : SeverityDecision.CreateNote("no entry point of tier 0 or 1 is known to require it");
    }

    private bool IsReportedAsSingleInstance(Component component) =>
        singleFailureFindings.Any(f =>
            f is { Class: FailureClass.Instance, Level: > FindingLevel.Note } && f.NodeId == component.Id
        );

    private Finding CreateFinding(Component component, DeploymentDefect defect, EntryPoint[] dependents) =>
        new FindingDraft
        {
            RuleId = GetRuleId(defect.Kind),
            Level = ChooseSeverity(component, defect, dependents),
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
