using System.Text.RegularExpressions;
using Spof.Libraries;

namespace Spof.Manifests.Dapr;

/// <summary>Creates Dapr component declarations, based on the component reference of Dapr 1.14.</summary>
internal static partial class DaprComponentFactory
{
    /// <summary>The metadata keys that can hold a component's server address, in order of preference.</summary>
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

    /// <summary>The component type segments that indicate a component without its own server.</summary>
    private static readonly string[] ServerlessTypeSegments =
    [
        "in-memory",
        "sqlite",
        "localstorage",
        "cron",
        "local",
        "kubernetes",
        "middleware",
    ];

    /// <summary>
    /// The pub/sub types that retain messages while no subscriber is connected. RabbitMQ is not listed, because its queue is
    /// deleted with the last subscriber unless configured otherwise.
    /// </summary>
    private static readonly string[] DurablePubSubTypes = ["redis", "kafka", "servicebus", "eventhubs", "snssqs", "pulsar"];

    /// <summary>
    /// Maps a word in a component type, such as "redis" in <c>state.redis</c>, to the kind of server. The first match wins, and
    /// the empty word at the end matches every type. <c>Host</c> is either a fixed host or a pattern in which <c>*</c> stands
    /// for an unqualified account name.
    /// </summary>
    private static readonly (string Word, Server Server, bool ConnectsAtStart, string? Host)[] ServersByTypeWord =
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

    /// <summary>Creates the declaration of a Dapr component.</summary>
    /// <param name="name">The component name.</param>
    /// <param name="type">The component type, such as <c>state.redis</c>.</param>
    /// <param name="metadata">The component's metadata settings.</param>
    /// <param name="evidence">The location of the component.</param>
    /// <param name="ignoresErrors">Whether the sidecar starts even if the component fails to initialize.</param>
    public static DaprComponent Create(
        string name,
        string type,
        IReadOnlyList<Setting> metadata,
        Evidence evidence,
        bool ignoresErrors = false
    )
    {
        var knownServer = Array.Find(ServersByTypeWord, known => type.Contains(known.Word, StringComparison.OrdinalIgnoreCase));
        var address = AddressKeys
            .Select(FindSetting)
            .OfType<Setting>()
            .Concat(metadata.Where(s => s.Key.StartsWith("ConnectionStrings__", StringComparison.Ordinal)))
            .FirstOrDefault();
        if (address is null && knownServer.Host is { } fixedHost && !fixedHost.Contains('*'))
        {
            address = SettingFactory.Create("host", fixedHost, [evidence]);
        }
        else if (address is { Endpoints: [], NonSecretValue: { } hostOrAccount })
        {
            var host =
                knownServer.Host is null || hostOrAccount.Contains('.')
                    ? hostOrAccount
                    : knownServer.Host.Replace("*", hostOrAccount, StringComparison.Ordinal);
            address = SettingFactory.Create("host", host, address.Evidence);
        }

        var typeSegments = type.Split('.');
        var serverAddress = typeSegments.Any(ServerlessTypeSegments.Contains)
            ? null
            : address ?? SettingFactory.CreateUnknown(name, $"the Dapr component '{name}' has no server address", [evidence]);
        var isDurable =
            knownServer.Server == Server.RabbitMq
                ? FindBooleanSetting("deletedWhenUnused") == false
                : typeSegments.Any(DurablePubSubTypes.Contains);
        return new(name, type, knownServer.Server.Key, serverAddress, evidence)
        {
            IsActorStateStore = FindBooleanSetting("actorStateStore") == true,
            IsDurable = isDurable,
            IsRequiredAtStartup = knownServer.ConnectsAtStart && !ignoresErrors,
        };

        bool? FindBooleanSetting(string key) => bool.TryParse(FindSetting(key)?.NonSecretValue, out var value) ? value : null;

        Setting? FindSetting(string key) => metadata.FirstOrDefault(s => s.Key.Equals(key, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>
    /// Converts an address in Go driver syntax to .NET syntax, and removes the <c>{namespace}</c> placeholder that Dapr replaces
    /// with the sidecar's namespace.
    /// </summary>
    public static string ToDotNetAddress(string text) =>
        GoDriverAddressRegex().Match(text) is { Success: true } found
            ? "Host=" + found.Groups["host"].Value
            : NamespacePlaceholderRegex().Replace(text, "");

    [GeneratedRegex(@"(?:^| )host=(?<host>[\w.,-]+)(?: |$)|@tcp\((?<host>[\w.-]+)")]
    private static partial Regex GoDriverAddressRegex();

    [GeneratedRegex(@"\.\{namespace\}[.a-z]*")]
    private static partial Regex NamespacePlaceholderRegex();
}
