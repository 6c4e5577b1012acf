using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class StaleDnsRuleTests
{
    private static string CreateProgram(string members) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Build().Run();
            class Prices
            {
                {{members}}
            }
            """;

    private static Task VerifyAsync(string members) => VerifyProgramAsync(CreateProgram(members));

    private static Task VerifyProgramAsync(string program) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3006" }.VerifyAsync(program);

    private static string CreateRegistrationProgram(string registration, string members) =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.{{registration}};
            builder.Build().Run();
            class Prices
            {
                {{members}}
            }
            """;

    [Theory]
    [InlineData("AddSingleton<Prices>()", "readonly HttpClient _client = [|new()|];")]
    [InlineData("AddSingleton<Prices>()", "HttpClient Client { get; } = [|new HttpClient()|];")]
    [InlineData(
        "AddSingleton<Prices>()",
        "readonly HttpClient _client; public Prices() => _client = [|new HttpClient(new HttpClientHandler())|];"
    )]
    [InlineData("AddSingleton(new Prices())", "readonly HttpClient _client = [|new()|];")]
    [InlineData("AddSingleton([|new HttpClient()|])", "")]
    [InlineData("[|AddSingleton<HttpClient>|]()", "")]
    [InlineData("AddSingleton(_ => [|new HttpClient { BaseAddress = new Uri(\"http://prices\") }|])", "")]
    public Task A_client_that_a_singleton_holds_is_reported(string registration, string members) =>
        VerifyProgramAsync(CreateRegistrationProgram(registration, members));

    [Theory]
    [InlineData("AddScoped<Prices>()", "readonly HttpClient _client = new();")]
    [InlineData("AddTransient<Prices>()", "readonly HttpClient _client = new();")]
    [InlineData(
        "AddSingleton<Prices>()",
        "readonly HttpClient _client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(5) });"
    )]
    [InlineData(
        "AddSingleton<Prices>()",
        "readonly HttpClient _client; public Prices(HttpMessageHandler handler) => _client = new HttpClient(handler);"
    )]
    [InlineData(
        "AddSingleton<Prices>()",
        "public async Task<string> Get() { using var client = new HttpClient(); return await client.GetStringAsync(\"http://prices\"); }"
    )]
    [InlineData("AddScoped(_ => new HttpClient())", "")]
    [InlineData("AddScoped<HttpClient>()", "")]
    public Task A_short_lived_client_is_not_reported(string registration, string members) =>
        VerifyProgramAsync(CreateRegistrationProgram(registration, members));

    /// <summary>A client that connects to an IP address does not use DNS.</summary>
    [Theory]
    [InlineData(
        "static readonly HttpClient Client = new HttpClient { BaseAddress = new Uri(\"http://10.0.0.175:5234/api/\") }; public Task<string> Get() => Client.GetStringAsync(\"items\");"
    )]
    [InlineData(
        "static readonly HttpClient Client = new HttpClient(); public Task<string> Get() => Client.GetStringAsync(\"http://139.180.190.185/\");"
    )]
    [InlineData(
        "static readonly HttpClient Client = [|new HttpClient()|]; public Task<string> Get() => Client.GetStringAsync(\"http://139.180.190.185/\"); public Task<string> Other(string url) => Client.GetStringAsync(url);"
    )]
    [InlineData(
        "static readonly HttpClient Client = [|new HttpClient()|]; public Task<string> Get() => Client.GetStringAsync(\"http://139.180.190.185/\"); public Task<string> Other() => Client.GetStringAsync(\"http://prices/\");"
    )]
    [InlineData(
        "static readonly HttpClient Client = [|new HttpClient()|]; public Task<string> Get(string url) => Client.GetStringAsync(url);"
    )]
    public Task A_client_that_uses_IP_addresses_is_not_reported(string members) => VerifyAsync(members);

    [Theory]
    [InlineData("static readonly HttpClient Client = [|new HttpClient()|];")]
    [InlineData("static readonly HttpClient Client = [|new()|];")]
    [InlineData("static HttpClient Client { get; } = [|new() { BaseAddress = new Uri(\"http://prices\") }|];")]
    [InlineData("static readonly HttpClient Client = [|new HttpClient(new HttpClientHandler())|];")]
    [InlineData(
        "static readonly HttpClient Client = [|new HttpClient(new SocketsHttpHandler { MaxConnectionsPerServer = 10 })|];"
    )]
    [InlineData("static HttpClient? _client; void Start() { _client = [|new HttpClient()|]; }")]
    [InlineData("static readonly HttpClient Client = Make(); static HttpClient Make() => [|new HttpClient()|];")]
    [InlineData(
        "static readonly HttpClient Client = Make(); static HttpClient Make() { var client = [|new HttpClient()|]; client.DefaultRequestHeaders.Clear(); return client; }"
    )]
    public Task A_static_client_without_connection_lifetime_is_reported(string members) => VerifyAsync(members);

    [Theory]
    [InlineData(
        "static readonly HttpClient Client = new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) });"
    )]
    [InlineData(
        "static HttpClient Make() => new HttpClient(); async Task<string> Get() { using var client = Make(); return await client.GetStringAsync(\"http://prices\"); }"
    )]
    [InlineData("static HttpClient Of(HttpMessageHandler handler) => new HttpClient(handler);")]
    [InlineData("static HttpMessageHandler Own() => null!; static readonly HttpClient Client = new HttpClient(Own());")]
    [InlineData(
        "async Task<string> Get() { using var client = new HttpClient(); return await client.GetStringAsync(\"http://prices\"); }"
    )]
    [InlineData("readonly HttpClient _client = new HttpClient();")]
    public Task Other_clients_are_not_reported(string members) => VerifyAsync(members);

    [Theory]
    [InlineData(
        "[|new HttpClient()|]",
        "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })"
    )]
    [InlineData("[|new()|]", "new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })")]
    [InlineData(
        "[|new HttpClient { MaxResponseContentBufferSize = 1 }|]",
        "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) }) { MaxResponseContentBufferSize = 1 }"
    )]
    [InlineData(
        "[|new HttpClient(new HttpClientHandler())|]",
        "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })"
    )]
    [InlineData(
        "[|new HttpClient(new HttpClientHandler { UseCookies = false })|]",
        "[|new HttpClient(new HttpClientHandler { UseCookies = false })|]"
    )]
    public Task The_fix_sets_a_connection_lifetime(string before, string after) =>
        new FixTest<DefaultRulesAnalyzer, StaleDnsCodeFix>("SPOF3006").VerifyAsync(
            CreateProgram($"static readonly HttpClient Client = {before};"),
            CreateProgram($"static readonly HttpClient Client = {after};")
        );
}
