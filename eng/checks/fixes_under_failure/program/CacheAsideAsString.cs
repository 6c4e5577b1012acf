using StackExchange.Redis;

namespace FixesUnderFailure;

/// <summary>SPOF2018: like <see cref="CacheAside"/>, but converts the cached value where it declares the variable.</summary>
public static class CacheAsideAsString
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
        string? status = await cache.StringGetAsync("status");
        if (status is null)
        {
            status = await repository.FindAsync();
            await cache.StringSetAsync("status", status);
        }

        return status;
    }
}
