namespace FixesUnderFailure;

/// <summary>SPOF3001: only an editor adds a fallback, so the script inserts the completed fix from the page of SPOF3002.</summary>
public static class WithoutFallback
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var clientBuilder = builder.Services.AddHttpClient("prices", http => http.Timeout = TimeSpan.FromSeconds(5));
        // {{SPOF3002 block 2}}
        var app = builder.Build();
        app.MapGet("/run", (IHttpClientFactory clients) =>
            clients.CreateClient("prices").GetStringAsync(builder.Configuration["Inventory:Url"])
        );
        return app;
    }

    public static HttpResponseMessage CreateCachedResponse() => new() { Content = new StringContent("ok") };
}
