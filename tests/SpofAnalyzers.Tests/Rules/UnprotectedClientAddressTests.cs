using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnprotectedClientAddressTests
{
    private const string Sites =
        """{ "A": "https://a.quayside.com", "B": "https://b.quayside.com", "C": "https://c.quayside.com" }""";

    [Theory]
    [InlineData(
        true,
        "await http.GetAsync(args.Length > 0 ? \"https://api.playground.klarna.com/a\" : \"https://api.klarna.com/a\");"
    )]
    [InlineData(false, "await http.GetAsync(args.Length > 0 ? \"http://bank/a\" : \"https://api.klarna.com/a\");")]
    [InlineData(true, "await http.GetAsync((settings[\"Maps\"] ?? \"https://api.mapbox.com\") + \"/\" + args[0]);")]
    [InlineData(true, "await http.GetAsync(string.Join(\"/\", \"https://api.mapbox.com\", args[0]));")]
    [InlineData(
        false,
        "try { await http.GetAsync(\"https://api.mapbox.com/a\"); } catch (Exception) { } await http.GetAsync(args[0]);"
    )]
    [InlineData(false, "await http.GetAsync(settings[\"A\"]);")]
    public async Task Each_call_is_analyzed_with_its_own_address(bool isThirdParty, string calls)
    {
        var found = await new RuleTest
        {
            Analyzer = new FactRulesAnalyzer(),
            Rule = "SPOF3001",
            AdditionalFiles = [("appsettings.json", Sites)],
        }.RunAsync(
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            var http = new HttpClient();
            var settings = builder.Configuration;
            {{calls}}
            """
        );
        Assert.Equal(isThirdParty, Assert.Single(found).Properties.ContainsKey("isThirdParty"));
    }

    [Fact]
    public async Task A_client_in_a_library_layer_is_a_note_because_the_program_may_protect_it()
    {
        var found = Assert.Single(
            await new RuleTest { Analyzer = new UnprotectedClientAnalyzer() }.RunAsync(
                """public class Charts(IHttpClientFactory clients) { public Task Load() => clients.CreateClient().GetAsync("https://api.mapbox.com/a"); }"""
            )
        );
        Assert.Equal(Microsoft.CodeAnalysis.DiagnosticSeverity.Info, found.Severity);
    }
}
