namespace Spof.Analysis.Graphs;

/// <summary>
/// Members that callers name by themselves: separate components, which the linker joins under one that cannot fail, and single pods, whose id
/// begins with that of their workload.
/// </summary>
internal sealed class ClusterMembers
{
    private readonly TargetIndex _index;
    private readonly Dictionary<string, string> _joinedBy = new(StringComparer.Ordinal);

    public ClusterMembers(TargetIndex index)
    {
        _index = index;
        foreach (var dependency in index.Target.Dependencies.Where(d => d.Targets.Length > 1 && d.Needed < d.Targets.Length))
        {
            foreach (var member in dependency.Targets)
            {
                _joinedBy.TryAdd(member, dependency.From);
            }
        }
    }

    /// <summary>The cluster that goes on without this member; null for anything else.</summary>
    public Component? ClusterOf(Component member)
    {
        if (member.Id.LastIndexOf('#') is > 0 and var end && Find(member.Id[..end]) is { } workload && GoesOnByItself(workload))
        {
            return workload;
        }

        return _joinedBy.TryGetValue(member.Id, out var id) && Find(id) is { CanFail: false } cluster && GoesOnByItself(cluster)
            ? cluster
            : null;
    }

    private Component? Find(string id) => _index.IndexOf(id) is >= 0 and var at ? _index.Components[at] : null;

    /// <summary>Where a person must fail over, another address helps nobody: it takes no writes.</summary>
    private static bool GoesOnByItself(Component cluster) =>
        cluster.Replication is not (ReplicationStyle.None or ReplicationStyle.Unknown)
        && cluster.Failover.Kind is FailoverKind.Automatic or FailoverKind.ActiveActive;
}
