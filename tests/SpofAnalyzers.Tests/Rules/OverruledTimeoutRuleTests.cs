using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class OverruledTimeoutRuleTests
{
    private const string Standard = "AddStandardResilienceHandler()";
    private const string Neutral = "SetHandlerLifetime(TimeSpan.FromHours(1))";
    private const string Raised =
        "AddStandardResilienceHandler(o => o.AttemptTimeout.Timeout = o.TotalRequestTimeout.Timeout = TimeSpan.FromMinutes(9))";

    [Theory]
    [InlineData(true, Standard, "TimeSpan.FromMinutes(10)", Neutral)]
    [InlineData(true, Neutral, "TimeSpan.FromMinutes(10)", Standard)]
    [InlineData(true, Standard, "TimeSpan.FromMinutes(10)", Raised)]
    [InlineData(false, Neutral, "TimeSpan.FromMinutes(10)", Raised)]
    [InlineData(false, Standard, "TimeSpan.FromMinutes(10)", "RemoveAllResilienceHandlers()")]
    [InlineData(false, Standard, "TimeSpan.FromSeconds(30)", Neutral)]
    [InlineData(false, Standard, "Timeout.InfiniteTimeSpan", Neutral)]
    [InlineData(
        true,
        Neutral,
        "TimeSpan.FromMinutes(5)",
        "AddStandardResilienceHandler(o => o.TotalRequestTimeout.Timeout = TimeSpan.FromMinutes(5))"
    )]
    [InlineData(
        false,
        Neutral,
        "TimeSpan.FromMinutes(5)",
        "AddStandardResilienceHandler(o => new ConfigurationManager().Bind(o))"
    )]
    public Task A_timeout_above_the_limits_of_the_standard_handler_is_reported(
        bool isReported,
        string defaults,
        string timeout,
        string handler
    ) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3003" }.VerifyAsync(
            isReported,
            $"""
            #pragma warning disable EXTEXP0001
            var services = WebApplication.CreateBuilder(args).Services;
            services.ConfigureHttpClientDefaults(all => all.{defaults});
            services.AddHttpClient("reports", client => [|client.Timeout = {timeout}|]).{handler};
            """
        );
}
