using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Finds the coordination services, such as etcd or ZooKeeper, that a cluster uses to elect its leader.</summary>
internal static class ClusterCoordinators
{
    private static readonly string[] CoordinatorHostVariables =
    [
        "PATRONI_ETCD3_HOSTS",
        "PATRONI_ETCD_HOSTS",
        "PATRONI_ETCD3_HOST",
        "PATRONI_ETCD_HOST",
        "PATRONI_ETCD3_URL",
        "PATRONI_ETCD_URL",
        "PATRONI_ZOOKEEPER_HOSTS",
        "PATRONI_CONSUL_HOST",
        "PATRONI_CONSUL_URL",
        "PATRONI_EXHIBITOR_HOSTS",
        "ETCDCTL_ENDPOINTS",
        "KAFKA_ZOOKEEPER_CONNECT",
        "KAFKA_CFG_ZOOKEEPER_CONNECT",
        "REDIS_SENTINEL_HOST",
    ];

    /// <summary>Returns the distinct coordinator host names in the environment variables of the cluster members.</summary>
    public static IEnumerable<string> GetCoordinatorHosts(IEnumerable<ContainerView> members) =>
        members
            .SelectMany(m => CoordinatorHostVariables.Select(m.GetVariableValue))
            .OfType<string>()
            .SelectMany(HostListParser.ParseHosts)
            .Distinct(StringComparer.Ordinal);
}
