using StackExchange.Redis;

namespace FixesUnderFailure;

/// <summary>SPOF2008: connects at startup to the address in appsettings.json.</summary>
public static class RedisInSettings
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var redis = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Redis")!);
        builder.Services.AddSingleton<IConnectionMultiplexer>(redis);
        var app = builder.Build();
        app.MapGet("/run", VisitAsync);
        return app;
    }

    private static async Task<string> VisitAsync(IConnectionMultiplexer redis)
    {
        await redis.GetDatabase().StringIncrementAsync("visits");
        return "ok";
    }
}
