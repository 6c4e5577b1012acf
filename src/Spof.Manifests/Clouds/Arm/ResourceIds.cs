namespace Spof.Manifests.Clouds.Arm;

/// <summary>Ids of the resources of Azure.</summary>
internal static class ResourceIds
{
    private const string Providers = "/providers/";

    /// <param name="scope">Id of the resource group or subscription.</param>
    /// <param name="type">Such as <c>Microsoft.Sql/servers/databases</c>.</param>
    /// <param name="name">Such as <c>server/database</c>.</param>
    public static string IdOf(string scope, string type, string name) =>
        scope
        + Providers
        + type.Split('/')[0]
        + string.Concat(type.Split('/').Skip(1).Zip(name.Split('/'), (step, own) => $"/{step}/{own}"));

    /// <summary>What follows the scope, in lower case; null for a text that is no id.</summary>
    public static string? KeyOf(string id) =>
        id.LastIndexOf(Providers, StringComparison.OrdinalIgnoreCase) is >= 0 and var start
            ? id[(start + Providers.Length)..].ToLowerInvariant()
        : id.StartsWith("Microsoft.", StringComparison.OrdinalIgnoreCase) && id.Contains('/') ? id.ToLowerInvariant()
        : null;

    /// <summary>The key of the resource that another is a child of; null where there is none.</summary>
    public static string? ParentOf(string key) =>
        key.StartsWith("microsoft.", StringComparison.Ordinal) && key.Split('/') is { Length: > 4 } steps
            ? string.Join('/', steps[..^2])
            : null;
}
