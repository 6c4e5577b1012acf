using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class SingleRedisEndpointRuleTests
{
    private static RuleTest CreateRuleTest(params (string Path, string Text)[] files) =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2009",
            AdditionalFiles = files,
        };

    private static string CreateProgram(string statements) =>
        $$"""
            using StackExchange.Redis;
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            {{statements}}
            builder.Build().Run();
            """;

    [Theory]
    [InlineData("ConnectionMultiplexer.[|Connect|](\"cache.contoso.com:6379,abortConnect=false\");")]
    [InlineData("ConnectionMultiplexer.[|Connect|](\"10.1.2.3\");")]
    [InlineData("await ConnectionMultiplexer.[|ConnectAsync|](\"redis01.corp:6379,ssl=true\");")]
    [InlineData("ConnectionMultiplexer.[|Connect|](ConfigurationOptions.Parse(\"cache.contoso.com\"));")]
    [InlineData("ConnectionMultiplexer.[|Connect|](new ConfigurationOptions { EndPoints = { \"cache.contoso.com\" } });")]
    [InlineData("services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.[|Connect|](\"cache.contoso.com\"));")]
    [InlineData("services.[|AddStackExchangeRedisCache|](o => o.Configuration = \"cache.contoso.com:6379\");")]
    [InlineData(
        "services.[|AddStackExchangeRedisCache|](o => o.ConfigurationOptions = new ConfigurationOptions { EndPoints = { { \"cache.contoso.com\", 6379 } } });"
    )]
    [InlineData("services.[|AddStackExchangeRedisOutputCache|](o => o.Configuration = \"cache.contoso.com:6379\");")]
    [InlineData(
        "var options = new ConfigurationOptions(); options.EndPoints.Add([|\"cache.contoso.com\"|], 6379); ConnectionMultiplexer.Connect(options);"
    )]
    [InlineData("ConnectionMultiplexer.[|Connect|](\"tides-2:6379\");")]
    public Task A_single_Redis_host_is_reported(string statements) => CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Theory]
    [InlineData("redis3", true)]
    [InlineData("redis07", true)]
    [InlineData("cache7", true)]
    [InlineData("redis7", false)]
    [InlineData("redis10", false)]
    public Task A_product_version_in_a_host_name_is_not_an_instance_number(string host, bool isReported) =>
        CreateRuleTest().VerifyAsync(isReported, CreateProgram($"ConnectionMultiplexer.[|Connect|](\"{host}:6379\");"));

    [Theory]
    [InlineData("ConnectionMultiplexer.Connect(\"a.contoso.com:6379,b.contoso.com:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"sentinel.contoso.com:26379,serviceName=mymaster\");")]
    [InlineData(
        "ConnectionMultiplexer.Connect(new ConfigurationOptions { EndPoints = { \"sentinel.contoso.com\" }, ServiceName = args[0] });"
    )]
    [InlineData(
        "ConnectionMultiplexer.Connect(new ConfigurationOptions { EndPoints = { \"a.contoso.com\", \"b.contoso.com\" } });"
    )]
    [InlineData("ConnectionMultiplexer.Connect(\"shop.redis.cache.windows.net:6380\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"redis-14200.c3.eu-west-1-2.ec2.cloud.redislabs.com:14200\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"shop-7.cloud.redis.io:14200\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"clustercfg.shop.abc123.euw1.cache.amazonaws.com:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"redis:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"redis.shop.svc.cluster.local:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"redis.corp:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(\"localhost:6379\");")]
    [InlineData("ConnectionMultiplexer.Connect(args[0]);")]
    [InlineData("if (builder.Environment.IsDevelopment()) { ConnectionMultiplexer.Connect(\"cache.contoso.com\"); }")]
    [InlineData("services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration[\"Redis\"]);")]
    public Task Host_lists_Sentinel_managed_services_and_unknown_hosts_are_not_reported(string statements) =>
        CreateRuleTest().VerifyAsync(CreateProgram(statements));

    [Fact]
    public async Task A_configured_endpoint_is_shown_with_its_location_and_without_its_password()
    {
        var found = Assert.Single(
            await CreateRuleTest(("appsettings.Production.json", """{ "Redis": "cache.contoso.com:6379,password=hunter2" }"""))
                .RunAsync(
                    CreateProgram("services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration[\"Redis\"]);")
                )
        );
        var message = found.GetMessage(System.Globalization.CultureInfo.InvariantCulture);
        Assert.Contains("(Production) lists only 'cache.contoso.com'", message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", message, StringComparison.Ordinal);
    }

    [Fact]
    public Task Allowed_hosts_are_not_reported() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF2009",
            Options = ["spof.allowed_hosts = cache.contoso.com"],
        }.VerifyAsync(CreateProgram("ConnectionMultiplexer.Connect(\"cache.contoso.com:6379\");"));
}
