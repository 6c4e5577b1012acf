using System.Text.Json.Serialization;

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

    /// <summary>The further values that Aspire sets for a child of the resource, such as a database, in the same form.</summary>
    public string[] ChildDefaults { get; init; } = [];

    /// <summary>The first version of Aspire that sets the <see cref="ChildDefaults"/>; null if all versions do.</summary>
    public Version? ChildDefaultsSince { get; init; }

    /// <summary>The name of the method that adds the equivalent managed service, or null.</summary>
    public string? ManagedServiceMethod { get; init; }

    /// <summary>True if the resource is excluded from publishing.</summary>
    public bool IsForDevelopment { get; init; }

    /// <summary>True if the resource is resolved through service discovery although it is not a program of the model.</summary>
    public bool IsDiscoverableService { get; init; }

    /// <summary>The names of the methods that add the resource.</summary>
    public string[] Methods { get; init; } = [];

    /// <summary>The name of the <see cref="Publisher"/> of a compute environment; null for other resources.</summary>
    public string? PublisherName { get; init; }

    [JsonIgnore]
    public AspirePublisher? Publisher
    {
        get => field ?? FindPublisher(PublisherName);
        init;
    }

    private static AspirePublisher? FindPublisher(string? name) =>
        name switch
        {
            null => null,
            nameof(AspirePublisher.Compose) => AspirePublisher.Compose,
            nameof(AspirePublisher.Kubernetes) => AspirePublisher.Kubernetes,
            nameof(AspirePublisher.ContainerApps) => AspirePublisher.ContainerApps,
            nameof(AspirePublisher.AppService) => AspirePublisher.AppService,
            _ => AspirePublisher.Unknown,
        };
}

/// <summary>Lists the known hosting integrations.</summary>
internal static class HostingIntegrations
{
    private static readonly Dictionary<string, HostingIntegration> ByMethod = EmbeddedTable
        .Read("aspire-integrations.json", ManifestTables.Default.HostingIntegrationArray)
        .SelectMany(integration => integration.Methods, (integration, method) => (method, integration))
        .ToDictionary();

    /// <summary>Returns the integration for a method name such as <c>AddRedis</c>, or null if it is unknown.</summary>
    public static HostingIntegration? Find(string method) => ByMethod.GetValueOrDefault(method);
}
