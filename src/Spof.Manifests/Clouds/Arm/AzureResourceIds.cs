namespace Spof.Manifests.Clouds.Arm;

/// <summary>Creates and parses Azure resource IDs.</summary>
internal static class AzureResourceIds
{
    private const string ProvidersSegment = "/providers/";

    /// <summary>Creates the full ID of a resource.</summary>
    /// <param name="scope">The ID of the resource group or subscription.</param>
    /// <param name="type">The resource type, such as <c>Microsoft.Sql/servers/databases</c>.</param>
    /// <param name="name">The resource name, such as <c>server/database</c>.</param>
    public static string CreateId(string scope, string type, string name) =>
        scope
        + ProvidersSegment
        + type.Split('/')[0]
        + string.Concat(
            type.Split('/').Skip(1).Zip(name.Split('/'), (typeSegment, nameSegment) => $"/{typeSegment}/{nameSegment}")
        );

    /// <summary>Returns the part of an ID after its scope, in lowercase, or null if the text is not a resource ID.</summary>
    public static string? GetKey(string id)
    {
        var start = id.LastIndexOf(ProvidersSegment, StringComparison.OrdinalIgnoreCase);
        if (start >= 0)
        {
            return id[(start + ProvidersSegment.Length)..].ToLowerInvariant();
        }

        return id.StartsWith("Microsoft.", StringComparison.OrdinalIgnoreCase) && id.Contains('/') ? id.ToLowerInvariant() : null;
    }

    /// <summary>Returns the key of a child resource's parent, or null if the resource has no parent.</summary>
    public static string? GetParentKey(string key) =>
        key.StartsWith("microsoft.", StringComparison.Ordinal) && key.Split('/') is { Length: > 4 } segments
            ? string.Join('/', segments[..^2])
            : null;
}
