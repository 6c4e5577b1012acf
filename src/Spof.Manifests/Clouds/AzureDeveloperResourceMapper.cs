using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds;

/// <summary>
/// Maps the <c>resources:</c> section of an <c>azure.yaml</c> file to the Azure resources that the Azure Developer CLI
/// provisions. Based on its source of August 2026.
/// </summary>
internal sealed class AzureDeveloperResourceMapper(ValueMap resources, EvaluationContext evaluation)
{
    private const string ContainerAppHostType = "host.containerapp";
    private const string AppServiceHostType = "host.appservice";

    /// <summary>
    /// The ARM type, the properties that azd's template sets, and the environment variables that consumers receive, for each azd
    /// resource type. <c>*</c> is a placeholder for the resource name.
    /// </summary>
    private static readonly Dictionary<string, (string Type, string Properties, string Variables)> MappingsByType = new()
    {
        [ContainerAppHostType] = ("App/containerApps", "", "_BASE_URL=https://*.env.azurecontainerapps.io"),
        [AppServiceHostType] = ("Web/sites", "", "_BASE_URL=https://*.azurewebsites.net"),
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

    private readonly Dictionary<string, string> _firstResourceNameByType = resources
        .Where(r => IsProvisioned(r.Value))
        .DistinctBy(r => GetResourceType(r.Value))
        .ToDictionary(r => GetResourceType(r.Value), r => r.Key);

    public List<CloudResource> CreateResources()
    {
        foreach (var (name, resource) in resources.Where(r => !IsProvisioned(r.Value)))
        {
            var isSupportedType = MappingsByType.ContainsKey(GetResourceType(resource));
            var problem = isSupportedType ? "is defined elsewhere, so its redundancy is unknown" : "has an unsupported type";
            evaluation.AddGap(
                resource.KeyPosition,
                $"the resource '{Spof.Shared.Redaction.RedactText(name)}' {problem}",
                mayDeployResources: !isSupportedType
            );
        }

        return
        [
            .. resources
                .Where(r => IsProvisioned(r.Value) && GetDeployedName(r.Key) == r.Key)
                .Select(r => CreateResource(r.Key, r.Value)),
            .. CreateSharedHostingResource(ContainerAppHostType, "App/managedEnvironments", Value.CreateMap()),
            .. CreateSharedHostingResource(
                AppServiceHostType,
                "Web/serverfarms",
                Value.CreateMap(("sku", Value.CreateMap(("name", "B2"))))
            ),
        ];
    }

    private static string GetResourceType(Value resource) => resource["type"].Text ?? "";

    private static bool IsProvisioned(Value resource) =>
        MappingsByType.ContainsKey(GetResourceType(resource)) && resource["existing"].Data is not true;

    private static bool IsComputeHost(Value resource) => GetResourceType(resource) is ContainerAppHostType or AppServiceHostType;

    private static IEnumerable<string[]> ParseKeyValuePairs(string text) =>
        text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='));

    /// <summary>Returns the Azure name of a resource. Data stores of one type share a server named after the first.</summary>
    private string GetDeployedName(string key) =>
        IsComputeHost(resources[key]) ? key : _firstResourceNameByType[GetResourceType(resources[key])];

    private SourcePosition GetPosition(string key) => resources[key].KeyPosition ?? evaluation.StartPosition;

    /// <summary>Creates the environment or plan that all hosts of a type share, or nothing if there is no such host.</summary>
    private IEnumerable<CloudResource> CreateSharedHostingResource(string hostType, string armType, Value properties) =>
        _firstResourceNameByType.TryGetValue(hostType, out var first)
            ? [new(hostType, "azd:" + hostType, "Microsoft." + armType, hostType, GetPosition(first), properties)]
            : [];

    private CloudResource CreateResource(string name, Value definition)
    {
        var (mapping, properties) = (MappingsByType[GetResourceType(definition)], Value.CreateMap(("name", name)));
        foreach (var pair in ParseKeyValuePairs(mapping.Properties))
        {
            var segments = pair[0].Split('.');
            var owner = segments[..^1].Aggregate(properties, (parent, segment) => parent.GetOrCreateMap(segment));
            owner.Entries[segments[^1]] = pair[1];
        }

        if (GetResourceType(definition) == ContainerAppHostType)
        {
            properties.Entries["environmentId"] = ContainerAppHostType;
            properties.GetOrCreateMap("configuration").GetOrCreateMap("ingress").Entries["external"] = true;
            properties.Entries["template"] = Value.CreateMap(
                ("scale", Value.CreateMap(("minReplicas", 1L))),
                ("containers", Value.CreateList([Value.CreateMap(("env", CreateEnvironmentVariables(definition)))]))
            );
        }
        else if (GetResourceType(definition) == AppServiceHostType)
        {
            properties.Entries["serverFarmId"] = AppServiceHostType;
            properties.GetOrCreateMap("siteConfig").Entries["appSettings"] = CreateEnvironmentVariables(definition);
        }

        return new("azd:" + name, "azd:" + name, "Microsoft." + mapping.Type, name, GetPosition(name), properties);
    }

    private Value CreateEnvironmentVariables(Value host)
    {
        var fromDependencies = host["uses"].Items.SelectMany(CreateDependencyVariables);
        return Value.CreateList([.. fromDependencies, .. host["env"].Items.Select(CreateDeclaredVariable)]);
    }

    private IEnumerable<Value> CreateDependencyVariables(Value use)
    {
        var key = use.Text ?? "";
        if (!resources.TryGetValue(key, out var resource) || !IsProvisioned(resource))
        {
            yield break;
        }

        foreach (var pair in ParseKeyValuePairs(MappingsByType[GetResourceType(resource)].Variables))
        {
            var prefix = IsComputeHost(resource) ? key.ToUpperInvariant() : "";
            var text = pair[1].Replace("*", GetDeployedName(key), StringComparison.Ordinal);
            yield return Value.CreateMap(("name", prefix + pair[0]), ("value", new(text) { At = use.At }));
        }
    }

    private Value CreateDeclaredVariable(Value variable)
    {
        var isLiteral = variable["value"].Text?.Contains("${", StringComparison.Ordinal) == false;
        var value = isLiteral
            ? variable["value"]
            : evaluation.Symbols.GetOrCreateUnknown("azd environment", "its value is not in the scanned files");
        return Value.CreateMap(("name", variable["name"]), ("value", value));
    }
}
