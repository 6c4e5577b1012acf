using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class SharedCircuitBreakerRuleTests
{
    private const string Standard = ".AddStandardResilienceHandler()";

    private static Task VerifyAsync(string statements) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3019" }.VerifyAsync(
            $$"""
            using Microsoft.Extensions.Http.Resilience;
            var services = WebApplication.CreateBuilder(args).Services;
            {{statements}}
            class Tides(HttpClient http) { public Task Read() => http.GetAsync("now"); }
            class Winds(HttpClient http) { public Task Read() => http.GetAsync("now"); }
            class Both(HttpClient http) { public Task Tide() => http.GetAsync("http://tides/now"); public Task Wind() => http.GetAsync("http://winds/now"); }
            class Harbor(Tides tides, Winds winds, Both both);
            """
        );

    [Theory]
    [InlineData(Standard, "", "winds", "[|AddHttpClient<Tides>|]")]
    [InlineData(Standard, "", "tides", "AddHttpClient<Tides>")]
    [InlineData(Standard + ".SelectPipelineByAuthority()", "", "winds", "AddHttpClient<Tides>")]
    [InlineData(".AddStandardHedgingHandler()", "", "winds", "AddHttpClient<Tides>")]
    [InlineData(".SetHandlerLifetime(TimeSpan.FromHours(1))", Standard, "winds", "AddHttpClient<Tides>")]
    public Task A_default_breaker_for_clients_of_different_hosts_is_reported_once(
        string defaults,
        string own,
        string secondHost,
        string first
    ) =>
        VerifyAsync(
            $"""
            services.ConfigureHttpClientDefaults(http => http{defaults});
            services.{first}(c => c.BaseAddress = new Uri("http://tides")){own};
            services.AddHttpClient<Winds>(c => c.BaseAddress = new Uri("http://{secondHost}")){own};
            """
        );

    [Fact]
    public Task A_client_that_calls_two_hosts_is_reported() => VerifyAsync($"services.[|AddHttpClient<Both>|](){Standard};");
}
