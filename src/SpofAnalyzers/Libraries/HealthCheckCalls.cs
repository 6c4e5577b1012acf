namespace Spof.Libraries;

/// <summary>The calls by which health checks of other systems are registered.</summary>
internal static class HealthCheckCalls
{
    /// <summary>What a check asks, by the name of the method that adds it.</summary>
    public static IReadOnlyDictionary<string, Server> Asked { get; } =
        new Dictionary<string, Server>(StringComparer.Ordinal)
        {
            ["AddNpgSql"] = Server.PostgreSql,
            ["AddSqlServer"] = Server.SqlServer,
            ["AddMySql"] = Server.MySql,
            ["AddOracle"] = Server.Oracle,
            ["AddMongoDb"] = Server.MongoDb,
            ["AddRedis"] = Server.Redis,
            ["AddRabbitMQ"] = Server.RabbitMq,
            ["AddKafka"] = Server.Kafka,
            ["AddElasticsearch"] = Server.Elasticsearch,
            ["AddUrlGroup"] = Server.Http,
            ["AddAzureServiceBusQueue"] = Server.ServiceBus,
            ["AddAzureServiceBusTopic"] = Server.ServiceBus,
            ["AddAzureBlobStorage"] = Server.AzureStorage,
        };

    /// <summary>The client integrations of Aspire that add a check of their server, without tags (source of 13.6). Those of Cosmos DB and Service Bus do not always.</summary>
    public static string[] OfIntegrations { get; } =
    [
        .. ClientApis.ConnectingMethods.Where(name => ClientApis.MethodsNamed(name).Any(api => api.Section is not null)),
        .. ClientApis.Enriching.Where(method => method.Value.Section is not null).Select(method => method.Key),
    ];

    /// <summary>Buses that add a check of their own broker by themselves.</summary>
    public static string[] OwnChecks { get; } = ["AddMassTransit", "AddMassTransitRabbitMq"];

    /// <summary>The tags that such a check has (documentation of MassTransit 8).</summary>
    public static string[] OwnTags { get; } = ["ready", "masstransit"];
}
