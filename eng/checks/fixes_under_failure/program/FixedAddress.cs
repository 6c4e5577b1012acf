namespace FixesUnderFailure;

/// <summary>SPOF1002: calls a fixed address. The script sets a proxy on loopback, which receives the call.</summary>
public static class FixedAddress
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddHttpClient("rates", http => http.BaseAddress = new Uri("http://10.20.4.17"));
        var app = builder.Build();
        app.MapGet("/run", (IHttpClientFactory clients) => clients.CreateClient("rates").GetStringAsync("/"));
        return app;
    }
}
