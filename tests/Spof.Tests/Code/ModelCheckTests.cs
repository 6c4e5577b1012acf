using Spof.Code.Tests.Harness;
using Spof.Code.Tests.Packages;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>A scan checks the names in the models of a catalog against their packages.</summary>
public sealed class ModelCheckTests
{
    private const string Package = """
        namespace Ledger;
        public class Settings(string host) { public string Url { get; set; } = host; }
        public class ClientBase { public void Post() { } }
        public class LedgerClient : ClientBase { public LedgerClient(Settings settings) { } }
        public class LedgerException : System.Exception;
        public static class Extensions { public static void Audit(this ClientBase client) { } }
        """;

    private const string Model = """
        { "libraries": [{
          "server": "Http",
          "packages": ["Ledger"],
          "clients": [{ "constructor": "Ledger.LedgerClient", "address": { "parameter": ["settings", "host"], "property": "Url" } }],
          "remoteCalls": ["LedgerClient.Post", "LedgerClient.Audit"],
          "exceptions": ["Ledger.LedgerException", "System.TimeoutException"]
        }] }
        """;

    private static readonly string MisspelledModel = Model
        .Replace("host", "hosts", StringComparison.Ordinal)
        .Replace("Audit", "Audt", StringComparison.Ordinal)
        .Replace("LedgerException", "LegerException", StringComparison.Ordinal);

    [Fact]
    public async Task Inherited_members_extension_methods_and_nested_parameters_exist() => Assert.Empty(await CheckAsync(Model));

    [Fact]
    public async Task A_misspelled_name_is_reported_with_its_line_and_the_nearest_name() =>
        Assert.Equal(
            [
                "spof.catalog.json:4 The parameter 'hosts' matches nothing in the referenced packages. The nearest name is 'host'.",
                "spof.catalog.json:5 The member 'Audt' matches nothing in the referenced packages. The nearest name is 'Audit'.",
                "spof.catalog.json:6 The type 'Ledger.LegerException' matches nothing in the referenced packages. The nearest name is 'Ledger.LedgerException'.",
            ],
            await CheckAsync(MisspelledModel)
        );

    [Theory]
    [InlineData("Other")]
    [InlineData("Ledger.Hosting")]
    [InlineData("Ledger;Ledger.Hosting")]
    public async Task Nothing_is_reported_if_a_package_of_the_library_is_absent(string references) =>
        Assert.Empty(await CheckAsync(MisspelledModel, references));

    [Fact]
    public async Task A_remote_method_that_the_model_hides_is_reported_and_an_omitted_client_is_classified()
    {
        const string Source = """
            namespace Ledger;
            public class Client(string url)
            {
                public Task PostAsync() => new HttpClient().GetAsync(url);
                public void Post() => PostAsync().Wait();
                public string Describe() => url;
            }
            public class Importer(string url) { public void Import() => new Client(url).Post(); }
            """;
        const string Catalog = """
            { "libraries": [{
              "server": { "name": "Ledger", "kind": "database" }, "packages": ["Ledger"], "namespaces": ["Ledger"], "asyncOnly": true,
              "clients": [{ "constructor": "Ledger.Client", "address": { "parameter": "url" } }]
            }] }
            """;
        using var program = new PackagedProgram()
            .AddPackage("Ledger", Source)
            .AddProgram("", """app.MapGet("/", () => new Ledger.Importer("https://ledger.contoso.com").Import());""");
        program.Repository.AddFile("spof.catalog.json", Catalog);

        var model = await program.ReadAsync();

        var notes = model.Gaps.Where(gap => gap.Subject == GapSubject.Model);
        Assert.Equal("Hard ledger.contoso.com", model.Describe("GET /"));
        Assert.Equal(["Client.Post"], notes.Select(gap => gap.Reason.Split('\'')[1]));
    }

    private static async Task<IEnumerable<string>> CheckAsync(string model, string references = "Ledger")
    {
        var project = $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup><PackageReference Include="{references}" Version="1.0.0" /></ItemGroup>
            </Project>
            """;
        using var repository = new Repository()
            .AddPackage("Ledger", "1.0.0", Package)
            .AddFile("Shop.csproj", project)
            .AddFile("spof.catalog.json", model);

        var gaps = (await repository.ReadAsync()).Gaps;

        return gaps.Where(gap => gap.Subject == GapSubject.Model).Select(gap => $"{gap.At.Path}:{gap.At.Line} {gap.Reason}");
    }
}
