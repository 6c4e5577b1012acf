namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies that scan results conform to the published schema.</summary>
public sealed class ResultSchemaTests
{
    [Theory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    [InlineData("LendingCloud")]
    public async Task The_result_of_a_sample_follows_the_schema(string sample) =>
        await ResultSchema.AssertMatchesAsync(await Scanned.ScanSampleAsync(sample));
}
