namespace FixesUnderFailure;

/// <summary>SPOF5010: nothing awaits the task of a polling loop that has no delay of its own.</summary>
public static class DroppedLoop
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var app = builder.Build();
        var status = "not polled";
        app.Lifetime.ApplicationStarted.Register(() =>
            _ = Task.Run(async () =>
            {
                using var http = new HttpClient();
                while (!app.Lifetime.ApplicationStopping.IsCancellationRequested)
                {
                    status = await http.GetStringAsync(app.Configuration["Inventory:Url"]);
                }
            })
        );
        app.MapGet("/run", () => status);
        return app;
    }
}
