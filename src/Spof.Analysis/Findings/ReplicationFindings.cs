using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>SPOF7013: several instances of a store share one address and do not replicate.</summary>
internal sealed class ReplicationFindings(TargetAnalysis analysis)
{
    public IEnumerable<Finding> FindAll() =>
        from component in analysis.Index.Components
        where component is { Replication: ReplicationStyle.Independent, Instances.Min: > 1 } && !IsAddressedByInstance(component)
        select CreateFinding(component);

    /// <summary>Callers that name the single pods partition the data themselves.</summary>
    private bool IsAddressedByInstance(Component store)
    {
        var pods = analysis.Index.Components.Where(c => c.LivesOn == store.Id).Select(c => c.Id).ToHashSet();
        return pods.Count > 0
            && !analysis.Index.Target.Dependencies.Any(d => d.Targets.Contains(store.Id) && !pods.Contains(d.From));
    }

    private Finding CreateFinding(Component store) =>
        new FindingDraft
        {
            RuleId = "SPOF7013",
            Level = new JudgedLevel(FindingLevel.Error, "the data is inconsistent even if nothing fails"),
            Message =
                $"'{store.Name}' runs {store.Instances} instances that do not replicate. Each connection reaches different data.",
            NodeId = store.Id,
            NodeName = store.Name,
            Stops = false,
            Chain = store.Evidence,
            Witness = [store.Id],
            Confidence = Confidence.High,
            Fix = Fixes.Replication.ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("class", "dataLoss"),
        }.In(analysis);
}
