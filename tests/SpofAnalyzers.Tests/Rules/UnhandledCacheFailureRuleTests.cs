using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnhandledCacheFailureRuleTests
{
    private const string Aside =
        "if (await shelf.ReadAsync(id) is { } known) return known; var name = await register.FindAsync(id); await shelf.PutAsync(id, name); return name;";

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

    [Theory]
    [InlineData(true, "return await cache.[|GetStringAsync|](key);", Aside)]
    [InlineData(false, "try { return await cache.[|GetStringAsync|](key); } catch (Exception) { return null; }", Aside)]
    [InlineData(false, "return await cache.[|GetStringAsync|](key);", $"try {{ {Aside} }} catch (Exception) {{ return id; }}")]
    [InlineData(
        false,
        "return await cache.[|GetStringAsync|](key);",
        "return await shelf.ReadAsync(id) ?? await register.FindAsync(id);"
    )]
    public Task A_cache_is_one_behind_a_wrapper_too(bool isReported, string read, string use) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2018" }.VerifyAsync(
            isReported,
            $$"""
            using Microsoft.Extensions.Caching.Distributed;
            var builder = WebApplication.CreateBuilder(args);
            interface IRegister { Task<string> FindAsync(string id); }
            interface IShelf { Task<string?> ReadAsync(string key); Task PutAsync(string key, string value); }
            class Shelf(IDistributedCache cache) : IShelf
            {
                public async Task<string?> ReadAsync(string key) { {{read}} }
                public Task PutAsync(string key, string value) => cache.SetStringAsync(key, value);
            }
            class Ships(IShelf shelf, IRegister register) { public async Task<string> Name(string id) { {{use}} } }
            """
        );
}
