using Spof.Proving.Running;

namespace Spof.Tool.Tests.Proving;

/// <summary>Keeps the corrections for claims that <c>spof prove</c> refuted on public systems.</summary>
public sealed class RefutedClaimTests
{
    [Theory]
    [InlineData("", "Unknown")]
    [InlineData(",abortConnect=false", "Works")]
    public async Task A_new_instance_may_fail_if_a_singleton_connects_on_first_use(string option, string expected)
    {
        using var folder = new ProofFolder(
            $$"""
            builder.Services.AddSingleton(_ => StackExchange.Redis.ConnectionMultiplexer.Connect("cache.acme.io:6379{{option}}"));
            var app = builder.Build();
            app.MapGet("/basket", (StackExchange.Redis.ConnectionMultiplexer redis) => redis.GetDatabase().StringGet("a"));
            app.MapGet("/orders", (StackExchange.Redis.ConnectionMultiplexer redis) => 1);
            app.Run();
            """,
            "StackExchange.Redis/3.4.35"
        );
        var plan = await folder.CreatePlanAsync();

        var (prediction, _) = new ScanPredictions(plan, plan.Dependencies.Single()).PredictStartup(plan.Programs[0]);

        Assert.Equal(expected, prediction.ToString());
    }

    [Fact]
    public async Task No_route_waits_for_an_optional_server_that_only_startup_calls()
    {
        using var folder = new ProofFolder(
            """
            builder.Services.AddHttpClient<Rates>(client => client.BaseAddress = new Uri("https://api.exchangerate.host"));
            var app = builder.Build();
            await app.Services.GetRequiredService<Rates>().GetAsync();
            app.MapGet("/", () => 1);
            app.Run();

            class Rates(HttpClient http)
            {
                public async Task<string> GetAsync()
                {
                    try { return await http.GetStringAsync("/rate"); }
                    catch (Exception) { return "1"; }
                }
            }
            """
        );
        var plan = await folder.CreatePlanAsync();
        var entry = plan.Programs[0].Project.Entries.Single(entry => entry.Name == "GET /");

        var route = new ScanPredictions(plan, plan.Dependencies.Single()).PredictRoute(plan.Programs[0], entry, isSilent: true);

        Assert.Equal(("Works", false), ($"{route.Prediction}", route.IsDependent));
    }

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
