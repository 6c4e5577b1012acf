using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>Represents the catalog entry for one resource type.</summary>
/// <param name="Service">The cloud service that the resource type belongs to.</param>
/// <param name="Layers">The blocks that define the facts, in order of precedence: type, service, defaults.</param>
internal sealed record CatalogueRow(string Service, params HclBlock[] Layers)
{
    public IEnumerable<(string Concept, Expression Holds)> Checks =>
        Layers
            .SelectMany(layer => (layer.Attributes.GetValueOrDefault("checks")?.Value as ObjectExpression)?.Properties ?? [])
            .Select(check => (((Literal)check.Key!).Value.String, check.Value));

    public Expression? Fact(string name) =>
        Array.Find(Layers, layer => layer.Attributes.ContainsKey(name))?.Attributes[name].Value;
}

/// <summary>Provides the supported cloud resource types and their checks, from the embedded files in <c>Data</c>.</summary>
internal static class ResourceCatalogue
{
    private static readonly HclBlock All = Parse(
        "common.hcl",
        "aws.hcl",
        "azure.hcl",
        "google.hcl",
        "containers.hcl",
        "concepts.hcl"
    );

    public static Dictionary<string, CatalogueRow> Rows { get; } =
        (
            from defaults in All.All("defaults")
            from service in All.All("service")
            from type in service.All("type")
            from name in type.Labels
            select (name, new CatalogueRow(service.Name, type, service, defaults))
        ).ToDictionary(StringComparer.OrdinalIgnoreCase);

    public static Dictionary<string, HclBlock> Concepts { get; } = All.All("concept").ToDictionary(concept => concept.Name);

    /// <summary>Returns a region name in the form that the Azure API uses, or null if it is unknown.</summary>
    public static string? RegionName(Value region) =>
        region.Unknown is null ? region.Text?.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant() : null;

    /// <summary>Returns whether a region has availability zones. An unknown region is assumed to have them.</summary>
    public static bool HasZones(Value region) =>
        RegionName(region) is not { } name
        || !((ListExpression)All.Attributes["regions_without_zones"].Value).Items.Any(item => ((Literal)item).Value.Text == name);

    public static string TextOf(string file)
    {
        using var reader = new StreamReader(typeof(ResourceCatalogue).Assembly.GetManifestResourceStream(file)!);
        return reader.ReadToEnd();
    }

    public static HclBlock Parse(params string[] files)
    {
        var parser = new HclParser(string.Concat(files.Select(TextOf)), null);
        var all = parser.ReadFile();
        return parser.Errors is [var error, ..]
            ? throw new InvalidOperationException("The resource catalog is invalid.", error)
            : all;
    }
}
