using System.Globalization;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports critical entry points that require a component with a less critical declared tier (SPOF7040). The operator of such a
/// component may take it offline for hours, so more instances do not help. Components without a declared tier are skipped.
/// </summary>
internal sealed class TierFindings(TargetAnalysis analysis)
{
    /// <summary>The highest tier number that counts as critical.</summary>
    private const int LeastCritical = 1;

    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly AffectedEntryPoints _affected = new(analysis);

    public IEnumerable<Finding> All()
    {
        for (var c = 0; c < analysis.Index.Components.Length; c++)
        {
            var component = analysis.Index.Components[c];
            if (component.Tier is not { } stated || stated.Tier == 0)
            {
                continue;
            }

            var (modes, entryPoints) = _affected.WhereDown([c], Verdict.Certain, Modes.Serving);
            EntryPoint[] higher =
            [
                .. entryPoints.Select(e => _target.EntryPoints[e]).Where(e => e.Tier <= LeastCritical && e.Tier < stated.Tier),
            ];
            if (higher.Length > 0)
            {
                yield return FromStatedTier(component, stated, modes, higher);
            }
        }
    }

    private Finding FromStatedTier(
        Component component,
        StatedTier stated,
        ImmutableArray<Mode> modes,
        EntryPoint[] entryPoints
    ) =>
        new FindingDraft
        {
            RuleId = "SPOF7040",
            Level = JudgedLevel.Warning("it affects an entry point of tier 0 or 1"),
            Message =
                $"'{component.Name}' has tier {stated.Tier}, but '{entryPoints[0].Name}' (tier {entryPoints[0].Tier}) requires it. It may be unavailable for longer than that tier allows.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = entryPoints,
            Chain =
            [
                .. entryPoints[0].Evidence.Take(1),
                new Evidence(EvidenceLayer.Config, stated.At, $"tier: {stated.Tier.ToString(CultureInfo.InvariantCulture)}"),
                .. component.Evidence.Take(1),
            ],
            Confidence = Confidence.High,
            Fix = Fixes.LowerTier.ToString(),
        }.In(analysis);
}
