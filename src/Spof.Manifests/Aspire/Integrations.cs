namespace Spof.Manifests.Aspire;

/// <summary>Specifies the kind of a resource in an app model.</summary>
internal enum ResourceKind
{
    /// <summary>A resource that cannot fail, such as a parameter, an identity, a file or a group of references.</summary>
    Value,
    Project,
    Container,

    /// <summary>A process for which no container image is built.</summary>
    Executable,

    /// <summary>A front end that is published as static files for another resource to serve.</summary>
    StaticFiles,
    Cloud,

    /// <summary>A resource that runs, or is defined, outside the app model.</summary>
    External,

    /// <summary>A compute environment.</summary>
    Environment,
    DaprComponent,
}

/// <summary>Describes the resource that an <c>Add…</c> method of an Aspire hosting integration adds.</summary>
/// <param name="Kind">The kind of the resource.</param>
/// <param name="Type">The container image, the cloud resource type or the Dapr component type.</param>
/// <param name="Connection">The connection string, with <c>*</c> for the host and without credentials.</param>
internal sealed record Integration(ResourceKind Kind, string? Type = null, string Connection = "http://*")
{
    /// <summary>The name of the resource's class in Azure.Provisioning.</summary>
    public string Class { get; init; } = "";

    /// <summary>The values that Aspire sets on that class, in the form <c>Sku.Name=Basic</c>.</summary>
    public string[] Defaults { get; init; } = [];

    /// <summary>The name of the method that adds the equivalent managed service, or null.</summary>
    public string? Managed { get; init; }

    /// <summary>True if the resource is excluded from publishing.</summary>
    public bool IsForDevelopment { get; init; }

    /// <summary>True if the resource is resolved through service discovery although it is not a program of the model.</summary>
    public bool IsService { get; init; }

    public Publisher? Publisher { get; init; }
}

/// <summary>
/// Lists the known hosting integrations, taken from the source of microsoft/aspire (13.6), CommunityToolkit/Aspire and the AWS
/// integrations as of August 2026.
/// </summary>
internal static class Integrations
{
    private const string Postgres = "Host=*;Port=5432";
    private const string SqlServer = "Server=*,1433";
    private const string Redis = "*:6379";

    private static readonly (string Methods, Integration Row)[] Rows =
    [
        ("Project CSharpApp DotnetProject AzureFunctionsProject AWSLambdaFunction BlazorGateway", new(ResourceKind.Project)),
        ("Container Dockerfile DockerfileFactory DockerfileBuilder JavaContainer JavaContainerApp", new(ResourceKind.Container)),
        (
            "NodeApp BunApp NextJsApp PythonApp PythonModule PythonExecutable UvicornApp GoApp GolangApp JavaApp SpringApp SpringBootApp QuarkusApp RustApp StreamlitApp PerlApi",
            new(ResourceKind.Container)
        ),
        (
            "Executable DotnetTool NpmApp YarnApp PnpmApp DenoApp DenoTask UvApp PythonProject PythonScript",
            new(ResourceKind.Executable)
        ),
        ("JavaScriptApp ViteApp App", new(ResourceKind.StaticFiles)),
        ("Postgres", Image("postgres", Postgres) with { Managed = "AddAzurePostgresFlexibleServer" }),
        ("SqlServer", Image("mssql", SqlServer) with { Managed = "AddAzureSqlServer" }),
        ("Redis", Image("redis", Redis) with { Managed = "AddAzureManagedRedis" }),
        ("Valkey", Image("valkey", Redis) with { Managed = "AddAzureManagedRedis" }),
        ("Garnet", Image("garnet", Redis) with { Managed = "AddAzureManagedRedis" }),
        ("MySql", Image("mysql", "Server=*;Port=3306")),
        ("Oracle", Image("oracle", "Data Source=*:1521")),
        ("MongoDB", Image("mongo", "mongodb://*:27017")),
        ("RabbitMQ", Image("rabbitmq", "amqp://*:5672")),
        ("LavinMQ", Image("lavinmq", "amqp://*:5672")),
        ("Kafka", Image("kafka", "*:9092")),
        ("RedPanda", Image("redpanda", "*:9092")),
        ("Nats", Image("nats", "nats://*:4222")),
        ("ActiveMQ ActiveMQArtemis", Image("activemq", "tcp://*:61616")),
        ("Mosquitto", Image("mosquitto", "mqtt://*:1883")),
        ("EventStore KurrentDB", Image("eventstore")),
        ("MinioContainer", Image("minio")),
        ("SurrealServer", Image("surrealdb")),
        ("PapercutSmtp", Image("papercut")),
        ("OpenTelemetryCollector", Image("opentelemetry-collector")),
        .. (
            "Keycloak Milvus Qdrant Seq Yarp Elasticsearch DataAPIBuilder Flagd GoFeatureFlag Listmonk Logto MailPit Meilisearch Ollama RavenDB RustFs SeaweedFS Sftp Solr Umami Zitadel K6 Ngrok"
        )
            .Split(' ')
            .Select(product => (product, Image(product.ToLowerInvariant()))),
        (
            "Adminer DbGate Dbx Stripe McpInspector OllamaLocal DevTunnel AWSDynamoDBLocal AWSAPIGatewayEmulator AWSLambdaServiceEmulator LocalStack DurableTaskScheduler ScalarApiReference",
            new(ResourceKind.Container) { IsForDevelopment = true }
        ),
        (
            "AzurePostgresFlexibleServer",
            Azure(
                "DBforPostgreSQL/flexibleServers",
                "PostgreSqlFlexibleServer",
                "Sku.Tier=Burstable",
                "AvailabilityZone=1",
                "HighAvailability.Mode=Disabled"
            ) with
            {
                Connection = Postgres,
            }
        ),
        ("AzureSqlServer AzureSqlDatabase", Azure("Sql/servers/databases", "SqlDatabase") with { Connection = SqlServer }),
        ("AzureRedis", Azure("Cache/redis", "RedisResource", "Sku.Name=Basic") with { Connection = "*:6380" }),
        (
            "AzureManagedRedis AzureRedisEnterprise",
            Azure("Cache/redisEnterprise", "RedisEnterpriseCluster") with
            {
                Connection = "*:10000",
            }
        ),
        ("AzureCosmosDB", Azure("DocumentDB/databaseAccounts", "CosmosDBAccount", "Locations.0.FailoverPriority=0")),
        ("AzureStorage", Azure("Storage/storageAccounts", "StorageAccount", "Sku.Name=StandardGrs")),
        ("AzureServiceBus", Azure("ServiceBus/namespaces", "ServiceBusNamespace", "Sku.Name=Standard")),
        ("AzureEventHubs", Azure("EventHub/namespaces", "EventHubsNamespace", "Sku.Name=Standard")),
        ("AzureSearch", Azure("Search/searchServices", "SearchService", "ReplicaCount=1")),
        ("AzureSignalR", Azure("SignalRService/signalR", "SignalRService", "Sku.Name=Free_F1")),
        ("AzureWebPubSub", Azure("SignalRService/webPubSub", "WebPubSubService", "Sku.Name=Free_F1")),
        ("AzureKeyVault", Azure("KeyVault/vaults", "KeyVaultService")),
        ("AzureAppConfiguration", Azure("AppConfiguration/configurationStores", "AppConfigurationStore", "Sku.Name=standard")),
        ("AzureOpenAI AzureAIFoundry Foundry", Azure("CognitiveServices/accounts", "CognitiveServicesAccount")),
        ("S3Bucket", new(ResourceKind.Cloud, "AWS::S3::Bucket")),
        ("SQSQueue", new(ResourceKind.Cloud, "AWS::SQS::Queue")),
        ("SNSTopic", new(ResourceKind.Cloud, "AWS::SNS::Topic")),
        ("DynamoDBTable", new(ResourceKind.Cloud, "AWS::DynamoDB::Table")),
        ("ExternalService", new(ResourceKind.External) { IsService = true }),
        (
            "ConnectionString BicepTemplate BicepTemplateString AzureInfrastructure AzureConstruct AzureKustoCluster AWSCloudFormationTemplate AWSCloudFormationStack KinesisStream CognitoUserPool",
            new(ResourceKind.External)
        ),
        ("OpenAI", new(ResourceKind.Value, Connection: "https://api.openai.com")),
        ("GitHubModel", new(ResourceKind.Value, Connection: "https://models.github.ai")),
        ("Sqlite DuckDB", new(ResourceKind.Value, Connection: "Data Source=./*.db")),
        (
            "Parameter ParameterFromConfiguration Orleans Dapr AzureProvisioning AWSProvisioning AWSSDKConfig AWSCDKStack ContainerRegistry AzureContainerRegistry AzureEnvironment "
                + "AzureFrontDoor AzureApplicationInsights AzureLogAnalyticsWorkspace AzureUserAssignedIdentity AzureVirtualNetwork NatGateway PublicIPAddress NetworkSecurityGroup NetworkSecurityPerimeter "
                + "BlazorWasmProject BlazorWasmApp MauiProject CertificateAuthorityCollection SqlProject SqlPackage NxApp TurborepoApp PowerShell EventingSubscriber HealthCheck EFMigrations",
            new(ResourceKind.Value, Connection: "")
        ),
        ("DaprComponent", new(ResourceKind.DaprComponent)),
        ("DaprStateStore", new(ResourceKind.DaprComponent, "state")),
        ("DaprPubSub", new(ResourceKind.DaprComponent, "pubsub")),
        (
            "AzureContainerAppEnvironment AzureContainerAppsInfrastructure AzurePublisher",
            Azure("App/managedEnvironments", "ContainerAppManagedEnvironment") with
            {
                Kind = ResourceKind.Environment,
                Publisher = Publisher.ContainerApps,
            }
        ),
        (
            "AzureAppServiceEnvironment",
            Azure("Web/serverfarms", "AppServicePlan", "Sku.Name=P0V3", "IsPerSiteScaling=true") with
            {
                Kind = ResourceKind.Environment,
                Publisher = Publisher.AppService,
            }
        ),
        (
            "KubernetesEnvironment AzureKubernetesEnvironment KubernetesPublisher",
            new(ResourceKind.Environment) { Publisher = Publisher.Kubernetes }
        ),
        ("DockerComposeEnvironment DockerComposePublisher", new(ResourceKind.Environment) { Publisher = Publisher.Compose }),
    ];

    private static readonly Dictionary<string, Integration> ByMethod = Rows.SelectMany(
            row => row.Methods.Split(' '),
            (row, method) => ("Add" + method, row.Row)
        )
        .ToDictionary();

    /// <summary>Returns the integration for a method name such as <c>AddRedis</c>, or null if it is unknown.</summary>
    public static Integration? Find(string method) => ByMethod.GetValueOrDefault(method);

    private static Integration Image(string product, string connection = "http://*") =>
        new(ResourceKind.Container, product, connection);

    private static Integration Azure(string type, string @class, params string[] defaults) =>
        new(ResourceKind.Cloud, "Microsoft." + type, "https://*") { Class = @class, Defaults = defaults };
}
