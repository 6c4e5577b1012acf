namespace Spof.Analysis.Acceptances;

/// <summary>
/// Applies each repository's severities and accepted risks in a merged system. They apply only to outages of that repository's
/// own entry points, because its owners could not know the effect on other repositories.
/// </summary>
internal static class RepositorySettingsApplier
{
    public static Assessment Apply(
        Assessment assessment,
        IReadOnlyCollection<RepositoryFragment> fragments,
        AcceptedRisks systemWideRisks,
        DateOnly today
    )
    {
        var ownership = new OwnershipResolver(assessment.System);
        var repositoryByEntryPoint = assessment
            .System.Targets.SelectMany(t => t.EntryPoints)
            .ToDictionary(e => e.Id, e => ownership.FindByPosition(e.Evidence.FirstOrDefault()?.At)?.Repository);
        var entryPointsByRepository = repositoryByEntryPoint.ToLookup(e => e.Value, e => e.Key);
        var rules = fragments.ToDictionary(f => f.Head.Repository, f => f.Body.Rules);
        var reportedRulesAndNodes = assessment.Findings.Select(f => (f.RuleId, f.NodeId)).ToHashSet();
        ImmutableArray<RiskEntry> risks =
        [
            .. from fragment in fragments.OrderBy(f => f.Head.Repository, StringComparer.Ordinal)
            from risk in fragment.Body.Risks
            where reportedRulesAndNodes.Contains((risk.RuleId, risk.NodeId))
            select new RiskEntry
            {
                Rule = risk.RuleId,
                Node = risk.NodeId,
                EntryPoints = [.. entryPointsByRepository[fragment.Head.Repository].DefaultIfEmpty(fragment.Head.Repository)],
                Owner = risk.Owner,
                Reason = risk.Reason,
                ExpiryDate = risk.Until,
                Ticket = risk.Ticket,
                Location = risk.At,
            },
        ];
        var withSeverities = assessment with { Findings = [.. assessment.Findings.Select(ApplyConfiguredSeverity)] };
        var allRisks = systemWideRisks with { Entries = [.. systemWideRisks.Entries, .. risks] };
        return RiskAcceptance.Apply(withSeverities, allRisks, today);

        Finding ApplyConfiguredSeverity(Finding finding)
        {
            if (ownership.FindByPosition(finding.PrimaryEvidence?.At) is not var (repository, _))
            {
                return finding;
            }

            if (!rules.TryGetValue(repository, out var severities) || severities.IsEmpty)
            {
                return finding;
            }

            var affectsOnlyOwnEntryPoints = finding.Stops.All(id => repositoryByEntryPoint[id] == repository);
            return affectsOnlyOwnEntryPoints ? SystemAnalyzer.ApplyRuleSettings(finding, severities) : finding;
        }
    }
}
