using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NJsonSchema;
using Spof.Code.Tests.Harness;

namespace Spof.Tool.Tests.Models;

/// <summary><c>schema/spof-catalog.schema.json</c> agrees with the readers of model files.</summary>
public sealed partial class CatalogSchemaTests
{
    private static readonly string SchemaText = Read("schema/spof-catalog.schema.json");

    private static readonly string[] Readers =
    [
        "src/SpofAnalyzers/Models/Reading/LibraryReader.cs",
        "src/SpofAnalyzers/Models/Reading/ClientApiReader.cs",
        "src/SpofAnalyzers/Models/Reading/VolatileStoreReader.cs",
        "src/Spof.Manifests/Kubernetes/OperatorModelReader.cs",
        "src/Spof.Manifests/Clouds/Terraform/TerraformModuleModel.cs",
    ];

    private static JsonNode Definitions => JsonNode.Parse(SchemaText)!["definitions"]!;

    private static string Read(string path) => File.ReadAllText(Checkout.GetPath(path));

    private static Task<JsonSchema> LoadSchemaAsync() =>
        JsonSchema.FromJsonAsync(SchemaText, TestContext.Current.CancellationToken);

    private static IEnumerable<string> ListProperties(JsonNode? node) =>
        node switch
        {
            JsonObject schema => (schema["properties"]?.AsObject().Select(p => p.Key) ?? []).Concat(
                schema.SelectMany(p => ListProperties(p.Value))
            ),
            JsonArray items => items.SelectMany(ListProperties),
            _ => [],
        };

    [Fact]
    public async Task The_built_in_models_and_the_documented_examples_are_valid()
    {
        var schema = await LoadSchemaAsync();
        var builtIn = Directory.GetFiles(Checkout.GetPath("src", "SpofAnalyzers", "Models")).Select(File.ReadAllText).ToArray();

        Assert.NotEmpty(builtIn);
        Assert.All([.. builtIn, ModelsPage.FlowmillModel, ModelsPage.OperatorModel, ModelsPage.ModuleModel], text =>
            Assert.Empty(schema.Validate(text))
        );
    }

    [Theory]
    [InlineData("""{ "libraries": [{ "server": "Postgres" }] }""")]
    [InlineData("""{ "libraries": [{ "remoteCalls": ["Send"] }] }""")]
    [InlineData("""{ "libraries": [{ "server": "Http", "clients": [{ "constructor": "A.B" }] }] }""")]
    [InlineData("""{ "libraries": [{ "entryPoints": [{ "baseType": "A.B", "kind": "job" }] }] }""")]
    [InlineData("""{ "operators": [{ "group": "a.io", "kind": "A" }] }""")]
    [InlineData("""{ "terraformModules": [{ "source": "a" }] }""")]
    public async Task An_invalid_model_is_rejected(string text) => Assert.NotEmpty((await LoadSchemaAsync()).Validate(text));

    [Fact]
    public void The_schema_has_exactly_the_properties_that_are_read()
    {
        var read = Readers.SelectMany(path => GetPropertyReadRegex().Matches(Read(path))).Select(match => match.Groups[1].Value);

        Assert.Equal(
            read.Distinct().Order(StringComparer.Ordinal),
            ListProperties(Definitions).Distinct().Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_schema_lists_all_built_in_servers()
    {
        var servers = GetServerRowRegex().Matches(Read("src/Shared/Servers/Server.cs")).Select(match => match.Groups[1].Value);
        var listed = Definitions["library"]!["properties"]!["server"]!["anyOf"]![0]!["enum"]!.AsArray();

        Assert.Equal(servers, listed.GetValues<string>());
    }

    [GeneratedRegex("""(?:fields\.Get\w*\(\s*|\(fields, )"(\w+)["]""")]
    private static partial Regex GetPropertyReadRegex();

    [GeneratedRegex("""Register\(\s*new\("(\w+)["]""")]
    private static partial Regex GetServerRowRegex();
}
