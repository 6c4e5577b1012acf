namespace FixesUnderFailure;

/// <summary>SPOF3001: calls a third party without a retry or a timeout.</summary>
public static class ThirdParty
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddHttpClient<PaymentsClient>(http =>
            http.BaseAddress = new Uri(builder.Configuration["Payments:Url"]!)
        );
        var app = builder.Build();
        app.MapGet("/run", (PaymentsClient client) => client.GetStatusAsync());
        return app;
    }
}

public class PaymentsClient(HttpClient http)
{
    public Task<string> GetStatusAsync() => http.GetStringAsync("status");
}
