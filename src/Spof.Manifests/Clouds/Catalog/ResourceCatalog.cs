using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalog;

/// <summary>Represents the catalog entry for one resource type.</summary>
/// <param name="Service">The cloud service that the resource type belongs to.</param>
/// <param name="Layers">The blocks that define the facts, in order of precedence: type, service, defaults.</param>
internal sealed record ResourceCatalogEntry(string Service, params HclBlock[] Layers)
{
    public IEnumerable<(string Concept, Expression Holds)> Checks =>
        Layers
            .SelectMany(layer => (layer.Attributes.GetValueOrDefault("checks")?.Value as ObjectExpression)?.Properties ?? [])
            .Select(check => (((LiteralExpression)check.Key!).Value.AsString, check.Value));

    public Expression? FindFactExpression(string name) =>
        Array.Find(Layers, layer => layer.Attributes.ContainsKey(name))?.Attributes[name].Value;
}

/// <summary>Provides the supported cloud resource types and their checks, from the embedded files in <c>Data</c>.</summary>
internal static class ResourceCatalog
{
    public static HclBlock Definitions { get; } =
        ParseEmbeddedFiles("common.hcl", "aws.hcl", "azure.hcl", "google.hcl", "inferred.hcl", "concepts.hcl");

    public static Dictionary<string, ResourceCatalogEntry> EntriesByType { get; } =
        (
            from defaults in Definitions.GetBlocks("defaults")
            from service in Definitions.GetBlocks("service")
            from type in service.GetBlocks("type")
            from name in type.Labels
            select (name, new ResourceCatalogEntry(service.Name, type, service, defaults))
        ).ToDictionary(StringComparer.OrdinalIgnoreCase);

    public static Dictionary<string, HclBlock> Concepts { get; } =
        Definitions.GetBlocks("concept").ToDictionary(concept => concept.Name);

    /// <summary>Returns a region name in the form that the Azure API uses, or null if it is unknown.</summary>
    public static string? NormalizeRegionName(Value region) =>
        region.Unknown is null ? region.Text?.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant() : null;

    /// <summary>Returns whether a region has availability zones. An unknown region is assumed to have them.</summary>
    public static bool HasZones(Value region)
    {
        if (NormalizeRegionName(region) is not { } name)
        {
            return true;
        }

        var regionsWithoutZones = (ListExpression)Definitions.Attributes["regions_without_zones"].Value;
        return !regionsWithoutZones.Items.Any(item => ((LiteralExpression)item).Value.Text == name);
    }

    public static string ReadEmbeddedFile(string file)
    {
        using var reader = new StreamReader(typeof(ResourceCatalog).Assembly.GetManifestResourceStream(file)!);
        return reader.ReadToEnd();
    }

    public static HclBlock ParseEmbeddedFiles(params string[] files)
    {
        var parser = new HclParser(string.Concat(files.Select(ReadEmbeddedFile)), null);
        var root = parser.ReadFile();
        return parser.Errors is [var error, ..]
            ? throw new InvalidOperationException("The resource catalog is invalid.", error)
            : root;
    }
}
