using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports stores whose instances share one address but do not replicate their data (SPOF7013).</summary>
internal sealed class UnreplicatedStoreRule(TargetAnalysis analysis) : ISystemRule
{
    public IEnumerable<SystemViolation> FindAll() =>
        from component in analysis.Index.Components
        where component is { Replication: ReplicationStyle.Independent, Instances.Min: > 1 }
        select CreateViolation(component);

    private SystemViolation CreateViolation(Component store) =>
        new SystemViolation(analysis)
        {
            RuleId = RuleIds.UnreplicatedStore,
            Rule = new(RuleSubject.Replication, Cause: "no replication"),
            SubjectIds = [store.Id],
            Severity = new(FindingEffect.InconsistentData),
            Problem =
                $"'{store.Name}' runs {store.Instances} instances that do not replicate. Each connection reaches different data.",
            NodeId = store.Id,
            NodeName = store.Name,
            AreEntryPointsDown = false,
            Chain = store.Evidence,
            Witness = [store.Id],
            Basis = PremiseBasis.Read,
            Fix = Fixes.UseReplicatingService,
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "dataLoss"),
        };
}
