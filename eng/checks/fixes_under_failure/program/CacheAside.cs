using StackExchange.Redis;

namespace FixesUnderFailure;

/// <summary>SPOF2018: reads through a cache and does not handle its failure.</summary>
public static class CacheAside
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var redis = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Cache")!);
        builder.Services.AddSingleton<IConnectionMultiplexer>(redis);
        builder.Services.AddSingleton<IStatusRepository, StatusRepository>();
        var app = builder.Build();
        app.MapGet("/run", ReadAsync);
        return app;
    }

    private static async Task<string> ReadAsync(IConnectionMultiplexer redis, IStatusRepository repository)
    {
        var cache = redis.GetDatabase();
        var cached = await cache.StringGetAsync("status");
        if (cached.HasValue)
        {
            return cached.ToString();
        }

        var status = await repository.FindAsync();
        await cache.StringSetAsync("status", status);
        return status;
    }
}
