namespace Spof.Libraries;

internal enum ServerKind
{
    /// <summary>A service that is not a data store, cache or broker, such as an HTTP API or a mail server.</summary>
    Service,
    Database,
    Cache,
    Broker,
    SearchEngine,
    ObjectStore,
}

/// <summary>
/// Represents a server product or protocol that clients connect to. The static fields list the built-in servers.
/// </summary>
/// <param name="Name">The name that is used in results and IDs.</param>
/// <param name="Product">The display name of the product, or null if the protocol does not identify one.</param>
/// <param name="Kind">The category of the product.</param>
/// <param name="ConnectionStringFormat">The format of its connection strings.</param>
internal sealed record Server(
    string Name,
    string? Product,
    ServerKind Kind,
    ConnectionProvider ConnectionStringFormat = ConnectionProvider.Unknown
)
{
    private static readonly Dictionary<string, Server> ByName = new(StringComparer.OrdinalIgnoreCase);

    public static readonly Server SqlServer = Register(
        new("SqlServer", "SQL Server", ServerKind.Database, ConnectionProvider.SqlServer)
        {
            DefaultPort = 1433,
            Driver = new("SqlClient 5.2.2, 6.1.7 and 7.1.2 with EF Core 8.0.0 and 10.0.15")
            {
                CommandTimeout = (30, "SqlCommand.CommandTimeout"),
                ConnectTimeout = (15, "Connect Timeout"),
                UnretriedConnectionErrorNumber = 0,
                UnretriedRefusalErrorNumber = 10061,
            },
        }
    );
    public static readonly Server PostgreSql = Register(
        new("PostgreSql", "PostgreSQL", ServerKind.Database, ConnectionProvider.PostgreSql)
        {
            DefaultPort = 5432,
            Driver = new("Npgsql 10.0.3")
            {
                CommandTimeout = (30, "Npgsql Command Timeout"),
                ConnectTimeout = (15, "Timeout"),
                HostList = HostListSupport.Failover,
            },
        }
    );
    public static readonly Server MySql = Register(
        new("MySql", "MySQL", ServerKind.Database, ConnectionProvider.MySql)
        {
            DefaultPort = 3306,
            Driver = new("MySqlConnector 3.0.0")
            {
                CommandTimeout = (30, "MySqlCommand.CommandTimeout"),
                ConnectTimeout = (15, "Connection Timeout"),
                HostList = HostListSupport.OnlyAfterRefusal,
            },
        }
    );
    public static readonly Server Redis = Register(
        new("Redis", "Redis", ServerKind.Cache, ConnectionProvider.Redis)
        {
            DefaultPort = 6379,
            Driver = new("StackExchange.Redis 3.4.35")
            {
                CommandTimeout = (5, "StackExchange.Redis syncTimeout"),
                ConnectTimeout = (15, "connectTimeout × connectRetry"),
            },
        }
    );
    public static readonly Server RabbitMq = Register(
        new("RabbitMq", "RabbitMQ", ServerKind.Broker, ConnectionProvider.RabbitMq)
        {
            CompatibleServerNames = ["Mqtt"],
            DefaultPort = 5672,
            Driver = new("RabbitMQ.Client 7.2.2") { ConnectTimeout = (45, "RequestedConnectionTimeout") },
        }
    );
    public static readonly Server MongoDb = Register(
        new("MongoDb", "MongoDB", ServerKind.Database, ConnectionProvider.MongoDb)
        {
            HasMemberDiscovery = true,
            DefaultPort = 27017,
            Driver = new("MongoDB.Driver 3.14.0")
            {
                CommandTimeout = (30, "MongoDB.Driver serverSelectionTimeout"),
                ConnectTimeout = (30, "serverSelectionTimeoutMS"),
            },
        }
    );
    public static readonly Server Kafka = Register(
        new("Kafka", "Kafka", ServerKind.Broker, ConnectionProvider.Kafka) { DefaultPort = 9092, HasMemberDiscovery = true }
    );
    public static readonly Server Elasticsearch = Register(
        new("Elasticsearch", "Elasticsearch", ServerKind.SearchEngine) { CompatibleServerNames = ["OpenSearch"] }
    );
    public static readonly Server OpenSearch = Register(
        new("OpenSearch", "OpenSearch", ServerKind.SearchEngine) { CompatibleServerNames = ["Elasticsearch"] }
    );
    public static readonly Server ServiceBus = Register(
        new("ServiceBus", "Azure Service Bus", ServerKind.Broker, ConnectionProvider.ServiceBus)
    );
    public static readonly Server AzureStorage = Register(
        new("AzureStorage", "Azure Storage", ServerKind.ObjectStore, ConnectionProvider.Storage)
    );
    public static readonly Server Cosmos = Register(
        new("Cosmos", "Azure Cosmos DB", ServerKind.Database, ConnectionProvider.Cosmos)
        {
            CompatibleServerNames = ["MongoDb", "Cassandra", "PostgreSql"],
        }
    );
    public static readonly Server Sqs = Register(new("Sqs", "Amazon SQS", ServerKind.Broker) { AwsEndpointPrefix = "sqs" });
    public static readonly Server Sns = Register(new("Sns", "Amazon SNS", ServerKind.Broker) { AwsEndpointPrefix = "sns" });
    public static readonly Server S3 = Register(
        new("S3", "Amazon S3", ServerKind.ObjectStore) { AwsEndpointPrefix = "s3", CompatibleServerNames = ["Minio"] }
    );
    public static readonly Server DynamoDb = Register(
        new("DynamoDb", "Amazon DynamoDB", ServerKind.Database) { AwsEndpointPrefix = "dynamodb" }
    );
    public static readonly Server Nats = Register(
        new("Nats", "NATS", ServerKind.Broker, ConnectionProvider.Nats)
        {
            CompatibleServerNames = ["Mqtt"],
            HasMemberDiscovery = true,
            DefaultPort = 4222,
            Driver = new("NATS.Net 3.4.0")
            {
                CommandTimeout = (double.PositiveInfinity, "NATS.Net"),
                ConnectTimeout = (2, "ConnectTimeout"),
                HostList = HostListSupport.OnlyAfterRefusal,
            },
        }
    );
    public static readonly Server Memcached = Register(new("Memcached", "memcached", ServerKind.Cache));
    public static readonly Server Cassandra = Register(
        new("Cassandra", "Cassandra", ServerKind.Database) { HasMemberDiscovery = true }
    );
    public static readonly Server Oracle = Register(new("Oracle", "Oracle", ServerKind.Database, ConnectionProvider.Oracle));
    public static readonly Server Firebird = Register(new("Firebird", "Firebird", ServerKind.Database));
    public static readonly Server ClickHouse = Register(
        new("ClickHouse", "ClickHouse", ServerKind.Database) { CompatibleServerNames = ["MySql", "PostgreSql"] }
    );
    public static readonly Server InfluxDb = Register(new("InfluxDb", "InfluxDB", ServerKind.Database));
    public static readonly Server Neo4J = Register(new("Neo4j", "Neo4j", ServerKind.Database));
    public static readonly Server Qdrant = Register(new("Qdrant", "Qdrant", ServerKind.Database));
    public static readonly Server EventStore = Register(new("EventStore", "EventStoreDB", ServerKind.Database));
    public static readonly Server Milvus = Register(new("Milvus", "Milvus", ServerKind.Database));
    public static readonly Server RavenDb = Register(new("RavenDb", "RavenDB", ServerKind.Database));
    public static readonly Server SurrealDb = Register(new("SurrealDb", "SurrealDB", ServerKind.Database));
    public static readonly Server Meilisearch = Register(new("Meilisearch", "Meilisearch", ServerKind.SearchEngine));
    public static readonly Server AzureSearch = Register(new("AzureSearch", "AI Search", ServerKind.SearchEngine));
    public static readonly Server EventHubs = Register(
        new("EventHubs", "Azure Event Hubs", ServerKind.Broker, ConnectionProvider.ServiceBus)
        {
            CompatibleServerNames = ["Kafka"],
        }
    );
    public static readonly Server KeyVault = Register(new("KeyVault", "Key Vault", ServerKind.Service));
    public static readonly Server AppConfiguration = Register(new("AppConfiguration", "App Configuration", ServerKind.Service));
    public static readonly Server SecretsManager = Register(
        new("SecretsManager", "AWS Secrets Manager", ServerKind.Service) { AwsEndpointPrefix = "secretsmanager" }
    );
    public static readonly Server ParameterStore = Register(
        new("ParameterStore", "AWS Parameter Store", ServerKind.Service) { AwsEndpointPrefix = "ssm" }
    );
    public static readonly Server Vault = Register(new("Vault", "Vault", ServerKind.Service));
    public static readonly Server LanguageModel = Register(new("LanguageModel", null, ServerKind.Service));

    /// <summary>A database whose product is unknown.</summary>
    public static readonly Server Database = Register(new("Database", "database", ServerKind.Database));
    public static readonly Server Minio = Register(
        new("Minio", "MinIO", ServerKind.ObjectStore) { CompatibleServerNames = ["S3"] }
    );
    public static readonly Server Mqtt = Register(new("Mqtt", "MQTT", ServerKind.Broker));
    public static readonly Server Pulsar = Register(
        new("Pulsar", "Pulsar", ServerKind.Broker) { CompatibleServerNames = ["Kafka", "RabbitMq", "Mqtt"] }
    );
    public static readonly Server Http = Register(new("Http", null, ServerKind.Service));
    public static readonly Server Grpc = Register(new("Grpc", null, ServerKind.Service));
    public static readonly Server WebSocket = Register(new("WebSocket", null, ServerKind.Service));
    public static readonly Server OpenId = Register(new("OpenId", null, ServerKind.Service));
    public static readonly Server Smtp = Register(new("Smtp", "mail server", ServerKind.Service));
    public static readonly Server Ldap = Register(new("Ldap", "directory server", ServerKind.Service));
    public static readonly Server Sftp = Register(new("Sftp", "file server", ServerKind.Service));
    public static readonly Server Ftp = Register(new("Ftp", "file server", ServerKind.Service));
    public static readonly Server FileShare = Register(new("FileShare", "file server", ServerKind.Service));
    public static readonly Server Tcp = Register(new("Tcp", null, ServerKind.Service));
    public static readonly Server Udp = Register(new("Udp", null, ServerKind.Service));

    /// <summary>The name in lowercase, as it appears in diagnostic properties.</summary>
    public string Key { get; } = Name.ToLowerInvariant();

    /// <summary>The behavior of its usual client during an outage, or null if unknown.</summary>
    public DriverBehavior? Driver { get; init; }

    /// <summary>The TCP port that its usual client uses if the address has none, or null if unknown.</summary>
    public int? DefaultPort { get; init; }

    /// <summary>True if clients discover the other cluster members from the first one that they reach.</summary>
    public bool HasMemberDiscovery { get; init; }

    /// <summary>The AWS service prefix, which clients combine with the region to form the host name. Null outside AWS.</summary>
    public string? AwsEndpointPrefix { get; init; }

    /// <summary>
    /// True for SQL Server, PostgreSQL and MySQL, whose drivers take their failover settings from the connection string.
    /// </summary>
    public bool IsRelational =>
        ConnectionStringFormat is ConnectionProvider.SqlServer or ConnectionProvider.PostgreSql or ConnectionProvider.MySql;

    /// <summary>True if the server is addressed by a URI, so a bare word is not a host name.</summary>
    public bool IsWeb => this == Http || this == Grpc || this == WebSocket || this == OpenId;

    /// <summary>True for a protocol that any program may serve.</summary>
    public bool IsGeneralPurpose => IsWeb || this == Tcp || this == Udp;

    /// <summary>The names of the other servers whose clients can also connect to this product.</summary>
    public string[] CompatibleServerNames { get; init; } = [];

    /// <summary>Returns the built-in server with the given product display name, or null if there is none.</summary>
    public static Server? FindByProduct(string product) => ByName.Values.FirstOrDefault(server => server.Product == product);

    /// <summary>Returns true if a client of the given server type can connect to this product.</summary>
    public bool AcceptsClientsOf(Server client) =>
        client.Product == Product
        || client == Database
        || this == Database
        || Array.IndexOf(CompatibleServerNames, client.Name) >= 0;

    /// <summary>Returns the built-in server with the given name, ignoring case, or null if there is none.</summary>
    public static Server? FindByName(string name) => ByName.TryGetValue(name, out var server) ? server : null;

    public override string ToString() => Name;

    private static Server Register(Server server)
    {
        ByName.Add(server.Name, server);
        return server;
    }
}
