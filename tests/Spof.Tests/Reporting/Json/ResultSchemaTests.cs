using System.Text.Json;
using System.Text.Json.Serialization;
using NJsonSchema;
using NJsonSchema.Generation;
using Spof.Model.Json;

namespace Spof.Reporting.Tests.Json;

/// <summary>Verifies that <c>schema/spof-result.schema.json</c>, which describes <c>spof.json</c>, matches the types.</summary>
public sealed class ResultSchemaTests
{
    private static string Generate()
    {
        var settings = new SystemTextJsonSchemaGeneratorSettings
        {
            // The generator recognizes enum names only with this converter.
            SerializerOptions = new(SpofJson.IndentedOptions)
            {
                Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
            },
            DefaultReferenceTypeNullHandling = ReferenceTypeNullHandling.NotNull,
            FlattenInheritanceHierarchy = true,
        };
        var schema = JsonSchemaGenerator.FromType(typeof(SpofDocument), settings);
        foreach (var flags in schema.Definitions.Values.Where(d => d.IsFlagEnumerable))
        {
            DescribeFlags(flags);
        }

        schema.Title = "Result of spof scan, schema version " + SpofJson.SchemaVersion;
        return schema.ToJson().ReplaceLineEndings("\n") + "\n";
    }

    /// <summary>Combined flags are written as one string, such as "startup, request".</summary>
    private static void DescribeFlags(JsonSchema schema)
    {
        var one = $"({string.Join('|', schema.Enumeration)})";
        schema.Pattern = $"^{one}(, {one})*$";
        schema.Enumeration.Clear();
        schema.EnumerationNames.Clear();
    }

    private static string GetSchemaPath() => Checkout.GetPath("schema", "spof-result.schema.json");

    [Fact]
    public async Task The_checked_in_schema_matches_the_types()
    {
        // After you change the types, set the variable once and review the diff.
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            await File.WriteAllTextAsync(GetSchemaPath(), Generate(), TestContext.Current.CancellationToken);
        }

        Assert.Equal(
            Generate(),
            (await File.ReadAllTextAsync(GetSchemaPath(), TestContext.Current.CancellationToken)).ReplaceLineEndings("\n")
        );
    }

    [Fact]
    public async Task A_valid_result_matches_the_schema_and_an_invalid_one_does_not()
    {
        using var stream = new MemoryStream();
        SpofJson.Write(stream, Sample.CreateAssessment());
        var json = System.Text.Encoding.UTF8.GetString(stream.ToArray());
        var schema = await JsonSchema.FromFileAsync(GetSchemaPath());
        Assert.Empty(schema.Validate(json));
        var flags = json.Replace("\"phase\": \"request\"", "\"phase\": \"startup, request\"", StringComparison.Ordinal);
        Assert.NotEqual(json, flags);
        Assert.Empty(schema.Validate(flags));
        Assert.NotEmpty(
            schema.Validate(json.Replace("\"phase\": \"request\"", "\"phase\": \"sometimes\"", StringComparison.Ordinal))
        );
        Assert.NotEmpty(
            schema.Validate(json.Replace("\"schemaVersion\": \"1.2\"", "\"schemaVersion\": 1", StringComparison.Ordinal))
        );
    }
}
