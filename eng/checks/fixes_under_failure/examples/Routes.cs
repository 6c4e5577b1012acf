namespace GoodExamples;

public static class Routes
{
    /// <summary>Maps the route "/run", which makes one call and responds with "ok" or the exception.</summary>
    public static WebApplication MapCall<TService>(this WebApplicationBuilder builder, Func<TService, Task> call)
        where TService : notnull
    {
        var app = builder.Build();
        app.MapGet("/run", async (HttpRequest request) =>
        {
            try
            {
                await call(request.HttpContext.RequestServices.GetRequiredService<TService>());
                return "ok";
            }
            catch (Exception e)
            {
                return $"{e.GetType().Name}: {e.Message}";
            }
        });
        return app;
    }

    public static WebApplication MapCall(this WebApplicationBuilder builder, Func<Task> call) =>
        builder.MapCall<IServiceProvider>(_ => call());
}
