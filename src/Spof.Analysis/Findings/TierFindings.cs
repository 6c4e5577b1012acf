using System.Globalization;
using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// SPOF7040: a critical entry point cannot do without a component that the user declares less critical. Whoever runs that may take it away for hours; more
/// instances of it change nothing. Only where both tiers are known: without a declared one there is nothing to say.
/// </summary>
internal sealed class TierFindings(TargetAnalysis analysis)
{
    /// <summary>Entry points of higher tiers may wait.</summary>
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
            Level = JudgedLevel.Warning("it concerns an entry point of tier 0 or 1"),
            Message =
                string.Create(CultureInfo.InvariantCulture, $"'{component.Name}' is declared as tier {stated.Tier}, and ")
                + Messages.Names([
                    .. entryPoints.Select(e => string.Create(CultureInfo.InvariantCulture, $"{e.Name} (tier {e.Tier})")),
                ])
                + $" {(entryPoints.Length == 1 ? "stops" : "stop")} without it: it may be away for longer than a critical entry point can bear.",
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
            Fix = Fixes.LowerTier,
        }.In(analysis);
}
