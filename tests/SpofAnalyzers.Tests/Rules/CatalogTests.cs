using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.Text;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CatalogTests
{
    private const string Full = """
        {
          "$schema": "https://example.org/catalog.json",
          // comments are fine
          "thirdPartyHosts": { "pay.partner.io": "payments", "*.maps.partner.io": "maps" },
          "resilienceMethods": ["AddContosoResilience"],
          "stateTypes": { "critical": ["Contoso.Order"], "ignored": ["Contoso.Cache"] },
        }
        """;

    private static ParsedCatalog Read(string text) => ParsedCatalog.FromText(SourceText.From(text));

    [Theory]
    [InlineData("/shop/spof.catalog.json", "{\n  \"libraries\": [ 3 ]\n}", "/shop/spof.catalog.json(2,18): warning SPOFBUILD002")]
    [InlineData("/shop/Contoso.spof.catalog.json", "{", "/shop/Contoso.spof.catalog.json(1,2): warning SPOFBUILD002")]
    [InlineData("/shop/spof.catalog.json", Full, null)]
    [InlineData("/shop/appsettings.json", "{", null)]
    public async Task A_build_reports_an_invalid_catalog_at_its_line(string path, string text, string? expected)
    {
        var diagnostics = await CSharpCompilation
            .Create("Shop")
            .WithAnalyzers([new InvalidCatalogAnalyzer()], new AnalyzerOptions([new RuleTest.InMemoryText(path, text)]))
            .GetAnalyzerDiagnosticsAsync(TestContext.Current.CancellationToken);

        Assert.Equal(expected, diagnostics.SingleOrDefault()?.ToString().Split(": Not a valid catalog: ")[0]);
    }

    [Fact]
    public void All_topics_are_read()
    {
        var catalog = Read(Full);
        Assert.Empty(catalog.Problems);
        Assert.Equal([new("pay.partner.io", "payments"), new("*.maps.partner.io", "maps")], catalog.ThirdPartyHosts);
        Assert.Equal(["AddContosoResilience"], catalog.ResilienceMethods);
        Assert.Equal(["Contoso.Order"], catalog.CriticalStateTypes);
        Assert.Equal(["Contoso.Cache"], catalog.IgnoredStateTypes);
    }

    [Theory]
    [InlineData("{ \"resilienceMethods\": [\"A\"", "1:28 ',' or ']' is expected")]
    [InlineData("[]", "1:1 the document must be an object")]
    [InlineData("{ \"resilienceMethod\": [] }", "1:3 'resilienceMethod' is not a known property")]
    [InlineData("{ \"resilienceMethods\": \"A\" }", "1:24 'resilienceMethods' must be an array")]
    [InlineData("{ \"thirdPartyHosts\": { \"a.io\": 1 } }", "1:32 the category of a host must be a non-empty string")]
    [InlineData(
        "{ \"stateTypes\": { \"critical\": [\" \"], \"other\": 1 } }",
        "1:32 an item of 'critical' must be a non-empty string; 1:38 'other' is not a known property"
    )]
    public void Invalid_content_is_reported_with_its_location(string text, string problems) =>
        Assert.Equal(
            problems,
            string.Join("; ", Read(text).Problems.Select(p => $"{p.Position.Line}:{p.Position.Column} {p.Reason}"))
        );

    [Fact]
    public void An_invalid_entry_does_not_affect_the_others() =>
        Assert.Equal(["A", "B"], Read("""{ "unknown": {}, "resilienceMethods": ["A", 1, "B"] }""").ResilienceMethods);

    [Theory]
    [InlineData("spof.catalog.json", true)]
    [InlineData("/repo/Spof.Catalog.json", true)]
    [InlineData(@"C:\packages\Contoso.spof.catalog.json", true)]
    [InlineData("myspof.catalog.json", false)]
    [InlineData("appsettings.json", false)]
    public void A_catalog_is_recognized_by_its_file_name(string path, bool isCatalog) =>
        Assert.Equal(isCatalog, ParsedCatalog.IsCatalogPath(path));

    [Fact]
    public void The_file_nearest_to_the_project_has_the_highest_precedence_and_packages_the_lowest()
    {
        var files = new (string Path, SourceText Text)[]
        {
            Of("/pk/deep/deeper/Lib.spof.catalog.json", "package"),
            Of("/r/spof.catalog.json", "root"),
            Of("/r/app/spof.catalog.json", "near"),
        };
        Assert.Equal(
            ["near", "root", "package"],
            ParsedCatalog.ReadInPrecedenceOrder(files).Select(c => c.ResilienceMethods.Single())
        );

        static (string, SourceText) Of(string path, string method) =>
            (path, SourceText.From($$"""{ "resilienceMethods": ["{{method}}"] }"""));
    }

    private const string Client = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient<Pay>(c => c.BaseAddress = new Uri("https://api.stripe.com/")).Shielded();
        class Pay(HttpClient http) { public async Task Charge() => await http.PostAsync("v1/charges", null); }
        class Till(Pay pay);
        static class Extensions { public static IHttpClientBuilder Shielded(this IHttpClientBuilder builder) => builder; }
        """;

    [Fact]
    public Task A_method_listed_in_a_catalog_counts_as_resilience() =>
        new RuleTest
        {
            Analyzer = new UnprotectedClientAnalyzer(),
            AdditionalFiles = [("Contoso.spof.catalog.json", """{ "resilienceMethods": ["Shielded"] }""")],
        }.VerifyAsync(Client);

    [Theory]
    [InlineData("Contoso.spof.catalog.json", """{ "resilienceMethods": ["Shielded" }""")]
    [InlineData("Contoso.catalog.json", """{ "resilienceMethods": ["Shielded"] }""")]
    public Task A_malformed_catalog_and_a_file_with_another_name_have_no_effect(string path, string text) =>
        new RuleTest { Analyzer = new UnprotectedClientAnalyzer(), AdditionalFiles = [(path, text)] }.VerifyAsync(
            Client.Replace("AddHttpClient<Pay>", "[|AddHttpClient<Pay>|]", StringComparison.Ordinal)
        );
}
