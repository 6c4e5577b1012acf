using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Everything worth saying about an analysed system, ranked.</summary>
internal static class SystemFindings
{
    public static ImmutableArray<Finding> FindInSystem(SystemModel system, IEnumerable<TargetAnalysis> targets)
    {
        var state = new ProcessState(system.Projects);
        var found = new List<Finding>();
        foreach (var target in targets)
        {
            var evidence = new EvidenceChain(target.Index);
            var losses = new LossFindings(target, evidence, state).All().ToList();
            found.AddRange(new ResourceFindings(target, losses).All());
            found.AddRange(StateFindings.JoinWithLoss([.. losses, .. new StateFindings(target, state).All()]));
            found.AddRange(new PairFindings(target, evidence).All());
            found.AddRange(new UpdateFindings(target).All());
            found.AddRange(new DrainFindings(target).All());
            found.AddRange(new WeaknessFindings(target).All());
            found.AddRange(new ColdStartFindings(target).All());
            found.AddRange(new CapacityFindings(target, evidence).All());
            found.AddRange(new AvailabilityFindings(target).All());
            found.AddRange(new TierFindings(target).All());
            found.AddRange(new CallFindings(target).All());
        }

        return
        [
            .. CodeRuleFindings
                .Join(system, found.ConvertAll(f => OfStandIn(f, system)))
                .Select(WithValueHops)
                .OrderByDescending(f => f.Rank)
                .ThenBy(f => f.RuleId, StringComparer.Ordinal)
                .ThenBy(f => f.NodeId, StringComparer.Ordinal)
                .ThenBy(f => f.TargetId, StringComparer.Ordinal)
                .ThenBy(f => f.Fingerprint, StringComparer.Ordinal),
        ];
    }

    /// <summary>Nobody runs two of anything on a developer's machine; a third party is the same in production.</summary>
    private static Finding OfStandIn(Finding finding, SystemModel system) =>
        finding is { Level: > FindingLevel.Note, Class: not FailureClass.ThirdParty }
        && WhyNotProduction(system.Targets.FirstOrDefault(t => t.Id == finding.TargetId)) is { } reason
            ? finding with
            {
                Level = FindingLevel.Note,
                LevelReason = "it is so in development; " + reason,
            }
            : finding;

    private static string? WhyNotProduction(DeploymentTarget? target) =>
        target switch
        {
            { StandsInFor: { } format } => $"{format}, which deploys to production, is not read",
            { IsUnpublished: true } => "nothing shows that the app host is published",
            _ => null,
        };

    /// <summary>After a line of a template comes that of the value which was put there.</summary>
    private static Finding WithValueHops(Finding finding) =>
        finding.Chain.All(e => e.At.ValueAt is null)
            ? finding
            : finding with
            {
                Chain =
                [
                    .. finding.Chain.SelectMany(e =>
                        e.At.ValueAt is { } value ? [e, e with { At = value, Text = "its value" }] : new[] { e }
                    ),
                ],
            };
}
