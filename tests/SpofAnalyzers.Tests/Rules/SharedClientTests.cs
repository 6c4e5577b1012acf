using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests that the first call of a client without a base address does not stand for its other calls.</summary>
public sealed class SharedClientTests
{
    private const string Registration = "builder.Services.AddHttpClient<Shared>";

    private static RuleTest CreateTest(string rule) => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = rule };

    private static string CreateProgram(string registration, string firstUrl, string secondUrl) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            {{registration}};
            var app = builder.Build();
            app.MapGet("/first", (Shared shared) => shared.FirstAsync());
            app.MapGet("/second", (Shared shared, string url) => shared.SecondAsync(url));
            app.Run();
            class Shared(HttpClient client, IConfiguration settings)
            {
                public async Task<string> FirstAsync()
                {
                    using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
                    return await client.GetStringAsync({{firstUrl}}, limit.Token);
                }

                public Task<string> SecondAsync(string url) => client.GetStringAsync({{secondUrl}});
            }
            """;

    [Theory]
    [InlineData("SPOF3007", "(c => c.Timeout = Timeout.InfiniteTimeSpan)", "settings[\"Rates:Url\"]", "Rates:Url")]
    [InlineData("SPOF3007", "(c => c.Timeout = Timeout.InfiniteTimeSpan)", "url", null)]
    [InlineData("SPOF3002", "().AddStandardResilienceHandler()", "\"https://api.stripe.com/v1\"", null)]
    public async Task A_finding_names_the_setting_of_the_call_that_it_reports(
        string rule,
        string setup,
        string secondUrl,
        string? expectedKey
    )
    {
        var findings = await CreateTest(rule).RunAsync(CreateProgram(Registration + setup, "settings[\"Geo:Url\"]", secondUrl));

        Assert.Equal(expectedKey, Assert.Single(findings).Properties.GetValueOrDefault("configKey"));
    }

    [Theory]
    [InlineData("\"https+http://stock/items\"", true)]
    [InlineData("\"https://api.github.com/items\"", false)]
    public Task Retries_after_service_discovery_are_reported_if_any_call_can_use_it(string secondUrl, bool isReported) =>
        CreateTest("SPOF3005")
            .VerifyAsync(
                isReported,
                CreateProgram(
                    Registration + "().AddServiceDiscovery().[|AddStandardResilienceHandler|]()",
                    "\"https://api.stripe.com/v1\"",
                    secondUrl
                )
            );
}
