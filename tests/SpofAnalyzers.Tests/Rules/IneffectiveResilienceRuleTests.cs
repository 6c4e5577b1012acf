using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class IneffectiveResilienceRuleTests
{
    private const string Usings =
        "using Polly; using Polly.Extensions.Http; using Polly.Retry; using Polly.Simmy; using Microsoft.Extensions.Http.Resilience;\n";

    private static string CreateProgram(string statements, string types = "") =>
        Usings + "var builder = WebApplication.CreateBuilder(args);\n" + statements + "\n" + types;

    private static Task VerifyAsync(string program) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3003" }.VerifyAsync(program);

    private static Task VerifyChainAsync(string link, string types = "") =>
        VerifyAsync(CreateProgram($"builder.Services.AddHttpClient(\"stock\").{link};", types));

    private static Task VerifyMembersAsync(string members) =>
        VerifyAsync(CreateProgram("builder.Build().Run();", "class Stock { " + members + " }"));

    [Theory]
    [InlineData("[|AddPolicyHandler|](Policy.NoOpAsync<HttpResponseMessage>())")]
    [InlineData("[|AddPolicyHandler|](Policy.NoOpAsync().AsAsyncPolicy<HttpResponseMessage>())")]
    [InlineData("[|AddPolicyHandler|](_ => Policy.NoOpAsync<HttpResponseMessage>())")]
    [InlineData("[|AddPolicyHandler|]((services, request) => Policies.None())")]
    [InlineData("[|AddPolicyHandler|](Policies.Shared)")]
    [InlineData("[|AddResilienceHandler|](\"own\", pipeline => { })")]
    [InlineData("[|AddResilienceHandler|](\"own\", (pipeline, context) => { })")]
    [InlineData(
        "[|AddResilienceHandler|](\"own\", pipeline => pipeline.AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 0 }))"
    )]
    public Task A_handler_that_adds_nothing_is_reported(string link) =>
        VerifyChainAsync(
            link,
            """
            static class Policies
            {
                public static readonly IAsyncPolicy<HttpResponseMessage> Shared = Policy.NoOpAsync<HttpResponseMessage>();
                public static IAsyncPolicy<HttpResponseMessage> None() => Policy.NoOpAsync<HttpResponseMessage>();
            }
            """
        );

    [Fact]
    public Task An_empty_registered_pipeline_is_reported() =>
        VerifyAsync(CreateProgram("builder.Services.[|AddResiliencePipeline|](\"stock\", pipeline => { });"));

    /// <summary>Such a policy only sees a task that has not failed yet.</summary>
    [Theory]
    [InlineData(
        "public void Load(HttpClient http) => Policy.Handle<Exception>().Retry(3).[|Execute|](async () => await http.GetStringAsync(\"a\"));"
    )]
    [InlineData(
        "public Task LoadAsync(HttpClient http) => Policy.Handle<Exception>().WaitAndRetry(3, _ => TimeSpan.Zero).[|Execute|](() => http.GetStringAsync(\"a\"));"
    )]
    [InlineData(
        "public void Load(HttpClient http) => new ResiliencePipelineBuilder().AddRetry(new()).Build().[|Execute|](async () => await http.GetStringAsync(\"a\"));"
    )]
    [InlineData(
        "public Task LoadAsync(HttpClient http) => Policy.Handle<Exception>().RetryAsync(3).ExecuteAsync(async () => await http.GetStringAsync(\"a\"));"
    )]
    [InlineData(
        "public string Load(HttpClient http) => Policy.Handle<Exception>().Retry(3).Execute(() => http.GetStringAsync(\"a\").Result);"
    )]
    [InlineData(
        "public Task<string> Run(Jobs jobs) => jobs.Execute(() => Task.FromResult(\"a\")); public class Jobs { public T Execute<T>(Func<T> job) => job(); }"
    )]
    public Task A_policy_that_does_not_await_its_task_is_reported(string members) => VerifyMembersAsync(members);

    [Theory]
    [InlineData(
        "private static readonly ResiliencePipeline Retry = new ResiliencePipelineBuilder().AddTimeout(TimeSpan.FromSeconds(1)).[|Build|]();"
    )]
    [InlineData("private readonly AsyncRetryPolicy _retry = Policy.Handle<HttpRequestException>().[|RetryAsync|](3);")]
    [InlineData(
        "private readonly IAsyncPolicy _retry; public Stock() => _retry = Policy.Handle<Exception>().[|WaitAndRetryAsync|](3, n => TimeSpan.FromSeconds(n));"
    )]
    public Task A_policy_that_nothing_executes_is_reported(string members) => VerifyMembersAsync(members);

    [Theory]
    [InlineData("AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(2))")]
    [InlineData(
        "AddPolicyHandler(request => request.Method == HttpMethod.Get ? HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(2) : (IAsyncPolicy<HttpResponseMessage>)Policy.NoOpAsync<HttpResponseMessage>())"
    )]
    [InlineData("AddPolicyHandler(Policies.For(true))")]
    [InlineData("AddPolicyHandler(Policies.Changed)")]
    [InlineData("AddPolicyHandlerFromRegistry(\"retry\")")]
    [InlineData("AddResilienceHandler(\"own\", pipeline => pipeline.AddTimeout(TimeSpan.FromSeconds(3)))")]
    [InlineData(
        "AddResilienceHandler(\"own\", pipeline => { pipeline.AddChaosLatency(0.1, TimeSpan.FromSeconds(1)); pipeline.AddRetry(new HttpRetryStrategyOptions()); })"
    )]
    [InlineData("AddResilienceHandler(\"own\", pipeline => pipeline.AddChaosLatency(0.1, TimeSpan.FromSeconds(1)))")]
    [InlineData("AddResilienceHandler(\"own\", Policies.Configure)")]
    [InlineData("AddStandardResilienceHandler()")]
    public Task A_handler_that_adds_a_strategy_or_cannot_be_analyzed_is_not_reported(string link) =>
        VerifyChainAsync(
            link,
            """
            static class Policies
            {
                public static IAsyncPolicy<HttpResponseMessage> Changed { get; set; } = Policy.NoOpAsync<HttpResponseMessage>();
                public static Action<ResiliencePipelineBuilder<HttpResponseMessage>> Configure = null!;
                public static IAsyncPolicy<HttpResponseMessage> For(bool retries)
                {
                    IAsyncPolicy<HttpResponseMessage> policy = Policy.NoOpAsync<HttpResponseMessage>();
                    if (retries) { policy = HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(2); }
                    return policy;
                }
            }
            """
        );

    [Fact]
    public Task Development_only_code_is_not_reported() =>
        VerifyAsync(
            CreateProgram(
                """
                if (builder.Environment.IsDevelopment())
                {
                    builder.Services.AddHttpClient("stock").AddPolicyHandler(Policy.NoOpAsync<HttpResponseMessage>());
                }
                """
            )
        );

    [Theory]
    [InlineData(
        "private readonly AsyncRetryPolicy _retry = Policy.Handle<HttpRequestException>().RetryAsync(3); public Task Get() => _retry.ExecuteAsync(() => Task.CompletedTask);"
    )]
    [InlineData("public readonly AsyncRetryPolicy Retry = Policy.Handle<HttpRequestException>().RetryAsync(3);")]
    [InlineData("private static AsyncRetryPolicy Make() => Policy.Handle<HttpRequestException>().RetryAsync(3);")]
    public Task A_policy_that_is_or_may_be_executed_is_not_reported(string members) => VerifyMembersAsync(members);

    [Theory]
    [InlineData(true, "")]
    [InlineData(false, ".AddServiceDiscovery()")]
    public Task A_resilience_handler_on_a_gRPC_client_is_reported_unless_it_follows_service_discovery(
        bool isReported,
        string more
    ) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3003" }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddGrpcClient<Pilots>(o => o.Address = new("http://pilots")){{more}}.[|AddStandardResilienceHandler|]();
            class Pilots;
            """
        );
}
