using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Http;

namespace SpofAnalyzers.Tests.Facts;

/// <summary>Tests programs with project references whose source is available, as in the IDE.</summary>
public sealed class ReferencedProjectTests
{
    private const string Shop = """
        var builder = WebApplication.CreateBuilder(args);
        builder.AddServiceDefaults();
        builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
        var app = builder.Build();
        app.MapPost("/", (StripeGateway s) => s.Charge());
        app.Run();
        class StripeGateway(HttpClient http) { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
        """;

    private static string CreateDefaultsSource(string body) =>
        $$"""
            public static class Defaults
            {
                public static void AddServiceDefaults(this IHostApplicationBuilder builder) { {{body}} }
            }
            """;

    private static Task<System.Collections.Immutable.ImmutableArray<Diagnostic>> RunAsync(
        DiagnosticAnalyzer analyzer,
        string program,
        MetadataReference library
    ) => new RuleTest { Analyzer = analyzer, More = [library] }.RunAsync(program);

    [Theory]
    [InlineData("builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());", 0)]
    [InlineData("builder.Services.AddHealthChecks();", 1)]
    public async Task A_wrapper_is_classified_by_its_body_if_available_and_otherwise_by_its_name(string body, int reported)
    {
        Assert.Equal(
            reported,
            (
                await RunAsync(
                    new UnprotectedClientAnalyzer(),
                    Shop,
                    ClientCode.Compile("Platform", [CreateDefaultsSource(body)], []).ToMetadataReference()
                )
            ).Length
        );
        Assert.Empty(
            await RunAsync(
                new UnprotectedClientAnalyzer(),
                Shop,
                ClientCode.CompileLibrary("Platform", CreateDefaultsSource(body))
            )
        );
    }

    [Fact]
    public async Task An_address_of_another_project_is_reported_where_it_is_used()
    {
        var hosts = ClientCode.Compile(
            "Platform",
            ["""public static class Hosts { public static readonly string Rates = "https://rates.contoso-bank.com/v1"; }"""],
            []
        );
        var found = Assert.Single(
            await RunAsync(
                new HardCodedEndpointAnalyzer(),
                """
                var http = new HttpClient();
                var app = WebApplication.Create(args);
                app.MapGet("/", () => http.GetStringAsync(Hosts.Rates));
                app.Run();
                """,
                hosts.ToMetadataReference()
            )
        );
        Assert.Equal(("File0.cs", 2), (found.Location.SourceTree!.FilePath, found.Location.GetLineSpan().StartLinePosition.Line));
        Assert.Empty(found.AdditionalLocations);
    }

    [Fact]
    public async Task A_registration_in_another_project_is_reported_only_in_that_project()
    {
        const string Registration = """
            public class StripeGateway(HttpClient http) { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
            public static class Defaults
            {
                public static void AddServiceDefaults(this IHostApplicationBuilder builder) =>
                    builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
            }
            """;
        var program = Shop.Replace(
            "builder.Services.AddHttpClient<StripeGateway>(c => c.BaseAddress = new Uri(\"https://api.stripe.com\"));",
            "",
            StringComparison.Ordinal
        );
        Assert.Empty(
            await RunAsync(
                new UnprotectedClientAnalyzer(),
                program[..program.IndexOf("class StripeGateway", StringComparison.Ordinal)],
                ClientCode.Compile("Platform", [Registration], []).ToMetadataReference()
            )
        );
        Assert.Single(
            await new RuleTest
            {
                Analyzer = new UnprotectedClientAnalyzer(),
                Options = ["spof.application_kind = server"],
            }.RunAsync(Registration)
        );
    }

    [Theory]
    [InlineData("Hosts.Rates", 2)]
    [InlineData("\"https://rates.contoso-bank.com\"", 1)]
    public void A_file_of_another_project_is_bound_only_if_a_fact_refers_to_it(string address, int bound)
    {
        var library = ClientCode.Compile(
            "Platform",
            [
                """public static class Hosts { public static readonly string Rates = "https://rates.contoso-bank.com/v1"; }""",
                """public static class Other { private static readonly HttpClient Http = new(); public static Task<string> Load() => Http.GetStringAsync("https://api.stripe.com"); }""",
            ],
            []
        );
        var program = ClientCode.Compile(
            "Shop",
            [
                $$"""public class Rates(HttpClient http) { public Task<string> Load() => new HttpClient().GetStringAsync({{address}}); }""",
            ],
            [library.ToMetadataReference()]
        );
        var context = new FactContext(program, ConfigurationView.Empty, FactOptions.Default);
        var clients = HttpFacts.Extract(context, [program.SyntaxTrees[0]], TestContext.Current.CancellationToken);
        Assert.Single(clients.Facts);
        Assert.Equal(bound, context.SemanticModelCount);
    }
}
