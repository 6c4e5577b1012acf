using Spof.Analysis.Findings;

namespace Spof.Analysis.Changes;

/// <summary>
/// Finds outages, new unknowns and lost redundancy that a change causes. Ordinary findings cannot show these, because such a
/// change often makes them disappear.
/// </summary>
internal static class ChangeFindings
{
    /// <summary>Finds the problems that the change from the baseline to the current system causes.</summary>
    /// <param name="system">The system after the change.</param>
    /// <param name="before">The state before the change.</param>
    /// <param name="changes">The changes in the ordinary findings.</param>
    /// <param name="goneRuleIds">The rules of the baseline findings that are gone.</param>
    /// <returns>The findings of the change rules, errors first.</returns>
    public static ImmutableArray<Finding> Find(
        SystemModel system,
        Baseline before,
        IReadOnlyCollection<FindingChange> changes,
        IReadOnlySet<string> goneRuleIds
    )
    {
        var diff = new SystemDiff(system, before);
        var outages = new OutageFindings(diff);
        List<ChangeFinding> found = [.. outages.FindLostDeployments()];

        // Without a production deployment, replica counts and addresses are unknown anyway.
        if (found.Count == 0 && system.HasProductionDeployment)
        {
            found = outages.FindAll();
            var nodeIdsWithOutage = found.Select(f => f.NodeId).ToHashSet(StringComparer.Ordinal);
            var unknowns = new NewUnknownFindings(diff, outages).FindAll(changes, hasOutage: found.Count > 0);
            var lostRedundancy = new RedundancyFindings(diff, changes).FindAll();
            var harms = new ActivatedHarmFindings(diff, changes).FindAll();
            found.AddRange(unknowns.Concat(lostRedundancy).Concat(harms).Where(f => !nodeIdsWithOutage.Contains(f.NodeId)));
        }

        found.AddRange(new LostProtectionFindings(diff, changes, goneRuleIds).FindAll());
        return Decide(system, found);
    }

    /// <summary>Returns the findings about a change, errors first.</summary>
    public static ImmutableArray<Finding> Decide(SystemModel system, IEnumerable<ChangeFinding> found)
    {
        var decider = new FindingDecider(system, new([]), others: []);
        return
        [
            .. found
                .Select(f => decider.Decide(f.ToViolation().AddTemplateValues().MoveOutOfDownloads(system.Downloads)))
                .Select(f => FindingDecider.Decide(f, f.Status with { Rank = Ranking.FailureModeRanking.MaxRank }))
                .DistinctBy(f => f.Fingerprint)
                .OrderByDescending(f => f.Level),
        ];
    }
}
