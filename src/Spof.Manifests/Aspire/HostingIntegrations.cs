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
/// <param name="ConnectionStringTemplate">The connection string, with <c>*</c> for the host and without credentials.</param>
internal sealed record HostingIntegration(ResourceKind Kind, string? Type = null, string ConnectionStringTemplate = "http://*")
{
    /// <summary>The name of the resource's class in Azure.Provisioning.</summary>
    public string ProvisioningClass { get; init; } = "";

    /// <summary>The values that Aspire sets on that class, in the form <c>Sku.Name=Basic</c>.</summary>
    public string[] ProvisioningDefaults { get; init; } = [];

    /// <summary>The name of the method that adds the equivalent managed service, or null.</summary>
    public string? ManagedServiceMethod { get; init; }

    /// <summary>True if the resource is excluded from publishing.</summary>
    public bool IsForDevelopment { get; init; }

    /// <summary>True if the resource is resolved through service discovery although it is not a program of the model.</summary>
    public bool IsDiscoverableService { get; init; }

    public AspirePublisher? Publisher { get; init; }
}

/// <summary>
/// Lists the known hosting integrations, taken from the source of microsoft/aspire (13.6), CommunityToolkit/Aspire and the AWS
/// integrations as of August 2026.
/// </summary>
internal static class HostingIntegrations
{
    private const string PostgresConnectionString = "Host=*;Port=5432";
    private const string SqlServerConnectionString = "Server=*,1433";
    private const string RedisConnectionString = "*:6379";

    /// <summary>Each integration with the space-separated names of the methods that add it, without the "Add" prefix.</summary>
    private static readonly (string Methods, HostingIntegration Integration)[] KnownIntegrations =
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
        (
            "Postgres",
            CreateContainerIntegration("postgres", PostgresConnectionString) with
            {
                ManagedServiceMethod = "AddAzurePostgresFlexibleServer",
            }
        ),
        (
            "SqlServer",
            CreateContainerIntegration("mssql", SqlServerConnectionString) with
            {
                ManagedServiceMethod = "AddAzureSqlServer",
            }
        ),
        (
            "Redis",
            CreateContainerIntegration("redis", RedisConnectionString) with
            {
                ManagedServiceMethod = "AddAzureManagedRedis",
            }
        ),
        (
            "Valkey",
            CreateContainerIntegration("valkey", RedisConnectionString) with
            {
                ManagedServiceMethod = "AddAzureManagedRedis",
            }
        ),
        (
            "Garnet",
            CreateContainerIntegration("garnet", RedisConnectionString) with
            {
                ManagedServiceMethod = "AddAzureManagedRedis",
            }
        ),
        ("MySql", CreateContainerIntegration("mysql", "Server=*;Port=3306")),
        ("Oracle", CreateContainerIntegration("oracle", "Data Source=*:1521")),
        ("MongoDB", CreateContainerIntegration("mongo", "mongodb://*:27017")),
        ("RabbitMQ", CreateContainerIntegration("rabbitmq", "amqp://*:5672")),
        ("LavinMQ", CreateContainerIntegration("lavinmq", "amqp://*:5672")),
        ("Kafka", CreateContainerIntegration("kafka", "*:9092")),
        ("RedPanda", CreateContainerIntegration("redpanda", "*:9092")),
        ("Nats", CreateContainerIntegration("nats", "nats://*:4222")),
        ("ActiveMQ ActiveMQArtemis", CreateContainerIntegration("activemq", "tcp://*:61616")),
        ("Mosquitto", CreateContainerIntegration("mosquitto", "mqtt://*:1883")),
        ("EventStore KurrentDB", CreateContainerIntegration("eventstore")),
        ("MinioContainer", CreateContainerIntegration("minio")),
        ("SurrealServer", CreateContainerIntegration("surrealdb")),
        ("PapercutSmtp", CreateContainerIntegration("papercut")),
        ("OpenTelemetryCollector", CreateContainerIntegration("opentelemetry-collector")),
        .. (
            "Keycloak Milvus Qdrant Seq Yarp Elasticsearch DataAPIBuilder Flagd GoFeatureFlag Listmonk Logto MailPit Meilisearch Ollama RavenDB RustFs SeaweedFS Sftp Solr Umami Zitadel K6 Ngrok"
        )
            .Split(' ')
            .Select(product => (product, CreateContainerIntegration(product.ToLowerInvariant()))),
        (
            "Adminer DbGate Dbx Stripe McpInspector OllamaLocal DevTunnel AWSDynamoDBLocal AWSAPIGatewayEmulator AWSLambdaServiceEmulator LocalStack DurableTaskScheduler ScalarApiReference",
            new(ResourceKind.Container) { IsForDevelopment = true }
        ),
        (
            "AzurePostgresFlexibleServer",
            CreateAzureIntegration(
                "DBforPostgreSQL/flexibleServers",
                "PostgreSqlFlexibleServer",
                "Sku.Tier=Burstable",
                "AvailabilityZone=1",
                "HighAvailability.Mode=Disabled"
            ) with
            {
                ConnectionStringTemplate = PostgresConnectionString,
            }
        ),
        (
            "AzureSqlServer AzureSqlDatabase",
            CreateAzureIntegration("Sql/servers/databases", "SqlDatabase") with
            {
                ConnectionStringTemplate = SqlServerConnectionString,
            }
        ),
        (
            "AzureRedis",
            CreateAzureIntegration("Cache/redis", "RedisResource", "Sku.Name=Basic") with
            {
                ConnectionStringTemplate = "*:6380",
            }
        ),
        (
            "AzureManagedRedis AzureRedisEnterprise",
            CreateAzureIntegration("Cache/redisEnterprise", "RedisEnterpriseCluster") with
            {
                ConnectionStringTemplate = "*:10000",
            }
        ),
        (
            "AzureCosmosDB",
            CreateAzureIntegration("DocumentDB/databaseAccounts", "CosmosDBAccount", "Locations.0.FailoverPriority=0")
        ),
        ("AzureStorage", CreateAzureIntegration("Storage/storageAccounts", "StorageAccount", "Sku.Name=StandardGrs")),
        ("AzureServiceBus", CreateAzureIntegration("ServiceBus/namespaces", "ServiceBusNamespace", "Sku.Name=Standard")),
        ("AzureEventHubs", CreateAzureIntegration("EventHub/namespaces", "EventHubsNamespace", "Sku.Name=Standard")),
        ("AzureSearch", CreateAzureIntegration("Search/searchServices", "SearchService", "ReplicaCount=1")),
        ("AzureSignalR", CreateAzureIntegration("SignalRService/signalR", "SignalRService", "Sku.Name=Free_F1")),
        ("AzureWebPubSub", CreateAzureIntegration("SignalRService/webPubSub", "WebPubSubService", "Sku.Name=Free_F1")),
        ("AzureKeyVault", CreateAzureIntegration("KeyVault/vaults", "KeyVaultService")),
        (
            "AzureAppConfiguration",
            CreateAzureIntegration("AppConfiguration/configurationStores", "AppConfigurationStore", "Sku.Name=standard")
        ),
        ("AzureOpenAI AzureAIFoundry Foundry", CreateAzureIntegration("CognitiveServices/accounts", "CognitiveServicesAccount")),
        ("S3Bucket", new(ResourceKind.Cloud, "AWS::S3::Bucket")),
        ("SQSQueue", new(ResourceKind.Cloud, "AWS::SQS::Queue")),
        ("SNSTopic", new(ResourceKind.Cloud, "AWS::SNS::Topic")),
        ("DynamoDBTable", new(ResourceKind.Cloud, "AWS::DynamoDB::Table")),
        ("ExternalService", new(ResourceKind.External) { IsDiscoverableService = true }),
        (
            "ConnectionString BicepTemplate BicepTemplateString AzureInfrastructure AzureConstruct AzureKustoCluster AWSCloudFormationTemplate AWSCloudFormationStack KinesisStream CognitoUserPool",
            new(ResourceKind.External)
        ),
        ("OpenAI", new(ResourceKind.Value, ConnectionStringTemplate: "https://api.openai.com")),
        ("GitHubModel", new(ResourceKind.Value, ConnectionStringTemplate: "https://models.github.ai")),
        ("Sqlite DuckDB", new(ResourceKind.Value, ConnectionStringTemplate: "Data Source=./*.db")),
        (
            "Parameter ParameterFromConfiguration Orleans Dapr AzureProvisioning AWSProvisioning AWSSDKConfig AWSCDKStack ContainerRegistry AzureContainerRegistry AzureEnvironment "
                + "AzureFrontDoor AzureApplicationInsights AzureLogAnalyticsWorkspace AzureUserAssignedIdentity AzureVirtualNetwork NatGateway PublicIPAddress NetworkSecurityGroup NetworkSecurityPerimeter "
                + "BlazorWasmProject BlazorWasmApp MauiProject CertificateAuthorityCollection SqlProject SqlPackage NxApp TurborepoApp PowerShell EventingSubscriber HealthCheck EFMigrations",
            new(ResourceKind.Value, ConnectionStringTemplate: "")
        ),
        ("DaprComponent", new(ResourceKind.DaprComponent)),
        ("DaprStateStore", new(ResourceKind.DaprComponent, "state")),
        ("DaprPubSub", new(ResourceKind.DaprComponent, "pubsub")),
        (
            "AzureContainerAppEnvironment AzureContainerAppsInfrastructure AzurePublisher",
            CreateAzureIntegration("App/managedEnvironments", "ContainerAppManagedEnvironment") with
            {
                Kind = ResourceKind.Environment,
                Publisher = AspirePublisher.ContainerApps,
            }
        ),
        (
            "AzureAppServiceEnvironment",
            CreateAzureIntegration("Web/serverfarms", "AppServicePlan", "Sku.Name=P0V3", "IsPerSiteScaling=true") with
            {
                Kind = ResourceKind.Environment,
                Publisher = AspirePublisher.AppService,
            }
        ),
        (
            "KubernetesEnvironment AzureKubernetesEnvironment KubernetesPublisher",
            new(ResourceKind.Environment) { Publisher = AspirePublisher.Kubernetes }
        ),
        (
            "DockerComposeEnvironment DockerComposePublisher",
            new(ResourceKind.Environment) { Publisher = AspirePublisher.Compose }
        ),
    ];

    private static readonly Dictionary<string, HostingIntegration> ByMethod = KnownIntegrations
        .SelectMany(row => row.Methods.Split(' '), (row, method) => ("Add" + method, row.Integration))
        .ToDictionary();

    /// <summary>Returns the integration for a method name such as <c>AddRedis</c>, or null if it is unknown.</summary>
    public static HostingIntegration? Find(string method) => ByMethod.GetValueOrDefault(method);

    private static HostingIntegration CreateContainerIntegration(string product, string connection = "http://*") =>
        new(ResourceKind.Container, product, connection);

    private static HostingIntegration CreateAzureIntegration(string type, string @class, params string[] defaults) =>
        new(ResourceKind.Cloud, "Microsoft." + type, "https://*") { ProvisioningClass = @class, ProvisioningDefaults = defaults };
}
