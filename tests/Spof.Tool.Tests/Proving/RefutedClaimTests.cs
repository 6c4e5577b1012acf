namespace Spof.Tool.Tests.Proving;

/// <summary>Keeps the corrections for claims that <c>spof prove</c> refuted on public systems.</summary>
public sealed class RefutedClaimTests
{
    [Fact]
    public async Task A_route_that_evicts_from_the_Redis_output_cache_requires_it()
    {
        using var folder = new ProofFolder(
            """
            builder.Services.AddStackExchangeRedisOutputCache(options => options.Configuration = "cache:6379");
            var app = builder.Build();
            app.UseOutputCache();
            app.MapGet("/zones", () => 1).CacheOutput();
            app.MapPost("/evict", async (Microsoft.AspNetCore.OutputCaching.IOutputCacheStore store) =>
                await store.EvictByTagAsync("all", default));
            app.Run();
            """,
            "Microsoft.AspNetCore.OutputCaching.StackExchangeRedis/10.0.15"
        );

        var (_, routes, _) = await folder.RunAsync("routes");

        Assert.Matches("POST /evict +requires cache", routes);
        Assert.DoesNotMatch("GET /zones +requires", routes);
    }
}
