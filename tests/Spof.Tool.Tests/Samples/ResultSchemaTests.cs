using System.Text;
using NJsonSchema;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies that scan results conform to the published schema.</summary>
public sealed class ResultSchemaTests
{
    private static async Task AssertMatchesSchemaAsync(Assessment assessment)
    {
        using var stream = new MemoryStream();
        SpofJson.Write(stream, assessment);
        var schema = await JsonSchema.FromFileAsync(
            Path.Combine(Repository.Root, "schema", "spof-result.schema.json"),
            TestContext.Current.CancellationToken
        );
        Assert.Empty(schema.Validate(Encoding.UTF8.GetString(stream.ToArray())).Select(e => e.ToString()));
    }

    [Theory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task The_result_of_a_sample_follows_the_schema(string sample) =>
        await AssertMatchesSchemaAsync(await Scanned.ScanSampleAsync(sample));

    [Theory]
    [InlineData("patroni")]
    [InlineData("eshoponcontainers")]
    [InlineData("run-aspnetcore-microservices")]
    public async Task The_result_of_a_real_repository_follows_the_schema(string tree) =>
        await AssertMatchesSchemaAsync(await Scanned.ScanCorpusAsync(tree));
}
