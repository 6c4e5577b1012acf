namespace Spof.Libraries;

internal enum ServerKind
{
    /// <summary>A service that, judging by its protocol, stores no state for its callers.</summary>
    Service,
    Database,
    Cache,
    Broker,
    SearchEngine,
    ObjectStore,
}

/// <summary>Represents a server product or protocol that clients connect to. The static fields list the built-in servers.</summary>
/// <param name="Name">The name that is used in results and IDs.</param>
/// <param name="Product">The display name of the product, or null if the protocol does not identify one.</param>
/// <param name="Kind">The category of the product.</param>
/// <param name="Text">The format of its connection strings.</param>
internal sealed record Server(string Name, string? Product, ServerKind Kind, ConnectionProvider Text = ConnectionProvider.Unknown)
{
    private static readonly Dictionary<string, Server> ByName = new(StringComparer.OrdinalIgnoreCase);

    public static readonly Server SqlServer = Row(
        new("SqlServer", "SQL Server", ServerKind.Database, ConnectionProvider.SqlServer)
        {
            Driver = new("SqlClient 5.2.2, 6.1.7 and 7.1.2 with EF Core 8.0.0 and 10.0.15")
            {
                Command = (30, "SqlCommand.CommandTimeout"),
                Connect = (15, "Connect Timeout"),
                UnlistedLoss = 0,
            },
        }
    );
    public static readonly Server PostgreSql = Row(
        new("PostgreSql", "PostgreSQL", ServerKind.Database, ConnectionProvider.PostgreSql)
        {
            Driver = new("Npgsql 10.0.3")
            {
                Command = (30, "Npgsql Command Timeout"),
                Connect = (15, "Timeout"),
                HostList = HostListWorth.Failover,
            },
        }
    );
    public static readonly Server MySql = Row(
        new("MySql", "MySQL", ServerKind.Database, ConnectionProvider.MySql)
        {
            Driver = new("MySqlConnector 3.0.0")
            {
                Command = (30, "MySqlCommand.CommandTimeout"),
                Connect = (15, "Connection Timeout"),
                HostList = HostListWorth.OnlyAfterRefusal,
            },
        }
    );
    public static readonly Server Redis = Row(
        new("Redis", "Redis", ServerKind.Cache, ConnectionProvider.Redis)
        {
            Driver = new("StackExchange.Redis 3.4.35")
            {
                Command = (5, "StackExchange.Redis syncTimeout"),
                Connect = (15, "connectTimeout × connectRetry"),
            },
        }
    );
    public static readonly Server RabbitMq = Row(
        new("RabbitMq", "RabbitMQ", ServerKind.Broker, ConnectionProvider.RabbitMq)
        {
            AlsoServes = ["Mqtt"],
            Driver = new("RabbitMQ.Client 7.2.2") { Connect = (45, "RequestedConnectionTimeout") },
        }
    );
    public static readonly Server MongoDb = Row(
        new("MongoDb", "MongoDB", ServerKind.Database, ConnectionProvider.MongoDb)
        {
            FindsOtherMembers = true,
            Driver = new("MongoDB.Driver 3.14.0")
            {
                Command = (30, "MongoDB.Driver serverSelectionTimeout"),
                Connect = (30, "serverSelectionTimeoutMS"),
            },
        }
    );
    public static readonly Server Kafka = Row(
        new("Kafka", "Kafka", ServerKind.Broker, ConnectionProvider.Kafka) { FindsOtherMembers = true }
    );
    public static readonly Server Elasticsearch = Row(
        new("Elasticsearch", "Elasticsearch", ServerKind.SearchEngine) { AlsoServes = ["OpenSearch"] }
    );
    public static readonly Server OpenSearch = Row(
        new("OpenSearch", "OpenSearch", ServerKind.SearchEngine) { AlsoServes = ["Elasticsearch"] }
    );
    public static readonly Server ServiceBus = Row(
        new("ServiceBus", "Azure Service Bus", ServerKind.Broker, ConnectionProvider.ServiceBus)
    );
    public static readonly Server AzureStorage = Row(
        new("AzureStorage", "Azure Storage", ServerKind.ObjectStore, ConnectionProvider.Storage)
    );
    public static readonly Server Cosmos = Row(
        new("Cosmos", "Azure Cosmos DB", ServerKind.Database, ConnectionProvider.Cosmos)
        {
            AlsoServes = ["MongoDb", "Cassandra", "PostgreSql"],
        }
    );
    public static readonly Server Sqs = Row(new("Sqs", "Amazon SQS", ServerKind.Broker) { AmazonName = "sqs" });
    public static readonly Server Sns = Row(new("Sns", "Amazon SNS", ServerKind.Broker) { AmazonName = "sns" });
    public static readonly Server S3 = Row(
        new("S3", "Amazon S3", ServerKind.ObjectStore) { AmazonName = "s3", AlsoServes = ["Minio"] }
    );
    public static readonly Server DynamoDb = Row(
        new("DynamoDb", "Amazon DynamoDB", ServerKind.Database) { AmazonName = "dynamodb" }
    );
    public static readonly Server Nats = Row(
        new("Nats", "NATS", ServerKind.Broker, ConnectionProvider.Nats)
        {
            AlsoServes = ["Mqtt"],
            FindsOtherMembers = true,
            Driver = new("NATS.Net 3.4.0")
            {
                Command = (double.PositiveInfinity, "NATS.Net"),
                Connect = (2, "ConnectTimeout"),
                HostList = HostListWorth.OnlyAfterRefusal,
            },
        }
    );
    public static readonly Server Memcached = Row(new("Memcached", "memcached", ServerKind.Cache));
    public static readonly Server Cassandra = Row(
        new("Cassandra", "Cassandra", ServerKind.Database) { FindsOtherMembers = true }
    );
    public static readonly Server Oracle = Row(new("Oracle", "Oracle", ServerKind.Database, ConnectionProvider.Oracle));
    public static readonly Server Firebird = Row(new("Firebird", "Firebird", ServerKind.Database));
    public static readonly Server ClickHouse = Row(
        new("ClickHouse", "ClickHouse", ServerKind.Database) { AlsoServes = ["MySql", "PostgreSql"] }
    );
    public static readonly Server InfluxDb = Row(new("InfluxDb", "InfluxDB", ServerKind.Database));
    public static readonly Server Neo4J = Row(new("Neo4j", "Neo4j", ServerKind.Database));
    public static readonly Server Qdrant = Row(new("Qdrant", "Qdrant", ServerKind.Database));
    public static readonly Server EventStore = Row(new("EventStore", "EventStoreDB", ServerKind.Database));
    public static readonly Server Milvus = Row(new("Milvus", "Milvus", ServerKind.Database));
    public static readonly Server RavenDb = Row(new("RavenDb", "RavenDB", ServerKind.Database));
    public static readonly Server SurrealDb = Row(new("SurrealDb", "SurrealDB", ServerKind.Database));
    public static readonly Server Meilisearch = Row(new("Meilisearch", "Meilisearch", ServerKind.SearchEngine));
    public static readonly Server AzureSearch = Row(new("AzureSearch", "AI Search", ServerKind.SearchEngine));
    public static readonly Server EventHubs = Row(
        new("EventHubs", "Azure Event Hubs", ServerKind.Broker, ConnectionProvider.ServiceBus) { AlsoServes = ["Kafka"] }
    );
    public static readonly Server KeyVault = Row(new("KeyVault", "Key Vault", ServerKind.Service));
    public static readonly Server LanguageModel = Row(new("LanguageModel", null, ServerKind.Service));
    public static readonly Server Database = Row(new("Database", "database", ServerKind.Database));
    public static readonly Server Minio = Row(new("Minio", "MinIO", ServerKind.ObjectStore) { AlsoServes = ["S3"] });
    public static readonly Server Mqtt = Row(new("Mqtt", "MQTT", ServerKind.Broker));
    public static readonly Server Pulsar = Row(
        new("Pulsar", "Pulsar", ServerKind.Broker) { AlsoServes = ["Kafka", "RabbitMq", "Mqtt"] }
    );
    public static readonly Server Http = Row(new("Http", null, ServerKind.Service));
    public static readonly Server Grpc = Row(new("Grpc", null, ServerKind.Service));
    public static readonly Server WebSocket = Row(new("WebSocket", null, ServerKind.Service));
    public static readonly Server OpenId = Row(new("OpenId", null, ServerKind.Service));
    public static readonly Server Smtp = Row(new("Smtp", "mail server", ServerKind.Service));
    public static readonly Server Ldap = Row(new("Ldap", "directory server", ServerKind.Service));
    public static readonly Server Sftp = Row(new("Sftp", "file server", ServerKind.Service));
    public static readonly Server Ftp = Row(new("Ftp", "file server", ServerKind.Service));
    public static readonly Server FileShare = Row(new("FileShare", "file server", ServerKind.Service));
    public static readonly Server Tcp = Row(new("Tcp", null, ServerKind.Service));
    public static readonly Server Udp = Row(new("Udp", null, ServerKind.Service));

    /// <summary>The name in lowercase, as it appears in diagnostic properties.</summary>
    public string Key { get; } = Name.ToLowerInvariant();

    /// <summary>The behavior of its usual client during an outage, or null if unknown.</summary>
    public DriverBehaviour? Driver { get; init; }

    /// <summary>True if clients discover the other cluster members from the first one that they reach.</summary>
    public bool FindsOtherMembers { get; init; }

    /// <summary>The AWS service prefix, which clients combine with the region to form the host name. Null outside AWS.</summary>
    public string? AmazonName { get; init; }

    /// <summary>True for SQL Server, PostgreSQL and MySQL, whose drivers take their failover settings from the connection string.</summary>
    public bool IsRelational => Text is ConnectionProvider.SqlServer or ConnectionProvider.PostgreSql or ConnectionProvider.MySql;

    /// <summary>True if the server is addressed by a URI, so a bare word is not a host name.</summary>
    public bool IsWeb => this == Http || this == Grpc || this == WebSocket || this == OpenId;

    /// <summary>True for a protocol that any program may serve.</summary>
    public bool IsGeneralPurpose => IsWeb || this == Tcp || this == Udp;

    /// <summary>The names of the other servers whose clients can also connect to this product.</summary>
    public string[] AlsoServes { get; init; } = [];

    /// <summary>Returns the built-in server with the given product display name, or null if there is none.</summary>
    public static Server? FindByProduct(string product) => ByName.Values.FirstOrDefault(server => server.Product == product);

    /// <summary>Returns true if a client of the given server type can connect to this product.</summary>
    public bool Accepts(Server client) =>
        client.Product == Product || client == Database || this == Database || Array.IndexOf(AlsoServes, client.Name) >= 0;

    /// <summary>Returns the built-in server with the given name, ignoring case, or null if there is none.</summary>
    public static Server? Named(string name) => ByName.TryGetValue(name, out var server) ? server : null;

    public override string ToString() => Name;

    private static Server Row(Server server)
    {
        ByName.Add(server.Name, server);
        return server;
    }
}
