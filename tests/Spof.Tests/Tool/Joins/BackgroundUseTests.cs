using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class BackgroundUseTests
{
    private const string Setup = """builder.Services.AddStackExchangeRedisCache(o => o.Configuration = "cache:6379");""";

    private const string Warmer = """
        class Warmer(IDistributedCache cache) : BackgroundService
        {
            protected override async Task ExecuteAsync(CancellationToken token)
            {
                while (true)
                {
                    try { await cache.SetStringAsync("a", "b", token); }
                    catch (Exception) { await Task.Delay(1000, token); }
                }
            }
        }
        """;

    [Theory]
    [InlineData("() => 1", false)]
    [InlineData("""(IDistributedCache cache) => cache.GetStringAsync("a")""", true)]
    public async Task The_cache_of_a_hosted_service_takes_down_only_routes_that_call_it(string handler, bool isError)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup + "builder.Services.AddHostedService<Warmer>();",
                $"""app.MapGet("/", {handler});""",
                Warmer,
                "Microsoft.Extensions.Caching.StackExchangeRedis"
            )
            .AddUsings("desk", "Microsoft.Extensions.Caching.Distributed")
            .Deploy("desk", 2)
            .Deploy("cache", 1, image: "redis:7");

        var findings = (await system.ScanAsync()).Findings;

        Assert.Equal(isError, findings.Any(f => f is { RuleId: "SPOF7001", NodeName: "cache", Level: FindingLevel.Error }));
    }
}
