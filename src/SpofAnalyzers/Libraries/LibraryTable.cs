namespace Spof.Libraries;

/// <summary>
/// What is known of the libraries with which code talks to servers, one row a library. The page CONTRIBUTING tells how to add one; each line of
/// <see cref="Library.Clients"/> is read by <see cref="ClientApi.Read"/>.
/// </summary>
internal static class LibraryTable
{
    private const string Queries = """
        ToListAsync ToArrayAsync FirstOrDefaultAsync FirstAsync SingleOrDefaultAsync SingleAsync AnyAsync CountAsync ToList FirstOrDefault SingleOrDefault

        """;

    private const string Search = """
        Search SearchAsync Index IndexAsync IndexDocumentAsync IndexManyAsync Get GetAsync Bulk BulkAsync Delete DeleteAsync DeleteByQueryAsync Update UpdateAsync
        Count CountAsync MultiSearchAsync ScrollAsync ExistsAsync
        """;

    private const string QuartzStore = "on PersistentStoreOptions,IPersistentStoreBuilder";

    private const string QuartzAddress = "connectionString,=ConnectionString";

    private const string WithoutKeys =
        "token validation uses the identity provider's signing keys: running instances have them cached, but a new instance rejects every token";

    private const string WithoutLogin = "new sign-ins require the identity provider; existing sessions are not affected";

    /// <summary>What stands before any client of a language model.</summary>
    private static readonly string[] Models =
    [
        "IChatClient",
        "IEmbeddingGenerator",
        "IChatCompletionService",
        "ITextEmbeddingGenerationService",
        "Kernel",
        "AIAgent",
        "ChatClientAgent",
    ];

    private static readonly SdkDefaults OfOpenAI = new("OpenAI 2.15", 3, "RetryPolicy", "Transport");

    private static readonly SdkDefaults OfAzure = new(
        "Azure.Core, according to its documentation",
        3,
        "MaxRetries",
        "RetryPolicy",
        "ConfigureDefaults"
    );

    private static readonly SdkDefaults OfEventHubs = new(
        "Azure.Messaging.EventHubs, according to its documentation",
        3,
        "MaximumRetries",
        "CustomRetryPolicy"
    );

    private static readonly ServerCalls HangfireCalls = new(
        "IBackgroundJobClient IRecurringJobManager BackgroundJob RecurringJob",
        "Enqueue Schedule ContinueJobWith AddOrUpdate Trigger TriggerJob"
    );

    /// <summary>The calls on a context of EF Core, whatever its database is.</summary>
    public static ServerCalls CallsOfContext(string type) => new(type, Queries + "SaveChanges SaveChangesAsync FindAsync Find");

    /// <summary>The rows, databases first.</summary>
    public static IReadOnlyList<Library> Rows { get; } =
    [
        new(Server.SqlServer, ["SqlServer", "SqlClient"], ["Microsoft.Data.SqlClient", "System.Data.SqlClient"])
        {
            Clients = """
                new  Microsoft.Data.SqlClient,System.Data.SqlClient SqlConnection           connectionString,=ConnectionString
                on   DbContextOptionsBuilder        UseSqlServer                            connectionString
                on   DbContextOptionsBuilder        UseAzureSql                             connectionString +retryOnFailure +managed
                on   IServiceCollection             AddSqlServer                            connectionString
                on   IServiceCollection             AddAzureSql                             connectionString +retryOnFailure +managed
                on   IHostApplicationBuilder        AddSqlServerClient,AddKeyedSqlServerClient connectionName @Microsoft:Data:SqlClient
                on   IHostApplicationBuilder        AddSqlServerDbContext                   connectionName +retryOnFailure @Microsoft:EntityFrameworkCore:SqlServer
                """,
            Told = """
                set  Microsoft.Data.SqlClient.SqlConnection ConnectionString
                set  Microsoft.Data.SqlClient.SqlConnectionStringBuilder DataSource
                """,
            Services = ["SqlConnection", "DbConnection", "IDbConnection"],
        },
        new(Server.PostgreSql, ["Npgsql", "PostgreSql"], ["Npgsql"])
        {
            Clients = """
                new  Npgsql                         NpgsqlConnection,NpgsqlDataSourceBuilder,NpgsqlSlimDataSourceBuilder connectionString,=ConnectionString
                static Npgsql.NpgsqlDataSource      Create                                  connectionString
                on   DbContextOptionsBuilder        UseNpgsql                               connectionString
                on   IServiceCollection             AddNpgsql,AddNpgsqlDataSource,AddNpgsqlSlimDataSource connectionString
                on   IServiceCollection             AddMultiHostNpgsqlDataSource,AddMultiHostNpgsqlSlimDataSource connectionString +multiHost
                on   IHostApplicationBuilder        AddNpgsqlDataSource,AddKeyedNpgsqlDataSource,AddAzureNpgsqlDataSource,AddKeyedAzureNpgsqlDataSource connectionName @Npgsql
                on   IHostApplicationBuilder        AddNpgsqlDbContext,AddAzureNpgsqlDbContext connectionName +retryOnFailure @Npgsql:EntityFrameworkCore:PostgreSQL
                """,
            Told = "set Npgsql.NpgsqlConnectionStringBuilder Host",
            Services = ["NpgsqlDataSource", "NpgsqlConnection", "DbDataSource", "DbConnection", "IDbConnection"],
            Askers = ["UseNpgsql"],
        },
        new(
            Server.MySql,
            ["MySql"],
            ["MySqlConnector", "MySql.Data", "MySql.EntityFrameworkCore", "Pomelo.EntityFrameworkCore.MySql"]
        )
        {
            Clients = """
                new  MySqlConnector,MySql.Data.MySqlClient MySqlConnection,MySqlDataSourceBuilder,MySqlDataSource connectionString,=ConnectionString
                on   DbContextOptionsBuilder        UseMySql,UseMySQL                       connectionString
                on   IServiceCollection             AddMySqlDataSource                      connectionString
                on   IHostApplicationBuilder        AddMySqlDataSource,AddKeyedMySqlDataSource connectionName @MySqlConnector
                on   IHostApplicationBuilder        AddMySqlDbContext                       connectionName +retryOnFailure @Pomelo:EntityFrameworkCore:MySql
                """,
            Told = "set MySqlConnector.MySqlConnectionStringBuilder Server",
            Services = ["MySqlDataSource", "MySqlConnection", "DbDataSource", "DbConnection", "IDbConnection"],
            Askers = ["UseMySql"],
        },
        new(Server.MongoDb, ["MongoDB"], ["MongoDB.Driver"])
        {
            Clients = """
                new  MongoDB.Driver                 MongoClient                             =Server,=Servers,connectionString,url,settings,host
                on   DbContextOptionsBuilder        UseMongoDB                              connectionString
                on   IServiceCollection             AddMongoDB                              connectionString
                on   IHostApplicationBuilder        AddMongoDBClient,AddKeyedMongoDBClient  connectionName @MongoDB:Driver
                on   IHostApplicationBuilder        AddMongoDbContext                       connectionName @MongoDB:EntityFrameworkCore
                """,
            Calls = new(
                "IMongoCollection IMongoDatabase IMongoClient MongoClient",
                Queries
                    + """
                    First Single Any ForEachAsync ToCursorAsync FindAsync FindSync InsertOne InsertOneAsync InsertMany InsertManyAsync ReplaceOne ReplaceOneAsync
                    UpdateOne UpdateOneAsync UpdateMany UpdateManyAsync DeleteOne DeleteOneAsync DeleteMany DeleteManyAsync FindOneAndUpdate FindOneAndUpdateAsync
                    FindOneAndReplaceAsync FindOneAndDeleteAsync BulkWrite BulkWriteAsync CountDocuments CountDocumentsAsync EstimatedDocumentCountAsync
                    DistinctAsync AggregateAsync RunCommand RunCommandAsync StartSession StartSessionAsync
                    """
            ),
            Services = ["IMongoClient", "MongoClient", "IMongoDatabase"],
        },
        new(Server.Cosmos, ["Cosmos"], ["Microsoft.Azure.Cosmos"])
        {
            Defaults = new(
                "Microsoft.Azure.Cosmos 3.64.0",
                2,
                "AvailabilityStrategy",
                "ApplicationRegion",
                "ApplicationPreferredRegions"
            ),
            Clients = """
                new  Microsoft.Azure.Cosmos         CosmosClient                            connectionString,accountEndpoint
                new  Microsoft.Azure.Cosmos.Fluent  CosmosClientBuilder                     connectionString,accountEndpoint
                on   DbContextOptionsBuilder        UseCosmos                               connectionString,accountEndpoint
                on   IServiceCollection             AddCosmos                               connectionString
                on   IHostApplicationBuilder        AddAzureCosmosClient,AddKeyedAzureCosmosClient,AddCosmosDbContext connectionName
                on   IHostApplicationBuilder        AddAzureCosmosDatabase,AddKeyedAzureCosmosDatabase,AddAzureCosmosContainer,AddKeyedAzureCosmosContainer connectionName
                """,
            Calls = new(
                "Container CosmosClient Database FeedIterator",
                """
                CreateItemAsync ReadItemAsync UpsertItemAsync ReplaceItemAsync DeleteItemAsync PatchItemAsync ReadManyItemsAsync ReadNextAsync
                CreateDatabaseIfNotExistsAsync CreateContainerIfNotExistsAsync
                """
            ),
            Services = ["CosmosClient", "Container", "Database"],
        },
        new(Server.DynamoDb, ["AWSSDK"], ["Amazon"])
        {
            Defaults = OfAmazon(3, 100),
            Clients = """
                new  Amazon.DynamoDBv2              AmazonDynamoDBClient                    =ServiceURL,=RegionEndpoint,region,config,clientConfig
                on   IServiceCollection             AddAWSService                           <IAmazonDynamoDB>,=ServiceURL,=Region,options
                """,
            Calls = new(
                "IAmazonDynamoDB AmazonDynamoDBClient IDynamoDBContext DynamoDBContext",
                """
                PutItemAsync GetItemAsync UpdateItemAsync DeleteItemAsync QueryAsync ScanAsync BatchGetItemAsync BatchWriteItemAsync TransactWriteItemsAsync
                LoadAsync SaveAsync DeleteAsync GetRemainingAsync GetNextSetAsync
                """
            ),
            Services = ["IAmazonDynamoDB"],
            Askers = ["DynamoDBContext", "IDynamoDBContext"],
        },
        new(Server.Cassandra, ["Cassandra", "Scylla"], ["Cassandra"])
        {
            Clients = """
                on   Builder                        AddContactPoint,AddContactPoints        address,addresses
                on   Builder                        WithConnectionString                    connectionString
                """,
            Calls = new(
                "ISession Session ICluster Cluster IMapper Mapper",
                """
                Execute ExecuteAsync Prepare PrepareAsync Connect ConnectAsync Fetch FetchAsync First FirstAsync Single SingleAsync Insert InsertAsync Update UpdateAsync
                Delete DeleteAsync
                """
            ),
        },
        new(Server.Oracle, ["Oracle"], ["Oracle"])
        {
            Clients = """
                new  Oracle.ManagedDataAccess.Client OracleConnection                       connectionString,=ConnectionString
                on   DbContextOptionsBuilder        UseOracle                               connectionString
                on   IHostApplicationBuilder        AddOracleDatabaseDbContext              connectionName +retryOnFailure @Oracle:EntityFrameworkCore
                """,
        },
        new(Server.Firebird, ["Firebird"], ["FirebirdSql"])
        {
            Clients = """
                new  FirebirdSql.Data.FirebirdClient FbConnection                           connectionString,=ConnectionString
                on   DbContextOptionsBuilder        UseFirebird                             connectionString
                """,
        },
        new(Server.ClickHouse, ["ClickHouse"], ["ClickHouse"])
        {
            Clients = "new ClickHouse.Client.ADO ClickHouseConnection connectionString,=ConnectionString",
        },
        new(Server.InfluxDb, ["InfluxDB"], ["InfluxDB"])
        {
            Clients = "new InfluxDB.Client InfluxDBClient,InfluxDBClientOptions url,=Url",
        },
        new(Server.Neo4J, ["Neo4j"], ["Neo4j"]) { Clients = "static Neo4j.Driver.GraphDatabase Driver uri" },
        new(Server.Qdrant, ["Qdrant"], ["Qdrant"])
        {
            Clients = """
                new  Qdrant.Client                  QdrantClient                            host,address
                on   IHostApplicationBuilder        AddQdrantClient,AddKeyedQdrantClient    connectionName @Qdrant:Client
                """,
            Services = ["QdrantClient"],
        },
        new(Server.EventStore, ["EventStore", "KurrentDB"], ["EventStore.Client", "KurrentDB.Client"])
        {
            Clients =
                "static EventStore.Client.EventStoreClientSettings,KurrentDB.Client.KurrentDBClientSettings Create connectionString",
            Calls = new(
                "EventStoreClient EventStorePersistentSubscriptionsClient KurrentDBClient",
                """
                AppendToStreamAsync ReadStreamAsync ReadAllAsync DeleteAsync TombstoneAsync GetStreamMetadataAsync SetStreamMetadataAsync
                """,
                "SubscribeToStream SubscribeToStreamAsync SubscribeToAll SubscribeToAllAsync"
            ),
        },
        new(Server.PostgreSql, ["Marten"], ["Marten"])
        {
            Clients = """
                on   StoreOptions                   Connection                              connectionString
                on   IServiceCollection             AddMarten                               connectionString
                """,
            Calls = new(
                "IDocumentSession IQuerySession IDocumentStore IDocumentOperations",
                Queries + "SaveChanges SaveChangesAsync Load LoadAsync LoadManyAsync QueryAsync"
            ),
        },
        new(Server.MongoDb, ["MongoDB.Entities"], ["MongoDB.Entities"])
        {
            Clients = "static MongoDB.Entities.DB          InitAsync                               host,settings",
        },
        // A provider that is named by a text: which database it is, the code does not show.
        new(Server.Database, [], [])
        {
            Clients = "on System.Data.Common.DbProviderFactory CreateConnection =ConnectionString",
            Opens =
            [
                "System.Data.Common.DbConnection Open OpenAsync",
                "Microsoft.EntityFrameworkCore.RelationalDatabaseFacadeExtensions Migrate MigrateAsync",
                "Microsoft.EntityFrameworkCore.Infrastructure.DatabaseFacade EnsureCreated EnsureCreatedAsync",
            ],
        },
        new(Server.SqlServer, ["Hangfire"], ["Hangfire"])
        {
            Clients = """
                on   IGlobalConfiguration           UseSqlServerStorage                     nameOrConnectionString
                new  Hangfire.SqlServer             SqlServerStorage                        nameOrConnectionString
                """,
            Calls = HangfireCalls,
        },
        new(Server.PostgreSql, ["Hangfire"], ["Hangfire"])
        {
            Clients = """
                on   IGlobalConfiguration           UsePostgreSqlStorage                    connectionString
                on   PostgreSqlBootstrapperOptions  UseNpgsqlConnection                     connectionString,getConnectionString
                new  Hangfire.PostgreSql            PostgreSqlStorage                       connectionString
                """,
            Calls = HangfireCalls,
        },
        new(Server.Redis, ["Hangfire"], ["Hangfire"])
        {
            Clients = "on IGlobalConfiguration UseRedisStorage nameOrConnectionString",
            Calls = HangfireCalls,
        },
        new(Server.MongoDb, ["Hangfire"], ["Hangfire"])
        {
            Clients = "on IGlobalConfiguration UseMongoStorage connectionString",
            Calls = HangfireCalls,
        },
        new(Server.SqlServer, ["Quartz"], ["Quartz"])
        {
            Clients = QuartzStore + " UseSqlServer " + QuartzAddress,
            IsNeededAtStart = true,
        }, // Run without it, with Quartz 4.7.3: the start throws.
        new(Server.PostgreSql, ["Quartz"], ["Quartz"])
        {
            Clients = QuartzStore + " UsePostgres " + QuartzAddress,
            IsNeededAtStart = true,
        },
        new(Server.MySql, ["Quartz"], ["Quartz"])
        {
            Clients = QuartzStore + " UseMySql,UseMySqlConnector " + QuartzAddress,
            IsNeededAtStart = true,
        },
        new(Server.Oracle, ["Quartz"], ["Quartz"])
        {
            Clients = QuartzStore + " UseOracle " + QuartzAddress,
            IsNeededAtStart = true,
        },
        new(Server.Database, ["Quartz"], ["Quartz"])
        {
            Clients = QuartzStore + " UseGenericDatabase " + QuartzAddress,
            IsNeededAtStart = true,
        },
        new(Server.Elasticsearch, ["Elastic"], ["Elastic.Clients.Elasticsearch"])
        {
            Clients = """
                new  Elastic.Clients.Elasticsearch  ElasticsearchClientSettings             uri,node,nodePool,uris,nodes,cloudId
                new  Elastic.Clients.Elasticsearch  ElasticsearchClient                     uri,cloudId
                new  Nest                           ConnectionSettings                      uri,connectionPool,uris,node,nodes,cloudId
                new  Nest                           ElasticClient                           uri,cloudId
                on   IHostApplicationBuilder        AddElasticsearchClient,AddKeyedElasticsearchClient connectionName @Elastic:Clients:Elasticsearch
                """,
            Calls = new("ElasticsearchClient IElasticClient ElasticClient", Search),
            ReturningFailure = new("ElasticsearchClient IElasticClient ElasticClient", Search), // Run with 9.5.3.
            Services = ["ElasticsearchClient"],
        },
        new(Server.OpenSearch, ["OpenSearch"], ["OpenSearch.Client"])
        {
            Clients = """
                new  OpenSearch.Client              ConnectionSettings                      uri,connectionPool,uris,node,nodes
                new  OpenSearch.Client              OpenSearchClient                        uri
                """,
            Calls = new("IOpenSearchClient OpenSearchClient", Search),
        },
        new(Server.Redis, ["Redis"], ["StackExchange.Redis"])
        {
            Clients = """
                static StackExchange.Redis.ConnectionMultiplexer Connect,ConnectAsync,SentinelConnect,SentinelConnectAsync,ConnectGroupAsync configuration
                on   IHostApplicationBuilder        AddRedisClient,AddKeyedRedisClient,AddRedisClientBuilder,AddKeyedRedisClientBuilder connectionName +abortConnect=false @StackExchange:Redis
                """,
            Calls = new(
                "IDatabase IDatabaseAsync",
                """
                StringGet StringGetAsync StringSet StringSetAsync HashGet HashGetAsync HashSet HashSetAsync HashGetAllAsync KeyDeleteAsync
                KeyExistsAsync StringIncrementAsync ListLeftPushAsync ListRightPopAsync SortedSetAddAsync LockTakeAsync PublishAsync SetAddAsync
                """
            ),
            UsedThrough =
            [
                "IConnectionMultiplexer",
                "IDatabase",
                "IDatabaseAsync",
                "ISubscriber",
                "GetDatabase",
                "GetSubscriber",
            ],
            Services = ["IConnectionMultiplexer", "ConnectionMultiplexer", "IDatabase", "ISubscriber", "IDistributedCache"],
            Askers = ["UseOrleans", "UseOrleansClient"],
        },
        new(Server.Redis, ["Redis"], ["StackExchange.Redis"])
        {
            Clients = """
                on   IServiceCollection             AddStackExchangeRedisCache              =Configuration,=ConfigurationOptions
                on   IHostApplicationBuilder        AddRedisDistributedCache,AddKeyedRedisDistributedCache connectionName +abortConnect=false @StackExchange:Redis
                """,
            Told = "set Microsoft.Extensions.Caching.StackExchangeRedis.RedisCacheOptions Configuration",
            Calls = new(
                "IDistributedCache HybridCache ISession",
                """
                Get GetAsync GetString GetStringAsync Set SetAsync SetString SetStringAsync Refresh RefreshAsync Remove RemoveAsync RemoveByTagAsync LoadAsync
                """
            )
            {
                // Run without Redis, with HybridCache 10.11.1 and ASP.NET Core 10: each answers some seconds later, all others throw.
                Spared = new(
                    "HybridCache IFusionCache ISession",
                    "GetOrCreateAsync GetOrSet GetOrSetAsync Set SetString SetInt32 Get GetString GetInt32 TryGetValue Remove"
                ),
            },
            UsedThrough =
            [
                "IDistributedCache",
                "HybridCache",
                "IFusionCache",
                "AddSession",
                "UseSession",
                "AddHybridCache",
                "AddFusionCache",
                "AddDistributedTokenCaches",
            ],
        },
        new(Server.Redis, ["Redis"], ["StackExchange.Redis"])
        {
            Clients = """
                on   IServiceCollection             AddStackExchangeRedisOutputCache        =Configuration,=ConfigurationOptions
                on   IHostApplicationBuilder        AddRedisOutputCache,AddKeyedRedisOutputCache connectionName +abortConnect=false @StackExchange:Redis
                """,
            IsSpared = true, // Run without Redis, with ASP.NET Core 10: the page is made anew, some seconds later.
        },
        new(Server.Redis, ["Redis"], ["StackExchange.Redis"])
        {
            Clients = "on ISignalRServerBuilder AddStackExchangeRedis,AddRedis redisConnectionString,=Configuration",
            Calls = new("IHubContext IClientProxy ISingleClientProxy", "SendAsync"), // Run without Redis, with ASP.NET Core 10: throws.
        },
        new(Server.Memcached, ["Memcached"], ["Enyim.Caching"])
        {
            Clients = "on MemcachedClientOptions AddServer address",
            Calls = new(
                "IMemcachedClient MemcachedClient",
                """
                Get GetAsync GetValueAsync GetValueOrCreateAsync Set SetAsync Add AddAsync Store StoreAsync Remove RemoveAsync Increment Decrement
                """
            ),
        },
        new(Server.RabbitMq, ["RabbitMQ"], ["RabbitMQ.Client", "MassTransit"])
        {
            Clients = """
                new  RabbitMQ.Client                ConnectionFactory                       =Uri,=HostName,=Endpoint
                on   IRabbitMqBusFactoryConfigurator Host                                   host,hostAddress
                on   IHostApplicationBuilder        AddRabbitMQClient,AddKeyedRabbitMQClient connectionName @RabbitMQ:Client
                """,
            Told = """
                set  RabbitMQ.Client.ConnectionFactory HostName,Uri
                new  RabbitMQ.Client                AmqpTcpEndpoint                         hostName
                """,
            Services = ["IConnection", "IConnectionFactory"],
            Opens = ["RabbitMQ.Client.IConnectionFactory CreateConnection CreateConnectionAsync"],
            Messages = [new("BasicPublish", true, "exchange", "routingKey"), new("BasicConsume", false, "queue")],
            QuorumWords = ["quorum", "Quorum", "SetQuorumQueue", "UseQuorumQueues"],
        },
        new(Server.Kafka, ["Kafka"], ["Confluent.Kafka"])
        {
            Clients = """
                new  Confluent.Kafka                ProducerConfig,ConsumerConfig,AdminClientConfig,ClientConfig =BootstrapServers
                new  Confluent.Kafka                ProducerBuilder,ConsumerBuilder,AdminClientBuilder [bootstrap.servers],=BootstrapServers,config
                on   IHostApplicationBuilder        AddKafkaProducer,AddKeyedKafkaProducer  connectionName @Confluent:Kafka:Producer
                on   IHostApplicationBuilder        AddKafkaConsumer,AddKeyedKafkaConsumer  connectionName @Confluent:Kafka:Consumer
                """,
            Calls = new("IProducer IConsumer", "Produce ProduceAsync Flush InitTransactions CommitTransaction", "Consume"),
            Services = ["IProducer", "IConsumer"],
            Messages = [new("Produce", true, "topic"), new("Subscribe", false, "topic")],
            QuorumWords = ["ReplicationFactor"],
        },
        new(Server.Nats, ["NATS."], ["NATS"])
        {
            Clients = """
                new  NATS.Client.Core               NatsConnection                          =Url,opts
                new  NATS.Net                       NatsClient                              url,=Url,opts
                on   IServiceCollection             AddNats                                 =Url,configureOpts
                on   IHostApplicationBuilder        AddNatsClient,AddKeyedNatsClient        connectionName @NATS:Net
                """,
            Calls = new(
                "INatsConnection NatsConnection INatsClient NatsClient INatsJSContext NatsJSContext",
                "PublishAsync RequestAsync",
                "SubscribeAsync ConsumeAsync"
            ),
            Services = ["INatsConnection", "NatsConnection", "INatsClient", "NatsClient", "INatsJSContext"],
            Messages = [new("Publish", true, "subject")],
        },
        new(Server.Mqtt, ["MQTTnet"], ["MQTTnet"])
        {
            Clients = """
                on   MqttClientOptionsBuilder       WithTcpServer                           host,=RemoteEndpoint
                on   MqttClientOptionsBuilder       WithConnectionUri,WithWebSocketServer   uri,=Uri
                """,
        },
        new(Server.Pulsar, ["Pulsar"], ["DotPulsar"]) { Clients = "on IPulsarClientBuilder,PulsarClientBuilder ServiceUrl uri" },
        new(Server.ServiceBus, ["ServiceBus"], ["Azure.Messaging.ServiceBus"])
        {
            Clients = """
                new  Azure.Messaging.ServiceBus     ServiceBusClient                        connectionString,fullyQualifiedNamespace
                new  Azure.Messaging.ServiceBus.Administration ServiceBusAdministrationClient connectionString,fullyQualifiedNamespace
                on   AzureClientFactoryBuilder      AddServiceBusClient,AddServiceBusClientWithNamespace connectionString,fullyQualifiedNamespace,configuration
                on   IHostApplicationBuilder        AddAzureServiceBusClient,AddKeyedAzureServiceBusClient connectionName
                """,
            Calls = new(
                "ServiceBusSender ServiceBusReceiver ServiceBusProcessor ServiceBusSessionProcessor",
                "SendMessageAsync SendMessagesAsync ScheduleMessageAsync ScheduleMessagesAsync CreateMessageBatchAsync",
                "ReceiveMessageAsync ReceiveMessagesAsync StartProcessingAsync"
            ),
            Services = ["ServiceBusClient", "ServiceBusSender", "ServiceBusReceiver", "ServiceBusProcessor"],
            Messages =
            [
                new("CreateSender", true, "queueOrTopicName"),
                new("CreateProcessor", false, "queueName"),
                new("CreateReceiver", false, "queueName"),
            ],
        },
        new(Server.AzureStorage, ["Storage"], ["Azure.Storage.Blobs"])
        {
            Defaults = new("Azure.Storage.Blobs 12.30", 5, "MaxRetries", "RetryPolicy", "ConfigureDefaults"),
            Clients = """
                new  Azure.Storage.Blobs            BlobServiceClient,BlobContainerClient,BlobClient connectionString,serviceUri,blobContainerUri,blobUri
                on   AzureClientFactoryBuilder      AddBlobServiceClient                    connectionString,serviceUri,configuration
                on   IHostApplicationBuilder        AddAzureBlobClient,AddKeyedAzureBlobClient,AddAzureBlobServiceClient,AddKeyedAzureBlobServiceClient connectionName @Azure:Storage:Blobs
                on   IHostApplicationBuilder        AddAzureBlobContainerClient,AddKeyedAzureBlobContainerClient connectionName @Azure:Storage:Blobs
                """,
            Calls = new(
                "BlobServiceClient BlobContainerClient BlobClient BlockBlobClient",
                """
                Upload UploadAsync UploadBlobAsync Download DownloadAsync DownloadToAsync DownloadContentAsync DownloadStreamingAsync OpenReadAsync OpenWriteAsync
                Exists ExistsAsync Delete DeleteAsync DeleteIfExistsAsync DeleteBlobAsync GetPropertiesAsync GetBlobsAsync CreateIfNotExists CreateIfNotExistsAsync
                """
            ),
            Services = ["BlobServiceClient", "BlobContainerClient", "BlobClient"],
        },
        new(Server.AzureStorage, ["Storage"], ["Azure.Storage.Queues"])
        {
            Clients = """
                new  Azure.Storage.Queues           QueueServiceClient,QueueClient          connectionString,serviceUri,queueUri
                on   AzureClientFactoryBuilder      AddQueueServiceClient                   connectionString,serviceUri,configuration
                on   IHostApplicationBuilder        AddAzureQueue,AddKeyedAzureQueue,AddAzureQueueClient,AddKeyedAzureQueueClient,AddAzureQueueServiceClient,AddKeyedAzureQueueServiceClient connectionName @Azure:Storage:Queues
                """,
            Calls = new(
                "QueueClient QueueServiceClient",
                "SendMessage SendMessageAsync PeekMessageAsync CreateIfNotExists CreateIfNotExistsAsync GetPropertiesAsync",
                "ReceiveMessageAsync ReceiveMessagesAsync"
            ),
            Services = ["QueueServiceClient", "QueueClient"],
        },
        new(Server.AzureStorage, ["Tables"], ["Azure.Data.Tables"])
        {
            Defaults = new("Azure.Data.Tables 12.13", 3, "MaxRetries", "RetryPolicy", "ConfigureDefaults"),
            Clients = """
                new  Azure.Data.Tables              TableServiceClient,TableClient          connectionString,endpoint
                on   AzureClientFactoryBuilder      AddTableServiceClient                   connectionString,serviceUri,configuration
                on   IHostApplicationBuilder        AddAzureTableClient,AddKeyedAzureTableClient,AddAzureTableServiceClient,AddKeyedAzureTableServiceClient connectionName @Azure:Data:Tables
                """,
            Calls = new(
                "TableClient TableServiceClient",
                """
                AddEntityAsync UpsertEntityAsync UpdateEntityAsync DeleteEntityAsync GetEntityAsync GetEntityIfExistsAsync QueryAsync SubmitTransactionAsync
                CreateIfNotExists CreateIfNotExistsAsync
                """
            ),
            Services = ["TableServiceClient", "TableClient"],
        },
        new(Server.Minio, ["Minio"], ["Minio"]) { Clients = "on IMinioClient,MinioClient WithEndpoint endpoint,url" },
        new(Server.S3, ["AWSSDK"], ["Amazon"])
        {
            Defaults = OfAmazon(2, double.PositiveInfinity),
            Clients = """
                new  Amazon.S3                      AmazonS3Client                          =ServiceURL,=RegionEndpoint,region,config,clientConfig
                on   IServiceCollection             AddAWSService                           <IAmazonS3>,=ServiceURL,=Region,options
                """,
            Calls = new(
                "IAmazonS3 AmazonS3Client TransferUtility ITransferUtility",
                """
                PutObjectAsync GetObjectAsync DeleteObjectAsync DeleteObjectsAsync CopyObjectAsync ListObjectsV2Async GetObjectMetadataAsync UploadAsync DownloadAsync
                """
            ),
            Services = ["IAmazonS3"],
            Askers = ["TransferUtility", "ITransferUtility"],
        },
        new(Server.Sqs, ["AWSSDK"], ["Amazon"])
        {
            Defaults = OfAmazon(2, 100),
            Clients = """
                new  Amazon.SQS                     AmazonSQSClient                         =ServiceURL,=RegionEndpoint,region,config,clientConfig
                on   IServiceCollection             AddAWSService                           <IAmazonSQS>,=ServiceURL,=Region,options
                """,
            Calls = new(
                "IAmazonSQS AmazonSQSClient",
                "SendMessageAsync SendMessageBatchAsync DeleteMessageAsync GetQueueUrlAsync",
                "ReceiveMessageAsync"
            ),
            Services = ["IAmazonSQS"],
        },
        new(Server.Sns, ["AWSSDK"], ["Amazon"])
        {
            Clients = """
                new  Amazon.SimpleNotificationService AmazonSimpleNotificationServiceClient =ServiceURL,=RegionEndpoint,region,config,clientConfig
                on   IServiceCollection             AddAWSService                           <IAmazonSimpleNotificationService>,=ServiceURL,=Region,options
                """,
            Calls = new(
                "IAmazonSimpleNotificationService AmazonSimpleNotificationServiceClient",
                "PublishAsync PublishBatchAsync"
            ),
            Services = ["IAmazonSimpleNotificationService"],
        },
        new(Server.Http, ["System.Net.Http"], [])
        {
            Told = """
                on   System.Net.Http.HttpClient     GetAsync,DeleteAsync,PostAsync,PutAsync,PatchAsync,GetStringAsync,GetByteArrayAsync,GetStreamAsync requestUri
                on   HttpClient                     GetFromJsonAsync,GetFromJsonAsAsyncEnumerable,PostAsJsonAsync,PutAsJsonAsync,PatchAsJsonAsync,DeleteFromJsonAsync requestUri
                set  System.Net.Http.HttpClient     BaseAddress
                new  System.Net.Http                HttpRequestMessage                      requestUri
                set  System.Net.Http.HttpRequestMessage RequestUri
                """,
        },
        new(Server.Http, ["Refit"], ["Refit"]) { Told = "static Refit.RestService For hostUrl" },
        new(Server.Grpc, ["Grpc"], ["Grpc.Net"])
        {
            Told = """
                static Grpc.Net.Client.GrpcChannel  ForAddress                              address
                set  Grpc.Net.ClientFactory.GrpcClientFactoryOptions Address
                """,
        },
        new(Server.Http, ["RestSharp"], ["RestSharp"])
        {
            Clients = "new RestSharp RestClient,RestClientOptions baseUrl,=BaseUrl +told",
            Told = "set RestSharp.RestClientOptions BaseUrl",
            ReturningFailure = new(
                "RestClient IRestClient",
                "Execute ExecuteAsync ExecuteGetAsync ExecutePostAsync ExecutePutAsync"
            ), // 'ExecuteAsync' was run, with 114.1.
        },
        new(Server.Http, ["Flurl"], ["Flurl"])
        {
            Clients = """
                new  Flurl.Http                     FlurlClient                             baseUrl,=BaseUrl +told
                static Flurl.Http.GeneratedExtensions GetJsonAsync,PostJsonAsync,PutJsonAsync,PatchJsonAsync url,uri
                """,
            Told = "static Flurl.Http.GeneratedExtensions GetAsync,GetStringAsync,PostAsync,DeleteAsync url",
        },
        new(Server.Http, ["Stripe"], ["Stripe"])
        {
            Defaults = new("Stripe.net 53.1", 2, "MaxNetworkRetries", "SystemNetHttpClient"),
            Vendor = new("Stripe", "api.stripe.com", "Service", "StripeClient"),
            Told = """
                new  Stripe                         StripeClient                            apiBase
                set  Stripe.StripeClientOptions     ApiBase
                """,
        },
        new(Server.Http, ["SendGrid"], ["SendGrid"])
        {
            Vendor = new("SendGrid", "api.sendgrid.com", "Client"),
            Told = """
                new  SendGrid                       SendGridClient                          host
                set  SendGrid.BaseClientOptions     Host
                """,
        },
        new(Server.Http, ["Twilio"], ["Twilio"]) { Vendor = new("Twilio", "api.twilio.com", "Resource") },
        new(Server.Http, ["OpenAI"], ["OpenAI"])
        {
            Defaults = OfOpenAI,
            Vendor = new("OpenAI", "api.openai.com", "Client") { ElsewhereType = "AzureOpenAIClient" },
            Told = """
                set  OpenAI.OpenAIClientOptions     Endpoint
                new  Azure.AI.OpenAI                AzureOpenAIClient                       endpoint
                """,
        },
        new(Server.Http, ["Anthropic"], ["Anthropic"])
        {
            Defaults = new("Anthropic 13.12", 2, "MaxRetries"),
            Vendor = new("Anthropic", "api.anthropic.com", "Service", "AnthropicClient"),
            Told = """
                set  Anthropic.AnthropicClient      BaseUrl
                set  Anthropic.Core.ClientOptions   BaseUrl
                """,
        },
        new(Server.Http, ["Octokit"], ["Octokit"])
        {
            Vendor = new("GitHub", "api.github.com", "Client"),
            Told = "new Octokit GitHubClient baseAddress",
        },
        new(Server.Http, ["Telegram.Bot"], ["Telegram"])
        {
            Vendor = new("Telegram", "api.telegram.org", "BotClient", "BotClientExtensions"),
            Told = "new Telegram.Bot TelegramBotClientOptions baseUrl",
        },
        new(Server.Http, ["Braintree"], []) { Vendor = new("Braintree", "api.braintreegateway.com") },
        new(Server.Http, ["Mailjet.Api"], []) { Vendor = new("Mailjet", "api.mailjet.com") },
        new(Server.Http, ["Postmark"], []) { Vendor = new("Postmark", "api.postmarkapp.com") },
        new(Server.Http, ["Vonage"], []) { Vendor = new("Vonage", "api.nexmo.com") },
        new(Server.Http, ["SlackNet"], []) { Vendor = new("Slack", "slack.com") },
        new(Server.Http, ["Microsoft.Extensions.AI.OpenAI"], []) { Vendor = new("OpenAI", "its model provider") },
        new(Server.Http, ["Microsoft.SemanticKernel"], []) { Vendor = new("Semantic Kernel", "its model provider") },
        new(Server.Http, [], [])
        {
            Clients = """
                static System.Net.WebRequest        Create,CreateHttp,CreateDefault         requestUriString,requestUri
                on   System.Net.WebClient           DownloadString,DownloadStringTaskAsync,DownloadData,DownloadDataTaskAsync,DownloadFile,DownloadFileTaskAsync address
                on   System.Net.WebClient           OpenRead,OpenReadTaskAsync,UploadString,UploadStringTaskAsync,UploadData,UploadFile,UploadValues address
                new  System.ServiceModel            EndpointAddress                         uri
                """,
            Told = """
                set  Amazon.Runtime.ClientConfig    ServiceURL
                new  Azure.Security.KeyVault.Secrets SecretClient                           vaultUri
                new  Azure.Security.KeyVault.Keys   KeyClient                               vaultUri
                """,
        },
        new(Server.WebSocket, [], []) { Clients = "on System.Net.WebSockets.ClientWebSocket ConnectAsync uri" },
        new(Server.OpenId, ["Authentication.JwtBearer"], ["Microsoft.AspNetCore.Authentication.JwtBearer"])
        {
            Clients = "on AuthenticationBuilder AddJwtBearer =MetadataAddress,=Authority +told",
            Doubt = WithoutKeys,
        },
        new(Server.OpenId, ["Authentication.OpenIdConnect"], ["Microsoft.AspNetCore.Authentication.OpenIdConnect"])
        {
            Clients = "on AuthenticationBuilder AddOpenIdConnect =MetadataAddress,=Authority +told",
            Doubt = WithoutLogin,
        },
        new(Server.Smtp, [], [])
        {
            Clients = "new System.Net.Mail SmtpClient host,=Host",
            Told = "set System.Net.Mail.SmtpClient Host",
            Calls = new("SmtpClient", "Send SendAsync SendMailAsync"),
        },
        new(Server.Smtp, ["MailKit"], ["MailKit"])
        {
            Clients =
                "on MailKit.MailService,MailKit.IMailService,SmtpClient,ISmtpClient,ImapClient,IImapClient,Pop3Client,IPop3Client Connect,ConnectAsync host,uri",
        },
        new(Server.Tcp, [], [])
        {
            Clients = """
                new  System.Net.Sockets             TcpClient                               hostname +told
                on   System.Net.Sockets.TcpClient   Connect,ConnectAsync                    hostname,host,address,addresses,ipAddresses,remoteEP
                on   System.Net.Sockets.Socket      Connect,ConnectAsync                    host,address,addresses,remoteEP
                """,
            Told = "new System.Net DnsEndPoint host",
        },
        new(Server.Udp, [], [])
        {
            Told = """
                new  System.Net.Sockets             UdpClient                               hostname
                on   System.Net.Sockets.UdpClient   Connect                                 hostname,addr,endPoint
                """,
        },
        new(Server.Ldap, ["DirectoryServices"], ["System.DirectoryServices"])
        {
            Clients = """
                new  System.DirectoryServices.Protocols LdapConnection                      server
                new  System.DirectoryServices.Protocols LdapDirectoryIdentifier             server,servers
                new  System.DirectoryServices       DirectoryEntry                          path,=Path
                new  System.DirectoryServices.AccountManagement PrincipalContext            name
                """,
        },
        new(Server.Ldap, ["Novell.Directory.Ldap"], ["Novell.Directory.Ldap"])
        {
            Clients = "on LdapConnection,ILdapConnection Connect,ConnectAsync host",
        },
        new(Server.Sftp, ["SSH.NET", "Renci.SshNet"], ["Renci.SshNet"])
        {
            Clients =
                "new Renci.SshNet SshClient,SftpClient,ScpClient,ConnectionInfo,PasswordConnectionInfo,PrivateKeyConnectionInfo host",
        },
        new(Server.FileShare, [], [])
        {
            // A connection only where the path names a server: \\files\reports.
            Clients = """
                static System.IO.File               ReadAllText,ReadAllTextAsync,ReadAllLines,ReadAllLinesAsync,ReadAllBytes,ReadAllBytesAsync,ReadLines,OpenRead,OpenText,Open path
                static System.IO.File               WriteAllText,WriteAllTextAsync,WriteAllLines,WriteAllBytes,WriteAllBytesAsync,AppendAllText,AppendAllTextAsync,Create,OpenWrite path
                static System.IO.File               Copy,Move                               sourceFileName,destFileName
                static System.IO.Directory          GetFiles,EnumerateFiles,GetDirectories,EnumerateDirectories,CreateDirectory path
                new  System.IO                      FileStream,StreamReader,StreamWriter,DirectoryInfo,FileInfo,FileSystemWatcher path,fileName
                """,
        },
        new(Server.Ftp, ["FluentFTP"], ["FluentFTP"]) { Clients = "new FluentFTP FtpClient,AsyncFtpClient host,=Host" },
        // Known by their integrations of Aspire alone: by the source of 13.6 and of the Community Toolkit, August 2026.
        new(Server.EventHubs, ["EventHubs"], ["Azure.Messaging.EventHubs"])
        {
            Clients = """
                on   IHostApplicationBuilder        AddAzureEventHubProducerClient,AddKeyedAzureEventHubProducerClient connectionName @Azure:Messaging:EventHubs:EventHubProducerClient
                on   IHostApplicationBuilder        AddAzureEventHubBufferedProducerClient,AddKeyedAzureEventHubBufferedProducerClient connectionName @Azure:Messaging:EventHubs:EventHubBufferedProducerClient
                """,
            Defaults = OfEventHubs,
            Services = ["EventHubProducerClient", "EventHubBufferedProducerClient"],
        },
        new(Server.EventHubs, ["EventHubs"], ["Azure.Messaging.EventHubs"])
        {
            Clients = """
                on   IHostApplicationBuilder        AddAzureEventHubConsumerClient,AddKeyedAzureEventHubConsumerClient connectionName @Azure:Messaging:EventHubs:EventHubConsumerClient
                on   IHostApplicationBuilder        AddAzureEventProcessorClient,AddKeyedAzureEventProcessorClient connectionName @Azure:Messaging:EventHubs:EventProcessorClient
                on   IHostApplicationBuilder        AddAzurePartitionReceiverClient,AddKeyedAzurePartitionReceiverClient connectionName @Azure:Messaging:EventHubs:PartitionReceiver
                """,
            Defaults = OfEventHubs,
            Calls = new(
                "EventHubConsumerClient EventProcessorClient PartitionReceiver",
                "GetPartitionIdsAsync",
                "ReadEventsAsync ReadEventsFromPartitionAsync StartProcessingAsync ReceiveBatchAsync"
            ),
            Services = ["EventHubConsumerClient", "EventProcessorClient", "PartitionReceiver"],
            Messages = [new("ReadEvents", false), new("ReadEventsFromPartition", false), new("ReceiveBatch", false)],
        },
        new(Server.AzureSearch, ["Azure.Search"], ["Azure.Search.Documents"])
        {
            Clients =
                "on IHostApplicationBuilder AddAzureSearchClient,AddKeyedAzureSearchClient connectionName @Azure:Search:Documents",
            Defaults = OfAzure,
            Services = ["SearchIndexClient", "SearchClient"],
        },
        new(Server.KeyVault, ["KeyVault"], ["Azure.Security.KeyVault"])
        {
            Clients =
                "on IHostApplicationBuilder AddAzureKeyVaultClient,AddKeyedAzureKeyVaultClient connectionName @Azure:Security:KeyVault",
            Defaults = OfAzure,
            Services = ["SecretClient"],
        },
        new(Server.KeyVault, ["KeyVault"], ["Azure.Security.KeyVault"])
        {
            Clients =
                "on IHostApplicationBuilder AddAzureKeyVaultKeyClient,AddKeyedAzureKeyVaultKeyClient,AddAzureKeyVaultCertificateClient,AddKeyedAzureKeyVaultCertificateClient connectionName",
            Defaults = OfAzure,
            Services = ["KeyClient", "CryptographyClient", "CertificateClient"],
        },
        new(Server.KeyVault, ["KeyVault"], ["Azure.Security.KeyVault"])
        {
            Clients = "on IConfigurationManager AddAzureKeyVaultSecrets connectionName",
            IsNeededAtStart = true,
            IsSpared = true,
        },
        new(Server.LanguageModel, ["OpenAI"], ["OpenAI", "Azure.AI.OpenAI"])
        {
            Clients =
                "on IHostApplicationBuilder AddOpenAIClient,AddKeyedOpenAIClient,AddAzureOpenAIClient,AddKeyedAzureOpenAIClient,AddOpenAIClientFromConfiguration,AddKeyedOpenAIClientFromConfiguration connectionName",
            Defaults = OfOpenAI,
            Services =
            [
                "OpenAIClient",
                "AzureOpenAIClient",
                "ChatClient",
                "EmbeddingClient",
                "ImageClient",
                "AudioClient",
                .. Models,
            ],
        },
        new(Server.LanguageModel, ["Azure.AI.Inference"], ["Azure.AI.Inference"])
        {
            Clients =
                "on IHostApplicationBuilder AddAzureChatCompletionsClient,AddKeyedAzureChatCompletionsClient,AddAzureEmbeddingsClient,AddKeyedAzureEmbeddingsClient connectionName",
            Defaults = OfAzure,
            Services = ["ChatCompletionsClient", "EmbeddingsClient", .. Models],
        },
        new(Server.LanguageModel, ["Ollama"], ["OllamaSharp"])
        {
            Clients =
                "on IHostApplicationBuilder AddOllamaApiClient,AddKeyedOllamaApiClient,AddOllamaSharpChatClient,AddKeyedOllamaSharpChatClient,AddOllamaSharpEmbeddingGenerator,AddKeyedOllamaSharpEmbeddingGenerator connectionName",
            Services = ["IOllamaApiClient", .. Models],
        },
        new(Server.Milvus, ["Milvus"], ["Milvus.Client"])
        {
            Clients = "on IHostApplicationBuilder AddMilvusClient,AddKeyedMilvusClient connectionName @Milvus:Client",
            Services = ["MilvusClient", "MilvusCollection"],
        },
        new(Server.Meilisearch, ["Meilisearch"], ["Meilisearch"])
        {
            Clients =
                "on IHostApplicationBuilder AddMeilisearchClient,AddKeyedMeilisearchClient connectionName @Meilisearch:Client",
            Calls = new(
                "Index",
                "SearchAsync AddDocumentsAsync UpdateDocumentsAsync GetDocumentAsync GetDocumentsAsync DeleteOneDocumentAsync DeleteDocumentsAsync"
            ),
            Services = ["MeilisearchClient"],
        },
        new(Server.RavenDb, ["RavenDB"], ["Raven.Client"])
        {
            Clients = "on IHostApplicationBuilder AddRavenDBClient,AddKeyedRavenDBClient connectionName @RavenDB:Client",
            Services = ["IDocumentStore", "IDocumentSession", "IAsyncDocumentSession"],
        },
        new(Server.SurrealDb, ["Surreal"], ["SurrealDb.Net"])
        {
            Clients = "on IHostApplicationBuilder AddSurrealClient,AddKeyedSurrealClient connectionName @Surreal:Client",
            Services = ["ISurrealDbClient", "SurrealDbClient", "ISurrealDbSession", "SurrealDbSession"],
        },
        new(Server.EventStore, ["KurrentDB"], ["KurrentDB.Client"])
        {
            Clients = "on IHostApplicationBuilder AddKurrentDBClient,AddKeyedKurrentDBClient connectionName @KurrentDB:Client",
            Services = ["KurrentDBClient"],
        },
        new(Server.Minio, ["Minio"], ["Minio"])
        {
            Clients = "on IHostApplicationBuilder AddMinioClient connectionName",
            Services = ["IMinioClient", "IMinioClientFactory"],
        },
        new(Server.RabbitMq, ["MassTransit.RabbitMQ"], ["MassTransit"])
        {
            Clients = "on IHostApplicationBuilder AddMassTransitRabbitMq connectionName",
            Services = ["IBus", "IPublishEndpoint", "ISendEndpointProvider", "IRequestClient"],
            Askers = ["IConsumer"],
        },
        new(Server.OpenId, ["Keycloak"], [])
        {
            Clients = "on AuthenticationBuilder AddKeycloakJwtBearer serviceName",
            Doubt = WithoutKeys,
        },
        new(Server.OpenId, ["Keycloak"], [])
        {
            Clients = "on AuthenticationBuilder AddKeycloakOpenIdConnect serviceName",
            Doubt = WithoutLogin,
        },
    ];

    private static SdkDefaults OfAmazon(int retries, double seconds) =>
        new("AWSSDK 4.1", retries, "MaxErrorRetry", "RetryMode", "Timeout", "GetAWSOptions") { AttemptSeconds = seconds };
}
