using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnhandledCacheFailureRuleTests
{
    [Theory]
    [InlineData(true, "name = await cache.[|GetStringAsync|](id) ?? await register.FindAsync(id);")]
    [InlineData(true, "if (await cache.[|GetStringAsync|](id) is { } known) return known; name = await register.FindAsync(id);")]
    [InlineData(
        false,
        "try { name = await cache.[|GetStringAsync|](id); } catch (Exception) { } name ??= await register.FindAsync(id);"
    )]
    [InlineData(false, "name = await cache.[|GetStringAsync|](id) + await register.FindAsync(id);")]
    [InlineData(false, "name = await cache.[|GetStringAsync|](id) ?? \"new\";")]
    public Task An_unguarded_cache_in_front_of_its_source_is_reported(bool isReported, string read) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2018" }.VerifyAsync(
            isReported,
            $$"""
            using Microsoft.Extensions.Caching.Distributed;
            var builder = WebApplication.CreateBuilder(args);
            interface IRegister { Task<string> FindAsync(string id); }
            class Ships(IDistributedCache cache, IRegister register)
            {
                public async Task<string> Name(string id) { string? name = null; {{read}} await cache.SetStringAsync(id, name); return name; }
            }
            """
        );
}
