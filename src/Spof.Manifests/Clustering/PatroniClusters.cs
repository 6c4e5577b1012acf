using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>
/// Detects PostgreSQL clusters managed by Patroni. Workloads with the same scope and Citus group form one primary and its
/// replicas. Failover requires the store that holds the leader key (etcd, ZooKeeper or Consul) to be available.
/// </summary>
internal static class PatroniClusters
{
    private const string Group = "PATRONI_CITUS_GROUP";

    /// <summary>The commands that make the Patroni image run a program other than PostgreSQL.</summary>
    private static readonly string[] OtherCommands = ["haproxy", "etcd", "confd", "vip-manager", "pgbouncer"];

    public static IEnumerable<(string Id, ClusterMembership Membership)> Find(IReadOnlyList<ContainerView> containers)
    {
        foreach (var cluster in containers.Where(IsMember).GroupBy(Key))
        {
            var members = cluster.OrderBy(m => m.WorkloadId, StringComparer.Ordinal).ToList();
            if (members.Count == 1 && members[0].Instances is { IsExact: true, Max: 1 })
            {
                continue;
            }

            foreach (var member in members)
            {
                yield return (
                    member.WorkloadId,
                    new ClusterMembership(
                        new ReplicationDeclaration
                        {
                            Style = ReplicationStyle.PrimaryReplica,
                            Failover = Failover.Automatic,
                            Members = [.. members.Select(m => m.WorkloadId).Distinct(StringComparer.Ordinal)],
                            ClusterName = member.ValueOf(ScopeVariable(member)) is null ? null : cluster.Key.Name,
                            CoordinatorHosts = [.. Coordinators.HostsOfCoordinators([member])],
                            Evidence = [member.Variable(ScopeVariable(member))!.At],
                        },
                        Unknown: null
                    )
                );
            }
        }
    }

    /// <summary>
    /// Returns the members of the cluster whose scope is set on a non-member container, such as the cluster's HAProxy. Returns
    /// nothing for Citus.
    /// </summary>
    public static IEnumerable<ContainerView> Behind(IReadOnlyList<ContainerView> containers, ContainerView proxy) =>
        proxy.ValueOf(ScopeVariable(proxy)) is null || proxy.Variable(Group) is not null || IsMember(proxy)
            ? []
            : containers.Where(s => IsMember(s) && Key(s) == Key(proxy));

    /// <summary>
    /// Returns the name of the variable that holds the scope. Spilo derives it from its own <c>SCOPE</c> variable.
    /// </summary>
    public static string ScopeVariable(ContainerView container) =>
        IsSpilo(container) && container.Variable("SCOPE") is not null ? "SCOPE" : "PATRONI_SCOPE";

    /// <summary>Returns the name of the pod label in which Patroni publishes the pod's role.</summary>
    public static string RoleLabel(ContainerView container) =>
        container.ValueOf("PATRONI_KUBERNETES_ROLE_LABEL")
        ?? (ScopeVariable(container) == "SCOPE" ? container.ValueOf("KUBERNETES_ROLE_LABEL") ?? "spilo-role" : "role");

    private static bool IsSpilo(ContainerView container) => container.ImageName.StartsWith("spilo", StringComparison.Ordinal);

    private static bool IsMember(ContainerView container) =>
        container.Variable(ScopeVariable(container)) is not null and not { IsKnown: true, Text: "" }
        && !OtherCommands.Any(c => container.Starts(c) || container.ImageName == c);

    private static (string Scope, string Name) Key(ContainerView container)
    {
        // If the scope is only known at run time, the cluster consists of this workload's own instances.
        var scope = container.ValueOf(ScopeVariable(container)) ?? container.WorkloadId;
        return (container.Scope, container.ValueOf(Group) is { Length: > 0 } group ? $"{scope}/{group}" : scope);
    }
}
