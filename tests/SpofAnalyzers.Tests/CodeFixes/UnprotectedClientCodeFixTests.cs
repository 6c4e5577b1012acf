using System.Text.RegularExpressions;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class UnprotectedClientCodeFixTests
{
    private const string Typed = "services.AddHttpClient<Vendor>()";
    private const string Handler = "AddHttpMessageHandler(() => new HttpRetryHandler())";

    [Theory]
    [InlineData(Typed, "http", $"<Vendor>()\n    .{Handler};")]
    [InlineData(Typed + ".AddHttpMessageHandler<Token>()", "http", $"<Token>()\n    .{Handler};")]
    [InlineData(Typed + ".ConfigurePrimaryHttpMessageHandler(() => new HttpClientHandler())", "http", Handler)]
    [InlineData($"{Typed}; {Typed}", "http", Handler)]
    [InlineData("services.AddHttpClient(\"a\")", "factory.CreateClient(\"a\")", Handler)]
    [InlineData("services.AddHttpClient().AddScoped<Vendor>()", "factory.CreateClient()", $"(string.Empty).{Handler}")]
    [InlineData("services.AddHttpClient().AddScoped<Vendor>()", "http", $"(string.Empty).{Handler}")]
    [InlineData("services.AddHttpClient()", "factory.CreateClient(\"a\")", $"(\"a\").{Handler}")]
    [InlineData("", "new HttpClient()", "{ InnerHandler = new HttpClientHandler() }")]
    [InlineData("", "new HttpClient(new SocketsHttpHandler(), false)", "{ InnerHandler = new SocketsHttpHandler() }, false")]
    [InlineData("", "new HttpClient { Timeout = TimeSpan.FromSeconds(2) }", "MaxDuration = TimeSpan.FromSeconds(1.5)")]
    [InlineData(
        "services.ConfigureHttpClientDefaults(d => d.ConfigureHttpClient(c => c.Timeout = new(0, 0, 4)));" + Typed,
        "http",
        "MaxDuration = TimeSpan.FromSeconds(3)"
    )]
    [InlineData("services.AddHttpClient(\"b\", c => c.Timeout = TimeSpan.FromSeconds(1));" + Typed, "http", Handler)]
    public async Task A_client_gets_one_innermost_handler_that_ends_before_its_timeout(
        string setup,
        string client,
        string expected
    )
    {
        var text = await Create(setup, client).FixAllAsync();

        Assert.Contains(expected, text);
        Assert.Single(Regex.Matches(text, "HttpRetryHandler"));
    }

    [Theory]
    [InlineData($"var b = {Typed}; b.AddHttpMessageHandler<Token>()", "http", "Another handler")]
    [InlineData(Typed + ".ConfigurePrimaryHttpMessageHandler(() => new Token())", "http", "Another handler")]
    [InlineData("", "new HttpClient(new Token())", "Another handler")]
    [InlineData("", "new HttpClient { Timeout = TimeSpan.Parse(Console.ReadLine()) }", "not a constant")]
    public Task An_inner_handler_or_an_unknown_timeout_makes_the_edit_unsafe(string setup, string client, string reason) =>
        Create(setup, client).AssertUnsafeAsync(reason);

    [Fact]
    public Task The_helpers_of_unrelated_libraries_are_not_ambiguous_in_their_host()
    {
        const string Library = "public class Rates { public Task Get(string url) => new HttpClient().GetStringAsync(url); }";
        return new FixSolution(new UnprotectedClientCodeFix())
            .AddLibrary(Library)
            .AddLibrary(Library.Replace("Rates", "Prices"))
            .AddHost("await new HttpClient().GetStringAsync(args[0]);")
            .FixAllAsync();
    }

    [Fact]
    public Task A_client_whose_requests_cannot_be_retried_keeps_its_warning() =>
        new FixSolution(new UnprotectedClientCodeFix())
            .AddHost("await new HttpClient().PostAsync(args[0], null);")
            .AssertNoFixAsync();

    [Fact]
    public async Task Fix_All_skips_an_unsafe_edit_and_applies_the_next()
    {
        var solution = Create("", "new HttpClient(new Token())").AddHost("await new HttpClient().GetStringAsync(args[0]);");

        var text = await solution.ApplyAsync((await solution.GetFixAllActionAsync())!);

        Assert.Contains("new HttpClient(new Token())", text);
        Assert.Single(await solution.GetDiagnosticsAsync());
    }

    [Fact]
    public async Task A_Refit_client_gets_the_handler()
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            """Refit.HttpClientFactoryExtensions.AddRefitClient<IRates>(services); builder.Build().MapGet("/", (IRates r) => r.Get());""",
            """public interface IRates { [Refit.Get("/")] Task<string> Get(); }"""
        );

        Assert.Contains(Handler, await solution.FixAllAsync());
    }

    private static FixSolution Create(string setup, string client) =>
        new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            $"{setup};\nbuilder.Build().MapGet(\"/\", (Vendor vendor, string url) => vendor.Get(url));",
            $$"""
            class Vendor(HttpClient http, IHttpClientFactory factory) { public Task Get(string url) => {{client}}.GetStringAsync(url); }
            class Token : DelegatingHandler;
            """
        );
}
