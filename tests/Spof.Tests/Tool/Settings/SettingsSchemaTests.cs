using System.Text.Json.Nodes;
using NJsonSchema;
using Spof.Manifests.Yaml;
using Spof.Model;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Settings;

/// <summary>
/// Verifies that <c>schema/spof.schema.json</c>, which editors use to complete <c>spof.yml</c>, agrees with the reader.
/// </summary>
public sealed class SettingsSchemaTests
{
    private static Task<JsonSchema> LoadSchemaAsync() =>
        JsonSchema.FromFileAsync(Checkout.GetPath("schema", "spof.schema.json"), TestContext.Current.CancellationToken);

    [Fact]
    public async Task The_example_of_the_documentation_follows_the_schema()
    {
        var page = await File.ReadAllTextAsync(Checkout.GetPath("docs", "spof-yml.md"), TestContext.Current.CancellationToken);
        var start = page.IndexOf("```yaml\nversion: 1\n", StringComparison.Ordinal) + "```yaml\n".Length;
        var example = page[start..page.IndexOf("```", start, StringComparison.Ordinal)];
        Assert.True(SettingsReader.Read("spof.yml", example).IsAvailabilityGateEnabled);
        Assert.Empty((await LoadSchemaAsync()).Validate(ConvertYamlToJson(example)).Select(e => e.ToString()));
    }

    [Theory]
    [InlineData("gate: { budgets: true }")]
    [InlineData("gate: { coverage: 120 }")]
    [InlineData("entryPoints: [{ name: x }]")]
    [InlineData("nodes: [{ match: db, mttr: 4 }]")]
    [InlineData("nodes: [{ match: db, capacity: { max: 100 } }]")]
    [InlineData("links: [{ from: a, to: b, strength: weak }]")]
    [InlineData("rules: { SPOF7001: error }")]
    public async Task The_schema_and_the_reader_both_reject_invalid_settings(string text)
    {
        Assert.Throws<SettingsException>(() => SettingsReader.Read("spof.yml", text));
        Assert.NotEmpty((await LoadSchemaAsync()).Validate(ConvertYamlToJson(text)));
    }

    /// <summary>When the reader gets a list instead of a mapping, its error lists the expected keys.</summary>
    [Theory]
    [InlineData("[x]", "")]
    [InlineData("inputs: [x]", "properties/inputs")]
    [InlineData("inputs: { manifests: { helm: [x] } }", "properties/inputs/properties/manifests/properties/helm/items")]
    [InlineData("inputs: { manifests: [x] }", "properties/inputs/properties/manifests")]
    [InlineData("gate: [x]", "properties/gate")]
    [InlineData("entryPoints: [[x]]", "definitions/entryPoint")]
    [InlineData("entryPoints: [{ match: [x] }]", "definitions/entryPoint/properties/match")]
    [InlineData("entryPoints: [{ paths: [x] }]", "definitions/entryPoint/properties/paths")]
    [InlineData("nodes: [[x]]", "definitions/node")]
    [InlineData("nodes: [{ domains: [x] }]", "definitions/node/properties/domains")]
    [InlineData("nodes: [{ match: x, capacity: [x] }]", "definitions/node/properties/capacity")]
    [InlineData("links: [[x]]", "definitions/link")]
    public async Task The_schema_and_the_reader_have_the_same_keys(string text, string place)
    {
        var message = Assert.Throws<SettingsException>(() => SettingsReader.Read("spof.yml", text)).Message;
        const string Before = "a mapping with the keys ";
        var known = message[(message.IndexOf(Before, StringComparison.Ordinal) + Before.Length)..].Split(", ");
        var schema = JsonNode.Parse(
            await File.ReadAllTextAsync(Checkout.GetPath("schema", "spof.schema.json"), TestContext.Current.CancellationToken)
        )!;
        var described = place.Split('/', StringSplitOptions.RemoveEmptyEntries).Aggregate(schema, (at, name) => at[name]!)[
            "properties"
        ]!
            .AsObject()
            .Select(p => p.Key);
        Assert.Equal(known.Order(StringComparer.Ordinal), described.Order(StringComparer.Ordinal));
    }

    private static string ConvertYamlToJson(string yaml) =>
        ToJson(YamlReader.Read("spof.yml", yaml).Documents[0])!.ToJsonString();

    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            YamlMapping => new JsonObject(node.Entries.Select(e => KeyValuePair.Create(e.Key, ToJson(e.Value)))),
            YamlSequence => new JsonArray([.. node.Items.Select(ToJson)]),
            { IsNull: true } => null,
            { BooleanValue: { } flag } => flag,
            { IntegerValue: { } number } => number,
            { Text: var text } => double.TryParse(text, System.Globalization.CultureInfo.InvariantCulture, out var real)
                ? real
                : text,
        };
}
