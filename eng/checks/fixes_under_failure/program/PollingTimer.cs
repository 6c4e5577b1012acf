namespace FixesUnderFailure;

/// <summary>SPOF5009: the asynchronous callback of a timer calls a server.</summary>
public static class PollingTimer
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        var http = new HttpClient();
        var status = "not polled";
        var timer = new Timer(async _ => status = await http.GetStringAsync(app.Configuration["Inventory:Url"]), null, 0, 200);
        app.Lifetime.ApplicationStopping.Register(timer.Dispose);
        app.MapGet("/run", () => status);
        return app;
    }
}
