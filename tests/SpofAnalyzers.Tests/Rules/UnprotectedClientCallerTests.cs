using SpofAnalyzers.Clients;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests how the code and the projects that use a client affect its finding.</summary>
public sealed class UnprotectedClientCallerTests
{
    private const string Library = """
        public class Payments(HttpClient http) : IAsyncDisposable
        {
            public async Task Charge() => await http.GetAsync("https://api.stripe.com/v1");

            public ValueTask DisposeAsync() => default;
        }

        public static class Setup
        {
            public static void AddPayments(this IServiceCollection services) => services.AddHttpClient<Payments>();
        }
        """;

    private const string Route = """builder.Build().MapPost("/", (Payments payments) => payments.Charge());""";
    private const string RetriedCharge = "await pipeline.ExecuteAsync(async _ => await payments.Charge());";

    private static readonly UnprotectedClientRule Rule = new();

    [Theory]
    [InlineData(0, "http => http.AddStandardResilienceHandler()")]
    [InlineData(0, "http => http.AddServiceDiscovery().AddStandardResilienceHandler()")]
    [InlineData(0, "http => { http.AddStandardResilienceHandler(); }")]
    [InlineData(0, "configure")]
    [InlineData(1, "http => http.SetHandlerLifetime(TimeSpan.FromMinutes(5))")]
    public void The_client_of_a_library_is_reported_unless_the_defaults_of_a_host_may_protect_it(int count, string defaults)
    {
        var host = $"""
            Action<IHttpClientBuilder> configure = http => http.AddStandardResilienceHandler();
            builder.Services.ConfigureHttpClientDefaults({defaults});
            {Route}
            """;

        Assert.Equal(count, AnalyzeLibrary(Library, host).Length);
    }

    [Theory]
    [InlineData(1, "<Payments>", Route)]
    [InlineData(0, "<Payments>", "")]
    [InlineData(1, "<IAsyncDisposable, Payments>", "")]
    public void The_client_of_a_library_is_reported_only_if_a_host_or_a_package_may_use_it(
        int count,
        string types,
        string host
    ) => Assert.Equal(count, AnalyzeLibrary(Library.Replace("<Payments>", types), host).Length);

    [Fact]
    public void A_finding_at_the_call_of_a_setup_method_says_that_a_library_registers_the_client()
    {
        var library = ClientCode.Compile("Platform", [Library], []);
        var program = CreateProgram("builder.Services.AddPayments();" + Route);
        var host = ClientCode.Compile("Shop", [program], [library.ToMetadataReference()]);
        var context = RuleFindings.CreateScanContext(host);
        var clients = HttpFacts.GetAllClients(context, TestContext.Current.CancellationToken).All;

        var finding = Assert.Single(
            Rule.AnalyzeFacts(new() { Clients = clients }, context, TestContext.Current.CancellationToken)
        );

        Assert.Equal("true", finding.Properties["isRegisteredByLibrary"]);
    }

    [Theory]
    [InlineData(0, RetriedCharge)]
    [InlineData(1, RetriedCharge + "await payments.Refund();")]
    [InlineData(1, "")]
    public void Unused_methods_are_ignored_only_if_callers_retry_the_others(int count, string calls)
    {
        var program = CreateProgram(
            $$"""
            builder.Services.AddHttpClient<Payments>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
            builder.Build().MapPost("/", async (Payments payments, Polly.ResiliencePipeline pipeline) =>
            {
                {{calls}}
            });

            class Payments(HttpClient http)
            {
                public async Task Charge() => await http.PostAsync("charges", null);

                public async Task Refund() => await http.PostAsync("refunds", null);
            }
            """
        );

        Assert.Equal(count, Rule.Analyze(program).Length);
    }

    [Theory]
    [InlineData(0, "")]
    [InlineData(1, Route)]
    public void A_call_is_reported_unless_only_a_health_check_makes_it(int count, string route)
    {
        var program = $$"""
            using Microsoft.Extensions.Diagnostics.HealthChecks;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddPayments();
            builder.Services.AddHealthChecks().AddCheck<Probe>("payments");
            {{route}}

            class Probe(Payments payments) : IHealthCheck
            {
                public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken token)
                {
                    await payments.Charge();
                    return HealthCheckResult.Healthy();
                }
            }
            """;

        Assert.Equal(count, Rule.Analyze(program + Library).Length);
    }

    private static string CreateProgram(string statements) => "var builder = WebApplication.CreateBuilder(args);\n" + statements;

    private static RuleFinding[] AnalyzeLibrary(string source, string hostStatements)
    {
        var library = ClientCode.Compile("Platform", [source], []);
        var host = ClientCode.Compile("Shop", [CreateProgram(hostStatements)], [library.ToMetadataReference()]);
        return Rule.Analyze(RuleFindings.CreateScanContext(library, host));
    }
}
