using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Rules;

/// <summary>The base class of the rules for settings that keep instances from serving although nothing has failed.</summary>
internal abstract class DeploymentDefectRule(string ruleId, TargetAnalysis analysis) : ISystemRule
{
    private readonly OutageFinder _outages = new(analysis);

    public IEnumerable<SystemViolation> FindAll() =>
        from component in analysis.Index.Components
        where component is { Defects: not null, CanFail: true, PartOf: null }
        let dependents = FindDependentEntryPoints(component)
        from defect in component.Defects!.Value.DistinctBy(defect => defect.Kind)
        let effect = GetEffect(defect.Kind, dependents)
        where effect is not null
        select CreateViolation(component, defect, effect.Value, dependents);

    /// <summary>Returns the effect of a kind of defect; null if this rule does not report it.</summary>
    /// <param name="kind">The kind of defect.</param>
    /// <param name="dependents">The entry points that require the component.</param>
    protected abstract FindingEffect? GetEffect(DefectKind kind, EntryPoint[] dependents);

    protected virtual string? FindMitigation(Component component, DeploymentDefect defect) => defect.Mitigation;

    private EntryPoint[] FindDependentEntryPoints(Component component) =>
        [
            .. _outages
                .FindDownEntryPoints([analysis.Index.IndexOf(component.Id)], OutageCertainty.Certain, Modes.Serving)
                .EntryPoints.Select(e => analysis.Index.Target.EntryPoints[e]),
        ];

    private SystemViolation CreateViolation(
        Component component,
        DeploymentDefect defect,
        FindingEffect effect,
        EntryPoint[] dependents
    ) =>
        new SystemViolation(analysis)
        {
            RuleId = ruleId,
            Rule = new() { IsHarmful = effect == FindingEffect.Malfunction },
            Severity = new(effect) { Mitigation = FindMitigation(component, defect) },
            Problem = defect.Problem,
            NodeId = component.Id,
            NodeName = component.Name,
            EntryPoints = dependents,
            AreEntryPointsDown = false,
            Chain = [.. defect.Evidence.Distinct()],
            Witness = [component.Id],
            Basis = defect.Evidence.GetBasis(),
            Premise = defect.Premise,
            Fix = defect.Fix,
            Discriminator = defect.Kind.ToString(),
        };
}
