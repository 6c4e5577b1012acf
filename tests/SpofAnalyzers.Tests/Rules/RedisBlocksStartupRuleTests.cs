using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class RedisBlocksStartupRuleTests
{
    private static RuleTest CreateRuleTest(params (string Path, string Text)[] files) =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2008",
            AdditionalFiles = files,
        };

    private static string CreateProgram(string statements, string more = "") =>
        $$"""
            using StackExchange.Redis;
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            {{statements}}
            builder.Build().Run();
            {{more}}
            """;

    [Theory]
    [InlineData("services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.[|Connect|](\"redis:6379\"));")]
    [InlineData(
        "services.AddSingleton<IConnectionMultiplexer>(await ConnectionMultiplexer.[|ConnectAsync|](\"redis-1.shop.svc:6379,redis-2.shop.svc:6379\"));"
    )]
    [InlineData(
        "services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.[|Connect|](\"cache.contoso.com:6379,ssl=true\"));"
    )]
    [InlineData(
        "services.AddSingleton<IConnectionMultiplexer>(_ => { return ConnectionMultiplexer.[|Connect|](\"10.1.2.3,abortConnect=true\"); });"
    )]
    [InlineData("var redis = ConnectionMultiplexer.[|Connect|](new ConfigurationOptions { EndPoints = { \"redis:6379\" } });")]
    [InlineData(
        "var options = ConfigurationOptions.Parse(\"redis:6379\"); options.Ssl = true; var redis = ConnectionMultiplexer.[|Connect|](options);"
    )]
    [InlineData(
        "var options = ConfigurationOptions.Parse(\"redis:6379\"); options.AbortOnConnectFail = true; var redis = ConnectionMultiplexer.[|Connect|](options);"
    )]
    [InlineData("var redis = ConnectionMultiplexer.[|Connect|](\"redis:6379\", o => o.ConnectRetry = 5);")]
    [InlineData(
        "services.AddSingleton(_ => new Lazy<ConnectionMultiplexer>(() => ConnectionMultiplexer.[|Connect|](\"redis:6379\")));"
    )]
    [InlineData(
        "try { ConnectionMultiplexer.[|Connect|](\"redis:6379\"); } catch (Exception e) { Console.WriteLine(e); throw; }"
    )]
    public Task A_startup_that_requires_Redis_is_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData(
        "static class Redis { public static readonly ConnectionMultiplexer Shared = ConnectionMultiplexer.[|Connect|](\"redis:6379\"); }"
    )]
    [InlineData(
        "static class Redis { static readonly Lazy<ConnectionMultiplexer> Shared = new(() => ConnectionMultiplexer.[|Connect|](\"redis:6379\")); public static ConnectionMultiplexer It => Shared.Value; }"
    )]
    [InlineData(
        "static class Redis { static readonly ConnectionMultiplexer Shared; static Redis() { Shared = ConnectionMultiplexer.[|Connect|](\"redis:6379\"); } public static ConnectionMultiplexer It => Shared; }"
    )]
    [InlineData(
        "static class Setup { public static void AddRedis(this IServiceCollection services) => services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.[|Connect|](\"redis:6379\")); }"
    )]
    public Task The_connect_call_is_reported_in_any_location(string more) =>
        CreateRuleTest().VerifyAsync(CreateProgram("", more));

    [Theory]
    [InlineData(
        "services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect(\"redis:6379,abortConnect=false\"));"
    )]
    [InlineData(
        "services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(\"redis:6379,AbortConnect=False,ssl=true\"));"
    )]
    [InlineData(
        "var redis = ConnectionMultiplexer.Connect(new ConfigurationOptions { EndPoints = { \"redis:6379\" }, AbortOnConnectFail = false });"
    )]
    [InlineData(
        "var options = ConfigurationOptions.Parse(\"redis:6379\"); options.AbortOnConnectFail = false; var redis = ConnectionMultiplexer.Connect(options);"
    )]
    [InlineData(
        "var options = ConfigurationOptions.Parse(\"redis:6379\"); options.AbortOnConnectFail = args.Length > 0; var redis = ConnectionMultiplexer.Connect(options);"
    )]
    [InlineData("var redis = ConnectionMultiplexer.Connect(\"redis:6379\", o => o.AbortOnConnectFail = false);")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(\"shop.redis.cache.windows.net:6380,ssl=true\");")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(\"shop-7.cloud.redis.io:14200\");")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(\"shop.westeurope.redis.azure.net:10000\");")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(\"localhost:6379\");")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString(\"Redis\")!);")]
    [InlineData("var redis = ConnectionMultiplexer.Connect(args[0]);")]
    [InlineData("if (builder.Environment.IsDevelopment()) { ConnectionMultiplexer.Connect(\"redis:6379\"); }")]
    [InlineData(
        "ConnectionMultiplexer? redis = null; try { redis = ConnectionMultiplexer.Connect(\"redis:6379\"); } catch (RedisConnectionException) { Console.WriteLine(\"no cache\"); }"
    )]
    [InlineData(
        "services.AddSingleton(_ => new Lazy<ConnectionMultiplexer>(() => ConnectionMultiplexer.Connect(\"redis:6379\"), LazyThreadSafetyMode.PublicationOnly));"
    )]
    [InlineData("services.AddScoped(_ => ConnectionMultiplexer.Connect(\"redis:6379\"));")]
    [InlineData("var socket = new System.Net.Sockets.TcpClient(); socket.Connect(\"redis\", 6379);")]
    [InlineData("services.AddStackExchangeRedisCache(o => o.Configuration = \"redis:6379\");")]
    public Task A_connection_that_is_not_known_to_fail_startup_is_not_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Fact]
    public Task A_configured_endpoint_is_analyzed_where_it_applies() =>
        CreateRuleTest(
                (
                    "appsettings.Production.json",
                    """{ "ConnectionStrings": { "Redis": "redis:6379", "Later": "redis:6379,abortConnect=false" } }"""
                )
            )
            .VerifyAsync(
                CreateProgram(
                    """
                    var now = ConnectionMultiplexer.[|Connect|](builder.Configuration.GetConnectionString("Redis")!);
                    var later = ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Later")!);
                    """
                )
            );

    [Fact]
    public async Task A_startup_that_fails_without_Redis_is_a_warning_that_omits_the_password()
    {
        var found = Assert.Single(
            await CreateRuleTest().RunAsync(CreateProgram("ConnectionMultiplexer.Connect(\"redis:6379,password=hunter2\");"))
        );
        Assert.Equal(DiagnosticSeverity.Warning, found.Severity);
        Assert.DoesNotContain("hunter2", found.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "localhost:6379")]
    [InlineData(false, "localhost:6379,abortConnect=false")]
    public async Task The_options_in_a_local_setting_are_analyzed(bool isWarning, string value)
    {
        var found = await CreateRuleTest(("appsettings.json", $$"""{ "ConnectionStrings": { "Redis": "{{value}}" } }"""))
            .RunAsync(CreateProgram("ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString(\"Redis\")!);"));
        Assert.Equal(isWarning, found.Any(diagnostic => diagnostic.Severity == DiagnosticSeverity.Warning));
    }
}
