namespace Spof.Code.Tests.EntryPoints;

/// <summary>A route requires the store that the middleware of a package calls before it.</summary>
public sealed class LibraryMiddlewareTests
{
    [Theory]
    [InlineData("services.AddDistributedRateLimiting();", "app.UseIpRateLimiting();", "tides")]
    [InlineData("services.AddRedisRateLimiting();", "app.UseIpRateLimiting();", "tides")]
    [InlineData(
        "services.AddSingleton<IRateLimitCounterStore, DistributedCacheRateLimitCounterStore>();",
        "app.UseIpRateLimiting();",
        "tides"
    )]
    [InlineData(
        "services.AddDistributedRateLimiting(); services.AddDistributedMemoryCache();",
        "app.UseIpRateLimiting();",
        "tides (Unknown)"
    )]
    [InlineData("services.AddInMemoryRateLimiting();", "app.UseIpRateLimiting();", "tides (Soft)")]
    [InlineData("services.AddDistributedRateLimiting();", "", "tides (Soft)")]
    [InlineData(
        "services.AddDistributedRateLimiting();",
        """app.Map("/other", branch => branch.UseIpRateLimiting());""",
        "tides (Soft)"
    )]
    public async Task A_fallback_in_the_handler_does_not_cover_the_middleware(string setup, string pipeline, string expected)
    {
        const string Route = """
            app.MapGet("/", (IConnectionMultiplexer redis) => { try { redis.GetDatabase().Ping(); } catch (RedisException) { } });
            """;

        var routes = await SampleWebApp.DescribeDependenciesAsync(setup, pipeline + Route);

        Assert.Contains($"GET /: {expected}", routes.Split('\n'));
    }

    [Theory]
    [InlineData("""o.AddRedisFixedWindowLimiter("shared", _ => { })""", " tides", "")]
    [InlineData(
        """o.AddPolicy("shared", _ => RedisRateLimitPartition.GetFixedWindowRateLimiter("k", _ => new()))""",
        " tides",
        ""
    )]
    [InlineData(
        """o.GlobalLimiter = PartitionedRateLimiter.Create<HttpContext, string>(_ => RedisRateLimitPartition.GetFixedWindowRateLimiter("k", _ => new()))""",
        " tides",
        " tides"
    )]
    [InlineData(
        """o.AddPolicy("shared", c => c.Request.IsHttps ? RateLimitPartition.GetNoLimiter("k") : RedisRateLimitPartition.GetFixedWindowRateLimiter("k", _ => new()))""",
        " tides (Unknown)",
        ""
    )]
    [InlineData("""o.AddFixedWindowLimiter("shared", _ => { })""", "", "")]
    public async Task A_rate_limiter_applies_to_the_routes_of_its_policy(string limiter, string shared, string other)
    {
        const string Imports = "global using Microsoft.AspNetCore.RateLimiting; global using System.Threading.RateLimiting;";
        const string Routes = """
            app.UseRateLimiter();
            var group = app.MapGroup("/").RequireRateLimiting("shared");
            group.MapGet("/group", () => 1);
            group.MapGet("/exempt", () => 1).DisableRateLimiting();
            app.MapGet("/attribute", [EnableRateLimiting("shared")] () => 1);
            app.MapGet("/other", () => 1).RequireRateLimiting("local");
            """;

        var routes = await SampleWebApp.DescribeDependenciesAsync(
            $"services.AddRateLimiter(o => {limiter});",
            Routes,
            "",
            ("Imports.cs", Imports)
        );

        Assert.Equal(
            [$"GET /attribute:{shared}", "GET /exempt:", $"GET /group:{shared}", $"GET /other:{other}"],
            routes.Split('\n').Where(line => line.StartsWith("GET", StringComparison.Ordinal))
        );
    }
}
