using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class MissingFallbackCodeFixTests
{
    private const string Address = "(c => c.BaseAddress = new Uri(\"https://api.stripe.com\"))";

    private const string Fallback = """
        client.AddResilienceHandler("fallback", pipeline => pipeline.AddFallback(new()
        {
            // TODO: Return a cached or degraded response, or queue the request.
            FallbackAction = failure => new(failure.Outcome),
        }));
        """;

    [Theory]
    [InlineData(".AddStandardResilienceHandler()", "}));\nclientBuilder.AddStandardResilienceHandler();")]
    [InlineData("", "}).AddTimeout(TimeSpan.FromSeconds(90)));")]
    public async Task The_fallback_is_outside_a_timeout_and_the_diagnostic_remains(string handler, string expected)
    {
        var solution = new FixSolution(handler == "" ? new UnprotectedClientCodeFix() : new MissingFallbackCodeFix()).AddHost(
            $"services.AddHttpClient<Stripe>{Address}{handler};",
            """class Stripe(HttpClient http) { public Task Call() => http.GetStringAsync("v1"); } class Checkout(Stripe stripe);"""
        );

        Assert.Contains(expected, await solution.ApplyUnsafeAsync("write its response"));
        Assert.NotEmpty(await solution.GetDiagnosticsAsync());
    }

    [Fact]
    public async Task The_retry_handler_does_not_count_as_a_fallback()
    {
        var handler = await File.ReadAllTextAsync(
            Path.Join(Checkout.GetPath("samples", "ResilientShop", "src", "Orders"), "HttpRetries.cs"),
            TestContext.Current.CancellationToken
        );

        await new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3002" }.VerifyAsync(
            CreateProgram($"Orders.HttpRetries.AddHttpRetries(builder.Services.[|AddHttpClient<Stripe>|]{Address});"),
            handler
        );
    }

    [Fact]
    public Task No_fallback_is_put_inside_the_default_handlers()
    {
        var program = CreateProgram(
            $"builder.Services.ConfigureHttpClientDefaults(b => b.AddStandardResilienceHandler());\nbuilder.Services.[|AddHttpClient<Stripe>|]{Address};"
        );
        return new FixTest<DefaultRulesAnalyzer, MissingFallbackCodeFix>("SPOF3002").VerifyAsync(program, program);
    }

    [Theory]
    [InlineData(true, "ValueTask.FromResult(failure.Outcome)")]
    [InlineData(true, "throw new NotImplementedException()")]
    [InlineData(true, "{ throw new NotImplementedException(); }")]
    [InlineData(false, "Outcome.FromResultAsValueTask(new HttpResponseMessage())")]
    public Task A_fallback_counts_once_it_returns_a_response(bool isReported, string action) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF3002" }.VerifyAsync(
            isReported,
            CreateProgram(
                $"""
                var client = builder.Services.{(isReported ? "[|AddHttpClient<Stripe>|]" : "AddHttpClient<Stripe>")}{Address};
                {Fallback.Replace("new(failure.Outcome)", action, StringComparison.Ordinal)}
                client.AddStandardResilienceHandler();
                """
            )
        );

    private static string CreateProgram(string statements) =>
        $$"""
            using Polly;
            var builder = WebApplication.CreateBuilder(args);
            {{statements}}
            builder.Build().Run();
            public class Stripe { readonly HttpClient http; public Stripe(HttpClient http) => this.http = http; public Task Call() => http.GetStringAsync("v1/charges"); }
            class Checkout { public Checkout(Stripe stripe) { } }

            """;
}
