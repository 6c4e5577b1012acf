using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>What the value of a mark says.</summary>
internal enum MarkMeaning
{
    /// <summary>It lists members, or a name behind which they are.</summary>
    Members,

    /// <summary>It is the same for all members: the name of the cluster, or only that there is one.</summary>
    Shared,

    /// <summary>It names the primary that this copy follows.</summary>
    Primary,
}

/// <summary>Variables, options and configuration by which the instances of a store join one cluster.</summary>
/// <param name="Products">
/// Words, one of which the image must hold where nothing else shows a member: programs name the same variables to reach the store.
/// </param>
/// <param name="Meaning">What the value says.</param>
/// <param name="Style">How the copies relate.</param>
/// <param name="Failover">How one takes over from another.</param>
internal sealed record ClusterMark(string[] Products, MarkMeaning Meaning, ReplicationStyle Style, Failover Failover)
{
    public string[] Variables { get; init; } = [];

    public string[] Options { get; init; } = [];

    /// <summary>Text of a configuration file that says the same.</summary>
    public string? FileText { get; init; }

    /// <summary>Variables that name the cluster.</summary>
    public string[] NameVariables { get; init; } = [];

    /// <summary>Variables that state how many replicas a shard has; with none of them nothing takes over.</summary>
    public string[] ReplicaVariables { get; init; } = [];

    /// <summary>Why copies of the data are not known from this alone; null when they are.</summary>
    public string? DataUnknown { get; init; }

    /// <summary>All marks; of several that a container carries the first counts.</summary>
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
        // Bitnami's image gives each shard one replica unless told otherwise (its redis-cluster-env.sh).
        new(["redis", "valkey"], MarkMeaning.Members, ReplicationStyle.Quorum, Failover.Automatic)
        {
            Variables = ["REDIS_NODES", "VALKEY_NODES"],
            ReplicaVariables = ["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"],
            DataUnknown = "shards are assigned to nodes when the cluster is created",
        },
        // Whether shards have copies is decided when the cluster is created.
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
        // Following alone is no failover; sentinels that watch a Redis primary make it automatic.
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

    /// <summary>True for an image that is the store, and no program that only carries its name.</summary>
    public bool IsOf(ContainerView container) =>
        container.Image is { } image
        && Array.Exists(Products, p => container.ImageName.Contains(p, StringComparison.OrdinalIgnoreCase))
        && ProductImages.ProductFromImage(image) is not null;
}
