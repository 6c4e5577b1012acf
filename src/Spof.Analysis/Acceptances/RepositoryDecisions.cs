using Spof.Analysis.Findings;

namespace Spof.Analysis.Acceptances;

/// <summary>
/// Applies each repository's severities and accepted risks in a merged system. They apply only to outages of that repository's
/// own entry points, because its owners could not know the effect on other repositories.
/// </summary>
internal static class RepositoryDecisions
{
    public static Assessment Apply(
        Assessment assessment,
        IReadOnlyCollection<Fragment> fragments,
        AcceptedRisks ofAll,
        DateOnly today
    )
    {
        var ownership = new Ownership(assessment.System);
        var entryPoints = assessment
            .System.Targets.SelectMany(t => t.EntryPoints)
            .ToDictionary(e => e.Id, e => ownership.At(e.Evidence.FirstOrDefault()?.At)?.Repository);
        var own = entryPoints.ToLookup(e => e.Value, e => e.Key);
        var rules = fragments.ToDictionary(f => f.Head.Repository, f => f.Body.Rules);
        var found = assessment.Findings.Select(f => (f.RuleId, f.NodeId)).ToHashSet();
        ImmutableArray<RiskEntry> risks =
        [
            .. from fragment in fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal)
            from risk in fragment.Body.Risks
            where found.Contains((risk.RuleId, risk.NodeId))
            select new RiskEntry
            {
                Rule = risk.RuleId,
                Node = risk.NodeId,
                EntryPoints = [.. own[fragment.Head.Repository].DefaultIfEmpty(fragment.Head.Repository)],
                Owner = risk.Owner,
                Reason = risk.Reason,
                Until = risk.Until,
                Ticket = risk.Ticket,
                At = risk.At,
            },
        ];
        return RiskAcceptance.Apply(
            assessment with
            {
                Findings = [.. assessment.Findings.Select(WithStatedLevel)],
            },
            ofAll with
            {
                Entries = [.. ofAll.Entries, .. risks],
            },
            today
        );

        Finding WithStatedLevel(Finding finding)
        {
            if (ownership.At(finding.Place?.At) is not var (repository, _))
            {
                return finding;
            }

            if (!rules.TryGetValue(repository, out var severities) || severities.IsEmpty)
            {
                return finding;
            }

            var affectsOnlyOwnEntryPoints = finding.Stops.All(id => entryPoints[id] == repository);
            return affectsOnlyOwnEntryPoints ? StatedLevels.Apply(finding, severities) : finding;
        }
    }
}
