using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnlimitedRetriesRuleTests
{
    private const string Usings =
        "using Polly; using Polly.Extensions.Http; using Polly.Retry; using Microsoft.Extensions.Http.Resilience;\n";

    private static RuleTest Rule { get; } = new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3010" };

    private static string CreateProgram(string statements, string types = "") =>
        Usings + "var builder = WebApplication.CreateBuilder(args);\n" + statements + "\n" + types;

    private static string CreateTypeSource(string members, string bases = "") =>
        CreateProgram(
            "builder.Build().Run();",
            $"class Stock(HttpClient http){bases} {{ {members} public HttpClient Http => http; }}"
        );

    private static string CreateChainSource(string link) => CreateProgram($"builder.Services.AddHttpClient(\"stock\").{link};");

    [Theory]
    [InlineData("AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().[|RetryForeverAsync|]())")]
    [InlineData(
        "AddPolicyHandler(_ => HttpPolicyExtensions.HandleTransientHttpError().[|WaitAndRetryForeverAsync|](n => TimeSpan.FromSeconds(n)))"
    )]
    [InlineData("AddTransientHttpErrorPolicy(p => p.[|RetryForeverAsync|]())")]
    [InlineData(
        "AddPolicyHandler(Policy.WrapAsync(Policy.BulkheadAsync<HttpResponseMessage>(10), HttpPolicyExtensions.HandleTransientHttpError().[|RetryForeverAsync|]()))"
    )]
    [InlineData(
        "AddResilienceHandler(\"own\", b => b.AddRetry(new HttpRetryStrategyOptions { [|MaxRetryAttempts = int.MaxValue|] }))"
    )]
    [InlineData(
        "AddResilienceHandler(\"own\", b => { b.AddRetry(new HttpRetryStrategyOptions { [|MaxRetryAttempts = int.MaxValue|], UseJitter = true }); b.AddTimeout(TimeSpan.FromSeconds(2)); })"
    )]
    public Task A_client_that_retries_forever_is_reported(string link) => Rule.VerifyAsync(CreateChainSource(link));

    [Theory]
    [InlineData(
        "public Task Get() => Policy.Handle<HttpRequestException>().[|RetryForeverAsync|]().ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    [InlineData(
        "public void Get() { var retry = Policy.Handle<Exception>().[|WaitAndRetryForever|](n => TimeSpan.FromSeconds(1)); retry.Execute(() => { }); }"
    )]
    [InlineData(
        "public async Task<string> Get() { while (true) { try { return await http.[|GetStringAsync|](\"/\"); } catch (HttpRequestException) { await Task.Delay(1000); } } }"
    )]
    [InlineData("public async Task Get() { for (;;) { try { await http.[|PostAsync|](\"/\", null); break; } catch { } } }")]
    [InlineData(
        "public async Task Get() { while (true) { try { await http.[|GetAsync|](\"/\"); break; } catch (Exception e) { Console.WriteLine(e); Thread.Sleep(100); } } }"
    )]
    public Task A_call_that_is_retried_forever_is_reported(string members) => Rule.VerifyAsync(CreateTypeSource(members));

    /// <summary>Such a policy fails immediately if the server is unavailable.</summary>
    [Theory]
    [InlineData(
        "public Task Get() => Policy.HandleResult<string>(s => s != \"done\").WaitAndRetryForeverAsync(n => TimeSpan.FromSeconds(n)).ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    [InlineData(
        "public Task Get() => Policy.HandleResult<HttpResponseMessage>(r => r.StatusCode == System.Net.HttpStatusCode.TooManyRequests).WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(1)).ExecuteAsync(() => http.GetAsync(\"/\"));"
    )]
    [InlineData(
        "public Task Get() => Policy.HandleResult<HttpResponseMessage>(r => !r.IsSuccessStatusCode).[|WaitAndRetryForeverAsync|](_ => TimeSpan.FromSeconds(1)).ExecuteAsync(() => http.GetAsync(\"/\"));"
    )]
    [InlineData(
        "public Task Get() => Policy.Handle<Exception>().OrResult<string>(s => s != \"done\").[|WaitAndRetryForeverAsync|](_ => TimeSpan.FromSeconds(1)).ExecuteAsync(() => http.GetStringAsync(\"/\"));"
    )]
    public Task Retrying_until_a_result_matches_is_treated_as_polling(string members) =>
        Rule.VerifyAsync(CreateTypeSource(members));

    [Theory]
    [InlineData(
        "app.Lifetime.ApplicationStarted.Register(async () => await app.Services.GetRequiredService<Stock>().Get());",
        "WaitAndRetryForeverAsync"
    )]
    [InlineData("app.MapGet(\"/\", (Stock stock) => stock.Get());", "[|WaitAndRetryForeverAsync|]")]
    public Task A_client_used_only_in_the_background_may_retry_forever(string use, string retry) =>
        Rule.VerifyAsync(
            CreateProgram(
                $$"""
                builder.Services.AddHttpClient<Stock>().AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().{{retry}}(_ => TimeSpan.FromSeconds(5)));
                var app = builder.Build();
                {{use}}
                app.Run();
                """,
                "class Stock(HttpClient http) { public Task<string> Get() => http.GetStringAsync(\"http://stock/items\"); }"
            )
        );

    [Fact]
    public Task A_background_retry_loop_without_a_delay_is_reported() =>
        Rule.VerifyAsync(
            CreateTypeSource(
                """
                protected override async Task ExecuteAsync(CancellationToken stop) { while (true) { try { await Http.[|GetStringAsync|]("/"); break; } catch (HttpRequestException) { } } }
                """,
                " : BackgroundService"
            )
        );

    [Fact]
    public async Task A_policy_with_no_known_use_is_only_a_suggestion()
    {
        var found = Assert.Single(
            await Rule.RunAsync(
                CreateTypeSource(
                    "public readonly AsyncRetryPolicy Retry = Policy.Handle<HttpRequestException>().RetryForeverAsync();"
                )
            )
        );
        Assert.Equal(DiagnosticSeverity.Info, found.Severity);
    }

    [Theory]
    [InlineData(
        "AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n)))"
    )]
    [InlineData(
        "AddPolicyHandler(Policy.WrapAsync(HttpPolicyExtensions.HandleTransientHttpError().RetryForeverAsync(), HttpPolicyExtensions.HandleTransientHttpError().CircuitBreakerAsync(3, TimeSpan.FromSeconds(30))))"
    )]
    [InlineData(
        "AddPolicyHandler(Policy.TimeoutAsync<HttpResponseMessage>(20).WrapAsync(HttpPolicyExtensions.HandleTransientHttpError().RetryForeverAsync()))"
    )]
    [InlineData(
        "AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryForeverAsync()).AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().CircuitBreakerAsync(3, TimeSpan.FromSeconds(30)))"
    )]
    [InlineData(
        "AddResilienceHandler(\"own\", b => b.AddTimeout(TimeSpan.FromSeconds(20)).AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = int.MaxValue }))"
    )]
    [InlineData(
        "AddResilienceHandler(\"own\", b => b.AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = int.MaxValue }).AddCircuitBreaker(new HttpCircuitBreakerStrategyOptions()))"
    )]
    [InlineData("AddResilienceHandler(\"own\", b => b.AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 5 }))")]
    [InlineData("AddStandardResilienceHandler(o => o.Retry.MaxRetryAttempts = int.MaxValue)")]
    public Task A_client_with_bounded_retries_is_not_reported(string link) => Rule.VerifyAsync(CreateChainSource(link));

    [Theory]
    [InlineData(
        "public async Task<string> Get() { while (true) { try { return await http.GetStringAsync(\"/\"); } catch (HttpRequestException) { throw; } } }"
    )]
    [InlineData(
        "public async Task<string> Get() { var n = 0; while (true) { try { return await http.GetStringAsync(\"/\"); } catch (HttpRequestException) when (n < 3) { n++; } } }"
    )]
    [InlineData(
        "public async Task<string?> Get() { var n = 0; while (true) { try { return await http.GetStringAsync(\"/\"); } catch (Exception) { if (++n > 3) return null; } } }"
    )]
    [InlineData(
        "public async Task<string> Get(CancellationToken stop) { while (true) { try { return await http.GetStringAsync(\"/\", stop); } catch (HttpRequestException) { } } }"
    )]
    [InlineData(
        "public async Task<string> Get(CancellationToken stop) { while (true) { try { return await http.GetStringAsync(\"/\"); } catch (HttpRequestException) { await Task.Delay(1000, stop); } } }"
    )]
    [InlineData(
        "public async Task Poll() { while (true) { try { await http.GetStringAsync(\"/\"); } catch (Exception e) { Console.WriteLine(e); } await Task.Delay(1000); } }"
    )]
    [InlineData(
        "public async Task<string?> Get() { foreach (var host in new[] { \"a\", \"b\" }) { try { return await http.GetStringAsync(host); } catch (HttpRequestException) { } } return null; }"
    )]
    public Task A_bounded_loop_is_not_reported(string members) => Rule.VerifyAsync(CreateTypeSource(members));

    [Theory]
    [InlineData(
        "protected override async Task ExecuteAsync(CancellationToken stop) { while (true) { try { await Http.GetStringAsync(\"/\"); break; } catch (HttpRequestException) { await Task.Delay(5000); } } }"
    )]
    [InlineData(
        "protected override Task ExecuteAsync(CancellationToken stop) => Policy.Handle<Exception>().WaitAndRetryForeverAsync(n => TimeSpan.FromSeconds(5)).ExecuteAsync(t => Http.GetStringAsync(\"/\", t), stop);"
    )]
    public Task Background_retries_with_a_delay_are_not_reported(string members) =>
        Rule.VerifyAsync(CreateTypeSource(members, " : BackgroundService"));

    [Fact]
    public Task Waiting_for_a_dependency_at_startup_is_not_reported() =>
        Rule.VerifyAsync(
            CreateProgram(
                """
                Policy.Handle<Exception>().WaitAndRetryForever(n => TimeSpan.FromSeconds(2)).Execute(() => Console.WriteLine("ready"));
                """
            )
        );

    [Fact]
    public Task Development_only_code_is_not_reported() =>
        Rule.VerifyAsync(
            CreateProgram(
                """
                if (builder.Environment.IsDevelopment()) { builder.Services.AddHttpClient("stock").AddTransientHttpErrorPolicy(p => p.RetryForeverAsync()); }
                """
            )
        );
}
