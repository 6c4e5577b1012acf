using StackExchange.Redis;

namespace FixesUnderFailure;

/// <summary>SPOF2008: connects at startup. The settings have only a local address, so the fix changes the call.</summary>
public static class RedisFromDeployment
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var redis = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("LocalRedis")!);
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
