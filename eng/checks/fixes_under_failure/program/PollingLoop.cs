namespace FixesUnderFailure;

/// <summary>SPOF5009: a background service polls a server, and handles no failure.</summary>
public static class PollingLoop
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddHostedService<StockPoller>();
        var app = builder.Build();
        app.MapGet("/run", () => StockPoller.Status);
        return app;
    }
}

internal sealed class StockPoller(IConfiguration settings) : BackgroundService
{
    public static string Status { get; private set; } = "not polled";

    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var http = new HttpClient();
        while (!stop.IsCancellationRequested)
        {
            Status = await http.GetStringAsync(settings["Inventory:Url"], stop);
            await Task.Delay(200, stop);
        }
    }
}
