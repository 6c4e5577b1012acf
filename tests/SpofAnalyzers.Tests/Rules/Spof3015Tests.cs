using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class Spof3015Tests
{
    [Theory]
    [InlineData(true, "\"http://berths\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "\"http://berths.port.svc.cluster.local\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "builder.Configuration[\"Berths\"]!", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(false, "builder.Configuration[\"Unset\"]!", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(false, "\"https://api.stripe.com\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(false, "\"http://berths\"", ".AddStandardResilienceHandler()", "return await http.GetStringAsync(\"free\");")]
    [InlineData(
        false,
        "\"http://berths\"",
        ".AddHttpMessageHandler(() => new Refit.HttpRetryHandler())",
        "return await http.GetStringAsync(\"free\");"
    )]
    [InlineData(
        false,
        "\"http://berths\"",
        ".ConfigureHttpClient(c => c.Timeout = TimeSpan.FromSeconds(2))",
        "return await http.GetStringAsync(\"free\");"
    )]
    [InlineData(
        false,
        "\"http://berths\"",
        "",
        "try { return await http.GetStringAsync(\"free\"); } catch (HttpRequestException) { return \"none\"; }"
    )]
    [InlineData(
        false,
        "\"http://berths\"",
        "",
        "return await http.GetStringAsync(\"free\", new CancellationTokenSource(900).Token);"
    )]
    public Task A_bare_client_of_the_system_is_reported(bool isReported, string address, string more, string call) =>
        new RuleTest
        {
            Analyzer = new FactRulesAnalyzer(),
            Rule = "SPOF3015",
            AdditionalFiles = [("appsettings.json", """{ "Berths": "http://localhost:5004" }""")],
        }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.[|AddHttpClient<Berths>|](c => c.BaseAddress = new Uri({{address}})){{more}};
            builder.Build().MapGet("/", (Berths berths) => berths.Free());
            class Berths(HttpClient http) { public async Task<string> Free() { {{call}} } }
            """
        );
}
