using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class Spof3017Tests
{
    [Theory]
    [InlineData(true, "return await all[Random.Shared.[|Next|](all.Count)].GetAsync();")]
    [InlineData(true, "var index = new Random().[|Next|](2); var chosen = all.ElementAt(index); return await chosen.GetAsync();")]
    [InlineData(true, "return await all.OrderBy(_ => Random.Shared.[|Next|]()).First().GetAsync();")]
    [InlineData(
        true,
        "IForecasts chosen = Random.Shared.[|NextDouble|]() < 0.5 ? north : south; return await chosen.GetAsync();"
    )]
    [InlineData(
        true,
        "if (Random.Shared.[|Next|](2) == 0) { return await north.GetAsync(); } else { return await south.GetAsync(); }"
    )]
    [InlineData(true, "return await (Random.Shared.[|Next|](2) switch { 0 => north.GetAsync(), _ => south.GetAsync() });")]
    [InlineData(
        false,
        "foreach (var one in all.OrderBy(_ => Random.Shared.Next())) { try { return await one.GetAsync(); } catch (HttpRequestException) { } } return \"\";"
    )]
    [InlineData(
        false,
        "try { return await all[Random.Shared.Next(2)].GetAsync(); } catch (HttpRequestException) { return await south.GetAsync(); }"
    )]
    [InlineData(false, "if (Random.Shared.Next(100) < 5) { await all[0].GetAsync(); } return \"\";")]
    [InlineData(false, "await Task.Delay(Random.Shared.Next(100)); return await all[0].GetAsync();")]
    [InlineData(false, "return await (Random.Shared.Next(2) == 0 ? north.GetAsync() : north.GetAsync());")]
    public Task A_random_choice_between_providers_needs_failover(bool isReported, string body) =>
        VerifyAsync(isReported, body, "http.GetStringAsync(\"http://south\")");

    [Fact]
    public Task A_choice_with_only_one_remote_provider_is_not_reported() =>
        VerifyAsync(false, "return await all[Random.Shared.Next(all.Count)].GetAsync();", "Task.FromResult(\"sunny\")");

    private static Task VerifyAsync(bool isReported, string body, string south) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3017" }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            interface IForecasts { Task<string> GetAsync(); }
            class North(HttpClient http) : IForecasts { public Task<string> GetAsync() => http.GetStringAsync("http://north"); }
            class South(HttpClient http) : IForecasts { public Task<string> GetAsync() => {{south}}; }
            class Weather(List<IForecasts> all, North north, South south) { public async Task<string> ReadAsync() { {{body}} } }
            """
        );
}
