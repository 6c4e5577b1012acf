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
    /// <summary>The highest tier number that counts as critical. Tier 0 is the most critical.</summary>
    private const int MaxCriticalTier = 1;

    private readonly DeploymentTarget _target = analysis.Index.Target;
    private readonly OutageFinder _outages = new(analysis);

    public IEnumerable<Finding> FindAll()
    {
        for (var c = 0; c < analysis.Index.Components.Length; c++)
        {
            var component = analysis.Index.Components[c];
            if (component.Tier is not { } declared || declared.Tier == 0)
            {
                continue;
            }

            var (modes, entryPoints) = _outages.FindDownEntryPoints([c], OutageCertainty.Certain, Modes.Serving);
            EntryPoint[] moreCritical =
            [
                .. entryPoints
                    .Select(e => _target.EntryPoints[e])
                    .Where(e => e.Tier <= MaxCriticalTier && e.Tier < declared.Tier),
            ];
            if (moreCritical.Length > 0)
            {
                yield return CreateFinding(component, declared, modes, moreCritical);
            }
        }
    }

    private Finding CreateFinding(
        Component component,
        StatedTier declared,
        ImmutableArray<OperationMode> modes,
        EntryPoint[] entryPoints
    ) =>
        new FindingDraft
        {
            RuleId = "SPOF7040",
            Level = SeverityDecision.CreateWarning("it affects an entry point of tier 0 or 1"),
            Message =
                $"'{component.Name}' has tier {declared.Tier}, but '{entryPoints[0].Name}' (tier {entryPoints[0].Tier}) requires it. It may be unavailable for longer than that tier allows.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = modes,
            EntryPoints = entryPoints,
            Chain =
            [
                .. entryPoints[0].Evidence.Take(1),
                new Evidence(EvidenceLayer.Config, declared.At, $"tier: {declared.Tier.ToString(CultureInfo.InvariantCulture)}"),
                .. component.Evidence.Take(1),
            ],
            Confidence = Confidence.High,
            Fix = Fixes.AddFallbackOrRaiseTier.ToString(),
        }.ToFinding(analysis);
}
