using Refit;

namespace FixesUnderFailure;

/// <summary>SPOF3001: a fallback catches the exception that Refit threw before version 11.</summary>
public static class RefitFallback
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder
            .Services.AddRefitGeneratedClient<IStatusApi>()
            .ConfigureHttpClient(http => http.BaseAddress = new Uri(builder.Configuration["Inventory:Url"]!));
        var app = builder.Build();
        app.MapGet("/run", GetStatusAsync);
        return app;
    }

    private static async Task<string> GetStatusAsync(IStatusApi api)
    {
        try
        {
            return await api.GetAsync();
        }
        catch (HttpRequestException)
        {
            return "ok";
        }
    }
}

public interface IStatusApi
{
    [Get("/status")]
    Task<string> GetAsync();
}
