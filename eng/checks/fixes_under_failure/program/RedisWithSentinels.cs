using StackExchange.Redis;

namespace FixesUnderFailure;

/// <summary>SPOF2008: connects at startup to the master that the sentinels name.</summary>
public static class RedisWithSentinels
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var redis = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Sentinels")!);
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
