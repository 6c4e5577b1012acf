using System.Text;
using NJsonSchema;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Tool.Tests.Samples;

/// <summary>Validates a scan result against the published schema.</summary>
internal static class ResultSchema
{
    public static async Task AssertMatchesAsync(Assessment assessment)
    {
        using var stream = new MemoryStream();
        SpofJson.Write(stream, assessment);
        var schema = await JsonSchema.FromFileAsync(
            Checkout.GetPath("schema", "spof-result.schema.json"),
            TestContext.Current.CancellationToken
        );
        Assert.Empty(schema.Validate(Encoding.UTF8.GetString(stream.ToArray())).Select(e => e.ToString()));
    }
}
