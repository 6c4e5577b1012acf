namespace FixesUnderFailure;

/// <summary>SPOF3001: calls an internal service without a retry or a timeout.</summary>
public static class InternalService
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddHttpClient<InventoryClient>(http =>
            http.BaseAddress = new Uri(builder.Configuration["Inventory:Url"]!)
        );
        var app = builder.Build();
        app.MapGet("/run", (InventoryClient client) => client.GetStatusAsync());
        return app;
    }
}

public class InventoryClient(HttpClient http)
{
    public Task<string> GetStatusAsync() => http.GetStringAsync("status");
}
