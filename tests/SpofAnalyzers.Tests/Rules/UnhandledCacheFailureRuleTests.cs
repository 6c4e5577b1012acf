using SpofAnalyzers.CodeFixes;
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

    [Theory]
    [InlineData("var", "cache.[|GetStringAsync|]", "cache.GetStringAsync")]
    [InlineData("string", "redis.[|StringGetAsync|]", "redis.StringGetAsync")]
    public Task The_fix_guards_the_read_and_the_write_and_keeps_the_type(string type, string markedRead, string read) =>
        VerifyFixAsync(
            $$"""
                    {{type}} name = await {{markedRead}}(id);
                    if (name is not null) { return name; }
                    name = await register.FindAsync(id);
                    await cache.SetStringAsync(id, name);
            """,
            $$"""
                    string name = default;
                    try
                    {
                        name = await {{read}}(id);
                    }
                    catch (Exception exception) when (exception is not OperationCanceledException)
                    {
                        // The cache is unavailable, so this is a miss.
                    }
                    if (name is not null) { return name; }
                    name = await register.FindAsync(id);
                    try
                    {
                        await cache.SetStringAsync(id, name);
                    }
                    catch (Exception exception) when (exception is not OperationCanceledException)
                    {
                        // The value is cached by a later request.
                    }
            """
        );

    [Fact]
    public Task No_fix_is_offered_if_the_guard_would_also_hide_a_failure_of_the_source()
    {
        const string Body = """
                    var name = await cache.[|GetStringAsync|](id) ?? await register.FindAsync(id);
                    await cache.SetStringAsync(id, name);
            """;
        return VerifyFixAsync(Body, Body);
    }

    [Theory]
    [InlineData("id", "await cache.SetStringAsync(id, name = await register.FindAsync(id));")]
    [InlineData(
        "id",
        "name = await register.FindAsync(id); await Task.WhenAll(cache.SetStringAsync(id, name), register.FindAsync(id));"
    )]
    [InlineData("id", "name = await register.FindAsync(id); await cache.SetStringAsync(id, name); await cache.RefreshAsync(id);")]
    [InlineData(
        "int.TryParse(id, out var n) ? id : \"\"",
        "name = await register.FindAsync(id + n); await cache.SetStringAsync(id, name);"
    )]
    public Task No_fix_is_offered_unless_two_guards_cover_exactly_the_cache(string key, string miss)
    {
        var body = $"var name = await cache.[|GetStringAsync|]({key}); if (name is null) {{ {miss} }}";
        return VerifyFixAsync(body, body);
    }

    private static Task VerifyFixAsync(string before, string after)
    {
        return new FixTest<DefaultRulesAnalyzer, UnhandledCacheFailureCodeFix>("SPOF2018").VerifyAsync(
            Program(before),
            Program(after)
        );

        static string Program(string body) =>
            $$"""
                using Microsoft.Extensions.Caching.Distributed;
                var builder = WebApplication.CreateBuilder(args);
                interface IRegister { Task<string> FindAsync(string id); }
                class Ships
                {
                    public async Task<string> Name(string id, IDistributedCache cache, StackExchange.Redis.IDatabase redis, IRegister register)
                    {
                {{body}}
                        return name;
                    }
                }
                """;
    }
}
