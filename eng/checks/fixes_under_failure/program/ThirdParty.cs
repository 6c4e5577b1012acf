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
        app.MapGet("/run", (PaymentsClient client) => client.ChargeAsync());
        return app;
    }
}

public class PaymentsClient(HttpClient http)
{
    public async Task<string> ChargeAsync()
    {
        using var response = await http.PostAsync("charges", new StringContent("5"));
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }
}
