namespace Spof.Code.Tests.Entries;

/// <summary>The model of a client decides how its members report an outage.</summary>
public sealed class ClientModelTests
{
    [Theory]
    [InlineData("redis.IsConnected ? Results.Ok() : Results.StatusCode(503)", "tides")]
    [InlineData("redis.IsConnected ? 1 : throw new InvalidOperationException()", "tides")]
    [InlineData("""redis.IsConnected ? "live" : "delayed" """, "tides (Soft)")]
    [InlineData("""redis.GetDatabase().StringIncrement("visits", flags: CommandFlags.FireAndForget)""", "tides (Soft)")]
    [InlineData("""redis.GetDatabase().StringIncrement("visits", flags: CommandFlags.DemandMaster)""", "tides")]
    public async Task Redis_is_required_only_if_its_outage_reaches_the_response(string body, string expected)
    {
        var needs = await Harbour.NeedsAsync("", $"""app.MapGet("/", (IConnectionMultiplexer redis) => {body});""");

        Assert.StartsWith($"GET /: {expected}\n", needs, StringComparison.Ordinal);
    }
}
