using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Specifies how the value of a cluster indicator is interpreted.</summary>
internal enum MarkMeaning
{
    /// <summary>The value lists the members, or a host name that resolves to them.</summary>
    Members,

    /// <summary>The value is the same for all members, such as the cluster name or a flag that enables clustering.</summary>
    Shared,

    /// <summary>The value names the primary that this replica follows.</summary>
    Primary,
}

/// <summary>Describes the variables, options and configuration that show that a data store runs as a cluster.</summary>
/// <param name="Products">
/// Keywords, one of which the image name must contain unless there is other evidence of membership. Client applications use the
/// same variables to connect to the store.
/// </param>
/// <param name="Meaning">The way the value is interpreted.</param>
/// <param name="Style">The replication style of the cluster.</param>
/// <param name="Failover">The failover behavior of the cluster.</param>
internal sealed record ClusterMark(string[] Products, MarkMeaning Meaning, ReplicationStyle Style, Failover Failover)
{
    public string[] Variables { get; init; } = [];

    public string[] Options { get; init; } = [];

    /// <summary>Gets the text that indicates clustering when it appears in a configuration file.</summary>
    public string? FileText { get; init; }

    /// <summary>Gets the environment variables that contain the cluster name.</summary>
    public string[] NameVariables { get; init; } = [];

    /// <summary>Gets the variables that set the number of replicas per shard. With zero replicas, there is no failover.</summary>
    public string[] ReplicaVariables { get; init; } = [];

    /// <summary>Gets the reason why this indicator does not determine data replication, or null if it does.</summary>
    public string? DataUnknown { get; init; }

    /// <summary>Gets all indicators. If a container matches several, the first one applies.</summary>
    public static ClusterMark[] All { get; } =
    [
        new(["etcd"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables = ["ETCD_INITIAL_CLUSTER", "ETCD_DISCOVERY_SRV"],
            Options = ["--initial-cluster", "-initial-cluster", "--discovery-srv"],
            NameVariables = ["ETCD_INITIAL_CLUSTER_TOKEN"],
        },
        new(["zookeeper"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables = ["ZOO_SERVERS", "ZOOKEEPER_SERVERS"],
        },
        new(["kafka"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables =
            [
                "KAFKA_CONTROLLER_QUORUM_VOTERS",
                "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS",
                "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS",
            ],
            DataUnknown = "each topic has its own replication factor",
        },
        new(["kafka"], MarkMeaning.Shared, ReplicationStyle.MultiPrimary, Failover.Automatic)
        {
            Variables = ["KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT"],
            DataUnknown = "each topic has its own replication factor",
        },
        new(["rabbitmq"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables =
            [
                "RABBITMQ_CLUSTER_NODE_NAME",
                "RABBITMQ_CLUSTER_NODES",
                "RABBITMQ_K8S_SERVICE_NAME",
                "K8S_SERVICE_NAME",
                "CLUSTER_WITH",
                "CLUSTERED_WITH",
                "JOIN_CLUSTER_HOST",
            ],
            FileText = "cluster_formation.",
            DataUnknown = "quorum queues and streams are replicated, but classic queues are stored on one node",
        },
        new(["cassandra", "scylla"], MarkMeaning.Members, ReplicationStyle.MultiPrimary, Failover.ActiveActive)
        {
            Variables = ["CASSANDRA_SEEDS"],
            Options = ["--seeds"],
            NameVariables = ["CASSANDRA_CLUSTER_NAME"],
            DataUnknown = "each keyspace has its own replication factor",
        },
        new(["mariadb", "mysql", "galera", "percona", "pxc"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.ActiveActive)
        {
            Variables = ["MARIADB_GALERA_CLUSTER_ADDRESS", "WSREP_CLUSTER_ADDRESS", "CLUSTER_JOIN"],
            Options = ["--wsrep-cluster-address", "--wsrep_cluster_address"],
            NameVariables = ["MARIADB_GALERA_CLUSTER_NAME", "WSREP_CLUSTER_NAME", "CLUSTER_NAME"],
        },
        new(["elasticsearch", "opensearch"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables =
            [
                "cluster.initial_master_nodes",
                "discovery.seed_hosts",
                "ELASTICSEARCH_CLUSTER_HOSTS",
                "ELASTICSEARCH_CLUSTER_MASTER_HOSTS",
                "OPENSEARCH_CLUSTER_HOSTS",
                "OPENSEARCH_CLUSTER_MASTER_HOSTS",
            ],
            NameVariables = ["cluster.name", "ELASTICSEARCH_CLUSTER_NAME", "OPENSEARCH_CLUSTER_NAME"],
            DataUnknown = "each index has its own number of replicas",
        },
        new(["mongo"], MarkMeaning.Shared, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables = ["MONGODB_REPLICA_SET_NAME", "MONGO_REPLICA_SET_NAME"],
            Options = ["--replSet", "--replset"],
            NameVariables = ["MONGODB_REPLICA_SET_NAME", "MONGO_REPLICA_SET_NAME"],
        },
        // Bitnami's image gives each shard one replica by default (see its redis-cluster-env.sh).
        new(["redis", "valkey"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables = ["REDIS_NODES", "VALKEY_NODES"],
            ReplicaVariables = ["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"],
            DataUnknown = "shards are assigned to nodes when the cluster is created",
        },
        // The number of replicas per shard is chosen when the cluster is created.
        new(["redis", "valkey"], MarkMeaning.Shared, ReplicationStyle.Sharded, Failover.Unknown)
        {
            Options = ["--cluster-enabled"],
        },
        new(["consul"], MarkMeaning.Shared, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Options = ["-bootstrap-expect", "--bootstrap-expect"],
        },
        new(["cockroach"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.ActiveActive) { Options = ["--join"] },
        new(["nats"], MarkMeaning.Members, ReplicationStyle.MultiPrimary, Failover.ActiveActive)
        {
            Options = ["--routes", "-routes"],
            DataUnknown = "each stream has its own number of replicas",
        },
        new(["postgres", "repmgr"], MarkMeaning.Members, ReplicationStyle.PrimaryReplica, Failover.Automatic)
        {
            Variables = ["REPMGR_PARTNER_NODES"],
        },
        new(["redis", "valkey"], MarkMeaning.Shared, ReplicationStyle.PrimaryReplica, Failover.Automatic)
        {
            Variables = ["REDIS_SENTINEL_HOST"],
        },
        // Replication alone provides no automatic failover. It is automatic only if sentinels monitor the Redis primary.
        new(["redis", "valkey"], MarkMeaning.Primary, ReplicationStyle.PrimaryReplica, Failover.Manual)
        {
            Variables = ["REDIS_MASTER_HOST", "REDIS_REPLICA_OF"],
            Options = ["--replicaof", "--slaveof"],
        },
        new(["postgres"], MarkMeaning.Primary, ReplicationStyle.PrimaryReplica, Failover.Manual)
        {
            Variables = ["POSTGRESQL_MASTER_HOST", "PG_MASTER_HOST", "PRIMARY_HOST"],
        },
        new(["mysql", "mariadb"], MarkMeaning.Primary, ReplicationStyle.PrimaryReplica, Failover.Manual)
        {
            Variables = ["MYSQL_MASTER_HOST", "MARIADB_MASTER_HOST"],
        },
    ];

    /// <summary>Returns whether a container runs the store itself, not an application with a similar image name.</summary>
    public bool IsOf(ContainerView container) =>
        container.Image is { } image
        && Array.Exists(Products, p => container.ImageName.Contains(p, StringComparison.OrdinalIgnoreCase))
        && ProductImages.ProductFromImage(image) is not null;
}
