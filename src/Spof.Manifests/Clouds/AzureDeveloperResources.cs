using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Maps the <c>resources:</c> section of an <c>azure.yaml</c> file to the Azure resources that the Azure Developer CLI
/// provisions. Based on its source of August 2026.
/// </summary>
internal sealed class AzureDeveloperResources(ValueMap resources, Evaluation evaluation)
{
    private const string ContainerApp = "host.containerapp";
    private const string AppService = "host.appservice";

    /// <summary>
    /// The ARM type, the properties that azd's template sets, and the environment variables that consumers receive, for each azd
    /// resource type. <c>*</c> is a placeholder for the resource name.
    /// </summary>
    private static readonly Dictionary<string, (string Type, string Properties, string Variables)> Rows = new()
    {
        [ContainerApp] = ("App/containerApps", "", "_BASE_URL=https://*.env.azurecontainerapps.io"),
        [AppService] = ("Web/sites", "", "_BASE_URL=https://*.azurewebsites.net"),
        ["db.postgres"] = (
            "DBforPostgreSQL/flexibleServers",
            "sku.tier=Burstable",
            "POSTGRES_HOST=*.postgres.database.azure.com POSTGRES_URL=postgresql://*.postgres.database.azure.com"
        ),
        ["db.mysql"] = (
            "DBforMySQL/flexibleServers",
            "sku.tier=Burstable",
            "MYSQL_HOST=*.mysql.database.azure.com MYSQL_URL=mysql://*.mysql.database.azure.com"
        ),
        ["db.redis"] = (
            "Cache/redis",
            "sku.name=Basic",
            "REDIS_HOST=*.redis.cache.windows.net REDIS_ENDPOINT=*.redis.cache.windows.net:6380 REDIS_URL=rediss://*.redis.cache.windows.net"
        ),
        ["db.mongo"] = ("DocumentDB/databaseAccounts", "kind=MongoDB", "MONGODB_URL=mongodb://*.mongo.cosmos.azure.com"),
        ["db.cosmos"] = ("DocumentDB/databaseAccounts", "", "AZURE_COSMOS_ENDPOINT=https://*.documents.azure.com"),
        ["messaging.eventhubs"] = ("EventHub/namespaces", "", "AZURE_EVENT_HUBS_HOST=*.servicebus.windows.net"),
        ["messaging.servicebus"] = (
            "ServiceBus/namespaces",
            "sku.name=Standard",
            "AZURE_SERVICE_BUS_HOST=*.servicebus.windows.net"
        ),
        ["storage"] = ("Storage/storageAccounts", "", "AZURE_STORAGE_BLOB_ENDPOINT=https://*.blob.core.windows.net"),
        ["keyvault"] = ("KeyVault/vaults", "", "AZURE_KEY_VAULT_ENDPOINT=https://*.vault.azure.net"),
        ["ai.search"] = ("Search/searchServices", "", "AZURE_AI_SEARCH_ENDPOINT=https://*.search.windows.net"),
        ["ai.openai.model"] = ("CognitiveServices/accounts", "", "AZURE_OPENAI_ENDPOINT=https://*.openai.azure.com"),
        ["ai.project"] = ("CognitiveServices/accounts", "", "AZURE_AI_PROJECT_ENDPOINT=https://*.cognitiveservices.azure.com"),
    };

    private readonly Dictionary<string, string> _firstOfType = resources
        .Where(r => IsMade(r.Value))
        .DistinctBy(r => TypeOf(r.Value))
        .ToDictionary(r => TypeOf(r.Value), r => r.Key);

    public List<CloudResource> Declare()
    {
        foreach (var (name, resource) in resources.Where(r => !IsMade(r.Value)))
        {
            var isKnown = Rows.ContainsKey(TypeOf(resource));
            evaluation.AddGap(
                resource.KeyAt,
                $"the resource '{Spof.Text.Redaction.Text(name)}' {(isKnown ? "is defined elsewhere, so its redundancy is unknown" : "has an unsupported type")}",
                deploys: !isKnown
            );
        }

        return
        [
            .. resources.Where(r => IsMade(r.Value) && NameOf(r.Key) == r.Key).Select(r => Resource(r.Key, r.Value)),
            .. Around(ContainerApp, "App/managedEnvironments", Value.MapOf()),
            .. Around(AppService, "Web/serverfarms", Value.MapOf(("sku", Value.MapOf(("name", "B2"))))),
        ];
    }

    private static string TypeOf(Value resource) => resource["type"].Text ?? "";

    private static bool IsMade(Value resource) => Rows.ContainsKey(TypeOf(resource)) && resource["existing"].Data is not true;

    private static bool IsHost(Value resource) => TypeOf(resource) is ContainerApp or AppService;

    private static IEnumerable<string[]> Pairs(string text) =>
        text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='));

    /// <summary>Returns the Azure name of a resource. Data stores of one type share a server named after the first.</summary>
    private string NameOf(string key) => IsHost(resources[key]) ? key : _firstOfType[TypeOf(resources[key])];

    private SourcePosition PlaceOf(string key) => resources[key].KeyAt ?? evaluation.Start;

    /// <summary>Creates the environment or plan that all hosts of a type share, or nothing if there is no such host.</summary>
    private IEnumerable<CloudResource> Around(string host, string type, Value properties) =>
        _firstOfType.TryGetValue(host, out var first)
            ? [new(host, "azd:" + host, "Microsoft." + type, host, PlaceOf(first), properties)]
            : [];

    private CloudResource Resource(string name, Value written)
    {
        var (row, properties) = (Rows[TypeOf(written)], Value.MapOf(("name", name)));
        foreach (var pair in Pairs(row.Properties))
        {
            var steps = pair[0].Split('.');
            steps[..^1].Aggregate(properties, (around, step) => around.Section(step)).Entries[steps[^1]] = pair[1];
        }

        if (TypeOf(written) == ContainerApp)
        {
            properties.Entries["environmentId"] = ContainerApp;
            properties.Section("configuration").Section("ingress").Entries["external"] = true;
            properties.Entries["template"] = Value.MapOf(
                ("scale", Value.MapOf(("minReplicas", 1L))),
                ("containers", Value.ListOf([Value.MapOf(("env", VariablesOf(written)))]))
            );
        }
        else if (TypeOf(written) == AppService)
        {
            properties.Entries["serverFarmId"] = AppService;
            properties.Section("siteConfig").Entries["appSettings"] = VariablesOf(written);
        }

        return new("azd:" + name, "azd:" + name, "Microsoft." + row.Type, name, PlaceOf(name), properties);
    }

    private Value VariablesOf(Value host)
    {
        var fromDependencies =
            from use in host["uses"].Items
            let key = use.Text ?? ""
            where resources.ContainsKey(key) && IsMade(resources[key])
            from pair in Pairs(Rows[TypeOf(resources[key])].Variables)
            let prefix = IsHost(resources[key]) ? key.ToUpperInvariant() : ""
            select Value.MapOf(
                ("name", prefix + pair[0]),
                ("value", new(pair[1].Replace("*", NameOf(key), StringComparison.Ordinal)) { At = use.At })
            );
        return Value.ListOf([.. fromDependencies, .. host["env"].Items.Select(CreateDeclaredVariable)]);
    }

    private Value CreateDeclaredVariable(Value variable)
    {
        var isLiteral = variable["value"].Text?.Contains("${", StringComparison.Ordinal) == false;
        var value = isLiteral
            ? variable["value"]
            : evaluation.Symbols.Unknown("azd environment", "its value is not in the scanned files");
        return Value.MapOf(("name", variable["name"]), ("value", value));
    }
}
