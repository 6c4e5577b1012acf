using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnprotectedServiceClientTests
{
    [Theory]
    [InlineData(true, "\"http://berths\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "\"http://berths.port.svc.cluster.local\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "builder.Configuration[\"Berths\"]!", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "builder.Configuration[\"Unset\"]!", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(true, "\"https://api.stripe.com\"", "", "return await http.GetStringAsync(\"free\");")]
    [InlineData(false, "\"http://berths\"", ".AddStandardResilienceHandler()", "return await http.GetStringAsync(\"free\");")]
    [InlineData(
        false,
        "\"http://berths\"",
        ".AddHttpMessageHandler(() => new Refit.HttpRetryHandler())",
        "return await http.GetStringAsync(\"free\");"
    )]
    [InlineData(
        true,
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
        true,
        "\"http://berths\"",
        "",
        "return await http.GetStringAsync(\"free\", new CancellationTokenSource(900).Token);"
    )]
    public Task An_internal_service_client_without_resilience_is_reported(
        bool isReported,
        string address,
        string more,
        string call
    ) =>
        new RuleTest
        {
            Analyzer = new FactRulesAnalyzer(),
            Rule = "SPOF3001",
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

    [Theory]
    [InlineData("")]
    [InlineData(", deadline: DateTime.UtcNow.AddSeconds(2)")]
    public Task A_generated_gRPC_client_is_reported_with_or_without_a_deadline(string deadline) =>
        new RuleTest
        {
            Analyzer = new FactRulesAnalyzer(),
            Rule = "SPOF3001",
            LacksLibrary = true,
        }.VerifyAsync(
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.[|AddGrpcClient<Berths.BerthsClient>|](o => o.Address = new Uri("http://berths"));
            builder.Build().MapGet("/", async (Berths.BerthsClient berths) => await berths.FindAsync(new Query(){{deadline}}));
            """
        );

    [Fact]
    public Task Both_clients_of_a_conditional_are_reported() =>
        new RuleTest { Analyzer = new FactRulesAnalyzer(), Rule = "SPOF3001" }.VerifyAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.[|AddHttpClient|]("east", c => c.BaseAddress = new Uri("http://east"));
            builder.Services.[|AddHttpClient|]("west", c => c.BaseAddress = new Uri("http://west"));
            builder.Build().MapGet("/", (bool isEast, IHttpClientFactory clients) =>
                (isEast ? clients.CreateClient("east") : clients.CreateClient("west")).GetStringAsync("free"));
            """
        );
}
