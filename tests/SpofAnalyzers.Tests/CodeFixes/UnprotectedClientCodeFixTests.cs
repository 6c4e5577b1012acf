using System.Text.RegularExpressions;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class UnprotectedClientCodeFixTests
{
    private const string Typed = "services.AddHttpClient<Vendor>()";
    private const string Handler = "AddHttpRetries()";

    [Theory]
    [InlineData(Typed, "http", $"<Vendor>()\n    .{Handler};")]
    [InlineData(Typed + ".AddHttpMessageHandler<Token>()", "http", $"<Token>()\n    .{Handler};")]
    [InlineData(Typed + ".ConfigurePrimaryHttpMessageHandler(() => new HttpClientHandler())", "http", Handler)]
    [InlineData($"{Typed}; {Typed}", "http", Handler)]
    [InlineData("services.AddHttpClient(\"a\")", "factory.CreateClient(\"a\")", Handler)]
    [InlineData("services.AddHttpClient().AddScoped<Vendor>()", "factory.CreateClient()", $"(string.Empty).{Handler}")]
    [InlineData("services.AddHttpClient().AddScoped<Vendor>()", "http", $"(string.Empty).{Handler}")]
    [InlineData("services.AddHttpClient()", "factory.CreateClient(\"a\")", $"(\"a\").{Handler}")]
    [InlineData(
        "services.AddHttpClient()",
        "factory.CreateClient()",
        $"Services;\nservices.AddHttpClient(string.Empty).{Handler};\nbuilder"
    )]
    [InlineData("", "new HttpClient()", "(HttpRetries.Wrap(new HttpClientHandler()))")]
    [InlineData("", "new HttpClient(new SocketsHttpHandler(), false)", "(HttpRetries.Wrap(new SocketsHttpHandler()), false)")]
    [InlineData("", "new HttpClient { Timeout = TimeSpan.Parse(Console.ReadLine()) }", "HttpRetries.Wrap(")]
    public async Task A_client_gets_one_innermost_handler(string setup, string client, string expected)
    {
        var text = await Create(setup, client).FixAllAsync();

        Assert.Contains(expected, text);
        Assert.Single(Regex.Matches(text, "HttpRetries"));
    }

    [Theory]
    [InlineData("services.AddHttpClient<Vendor>(c => c.Timeout = TimeSpan.FromSeconds(3))", "http", "Retries(seconds: 1.5)")]
    [InlineData("services.AddHttpClient<Vendor>(c => c.Timeout = TimeSpan.FromSeconds(20))", "http", Handler)]
    [InlineData("services.AddHttpClient<Vendor>(c => c.Timeout = Timeout.InfiniteTimeSpan)", "http", Handler)]
    [InlineData("", "new HttpClient { Timeout = TimeSpan.FromSeconds(8) }", "HttpClientHandler(), seconds: 4)")]
    public async Task The_retries_end_before_the_timeout_of_the_client(string setup, string client, string expected) =>
        Assert.Contains(expected, await Create(setup, client).FixAllAsync());

    [Fact]
    public async Task A_helper_without_a_deadline_is_not_reused()
    {
        const string Earlier =
            "static class HttpRetries { public static IHttpClientBuilder AddHttpRetries(this IHttpClientBuilder b) => b; }";
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            $$"""{{Typed}}; builder.Build().MapGet("/", (Vendor vendor, string url) => vendor.Get(url));""",
            "class Vendor(HttpClient http) { public Task Get(string url) => http.GetStringAsync(url); }" + Earlier
        );

        Assert.Contains("AddHttpRetries2()", await solution.FixAllAsync());
    }

    [Theory]
    [InlineData("Microsoft.ApplicationInsights.AspNetCore", "2.22.0.997", 0)]
    [InlineData("Microsoft.ApplicationInsights.AspNetCore", "2.23.0.29", 5)]
    [InlineData("Autofac.Extensions.DependencyInjection", "8.0.0.0", 0)]
    [InlineData("Autofac.Extensions.DependencyInjection", "9.0.0.0", 5)]
    public async Task No_edit_uses_the_resilience_package_beside_a_bad_neighbor(string assembly, string version, int edits)
    {
        var solution = Create($"services.AddHttpClient(\"b\").AddStandardResilienceHandler();\n{Typed}", "http");

        Assert.Equal(edits, (await solution.AddAssembly(assembly, version).GetTitlesAsync()).Count());
    }

    [Theory]
    [InlineData($"var b = {Typed}; b.AddHttpMessageHandler<Token>()", "http", "Another handler")]
    [InlineData(Typed + ".ConfigurePrimaryHttpMessageHandler(() => new Token())", "http", "Another handler")]
    [InlineData("", "new HttpClient(new Token())", "Another handler")]
    public Task An_inner_handler_makes_the_edit_unsafe(string setup, string client, string reason) =>
        Create(setup, client).AssertUnsafeAsync(reason);

    [Fact]
    public async Task The_light_bulb_offers_safe_retries_and_the_choices_of_the_owner() =>
        Assert.Equal(
            [
                "Retry the requests that are safe to repeat",
                "Add the standard resilience handler (unsafe)",
                "Try a second endpoint from the configuration (unsafe)",
                "Add a fallback (unsafe)",
            ],
            await Create(Typed, "http").GetTitlesAsync()
        );

    [Theory]
    [InlineData("GetStringAsync(url)", "", "<Vendor>()\n    .AddPolicyHandler(Policies.Retry());")]
    [InlineData(
        "PostAsync(url, new StringContent(http.GetStringAsync(url).Result))",
        "",
        "HttpMethod.Get ? Policies.Retry() : Policy.NoOp"
    )]
    [InlineData("PostAsync(url, new StringContent(url))", "", Handler)]
    [InlineData("GetStringAsync(url)", ".OrResult(r => !r.IsSuccessStatusCode)", Handler)]
    public async Task The_Polly_7_policy_of_other_clients_is_used_where_it_is_safe(string call, string filter, string expected)
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix()).AddHost(
            $"""services.AddHttpClient("b").AddPolicyHandler(Policies.Retry());{"\n"}{Typed};{"\n"}builder.Build().MapGet("/", (Vendor v, string url) => v.Run(url));""",
            $$"""
            class Vendor(HttpClient http) { public Task Run(string url) => http.{{call}}; }
            static class Policies
            {
                public static Polly.IAsyncPolicy<HttpResponseMessage> Retry() =>
                    Polly.AsyncRetryTResultSyntax.RetryAsync(Polly.Extensions.Http.HttpPolicyExtensions.HandleTransientHttpError(){{filter}}, 3);
            }
            """
        );

        Assert.Contains(expected, await solution.FixAllAsync());
    }

    [Theory]
    [InlineData(
        """Add(services.AddHttpClient("b")); static void Add(IHttpClientBuilder b) => b.AddPolicyHandler(POLICY).AddHttpMessageHandler<Token>()"""
    )]
    [InlineData("""{ var policy = POLICY; services.AddHttpClient("b").AddPolicyHandler(policy); }""")]
    public async Task A_convention_that_does_more_or_is_out_of_scope_is_not_applied_in_bulk(string other)
    {
        const string Policy =
            "Polly.AsyncRetryTResultSyntax.RetryAsync(Polly.Extensions.Http.HttpPolicyExtensions.HandleTransientHttpError(), 3)";
        const string Earlier = "Console.Write(await new HttpClient().GetStringAsync(args[0]));";

        var text = await Create($"{Earlier}{other.Replace("POLICY", Policy)};\n{Typed}", "http").FixAllAsync();

        Assert.Contains($"<Vendor>()\n    .{Handler};", text);
    }

    [Fact]
    public async Task The_standard_handler_of_other_clients_is_offered_first_with_its_timeout()
    {
        var solution = Create($"services.AddHttpClient(\"b\").AddStandardResilienceHandler();\n{Typed}", "http");

        Assert.Equal(
            "Call AddStandardResilienceHandler, as the other clients do (unsafe)",
            (await solution.GetTitlesAsync()).First()
        );
        Assert.Contains("<Vendor>()\n    .AddStandardResilienceHandler();", await solution.ApplyUnsafeAsync("slow answer"));
    }

    [Fact]
    public async Task A_host_reuses_the_helper_that_dotnet_format_appends_to_the_edited_file_of_its_library()
    {
        var solution = new FixSolution(new UnprotectedClientCodeFix(), Microsoft.CodeAnalysis.WorkspaceKind.MSBuild)
            .AddLibrary(
                "namespace Shop\n{\n\tpublic class Rates { public Task Get(string url) => new HttpClient().GetStringAsync(url); }\n}\n"
            )
            .AddHost("Console.Write(await new HttpClient().GetStringAsync(args[0])); await new Shop.Rates().Get(args[1]);");

        var text = await solution.FixAllAsync();

        Assert.Single(Regex.Matches(text, "class HttpRetries"));
        Assert.Contains("\n\tpublic static class HttpRetries\n\t{\n\t\t", text);
    }

    [Fact]
    public async Task The_sample_has_the_handler_that_the_fix_writes()
    {
        var solution = Create(Typed, "http");

        await solution.FixAllAsync();

        await solution.AssertSampleHasHelperAsync("HttpRetries.cs");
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
            """Refit.HttpClientFactoryExtensions.AddRefitGeneratedClient<IRates>(services); builder.Build().MapGet("/", (IRates r) => r.Get());""",
            """public interface IRates { [Refit.Get("/")] Task<string> Get(); }"""
        );

        Assert.Contains(Handler, await solution.FixAllAsync());
    }

    [Fact]
    public Task A_Refit_client_that_only_posts_without_a_body_keeps_its_warning() =>
        new FixSolution(new UnprotectedClientCodeFix())
            .AddHost(
                """Refit.HttpClientFactoryExtensions.AddRefitGeneratedClient<IJobs>(services); builder.Build().MapGet("/", (IJobs j) => j.Start(1));""",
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
