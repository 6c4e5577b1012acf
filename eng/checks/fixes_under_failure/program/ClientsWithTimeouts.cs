namespace FixesUnderFailure;

/// <summary>SPOF3001: one client has a short timeout for its calls, and one for connecting.</summary>
public static class ClientsWithTimeouts
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddHttpClient<HurriedClient>(http => http.Timeout = TimeSpan.FromSeconds(3));
        builder
            .Services.AddHttpClient<NearbyClient>()
            .ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler { ConnectTimeout = TimeSpan.FromSeconds(2) });
        var app = builder.Build();
        app.MapGet("/run", (HurriedClient client) => client.GetAsync());
        app.MapGet("/connect", (NearbyClient client) => client.GetAsync());
        return app;
    }
}

public class HurriedClient(HttpClient http, IConfiguration settings)
{
    public Task<string> GetAsync() => http.GetStringAsync(settings["Inventory:Url"]);
}

public class NearbyClient(HttpClient http, IConfiguration settings)
{
    public Task<string> GetAsync() => http.GetStringAsync(settings["Inventory:Url"]);
}
