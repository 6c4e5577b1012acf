namespace Spof.Analysis.Graphs;

/// <summary>
/// Finds the cluster of a member that callers address directly. A member is either a separate component that the linker grouped
/// under a component that cannot fail, or a single pod whose id starts with the id of its workload.
/// </summary>
internal sealed class ClusterMembers
{
    private readonly TargetIndex _index;
    private readonly Dictionary<string, string> _clusterIdByMember = new(StringComparer.Ordinal);

    public ClusterMembers(TargetIndex index)
    {
        _index = index;
        foreach (var dependency in index.Target.Dependencies.Where(d => d.Targets.Length > 1 && d.Needed < d.Targets.Length))
        {
            foreach (var member in dependency.Targets)
            {
                _clusterIdByMember.TryAdd(member, dependency.From);
            }
        }
    }

    /// <summary>Returns the cluster that stays up without this member; null if there is none.</summary>
    public Component? FindCluster(Component member)
    {
        var memberId = ChildId.ParseInnermost(member.Id);
        var workload = memberId.Name is null ? null : FindComponent(memberId.Parent);
        if (workload is not null && HasAutomaticFailover(workload))
        {
            return workload;
        }

        if (!_clusterIdByMember.TryGetValue(member.Id, out var id))
        {
            return null;
        }

        var cluster = FindComponent(id);
        return cluster is { CanFail: false } && HasAutomaticFailover(cluster) ? cluster : null;
    }

    private Component? FindComponent(string id) =>
        _index.IndexOf(id) is >= 0 and var componentIndex ? _index.Components[componentIndex] : null;

    /// <summary>Returns false if failover is manual. Another address does not help then, because it accepts no writes.</summary>
    private static bool HasAutomaticFailover(Component cluster) =>
        cluster.Replication is not (ReplicationStyle.None or ReplicationStyle.Unknown)
        && cluster.Failover.Kind is FailoverKind.Automatic or FailoverKind.ActiveActive;
}
