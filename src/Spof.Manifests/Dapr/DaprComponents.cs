using System.Text.RegularExpressions;
using Spof.Libraries;

namespace Spof.Manifests.Dapr;

/// <summary>The types of components, by the reference of Dapr 1.14.</summary>
internal static partial class DaprComponents
{
    /// <summary>Where a component has the address of its server, best first.</summary>
    private static readonly string[] AddressKeys =
    [
        "redisHost",
        "connectionString",
        "brokers",
        "natsURL",
        "url",
        "baseUrl",
        "host",
        "hosts",
        "hostname",
        "server",
        "endpoints",
        "endpoint",
        "vaultAddr",
        "namespaceName",
        "eventHubNamespace",
        "accountName",
        "storageAccount",
        "vaultName",
    ];

    /// <summary>Types that have no server of their own.</summary>
    private static readonly string[] Local = ["in-memory", "sqlite", "localstorage", "cron", "local", "kubernetes", "middleware"];

    /// <summary>Types of pub/sub whose messages wait for a subscriber. The queue of RabbitMQ goes with its last one, unless it is told to stay.</summary>
    private static readonly string[] Keeping = ["redis", "kafka", "servicebus", "eventhubs", "snssqs", "pulsar"];

    /// <summary>By a word of the type. The host is that of a bare name, with <c>*</c> for it, or the only one.</summary>
    private static readonly (string Word, Server Server, bool ConnectsAtStart, string? Host)[] Servers =
    [
        ("redis", Server.Redis, true, null),
        ("postgres", Server.PostgreSql, true, null),
        ("sqlserver", Server.SqlServer, true, null),
        ("mysql", Server.MySql, true, null),
        ("mongodb", Server.MongoDb, true, null),
        ("rabbitmq", Server.RabbitMq, true, null),
        ("kafka", Server.Kafka, true, null),
        ("cassandra", Server.Cassandra, true, null),
        ("jetstream", Server.Nats, true, null),
        ("nats", Server.Nats, true, null),
        ("mqtt", Server.Mqtt, false, null),
        ("pulsar", Server.Pulsar, false, null),
        ("memcached", Server.Memcached, false, null),
        ("smtp", Server.Smtp, false, null),
        ("cosmosdb", Server.Cosmos, false, null),
        ("dynamodb", Server.DynamoDb, false, null),
        ("sqs", Server.Sqs, false, null),
        ("s3", Server.S3, false, null),
        ("servicebus", Server.ServiceBus, false, "*.servicebus.windows.net"),
        ("eventhubs", Server.Tcp, false, "*.servicebus.windows.net"),
        ("storage", Server.AzureStorage, false, "*.blob.core.windows.net"),
        ("keyvault", Server.Http, false, "*.vault.azure.net"),
        ("sendgrid", Server.Http, false, "api.sendgrid.com"),
        ("twilio", Server.Http, false, "api.twilio.com"),
        ("", Server.Tcp, false, null),
    ];

    /// <param name="name">Its name.</param>
    /// <param name="type">Such as <c>state.redis</c>.</param>
    /// <param name="metadata">Its settings.</param>
    /// <param name="at">Where it stands.</param>
    /// <param name="ignoresErrors">True where the sidecar starts without it.</param>
    public static DaprComponent Declare(
        string name,
        string type,
        IReadOnlyList<Setting> metadata,
        Evidence at,
        bool ignoresErrors = false
    )
    {
        var row = Array.Find(Servers, known => type.Contains(known.Word, StringComparison.OrdinalIgnoreCase));
        var address = AddressKeys
            .Select(Named)
            .OfType<Setting>()
            .Concat(metadata.Where(s => s.Key.StartsWith("ConnectionStrings__", StringComparison.Ordinal)))
            .FirstOrDefault();
        if (address is null ? row.Host?.Contains('*') == false : address is { Endpoints: [], Plain: not null })
        {
            address = SettingFactory.Create(
                "host",
                (address?.Plain?.Contains('.') == true ? null : row.Host?.Replace("*", address?.Plain, StringComparison.Ordinal))
                    ?? address!.Plain!,
                address?.Evidence ?? [at]
            );
        }

        return new(
            name,
            type,
            row.Server.Key,
            type.Split('.').Any(Local.Contains)
                ? null
                : address ?? SettingFactory.Missing(name, $"the Dapr component '{name}' has no server address", [at]),
            at
        )
        {
            KeepsActorState = bool.TryParse(Named("actorStateStore")?.Plain, out var keeps) && keeps,
            KeepsMessages =
                row.Server == Server.RabbitMq
                    ? bool.TryParse(Named("deletedWhenUnused")?.Plain, out var deletes) && !deletes
                    : type.Split('.').Any(Keeping.Contains),
            IsNeededAtStart = row.ConnectsAtStart && !ignoresErrors,
        };

        Setting? Named(string key) => metadata.FirstOrDefault(s => s.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>An address as the drivers of Go take it, in a form that those of .NET have. Dapr fills in the namespace of the sidecar.</summary>
    public static string AsInDotNet(string text) =>
        GoAddress().Match(text) is { Success: true } found
            ? "Host=" + found.Groups["host"].Value
            : OwnNamespace().Replace(text, "");

    [GeneratedRegex(@"(?:^| )host=(?<host>[\w.,-]+)(?: |$)|@tcp\((?<host>[\w.-]+)")]
    private static partial Regex GoAddress();

    [GeneratedRegex(@"\.\{namespace\}[.a-z]*")]
    private static partial Regex OwnNamespace();
}
