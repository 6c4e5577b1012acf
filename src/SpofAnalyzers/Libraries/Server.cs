namespace Spof.Libraries;

internal enum ServerKind
{
    /// <summary>Anything that keeps nothing for its callers, as far as the protocol says.</summary>
    Service,
    Database,
    Cache,
    Broker,
    SearchEngine,
    ObjectStore,
}

/// <summary>What a client talks to. One row a product or protocol; the libraries that talk to it stand beside this table.</summary>
/// <param name="Name">Name in results and ids.</param>
/// <param name="Product">In words; null where the protocol says nothing of the product behind it.</param>
/// <param name="Kind">What the product is.</param>
/// <param name="Text">How a text that names it is to be read.</param>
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

    /// <summary>The name in lower case, as diagnostics carry it.</summary>
    public string Key { get; } = Name.ToLowerInvariant();

    /// <summary>What its usual client does while it is away; null where that is not known.</summary>
    public DriverBehaviour? Driver { get; init; }

    /// <summary>True where clients ask the first member that they reach for all others.</summary>
    public bool FindsOtherMembers { get; init; }

    /// <summary>The first part of its hosts at Amazon, which a client puts together from this and the region; null for all others.</summary>
    public string? AmazonName { get; init; }

    /// <summary>True for the databases whose drivers take a connection string and fail over by what it says.</summary>
    public bool IsRelational => Text is ConnectionProvider.SqlServer or ConnectionProvider.PostgreSql or ConnectionProvider.MySql;

    /// <summary>True for what is called by a URI: a bare word is no host there.</summary>
    public bool IsWeb => this == Http || this == Grpc || this == WebSocket || this == OpenId;

    /// <summary>True for a protocol that any program may serve.</summary>
    public bool IsGeneralPurpose => IsWeb || this == Tcp || this == Udp;

    /// <summary>Names of the other rows whose clients can also connect to this product.</summary>
    public string[] AlsoServes { get; init; } = [];

    /// <summary>Returns the row of a product, by its name in words; null when there is none.</summary>
    public static Server? FindByProduct(string product) => ByName.Values.FirstOrDefault(server => server.Product == product);

    /// <summary>Returns true when a client of the given row can connect to this product.</summary>
    public bool Accepts(Server client) =>
        client.Product == Product || client == Database || this == Database || Array.IndexOf(AlsoServes, client.Name) >= 0;

    /// <summary>The row of that name, in any case; null when there is none.</summary>
    public static Server? Named(string name) => ByName.TryGetValue(name, out var server) ? server : null;

    public override string ToString() => Name;

    private static Server Row(Server server)
    {
        ByName.Add(server.Name, server);
        return server;
    }
}
