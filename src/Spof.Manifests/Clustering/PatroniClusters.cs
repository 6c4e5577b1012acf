using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>
/// Detects PostgreSQL clusters managed by Patroni. Workloads with the same scope and Citus group form one primary and its
/// replicas. Failover requires the store that holds the leader key (etcd, ZooKeeper or Consul) to be available.
/// </summary>
internal static class PatroniClusters
{
    private const string CitusGroupVariable = "PATRONI_CITUS_GROUP";

    /// <summary>The commands that make the Patroni image run a program other than PostgreSQL.</summary>
    private static readonly string[] NonDatabaseCommands = ["haproxy", "etcd", "confd", "vip-manager", "pgbouncer"];

    public static IEnumerable<(string Id, ClusterMembership Membership)> FindMemberships(IReadOnlyList<ContainerView> containers)
    {
        foreach (var cluster in containers.Where(IsClusterMember).GroupBy(GetClusterKey))
        {
            var members = cluster.OrderBy(m => m.WorkloadId, StringComparer.Ordinal).ToList();
            if (members.Count == 1 && members[0].Instances is { IsExact: true, Max: 1 })
            {
                continue;
            }

            foreach (var member in members)
            {
                var replication = new ReplicationDeclaration
                {
                    Style = ReplicationStyle.PrimaryReplica,
                    Failover = Failover.Automatic,
                    Members = [.. members.Select(m => m.WorkloadId).Distinct(StringComparer.Ordinal)],
                    ClusterName = member.GetVariableValue(GetScopeVariableName(member)) is null ? null : cluster.Key.Name,
                    CoordinatorHosts = [.. ClusterCoordinators.GetCoordinatorHosts([member])],
                    Evidence = [member.FindVariable(GetScopeVariableName(member))!.At],
                };
                yield return (member.WorkloadId, new ClusterMembership(replication, Unknown: null));
            }
        }
    }

    /// <summary>
    /// Returns the members of the cluster that a proxy such as HAProxy fronts. The proxy is not a member itself, but sets the same
    /// Patroni scope (cluster name). Returns nothing for a Citus cluster.
    /// </summary>
    public static IEnumerable<ContainerView> FindMembersBehindProxy(IReadOnlyList<ContainerView> containers, ContainerView proxy)
    {
        var hasScope = proxy.GetVariableValue(GetScopeVariableName(proxy)) is not null;
        if (!hasScope || proxy.FindVariable(CitusGroupVariable) is not null || IsClusterMember(proxy))
        {
            return [];
        }

        return containers.Where(s => IsClusterMember(s) && GetClusterKey(s) == GetClusterKey(proxy));
    }

    /// <summary>
    /// Returns the name of the variable that holds the scope. Spilo derives it from its own <c>SCOPE</c> variable.
    /// </summary>
    public static string GetScopeVariableName(ContainerView container) =>
        IsSpilo(container) && container.FindVariable("SCOPE") is not null ? "SCOPE" : "PATRONI_SCOPE";

    /// <summary>Returns the name of the pod label in which Patroni publishes the pod's role.</summary>
    public static string GetRoleLabelName(ContainerView container) =>
        container.GetVariableValue("PATRONI_KUBERNETES_ROLE_LABEL")
        ?? (
            GetScopeVariableName(container) == "SCOPE"
                ? container.GetVariableValue("KUBERNETES_ROLE_LABEL") ?? "spilo-role"
                : "role"
        );

    private static bool IsSpilo(ContainerView container) => container.ImageName.StartsWith("spilo", StringComparison.Ordinal);

    private static bool IsClusterMember(ContainerView container) =>
        container.FindVariable(GetScopeVariableName(container)) is not null and not { IsKnown: true, Text: "" }
        && !NonDatabaseCommands.Any(c => container.StartsWithProgram(c) || container.ImageName == c);

    private static (string Scope, string Name) GetClusterKey(ContainerView container)
    {
        // If the scope is only known at run time, the cluster consists of this workload's own instances.
        var scope = container.GetVariableValue(GetScopeVariableName(container)) ?? container.WorkloadId;
        return (
            container.Scope,
            container.GetVariableValue(CitusGroupVariable) is { Length: > 0 } group ? $"{scope}/{group}" : scope
        );
    }
}
