namespace Spof.Manifests.Kubernetes;

/// <summary>Describes a custom resource from which an operator creates a replicated store, per the operator's docs.</summary>
internal sealed record OperatorResource
{
    public required string Group { get; init; }

    public required string Kind { get; init; }

    public required ImmutableArray<OperatorPart> Parts { get; init; }

    /// <summary>The pod label that holds the resource name, used to resolve hand-written Services. Null if unknown.</summary>
    public string? NameLabel { get; init; }

    /// <summary>The pod label that distinguishes replicas from the primary.</summary>
    public string? RoleLabel { get; init; }

    /// <summary>The operator-specific syntax, if any, in which the resource configures pod anti-affinity.</summary>
    public AntiAffinityStyle AntiAffinity { get; init; }

    /// <summary>The annotations that stop all instances, each with a string that its value must contain.</summary>
    public ImmutableArray<(string Name, string Value)> StopAnnotations { get; init; } = [];

    /// <summary>Returns the host that a connection pooler forwards to. The property is null for a data store.</summary>
    public Func<YamlNode, string?>? GetBackend { get; init; }
}

/// <summary>Specifies how an operator's custom resource configures pod anti-affinity.</summary>
internal enum AntiAffinityStyle
{
    /// <summary>Anti-affinity comes only from the resource's pod template.</summary>
    None,

    /// <summary>
    /// Uses <c>spec.affinity.{enablePodAntiAffinity,podAntiAffinityType,topologyKey}</c>. The default is preferred, by host.
    /// </summary>
    CloudNativePg,

    /// <summary>Uses <c>affinity.antiAffinityTopologyKey</c>, which is a hard requirement if set and not "none".</summary>
    Percona,
}

/// <summary>Describes one group of instances that an operator creates, such as the data nodes or the sentinels.</summary>
internal sealed record OperatorPart
{
    /// <summary>The suffix of the logical ID: empty for the store, or for example <c>#sentinel</c> for a coordinator.</summary>
    public string Suffix { get; init; } = "";

    public required string Technology { get; init; }

    public required ComponentKind Component { get; init; }

    /// <summary>The path of the instance count under <c>spec</c>. A <c>[]</c> segment sums over the items of a list.</summary>
    public required string CountPath { get; init; }

    public required int DefaultCount { get; init; }

    /// <summary>Whether the component exists only if the resource has a value at <see cref="CountPath"/>.</summary>
    public bool IsOptional { get; init; }

    public required ReplicationStyle Style { get; init; }

    public Failover Failover { get; init; } = Failover.Automatic;

    /// <summary>The Service names that the operator creates, in which <c>{0}</c> is the resource name.</summary>
    public ImmutableArray<(string Pattern, Access Serves)> Names { get; init; } = [];

    public int? Port { get; init; }

    /// <summary>The path of the pod scheduling settings under <c>spec</c>. An empty string means <c>spec</c> itself.</summary>
    public string? PodTemplatePath { get; init; }

    /// <summary>
    /// The pod labels that the operator adds besides <see cref="OperatorResource.NameLabel"/>, in which <c>{0}</c> is the
    /// resource name. Selectors in the resource are matched against them.
    /// </summary>
    public ImmutableArray<(string Key, string Value)> PodLabels { get; init; } = [];

    /// <summary>
    /// The path of the setting for the number of standbys that must acknowledge each write, or null if there is none.
    /// </summary>
    public string? SynchronousPath { get; init; }

    /// <summary>The reason why the resource does not determine how data is replicated, or null if it does.</summary>
    public string? DataUnknown { get; init; }
}

/// <summary>Lists the supported custom resources of Kubernetes operators.</summary>
internal sealed class OperatorCatalog
{
    private readonly Dictionary<(string, string), OperatorResource> _table;

    private OperatorCatalog(IEnumerable<OperatorResource> resources) =>
        _table = resources.DistinctBy(r => (r.Group, r.Kind)).ToDictionary(r => (r.Group, r.Kind));

    /// <summary>The operators that are supported without a custom catalog.</summary>
    public static OperatorCatalog BuiltIn { get; } =
        new([
            // https://cloudnative-pg.io: Services <name>-rw (primary), -ro (standbys), -r (any).
            new()
            {
                Group = "postgresql.cnpg.io",
                Kind = "Cluster",
                AntiAffinity = AntiAffinityStyle.CloudNativePg,
                StopAnnotations = [("cnpg.io/hibernation", "on"), ("cnpg.io/fencedInstances", "\"*\"")],
                NameLabel = "cnpg.io/cluster",
                RoleLabel = "role",
                Parts =
                [
                    new()
                    {
                        Technology = "PostgreSQL",
                        Component = ComponentKind.Database,
                        CountPath = "instances",
                        DefaultCount = 1,
                        Style = ReplicationStyle.PrimaryReplica,
                        Port = 5432,
                        // The older minSyncReplicas is ignored, because the operator lowers it while standbys are unavailable.
                        SynchronousPath = "postgresql/synchronous",
                        Names = [("{0}-rw", Access.Both), ("{0}-ro", Access.Read), ("{0}-r", Access.Read)],
                    },
                ],
            },
            // A CloudNativePG Pooler has a Service with its own name and forwards to the Service for its type (rw by default).
            new()
            {
                Group = "postgresql.cnpg.io",
                Kind = "Pooler",
                NameLabel = "cnpg.io/poolerName",
                GetBackend = spec =>
                    spec.Find("cluster", "name")?.Text is { } cluster ? $"{cluster}-{spec["type"]?.Text ?? "rw"}" : null,
                Parts =
                [
                    new()
                    {
                        Technology = "PgBouncer",
                        Component = ComponentKind.LoadBalancer,
                        CountPath = "instances",
                        DefaultCount = 1,
                        Style = ReplicationStyle.None,
                        Failover = Failover.ActiveActive,
                        Port = 5432,
                        PodTemplatePath = "template/spec",
                        Names = [("{0}", Access.Both)],
                    },
                ],
            },
            // Zalando postgres-operator: Services <name> (master) and <name>-repl.
            new()
            {
                Group = "acid.zalan.do",
                Kind = "postgresql",
                NameLabel = "cluster-name",
                RoleLabel = "spilo-role",
                Parts =
                [
                    new()
                    {
                        Technology = "PostgreSQL",
                        Component = ComponentKind.Database,
                        CountPath = "numberOfInstances",
                        DefaultCount = 1,
                        Style = ReplicationStyle.PrimaryReplica,
                        Port = 5432,
                        Names = [("{0}", Access.Both), ("{0}-repl", Access.Read), ("{0}-pooler", Access.Both)],
                    },
                ],
            },
            // RabbitMQ cluster operator: Services <name> and <name>-nodes; partition handling pause_minority.
            new()
            {
                Group = "rabbitmq.com",
                Kind = "RabbitmqCluster",
                NameLabel = "app.kubernetes.io/name",
                Parts =
                [
                    new()
                    {
                        Technology = "RabbitMQ",
                        Component = ComponentKind.Broker,
                        CountPath = "replicas",
                        DefaultCount = 1,
                        Style = ReplicationStyle.Quorum,
                        Port = 5672,
                        Names = [("{0}", Access.Both), ("{0}-nodes", Access.Both)],
                        PodTemplatePath = "",
                        DataUnknown = "quorum queues and streams are replicated, but classic queues are stored on one node",
                    },
                ],
            },
            // Spotahome redis-operator: Services rfs-<name> (sentinels), rfr-<name>, rfrm-<name> (master), rfrs-<name>
            // (replicas).
            new()
            {
                Group = "databases.spotahome.com",
                Kind = "RedisFailover",
                Parts =
                [
                    new()
                    {
                        Technology = "Redis",
                        Component = ComponentKind.Cache,
                        CountPath = "redis/replicas",
                        DefaultCount = 3,
                        Style = ReplicationStyle.PrimaryReplica,
                        Port = 6379,
                        Names =
                        [
                            ("rfs-{0}", Access.Both),
                            ("rfr-{0}", Access.Both),
                            ("rfrm-{0}", Access.Both),
                            ("rfrs-{0}", Access.Read),
                        ],
                        PodTemplatePath = "redis",
                        PodLabels =
                        [
                            ("app.kubernetes.io/name", "{0}"),
                            ("app.kubernetes.io/component", "redis"),
                            ("app.kubernetes.io/part-of", "redis-failover"),
                        ],
                    },
                    new()
                    {
                        Suffix = "#sentinel",
                        Technology = "Redis Sentinel",
                        Component = ComponentKind.Coordination,
                        CountPath = "sentinel/replicas",
                        DefaultCount = 3,
                        Style = ReplicationStyle.Quorum,
                        Port = 26379,
                        PodTemplatePath = "sentinel",
                        PodLabels =
                        [
                            ("app.kubernetes.io/name", "{0}"),
                            ("app.kubernetes.io/component", "sentinel"),
                            ("app.kubernetes.io/part-of", "redis-failover"),
                        ],
                    },
                ],
            },
            // Strimzi: Services <name>-kafka-bootstrap and <name>-kafka-brokers, <name>-zookeeper-client.
            new()
            {
                Group = "kafka.strimzi.io",
                Kind = "Kafka",
                NameLabel = "strimzi.io/cluster",
                Parts =
                [
                    new()
                    {
                        Technology = "Kafka",
                        Component = ComponentKind.Broker,
                        CountPath = "kafka/replicas",
                        DefaultCount = 1,
                        Style = ReplicationStyle.PrimaryReplica,
                        Port = 9092,
                        Names = [("{0}-kafka-bootstrap", Access.Both), ("{0}-kafka-brokers", Access.Both)],
                        PodTemplatePath = "kafka/template/pod",
                        DataUnknown = "each topic has its own replication factor",
                    },
                    new()
                    {
                        Suffix = "#zookeeper",
                        Technology = "ZooKeeper",
                        Component = ComponentKind.Coordination,
                        IsOptional = true,
                        CountPath = "zookeeper/replicas",
                        DefaultCount = 1,
                        Style = ReplicationStyle.Quorum,
                        Port = 2181,
                        Names = [("{0}-zookeeper-client", Access.Both)],
                    },
                ],
            },
            // Percona XtraDB Cluster uses Galera: every member accepts writes, and a majority must be available.
            new()
            {
                Group = "pxc.percona.com",
                Kind = "PerconaXtraDBCluster",
                AntiAffinity = AntiAffinityStyle.Percona,
                NameLabel = "app.kubernetes.io/instance",
                Parts =
                [
                    new()
                    {
                        Technology = "MySQL",
                        Component = ComponentKind.Database,
                        CountPath = "pxc/size",
                        DefaultCount = 3,
                        Style = ReplicationStyle.Quorum,
                        Failover = Failover.ActiveActive,
                        Port = 3306,
                        Names =
                        [
                            ("{0}-pxc", Access.Both),
                            ("{0}-haproxy", Access.Both),
                            ("{0}-haproxy-replicas", Access.Read),
                            ("{0}-proxysql", Access.Both),
                        ],
                    },
                ],
            },
            new()
            {
                Group = "psmdb.percona.com",
                Kind = "PerconaServerMongoDB",
                AntiAffinity = AntiAffinityStyle.Percona,
                NameLabel = "app.kubernetes.io/instance",
                Parts =
                [
                    new()
                    {
                        Technology = "MongoDB",
                        Component = ComponentKind.Database,
                        CountPath = "replsets[]/size",
                        DefaultCount = 3,
                        Style = ReplicationStyle.Quorum,
                        Port = 27017,
                        Names = [("{0}-rs0", Access.Both), ("{0}-mongos", Access.Both)],
                    },
                ],
            },
            new()
            {
                Group = "mongodbcommunity.mongodb.com",
                Kind = "MongoDBCommunity",
                Parts =
                [
                    new()
                    {
                        Technology = "MongoDB",
                        Component = ComponentKind.Database,
                        CountPath = "members",
                        DefaultCount = 1,
                        Style = ReplicationStyle.Quorum,
                        Port = 27017,
                        Names = [("{0}-svc", Access.Both)],
                        PodTemplatePath = "statefulSet/spec/template/spec",
                        PodLabels = [("app", "{0}-svc")],
                    },
                ],
            },
            // Elastic Cloud on Kubernetes: Service <name>-es-http.
            new()
            {
                Group = "elasticsearch.k8s.elastic.co",
                Kind = "Elasticsearch",
                NameLabel = "elasticsearch.k8s.elastic.co/cluster-name",
                Parts =
                [
                    new()
                    {
                        Technology = "Elasticsearch",
                        Component = ComponentKind.SearchEngine,
                        CountPath = "nodeSets[]/count",
                        DefaultCount = 1,
                        Style = ReplicationStyle.Quorum,
                        Port = 9200,
                        Names = [("{0}-es-http", Access.Both), ("{0}-es-internal-http", Access.Both)],
                        DataUnknown = "each index has its own number of replicas",
                    },
                ],
            },
        ]);

    public IEnumerable<OperatorResource> All => _table.Values;

    /// <summary>Returns a catalog with additional operators, which take precedence for the same group and kind.</summary>
    public OperatorCatalog With(IEnumerable<OperatorResource> resources) => new(resources.Concat(All));

    public OperatorResource? Find(string group, string kind) => _table.GetValueOrDefault((group, kind));
}
