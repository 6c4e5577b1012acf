namespace FixesUnderFailure;

/// <summary>SPOF3006: keeps its connection for as long as the old server accepts requests.</summary>
public static class StaticClient
{
    private static readonly HttpClient Http = new();

    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        app.MapGet("/run", () => Http.GetStringAsync(builder.Configuration["Inventory:Url"]));
        return app;
    }
}
