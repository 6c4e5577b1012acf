using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CallWithoutTimeoutRuleTests
{
    private const string Usings =
        "using System.Net.Sockets; using Polly; using Microsoft.Extensions.Http.Resilience; using RestSharp;\n";

    private static Task VerifyAsync(string statements, string members) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3007" }.VerifyAsync(
            Usings
                + "var builder = WebApplication.CreateBuilder(args);\n"
                + statements
                + "\nclass Stock(HttpClient http) { public HttpClient Http => http; "
                + members
                + " }"
        );

    private static Task VerifyClientAsync(string configure, string chain, string members) =>
        VerifyAsync($"builder.Services.AddHttpClient<Stock>(c => {configure}){chain};", members);

    private const string Get = "public Task<string> Get() => http.GetStringAsync(\"/\");";

    [Theory]
    [InlineData("[|c.Timeout = Timeout.InfiniteTimeSpan|]", "")]
    [InlineData("[|c.Timeout = System.Threading.Timeout.InfiniteTimeSpan|]", ".SetHandlerLifetime(TimeSpan.FromMinutes(3))")]
    [InlineData("[|c.Timeout = TimeSpan.FromMilliseconds(-1)|]", "")]
    [InlineData("[|c.Timeout = TimeSpan.FromMilliseconds(Timeout.Infinite)|]", "")]
    [InlineData("[|c.Timeout = TimeSpan.FromHours(48)|]", "")]
    [InlineData("[|c.Timeout = Timeout.InfiniteTimeSpan|]", ".AddTransientHttpErrorPolicy(p => p.RetryAsync(2))")]
    public Task A_client_without_any_timeout_is_reported(string configure, string chain) =>
        VerifyClientAsync(configure, chain, Get);

    [Theory]
    [InlineData("public Task Post() => http.PostAsync(\"/\", null);")]
    [InlineData("public Task<string> Get() => http.GetStringAsync(\"/\", CancellationToken.None);")]
    public Task Any_call_without_a_timeout_causes_the_diagnostic(string members) =>
        VerifyClientAsync("[|c.Timeout = Timeout.InfiniteTimeSpan|]", "", members);

    /// <summary>A retry helps when a request fails, but not when a response never arrives.</summary>
    [Theory]
    [InlineData(
        "public async Task<string> Get() { while (true) { try { return await http.GetStringAsync(\"/\"); } catch (HttpRequestException) { await Task.Delay(100); } } }"
    )]
    [InlineData(
        "public async Task<string> Get() { for (var i = 0; i < 3; i++) { try { return await http.GetStringAsync(\"/\"); } catch (HttpRequestException) { } } throw new IOException(); }"
    )]
    [InlineData(
        "public Task<string> Get() => Policy.Handle<HttpRequestException>().RetryAsync(3).ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    public Task A_retry_is_not_a_timeout(string members) =>
        VerifyClientAsync("[|c.Timeout = Timeout.InfiniteTimeSpan|]", "", members);

    [Theory]
    [InlineData(
        "static readonly HttpClient Shared = new() { [|Timeout = Timeout.InfiniteTimeSpan|] }; public Task<string> Get() => Shared.GetStringAsync(\"http://stock/\");"
    )]
    [InlineData("public RestClientOptions Options() => new(\"http://stock\") { [|Timeout = Timeout.InfiniteTimeSpan|] };")]
    [InlineData(
        "public void Read() { using var tcp = [|new TcpClient(\"stock\", 9100)|]; using var reader = new StreamReader(tcp.GetStream()); Console.WriteLine(reader.ReadLine()); }"
    )]
    [InlineData(
        "public async Task Read() { var tcp = [|new TcpClient()|]; await tcp.ConnectAsync(\"stock\", 9100); var stream = tcp.GetStream(); var read = await stream.ReadAsync(new byte[8]); }"
    )]
    public Task Other_connections_without_a_timeout_are_reported(string members) =>
        VerifyAsync("builder.Build().Run();", members);

    [Theory]
    [InlineData("c.Timeout = TimeSpan.FromSeconds(5)", "", Get)]
    [InlineData("c.Timeout = Timeout.InfiniteTimeSpan", ".AddStandardResilienceHandler()", Get)]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        ".AddResilienceHandler(\"own\", b => b.AddTimeout(TimeSpan.FromSeconds(2)))",
        Get
    )]
    [InlineData("c.Timeout = Timeout.InfiniteTimeSpan", ".AddPolicyHandler(Policy.TimeoutAsync<HttpResponseMessage>(5))", Get)]
    [InlineData("c.Timeout = Timeout.InfiniteTimeSpan", ".AddPolicyHandlerFromRegistry(\"any\")", Get)]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task<string> Get(CancellationToken stop) => http.GetStringAsync(\"/\", stop);"
    )]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task<string> Get() => http.GetStringAsync(\"/\").WaitAsync(TimeSpan.FromSeconds(3));"
    )]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task<string> Get() => Policy.TimeoutAsync(3).ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task<string> Get(IAsyncPolicy any) => any.ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task Get() => http.GetAsync(\"/\", HttpCompletionOption.ResponseHeadersRead);"
    )]
    [InlineData("c.Timeout = Timeout.InfiniteTimeSpan", "", "public Task<Stream> Get() => http.GetStreamAsync(\"/\");")]
    [InlineData(
        "c.Timeout = Timeout.InfiniteTimeSpan",
        "",
        "public Task<string> Get() { http.DefaultRequestHeaders.Add(\"Accept\", \"text/event-stream\"); return http.GetStringAsync(\"/\"); }"
    )]
    [InlineData("c.Timeout = Timeout.InfiniteTimeSpan", "", "")]
    public Task A_call_with_a_timeout_or_a_stream_is_not_reported(string configure, string chain, string members) =>
        VerifyClientAsync(configure, chain, members);

    [Theory]
    [InlineData(
        "public void Read() { using var tcp = new TcpClient(\"stock\", 9100) { ReceiveTimeout = 2000 }; Console.WriteLine(new StreamReader(tcp.GetStream()).ReadLine()); }"
    )]
    [InlineData(
        "public async Task Read(CancellationToken stop) { using var tcp = new TcpClient(\"stock\", 9100); var read = await tcp.GetStream().ReadAsync(new byte[8], stop); }"
    )]
    [InlineData("public bool IsOpen() { using var tcp = new TcpClient(\"stock\", 9100); return tcp.Connected; }")]
    [InlineData("public RestClientOptions Options() => new(\"http://stock\") { Timeout = TimeSpan.FromSeconds(3) };")]
    public Task Other_connections_with_a_timeout_are_not_reported(string members) =>
        VerifyAsync("builder.Build().Run();", members);
}
