using Spof.Manifests.Clouds.Terraform;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Catalogue;

/// <summary>What the catalogue says of one type of resource.</summary>
/// <param name="Service">The service that the type stands for in its format.</param>
/// <param name="Layers">The blocks that give its facts: that of the type, that of the service, the defaults.</param>
internal sealed record CatalogueRow(string Service, params HclBlock[] Layers)
{
    public IEnumerable<(string Concept, Expression Holds)> Checks =>
        Layers
            .SelectMany(layer => (layer.Attributes.GetValueOrDefault("checks")?.Value as ObjectExpression)?.Properties ?? [])
            .Select(check => (((Literal)check.Key!).Value.String, check.Value));

    public Expression? Fact(string name) =>
        Array.Find(Layers, layer => layer.Attributes.ContainsKey(name))?.Attributes[name].Value;
}

/// <summary>The types of cloud resources that the tool knows, and the concepts by which they are judged: the files in <c>Data</c>.</summary>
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

    /// <summary>A region as Azure's API spells it; null where it is not known.</summary>
    public static string? RegionName(Value region) =>
        region.Unknown is null ? region.Text?.Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant() : null;

    /// <summary>A region that is not known is taken to have zones.</summary>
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
