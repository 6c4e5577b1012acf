using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class RedisBlocksStartupCodeFixTests
{
    private const string Connect = "StackExchange.Redis.ConnectionMultiplexer.Connect";

    private readonly FixSolution _solution = new(new RedisBlocksStartupCodeFix());

    [Theory]
    [InlineData($"services.AddSingleton({Connect}(\"redis\"));")]
    [InlineData($"services.AddSingleton(_ => {Connect}(\"redis\"));")]
    [InlineData($"var o = StackExchange.Redis.ConfigurationOptions.Parse(\"redis\"); services.AddSingleton({Connect}(o));")]
    public async Task A_client_that_only_requests_use_connects_later(string setup)
    {
        const string Route =
            """builder.Build().MapGet("/", (StackExchange.Redis.ConnectionMultiplexer r) => r.GetDatabase().StringGet("a"));""";

        Assert.Contains("AbortOnConnectFail = false", await _solution.AddHost(setup + Route).FixAllAsync());
    }

    [Theory]
    [InlineData($"var r = {Connect}(\"redis\"); r.GetDatabase().StringSet(\"a\", 1);")]
    [InlineData(
        $"services.AddSingleton({Connect}(\"redis\")); builder.Build().Services.GetService<StackExchange.Redis.ConnectionMultiplexer>().GetDatabase().Ping();"
    )]
    public Task A_command_at_startup_makes_the_edit_unsafe(string setup) =>
        _solution.AddHost(setup).AssertUnsafeAsync("outside requests");

    [Fact]
    public Task A_command_that_is_not_awaited_makes_the_edit_unsafe() =>
        _solution
            .AddHost(
                $"services.AddSingleton({Connect}(\"redis\"));"
                    + """builder.Build().MapGet("/", (StackExchange.Redis.ConnectionMultiplexer r) => { _ = r.GetDatabase().StringIncrementAsync("a"); });"""
            )
            .AssertUnsafeAsync("ignores");
}
