using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Runs all system rules, merges their findings with those of the code rules, and sorts them by rank.</summary>
internal static class SystemFindings
{
    public static ImmutableArray<Finding> FindInSystem(SystemModel system, IEnumerable<TargetAnalysis> targets)
    {
        var state = new ProcessState(system.Projects);
        var found = targets.SelectMany(target => FindInTarget(target, state)).ToList();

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

    /// <summary>Returns the findings of the system rules for one target. Their messages state only the problem.</summary>
    public static List<Finding> FindInTarget(TargetAnalysis target, ProcessState state)
    {
        var evidence = new EvidenceChain(target.Index);
        var losses = new LossFindings(target, evidence, state).All().ToList();
        return
        [
            .. new ResourceFindings(target, losses).All(),
            .. StateFindings.JoinWithLoss([.. losses, .. new StateFindings(target, state).All()]),
            .. new PairFindings(target, evidence).All(),
            .. new UpdateFindings(target).All(),
            .. new DrainFindings(target).All(),
            .. new ReplicationFindings(target).FindAll(),
            .. new WeaknessFindings(target).All(),
            .. new ColdStartFindings(target).All(),
            .. new CapacityFindings(target, evidence).All(),
            .. new AvailabilityFindings(target).All(),
            .. new TierFindings(target).All(),
            .. new CallFindings(target).All(),
        ];
    }

    /// <summary>
    /// Reduces a finding in a development setup to a note, except for third parties, which production also uses.
    /// </summary>
    private static Finding OfStandIn(Finding finding, SystemModel system) =>
        finding is { Level: > FindingLevel.Note, Class: not FailureClass.ThirdParty }
        && WhyNotProduction(system.Targets.FirstOrDefault(t => t.Id == finding.TargetId)) is { } reason
            ? finding with
            {
                Level = FindingLevel.Note,
                LevelReason = "this is a development setup; " + reason,
            }
            : finding;

    private static string? WhyNotProduction(DeploymentTarget? target) =>
        target switch
        {
            { StandsInFor: { } format } => $"{format}, which deploys production, was not read",
            { IsUnpublished: true } => "the AppHost is not known to be published",
            _ => null,
        };

    /// <summary>Adds the location of the substituted value after each piece of evidence that comes from a template.</summary>
    public static Finding WithValueHops(Finding finding)
    {
        if (finding.Chain.All(e => e.At.ValueAt is null))
        {
            return finding;
        }

        var chain = finding.Chain.SelectMany(e =>
            e.At.ValueAt is { } value ? [e, e with { At = value, Text = "its value" }] : new[] { e }
        );
        return finding with { Chain = [.. chain] };
    }
}
