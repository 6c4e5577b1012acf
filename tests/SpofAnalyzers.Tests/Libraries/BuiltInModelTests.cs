using Spof.Libraries;
using SpofAnalyzers.Tests.Facts;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Libraries;

/// <summary>Every built-in library model matches real code.</summary>
public sealed class BuiltInModelTests
{
    /// <summary>
    /// Each row has the expected technology and address, and a statement. For a library that the tests do not reference, it also
    /// has the assembly name and the members that the statement uses, declared as in the real package.
    /// </summary>
    public static TheoryData<string, string, string, string> Samples =>
        new()
        {
            { "SqlServer Server=sql", "new Microsoft.Data.SqlClient.SqlConnection(\"Server=sql\")", "", "" },
            {
                "PostgreSql Host=one",
                "new Rebus.Config.StandardConfigurer().UsePostgreSql(\"Host=one\")",
                "Rebus.PostgreSql",
                "namespace Rebus.Config; public class StandardConfigurer { public void UsePostgreSql(string connectionString) { } }"
            },
            {
                "PostgreSql Host=one",
                "new DotNetCore.CAP.CapOptions().UsePostgreSql(\"Host=one\")",
                "DotNetCore.CAP.PostgreSql",
                "namespace DotNetCore.CAP; public class CapOptions { public void UsePostgreSql(string connectionString) { } }"
            },
            {
                "PostgreSql Host=one",
                "new Paramore.Brighter.MessagingGateway.Postgres.PostgresMessagingGatewayConnection(new(\"Host=one\"))",
                "Paramore.Brighter.MessagingGateway.Postgres",
                "namespace Paramore.Brighter.MessagingGateway.Postgres; public class RelationalDatabaseConfiguration { public RelationalDatabaseConfiguration(string connectionString) { } } public class PostgresMessagingGatewayConnection { public PostgresMessagingGatewayConnection(RelationalDatabaseConfiguration configuration) { } }"
            },
            {
                "etcd http://one",
                "new dotnet_etcd.EtcdClient(\"http://one\")",
                "dotnet-etcd",
                "namespace dotnet_etcd; public class EtcdClient { public EtcdClient(string connectionString) { } }"
            },
            {
                "Temporal one:7233",
                "WebApplication.CreateBuilder().Services.AddTemporalClient(\"one:7233\")",
                "Temporalio.Extensions.Hosting",
                "namespace Microsoft.Extensions.DependencyInjection; public static class Setup { public static void AddTemporalClient(this IServiceCollection services, string clientTargetHost) { } }"
            },
            { "PostgreSql Host=pg", "Npgsql.NpgsqlDataSource.Create(\"Host=pg\")", "", "" },
            {
                "PostgreSql Host=pg",
                "WebApplication.CreateBuilder().Services.AddDistributedPostgresCache(o => o.ConnectionString = \"Host=pg\")",
                "Microsoft.Extensions.Caching.Postgres",
                "namespace Microsoft.Extensions.DependencyInjection; public class CacheOptions { public string ConnectionString { get; set; } = \"\"; } public static class Setup { public static void AddDistributedPostgresCache(this IServiceCollection services, System.Action<CacheOptions> setupAction) { } }"
            },
            {
                "SqlServer Server=sql",
                "WebApplication.CreateBuilder().Services.AddDistributedSqlServerCache(o => o.ConnectionString = \"Server=sql\")",
                "Microsoft.Extensions.Caching.SqlServer",
                "namespace Microsoft.Extensions.DependencyInjection; public class CacheOptions { public string ConnectionString { get; set; } = \"\"; } public static class Setup { public static void AddDistributedSqlServerCache(this IServiceCollection services, System.Action<CacheOptions> setupAction) { } }"
            },
            {
                "OpenId https://login",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddJwtBearer(o => o.Authority = \"https://login\")",
                "Microsoft.AspNetCore.Authentication.JwtBearer",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class JwtBearerOptions { public string Authority { get; set; } = ""; }
                    public static class Setup { public static object AddJwtBearer(this AspNetCore.Authentication.AuthenticationBuilder builder, System.Action<JwtBearerOptions> configureOptions) => builder; }
                    """
            },
            {
                "OpenId https://login",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddOpenIdConnect(o => o.Authority = \"https://login\")",
                "Microsoft.AspNetCore.Authentication.OpenIdConnect",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class OpenIdConnectOptions { public string Authority { get; set; } = ""; }
                    public static class Setup { public static object AddOpenIdConnect(this AspNetCore.Authentication.AuthenticationBuilder builder, System.Action<OpenIdConnectOptions> configureOptions) => builder; }
                    """
            },
            {
                "OpenId https://login",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddMicrosoftIdentityWebApi(o => o.Instance = \"https://login\")",
                "Microsoft.Identity.Web",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class MicrosoftIdentityOptions { public string Instance { get; set; } = ""; }
                    public static class Setup { public static object AddMicrosoftIdentityWebApi(this AspNetCore.Authentication.AuthenticationBuilder builder, System.Action<MicrosoftIdentityOptions> configureMicrosoftIdentityOptions) => builder; }
                    """
            },
            {
                "OpenId https://login",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddMicrosoftIdentityWebApp(o => o.Instance = \"https://login\")",
                "Microsoft.Identity.Web",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class MicrosoftIdentityOptions { public string Instance { get; set; } = ""; }
                    public static class Setup { public static object AddMicrosoftIdentityWebApp(this AspNetCore.Authentication.AuthenticationBuilder builder, System.Action<MicrosoftIdentityOptions> configureMicrosoftIdentityOptions) => builder; }
                    """
            },
            {
                "OpenId https://a.okta.com",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddOktaWebApi(new OktaWebApiOptions { OktaDomain = \"https://a.okta.com\" })",
                "Okta.AspNetCore",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class OktaWebApiOptions { public string OktaDomain { get; set; } = ""; }
                    public static class Setup { public static object AddOktaWebApi(this AspNetCore.Authentication.AuthenticationBuilder builder, OktaWebApiOptions options) => builder; }
                    """
            },
            {
                "OpenId https://a.okta.com",
                "WebApplication.CreateBuilder().Services.AddAuthentication().AddOktaMvc(new OktaMvcOptions { OktaDomain = \"https://a.okta.com\" })",
                "Okta.AspNetCore",
                """
                    namespace Microsoft.Extensions.DependencyInjection;
                    public class OktaMvcOptions { public string OktaDomain { get; set; } = ""; }
                    public static class Setup { public static object AddOktaMvc(this AspNetCore.Authentication.AuthenticationBuilder builder, OktaMvcOptions options) => builder; }
                    """
            },
            {
                "Http https://crm/",
                "new Microsoft.PowerPlatform.Dataverse.Client.ServiceClient(new Uri(\"https://crm/\"))",
                "Microsoft.PowerPlatform.Dataverse.Client",
                "namespace Microsoft.PowerPlatform.Dataverse.Client; public class ServiceClient(System.Uri instanceUrl) { public object At => instanceUrl; }"
            },
            {
                "Http https://crm/",
                "new Simple.OData.Client.ODataClient(new Uri(\"https://crm/\"))",
                "Simple.OData.Client",
                "namespace Simple.OData.Client; public class ODataClient(System.Uri baseUri) { public object At => baseUri; }"
            },
            { "MySql Server=my", "new MySqlConnector.MySqlConnection { ConnectionString = \"Server=my\" }", "", "" },
            { "MongoDb mongodb://m", "new MongoDB.Driver.MongoClient(\"mongodb://m\")", "", "" },
            {
                "Cosmos https://a.documents.azure.com",
                "new Microsoft.Azure.Cosmos.CosmosClient(\"https://a.documents.azure.com\", \"\")",
                "",
                ""
            },
            {
                "DynamoDb dynamodb.eu-west-1.amazonaws.com",
                "new Amazon.DynamoDBv2.AmazonDynamoDBClient(Amazon.RegionEndpoint.EUWest1)",
                "AWSSDK.DynamoDBv2",
                "namespace Amazon.DynamoDBv2; public class AmazonDynamoDBClient(Amazon.RegionEndpoint region) { public object At => region; }"
            },
            {
                "Cassandra c1,c2",
                "Cassandra.Cluster.Builder().AddContactPoints(\"c1\", \"c2\").Build()",
                "Cassandra",
                """
                    namespace Cassandra;
                    public class Cluster { public static Builder Builder() => new(); }
                    public class Builder { public Builder AddContactPoints(params string[] addresses) => this; public Cluster Build() => new(); }
                    """
            },
            {
                "Oracle Data Source=ora",
                "new Oracle.ManagedDataAccess.Client.OracleConnection(\"Data Source=ora\")",
                "Oracle.ManagedDataAccess",
                "namespace Oracle.ManagedDataAccess.Client; public class OracleConnection(string connectionString) { public string Text => connectionString; }"
            },
            {
                "Firebird DataSource=fb",
                "new FirebirdSql.Data.FirebirdClient.FbConnection(\"DataSource=fb\")",
                "FirebirdSql.Data.FirebirdClient",
                "namespace FirebirdSql.Data.FirebirdClient; public class FbConnection(string connectionString) { public string Text => connectionString; }"
            },
            {
                "ClickHouse Host=events",
                "new ClickHouse.Driver.ClickHouseClient(\"Host=events\")",
                "ClickHouse.Driver",
                "namespace ClickHouse.Driver; public class ClickHouseClient(string connectionString) { public string Text => connectionString; }"
            },
            {
                "LanguageModel http://ollama",
                "new OllamaSharp.OllamaApiClient(\"http://ollama\")",
                "OllamaSharp",
                "namespace OllamaSharp; public class OllamaApiClient(string uriString) { public string Text => uriString; }"
            },
            {
                "Vault http://vault",
                "new VaultSharp.VaultClientSettings(\"http://vault\")",
                "VaultSharp",
                "namespace VaultSharp; public class VaultClientSettings(string vaultServerUriWithPort) { public string Text => vaultServerUriWithPort; }"
            },
            {
                "KubernetesApi https://cluster",
                "new k8s.Kubernetes(new() { Host = \"https://cluster\" })",
                "KubernetesClient",
                "namespace k8s; public record Kubernetes(Settings config); public class Settings { public string Host { get; set; } }"
            },
            {
                "Http http://tools",
                "new ModelContextProtocol.Client.HttpClientTransport(new() { Endpoint = new Uri(\"http://tools\") })",
                "ModelContextProtocol.Core",
                "namespace ModelContextProtocol.Client; public record HttpClientTransport(Options transportOptions); public class Options { public System.Uri Endpoint { get; set; } }"
            },
            {
                "OpenId https://login",
                "new ClientCredentialsTokenManagementBuilder().AddClient(\"a\", c => c.TokenEndpoint = \"https://login\")",
                "Duende.AccessTokenManagement",
                "public class ClientCredentialsTokenManagementBuilder { public void AddClient(string name, System.Action<Client> configure) { } } public class Client { public string TokenEndpoint { get; set; } }"
            },
            {
                "ClickHouse Host=ch",
                "new ClickHouse.Client.ADO.ClickHouseConnection(\"Host=ch\")",
                "ClickHouse.Client",
                "namespace ClickHouse.Client.ADO; public class ClickHouseConnection(string connectionString) { public string Text => connectionString; }"
            },
            {
                "InfluxDb http://influx:8086",
                "new InfluxDB.Client.InfluxDBClient(\"http://influx:8086\", \"\")",
                "InfluxDB.Client",
                "namespace InfluxDB.Client; public class InfluxDBClient(string url, string token) { public string Text => url + token; }"
            },
            {
                "Neo4j bolt://neo:7687",
                "Neo4j.Driver.GraphDatabase.Driver(\"bolt://neo:7687\")",
                "Neo4j.Driver",
                "namespace Neo4j.Driver; public static class GraphDatabase { public static object Driver(string uri) => uri; }"
            },
            {
                "Qdrant qdrant",
                "new Qdrant.Client.QdrantClient(\"qdrant\")",
                "Qdrant.Client",
                "namespace Qdrant.Client; public class QdrantClient(string host, int port = 6334) { public string Text => host + port; }"
            },
            {
                "EventStore esdb://events:2113",
                "EventStore.Client.EventStoreClientSettings.Create(\"esdb://events:2113\")",
                "EventStore.Client",
                "namespace EventStore.Client; public class EventStoreClientSettings { public static EventStoreClientSettings Create(string connectionString) => new(); }"
            },
            {
                "PostgreSql Host=pg",
                "new Marten.StoreOptions().Connection(\"Host=pg\")",
                "Marten",
                "namespace Marten; public class StoreOptions { public void Connection(string connectionString) { } }"
            },
            {
                "MongoDb mongo",
                "MongoDB.Entities.DB.InitAsync(\"shop\", \"mongo\")",
                "MongoDB.Entities",
                "namespace MongoDB.Entities; public static class DB { public static System.Threading.Tasks.Task InitAsync(string database, string host = \"127.0.0.1\") => null!; }"
            },
            { "Database ?", "System.Data.Common.DbProviderFactories.GetFactory(args[0]).CreateConnection()", "", "" },
            {
                "SqlServer Server=sql",
                CreateHangfireStatement("UseSqlServerStorage(\"Server=sql\")"),
                "Hangfire.SqlServer",
                DeclareHangfireStorage("UseSqlServerStorage", "nameOrConnectionString")
            },
            {
                "PostgreSql Host=pg",
                CreateHangfireStatement("UsePostgreSqlStorage(\"Host=pg\")"),
                "Hangfire.PostgreSql",
                DeclareHangfireStorage("UsePostgreSqlStorage", "connectionString")
            },
            {
                "Redis redis:6379",
                CreateHangfireStatement("UseRedisStorage(\"redis:6379\")"),
                "Hangfire.Redis.StackExchange",
                DeclareHangfireStorage("UseRedisStorage", "nameOrConnectionString")
            },
            {
                "MongoDb mongodb://m",
                CreateHangfireStatement("UseMongoStorage(\"mongodb://m\")"),
                "Hangfire.Mongo",
                DeclareHangfireStorage("UseMongoStorage", "connectionString")
            },
            { "SqlServer Server=sql", CreateQuartzSource("UseSqlServer(\"Server=sql\")"), "", "" },
            { "PostgreSql Host=pg", CreateQuartzSource("UsePostgres(o => o.ConnectionString = \"Host=pg\")"), "", "" },
            { "MySql Server=my", CreateQuartzSource("UseMySqlConnector(o => o.ConnectionString = \"Server=my\")"), "", "" },
            { "Oracle Data Source=ora", CreateQuartzSource("UseOracle(\"Data Source=ora\")"), "", "" },
            {
                "Database Server=a",
                CreateQuartzSource("UseGenericDatabase(\"a\", o => o.ConnectionString = \"Server=a\")"),
                "",
                ""
            },
            {
                "Elasticsearch http://es:9200",
                "new Elastic.Clients.Elasticsearch.ElasticsearchClientSettings(new Uri(\"http://es:9200\"))",
                "Elastic.Clients.Elasticsearch",
                "namespace Elastic.Clients.Elasticsearch; public class ElasticsearchClientSettings(System.Uri uri) { public object At => uri; }"
            },
            {
                "OpenSearch http://os:9200",
                "new OpenSearch.Client.OpenSearchClient(new Uri(\"http://os:9200\"))",
                "OpenSearch.Client",
                "namespace OpenSearch.Client; public class OpenSearchClient(System.Uri uri) { public object At => uri; }"
            },
            { "Redis redis:6379", "StackExchange.Redis.ConnectionMultiplexer.SentinelConnect(\"redis:6379\")", "", "" },
            {
                "Redis redis:6379",
                "WebApplication.CreateBuilder().Services.AddStackExchangeRedisCache(o => o.Configuration = \"redis:6379\")",
                "",
                ""
            },
            {
                "Redis redis:6379",
                "WebApplication.CreateBuilder().Services.AddStackExchangeRedisOutputCache(o => o.Configuration = \"redis:6379\")",
                "",
                ""
            },
            {
                "Redis redis:6379",
                "WebApplication.CreateBuilder().Services.AddSignalR().AddStackExchangeRedis(\"redis:6379\")",
                "",
                ""
            },
            {
                "Memcached cache",
                "new Enyim.Caching.Configuration.MemcachedClientOptions().AddServer(\"cache\", 11211)",
                "EnyimMemcachedCore",
                "namespace Enyim.Caching.Configuration; public class MemcachedClientOptions { public void AddServer(string address, int port) { } }"
            },
            { "RabbitMq rabbit", "new RabbitMQ.Client.ConnectionFactory { HostName = \"rabbit\" }", "", "" },
            {
                "AzureSearch https://one",
                "new Azure.Search.Documents.SearchClient(new Uri(\"https://one\"))",
                "Azure.Search.Documents",
                "namespace Azure.Search.Documents; public class SearchClient(System.Uri endpoint) { public object At => endpoint; }"
            },
            {
                "Http https://one",
                "new Azure.AI.DocumentIntelligence.DocumentIntelligenceClient(new Uri(\"https://one\"))",
                "Azure.AI.DocumentIntelligence",
                "namespace Azure.AI.DocumentIntelligence; public class DocumentIntelligenceClient(System.Uri endpoint) { public object At => endpoint; }"
            },
            {
                "AzureStorage https://one",
                "new Azure.Storage.Files.Shares.ShareServiceClient(new Uri(\"https://one\"))",
                "Azure.Storage.Files.Shares",
                "namespace Azure.Storage.Files.Shares; public class ShareServiceClient(System.Uri serviceUri) { public object At => serviceUri; }"
            },
            {
                "ServiceBus sb://one",
                "new NServiceBus.AzureServiceBusTransport(\"sb://one\")",
                "NServiceBus.Transport.AzureServiceBus",
                "namespace NServiceBus; public class AzureServiceBusTransport(string connectionString) { public object At => connectionString; }"
            },
            {
                "RabbitMq amqp://one",
                "new NServiceBus.RabbitMQTransport(\"amqp://one\")",
                "NServiceBus.RabbitMQ",
                "namespace NServiceBus; public class RabbitMQTransport(string connectionString) { public object At => connectionString; }"
            },
            {
                "RabbitMq amqp://one",
                "new Rebus.Config.StandardConfigurer().UseRabbitMq(\"amqp://one\")",
                "Rebus.RabbitMq",
                "namespace Rebus.Config; public class StandardConfigurer { public void UseRabbitMq(string connectionString) { } }"
            },
            {
                "ServiceBus sb://one",
                "new Rebus.Config.StandardConfigurer().UseAzureServiceBus(\"sb://one\")",
                "Rebus.AzureServiceBus",
                "namespace Rebus.Config; public class StandardConfigurer { public void UseAzureServiceBus(string connectionString) { } }"
            },
            {
                "RabbitMq one",
                "new DotNetCore.CAP.CapOptions().UseRabbitMQ(\"one\")",
                "DotNetCore.CAP.RabbitMQ",
                "namespace DotNetCore.CAP; public class CapOptions { public void UseRabbitMQ(string hostName) { } }"
            },
            {
                "Kafka one:9092",
                "new DotNetCore.CAP.CapOptions().UseKafka(\"one:9092\")",
                "DotNetCore.CAP.Kafka",
                "namespace DotNetCore.CAP; public class CapOptions { public void UseKafka(string bootstrapServers) { } }"
            },
            {
                "ServiceBus sb://one",
                "new DotNetCore.CAP.CapOptions().UseAzureServiceBus(\"sb://one\")",
                "DotNetCore.CAP.AzureServiceBus",
                "namespace DotNetCore.CAP; public class CapOptions { public void UseAzureServiceBus(string connectionString) { } }"
            },
            {
                "RabbitMq amqp://one",
                "new Wolverine.WolverineOptions().UseRabbitMq(\"amqp://one\")",
                "Wolverine.RabbitMQ",
                "namespace Wolverine; public class WolverineOptions { public void UseRabbitMq(string rabbitMqConnectionString) { } }"
            },
            {
                "Kafka one:9092",
                "new Wolverine.WolverineOptions().UseKafka(\"one:9092\")",
                "Wolverine.Kafka",
                "namespace Wolverine; public class WolverineOptions { public void UseKafka(string bootstrapServers) { } }"
            },
            {
                "ServiceBus sb://one",
                "new Wolverine.WolverineOptions().UseAzureServiceBus(\"sb://one\")",
                "Wolverine.AzureServiceBus",
                "namespace Wolverine; public class WolverineOptions { public void UseAzureServiceBus(string connectionString) { } }"
            },
            {
                "LaunchDarkly http://one",
                "new LaunchDarkly.Sdk.Server.ServiceEndpointsBuilder().RelayProxy(\"http://one\")",
                "LaunchDarkly.ServerSdk",
                "namespace LaunchDarkly.Sdk.Server; public class ServiceEndpointsBuilder { public void RelayProxy(string relayProxyBaseUri) { } }"
            },
            {
                "RabbitMq host=one",
                "EasyNetQ.RabbitHutch.CreateBus(\"host=one\")",
                "EasyNetQ",
                "namespace EasyNetQ; public static class RabbitHutch { public static void CreateBus(string connectionString) { } }"
            },
            {
                "Unleash http://one",
                "new Unleash.UnleashSettings { UnleashApi = new Uri(\"http://one\") }",
                "Unleash.Client",
                "namespace Unleash; public class UnleashSettings { public System.Uri? UnleashApi { get; set; } }"
            },
            {
                "ServiceBus sb://one",
                "new Buses.IBusRegistrationConfigurator().UsingAzureServiceBus(bus => bus.Host(\"sb://one\"))",
                "MassTransit.Azure.ServiceBus.Core",
                "namespace Buses; public class IBusRegistrationConfigurator { public void UsingAzureServiceBus(System.Action<IBusRegistrationConfigurator> configure) { } public void Host(string host) { } }"
            },
            {
                "Sqs sqs.amazonaws.com",
                "new Buses.IBusRegistrationConfigurator().UsingAmazonSqs()",
                "MassTransit.AmazonSqsTransport",
                "namespace Buses; public class IBusRegistrationConfigurator { public void UsingAmazonSqs() { } }"
            },
            { "Kafka kafka:9092", "new Confluent.Kafka.ProducerConfig { BootstrapServers = \"kafka:9092\" }", "", "" },
            {
                "Nats nats://n",
                "new NATS.Client.Core.NatsConnection(new NATS.Client.Core.NatsOpts { Url = \"nats://n\" })",
                "",
                ""
            },
            {
                "Mqtt broker",
                "new MQTTnet.MqttClientOptionsBuilder().WithTcpServer(\"broker\")",
                "MQTTnet",
                "namespace MQTTnet; public class MqttClientOptionsBuilder { public MqttClientOptionsBuilder WithTcpServer(string host, int? port = null) => this; }"
            },
            {
                "Pulsar pulsar://p:6650",
                "new DotPulsar.PulsarClientBuilder().ServiceUrl(new Uri(\"pulsar://p:6650\"))",
                "DotPulsar",
                "namespace DotPulsar; public class PulsarClientBuilder { public PulsarClientBuilder ServiceUrl(System.Uri uri) => this; }"
            },
            {
                "ServiceBus acme.servicebus.windows.net",
                "new Azure.Messaging.ServiceBus.ServiceBusClient(\"acme.servicebus.windows.net\")",
                "Azure.Messaging.ServiceBus",
                "namespace Azure.Messaging.ServiceBus; public class ServiceBusClient(string connectionString) { public string Text => connectionString; }"
            },
            {
                "AzureStorage https://a.blob.core.windows.net",
                "new Azure.Storage.Blobs.BlobServiceClient(new Uri(\"https://a.blob.core.windows.net\"))",
                "",
                ""
            },
            {
                "AzureStorage https://a.queue.core.windows.net",
                "new Azure.Storage.Queues.QueueClient(new Uri(\"https://a.queue.core.windows.net\"))",
                "Azure.Storage.Queues",
                "namespace Azure.Storage.Queues; public class QueueClient(System.Uri queueUri) { public object At => queueUri; }"
            },
            {
                "AzureStorage https://a.table.core.windows.net",
                "new Azure.Data.Tables.TableServiceClient(new Uri(\"https://a.table.core.windows.net\"))",
                "Azure.Data.Tables",
                "namespace Azure.Data.Tables; public class TableServiceClient(System.Uri endpoint) { public object At => endpoint; }"
            },
            {
                "Minio minio:9000",
                "new MinioClient().WithEndpoint(\"minio:9000\")",
                "Minio",
                """
                    public interface IMinioClient { }
                    public class MinioClient : IMinioClient { }
                    public static class MinioClientExtensions { public static IMinioClient WithEndpoint(this IMinioClient minioClient, string endpoint) => minioClient; }
                    """
            },
            { "S3 s3.eu-west-1.amazonaws.com", "new Amazon.S3.AmazonS3Client(Amazon.RegionEndpoint.EUWest1)", "", "" },
            {
                "Sqs sqs.eu-west-1.amazonaws.com",
                "new Amazon.SQS.AmazonSQSClient(Amazon.RegionEndpoint.EUWest1)",
                "AWSSDK.SQS",
                "namespace Amazon.SQS; public class AmazonSQSClient(Amazon.RegionEndpoint region) { public object At => region; }"
            },
            {
                "Sns sns.eu-west-1.amazonaws.com",
                "new Amazon.SimpleNotificationService.AmazonSimpleNotificationServiceClient(Amazon.RegionEndpoint.EUWest1)",
                "AWSSDK.SimpleNotificationService",
                "namespace Amazon.SimpleNotificationService; public class AmazonSimpleNotificationServiceClient(Amazon.RegionEndpoint region) { public object At => region; }"
            },
            { "Http https://orders.example.org", "new RestSharp.RestClient(\"https://orders.example.org\")", "", "" },
            {
                "Http https://orders.example.org",
                "new Flurl.Http.FlurlClient(\"https://orders.example.org\")",
                "Flurl.Http",
                "namespace Flurl.Http; public class FlurlClient(string baseUrl) { public string Text => baseUrl; }"
            },
            { "Http https://orders.example.org", "System.Net.WebRequest.Create(\"https://orders.example.org\")", "", "" },
            {
                "WebSocket wss://feed.example.org",
                "new System.Net.WebSockets.ClientWebSocket().ConnectAsync(new Uri(\"wss://feed.example.org\"), default)",
                "",
                ""
            },
            { "Smtp mail", "new System.Net.Mail.SmtpClient(\"mail\", 25)", "", "" },
            {
                "Smtp mail",
                "new MailKit.Net.Smtp.SmtpClient().ConnectAsync(\"mail\", 25)",
                "MailKit",
                """
                    namespace MailKit { public abstract class MailService { public object ConnectAsync(string host, int port) => host; } }
                    namespace MailKit.Net.Smtp { public class SmtpClient : MailService { } }
                    """
            },
            { "Tcp legacy", "new System.Net.Sockets.TcpClient().ConnectAsync(\"legacy\", 7000)", "", "" },
            { "Ldap dc1", "new System.DirectoryServices.Protocols.LdapConnection(\"dc1\")", "", "" },
            {
                "Ldap dc1",
                "new Novell.Directory.Ldap.LdapConnection().ConnectAsync(\"dc1\", 389)",
                "Novell.Directory.Ldap",
                "namespace Novell.Directory.Ldap; public class LdapConnection { public object ConnectAsync(string host, int port) => host; }"
            },
            {
                "Sftp files",
                "new Renci.SshNet.SftpClient(\"files\", \"app\", \"\")",
                "Renci.SshNet",
                "namespace Renci.SshNet; public class SftpClient(string host, string username, string password) { public string Text => host + username + password; }"
            },
            {
                "FileShare \\\\files\\reports\\a.csv",
                "System.IO.File.ReadAllText(\"\\\\\\\\files\\\\reports\\\\a.csv\")",
                "",
                ""
            },
            {
                "Ftp files",
                "new FluentFTP.AsyncFtpClient(\"files\")",
                "FluentFTP",
                "namespace FluentFTP; public class AsyncFtpClient(string host) { public string Text => host; }"
            },
        };

    /// <summary>The technology, method, and assembly of each model that only an Aspire integration uses.</summary>
    public static TheoryData<string, string, string> Integrations =>
        new()
        {
            { "EventHubs", "AddAzureEventHubProducerClient", "Aspire.Azure.Messaging.EventHubs" },
            { "EventHubs", "AddAzureEventProcessorClient", "Aspire.Azure.Messaging.EventHubs" },
            { "AzureSearch", "AddAzureSearchClient", "Aspire.Azure.Search.Documents" },
            { "KeyVault", "AddAzureKeyVaultClient", "Aspire.Azure.Security.KeyVault" },
            { "KeyVault", "AddAzureKeyVaultKeyClient", "Aspire.Azure.Security.KeyVault" },
            { "KeyVault", "AddAzureKeyVaultSecrets", "Aspire.Azure.Security.KeyVault" },
            { "LanguageModel", "AddAzureOpenAIClient", "Aspire.Azure.AI.OpenAI" },
            { "LanguageModel", "AddAzureChatCompletionsClient", "Aspire.Azure.AI.Inference" },
            { "LanguageModel", "AddOllamaApiClient", "CommunityToolkit.Aspire.OllamaSharp" },
            { "Milvus", "AddMilvusClient", "Aspire.Milvus.Client" },
            { "Meilisearch", "AddMeilisearchClient", "CommunityToolkit.Aspire.Meilisearch" },
            { "RavenDb", "AddRavenDBClient", "CommunityToolkit.Aspire.RavenDB.Client" },
            { "SurrealDb", "AddSurrealClient", "CommunityToolkit.Aspire.SurrealDb" },
            { "EventStore", "AddKurrentDBClient", "CommunityToolkit.Aspire.KurrentDB" },
            { "Minio", "AddMinioClient", "CommunityToolkit.Aspire.Minio.Client" },
            { "RabbitMq", "AddMassTransitRabbitMq", "CommunityToolkit.Aspire.MassTransit.RabbitMQ" },
            { "OpenId", "AddKeycloakJwtBearer", "Aspire.Keycloak.Authentication" },
            { "OpenId", "AddKeycloakOpenIdConnect", "Aspire.Keycloak.Authentication" },
        };

    private static FactProbe CreateIntegrationProbe(string method, string assembly)
    {
        var (receiver, type, name) =
            method == "AddAzureKeyVaultSecrets" ? (".Configuration", "Configuration.IConfigurationManager", "connectionName")
            : method.Contains("Keycloak", StringComparison.Ordinal)
                ? (".Services.AddAuthentication()", "AspNetCore.Authentication.AuthenticationBuilder", "serviceName")
            : ("", "IHostApplicationBuilder", "connectionName");
        return CreateProbe(
            $"WebApplication.CreateBuilder(){receiver}.{method}(\"one\")",
            assembly,
            $"namespace Microsoft.Extensions.Hosting; public static class Setup {{ public static void {method}(this {type} builder, string {name}) {{ }} }}"
        );
    }

    private static string CreateHangfireStatement(string storage) => "new HangfireConfiguration()." + storage;

    private static string DeclareHangfireStorage(string method, string parameter) =>
        $$"""
            public interface IGlobalConfiguration { }
            public class HangfireConfiguration : IGlobalConfiguration { }
            public static class StorageExtensions { public static IGlobalConfiguration {{method}}(this IGlobalConfiguration configuration, string {{parameter}}) => configuration; }
            """;

    private static string CreateQuartzSource(string storage) =>
        $"WebApplication.CreateBuilder().Services.AddQuartz(q => q.UsePersistentStore(s => s.{storage}))";

    private static FactProbe CreateProbe(string statement, string assembly, string declarations) =>
        new(
            $"using Quartz;\n{statement};",
            libraries: assembly.Length == 0 ? [] : [DeclaredLibrary.CreateReference(assembly, declarations)]
        );

    [Theory]
    [MemberData(nameof(Samples))]
    public void A_built_in_library_is_found_with_its_address(
        string expected,
        string statement,
        string assembly,
        string declarations
    )
    {
        var fact = Assert.Single(CreateProbe(statement, assembly, declarations).Connections);
        Assert.Equal(expected, $"{fact.Server} {fact.Address.Text ?? "?"}");
    }

    [Theory]
    [MemberData(nameof(Integrations))]
    public void An_integration_is_found_with_its_name(string server, string method, string assembly)
    {
        var fact = Assert.Single(CreateIntegrationProbe(method, assembly).Connections);
        Assert.Equal(
            (server, server == "OpenId" ? "https+http://one" : "ConnectionStrings:one"),
            (fact.Server.Name, fact.Address.Key ?? fact.Address.Text)
        );
    }

    [Fact]
    public void Every_model_that_makes_a_connection_has_a_sample()
    {
        var sampled = Samples
            .Select(s => s.Data)
            .SelectMany(s => CreateProbe(s.Item2, s.Item3, s.Item4).Libraries)
            .Concat(Integrations.Select(s => s.Data).SelectMany(s => CreateIntegrationProbe(s.Item2, s.Item3).Libraries))
            .ToHashSet();
        Assert.Equal(
            [],
            LibraryModels
                .BuiltIn.Libraries.Where(l => l.HasClients && !sampled.Contains(l))
                .Select(l => $"{l.Server} through {string.Join(' ', l.Packages)}")
        );
    }
}
