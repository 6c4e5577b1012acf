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

    [Theory]
    [InlineData("using var s = new CancellationTokenSource(2000); await Get(s.Token);", true)]
    [InlineData("await Task.WhenAny(Get(default), Task.Delay(2000));", true)]
    [InlineData(
        "void Run(Func<CancellationToken, Task> work) { using CancellationTokenSource s = new(2000); work(s.Token); }",
        true
    )]
    [InlineData(
        "void Limit(HttpContext c) { var s = new CancellationTokenSource(); s.CancelAfter(9); c.RequestAborted = s.Token; }",
        true
    )]
    [InlineData("services.AddRequestTimeouts();", true)]
    [InlineData("var end = DateTime.UtcNow.AddSeconds(3); while (DateTime.UtcNow < end) await Get(default);", true)]
    [InlineData("using var s = new CancellationTokenSource(TimeSpan.FromMinutes(2)); await Get(s.Token);", false)]
    [InlineData("async Task Pause() { using var s = new CancellationTokenSource(2000); await Task.Delay(1, s.Token); }", false)]
    public Task A_short_deadline_that_may_reach_the_request_makes_the_edit_unsafe(string code, bool isUnsafe)
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            """Task Get(CancellationToken t) => new HttpClient().GetStringAsync(args[0], t); builder.Build().MapGet("/", Get);"""
                + code
        );
        return isUnsafe ? solution.AssertUnsafeAsync("deadline") : solution.FixAllAsync();
    }

    [Fact]
    public Task A_GET_whose_response_is_ignored_makes_the_edit_unsafe() =>
        new FixSolution(new UnprotectedClientCodeFix())
            .AddHost("using var r = await new HttpClient().GetAsync(args[0]); r.EnsureSuccessStatusCode();")
            .AssertUnsafeAsync("side effect");

    [Theory]
    [InlineData("GetStringAsync(url)", true)]
    [InlineData("PostAsync(url, new StringContent(url))", false)]
    public Task A_nonce_makes_the_edit_unsafe_if_its_request_may_be_sent_again(string call, bool isUnsafe)
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            $"var url = args[0] + Guid.NewGuid(); Console.Write(await new HttpClient().{call});"
        );
        return isUnsafe ? solution.AssertUnsafeAsync("nonce") : solution.FixAllAsync();
    }

    [Fact]
    public Task A_timeout_that_leaves_no_time_for_a_retry_keeps_the_warning() =>
        Create("", "new HttpClient { Timeout = TimeSpan.FromMilliseconds(200) }").AssertNoFixAsync();

    [Fact]
    public async Task The_sample_has_the_handler_that_the_fix_writes()
    {
        var solution = Create(Typed, "http");

        await solution.FixAllAsync();

        await solution.AssertSampleHasHelperAsync("HttpRetryHandler.cs");
    }

    [Fact]
    public Task The_helpers_of_unrelated_libraries_are_not_ambiguous_in_their_host()
    {
        const string Library = "public class Rates { public Task Get(string url) => new HttpClient().GetStringAsync(url); }";
        return new FixSolution(new UnprotectedClientCodeFix())
            .AddLibrary(Library)
            .AddLibrary(Library.Replace("Rates", "Prices"))
            .AddHost("Console.Write(await new HttpClient().GetStringAsync(args[0]));")
            .FixAllAsync();
    }

    [Theory]
    [InlineData("PostAsync(args[0], null)")]
    [InlineData("SendAsync(new(HttpMethod.Post, args[0]))")]
    public Task A_client_whose_requests_cannot_be_retried_keeps_its_warning(string call) =>
        new FixSolution(new UnprotectedClientCodeFix()).AddHost($"await new HttpClient().{call};").AssertNoFixAsync();

    [Fact]
    public async Task Fix_All_skips_an_unsafe_edit_and_applies_the_next()
    {
        var solution = Create("", "new HttpClient(new Token())")
            .AddHost("Console.Write(await new HttpClient().GetStringAsync(args[0]));");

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

    [Fact]
    public Task A_Refit_client_that_only_posts_without_a_body_keeps_its_warning() =>
        new FixSolution(new UnprotectedClientCodeFix())
            .AddHost(
                """Refit.HttpClientFactoryExtensions.AddRefitClient<IJobs>(services); builder.Build().MapGet("/", (IJobs j) => j.Start(1));""",
                """public interface IJobs { [Refit.Post("/{id}")] Task Start(int id); }"""
            )
            .AssertNoSafeFixAsync();

    private static FixSolution Create(string setup, string client) =>
        new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            $"{setup};\nbuilder.Build().MapGet(\"/\", (Vendor vendor, string url) => vendor.Get(url));",
            $$"""
            class Vendor(HttpClient http, IHttpClientFactory factory) { public Task Get(string url) => {{client}}.GetStringAsync(url); }
            class Token : DelegatingHandler;
            """
        );
}
