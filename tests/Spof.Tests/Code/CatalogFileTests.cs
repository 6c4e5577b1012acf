using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that catalogs in a project's folder and its parent folders apply to a scan as they do to a build.</summary>
public sealed class CatalogFileTests
{
    private const string Web =
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>""";

    private static Repository CreateShop() =>
        new Repository()
            .AddFile("src/Shop/Shop.csproj", Web)
            .AddFile(
                "src/Shop/Program.cs",
                """
                var app = WebApplication.Create(args);
                app.MapGet("/", () => Shop.Rates.Get());
                app.Run();
                """
            )
            .AddFile(
                "src/Shop/Rates.cs",
                """
                namespace Shop;
                public static class Rates
                {
                    private static readonly HttpClient Http = new() { BaseAddress = new Uri("https://api.partner-pay.io") };
                    public static Task<string> Get() => Http.GetStringAsync("v1/rates");
                }
                """
            );

    private static async Task<string?> GetCategoryAsync(Repository shop) =>
        (await shop.ReadAsync())
            .Findings.SingleOrDefault(f => f.RuleId == "SPOF3001" && f.Level == FindingLevel.Warning)
            ?.Properties.GetValueOrDefault("category");

    private static string CreateCatalog(string category) => $$"""{ "thirdPartyHosts": { "partner-pay.io": "{{category}}" } }""";

    [Fact]
    public async Task Without_a_catalog_the_host_is_not_a_known_third_party()
    {
        using var shop = CreateShop();
        Assert.Null(await GetCategoryAsync(shop));
    }

    [Theory]
    [InlineData("spof.catalog.json")]
    [InlineData("src/spof.catalog.json")]
    [InlineData("src/Shop/spof.catalog.json")]
    public async Task A_catalog_applies_to_the_projects_below_it(string path)
    {
        using var shop = CreateShop().AddFile(path, CreateCatalog("partner"));
        Assert.Equal("partner", await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task A_catalog_in_a_sibling_folder_does_not_apply()
    {
        using var shop = CreateShop().AddFile("src/Other/spof.catalog.json", CreateCatalog("partner"));
        Assert.Null(await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task Two_catalogs_are_merged_and_the_nearer_one_takes_precedence()
    {
        using var shop = CreateShop()
            .AddFile("src/Shop/spof.catalog.json", CreateCatalog("near"))
            .AddFile("spof.catalog.json", CreateCatalog("far"));
        Assert.Equal("near", await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task Invalid_catalog_content_is_reported_once_as_a_gap_with_its_location()
    {
        using var shop = CreateShop()
            .AddFile("spof.catalog.json", "{\n  \"hosts\": {}\n}")
            .AddFile("src/B/B.csproj", Web)
            .AddFile("src/B/Program.cs", "WebApplication.Create(args).Run();");
        var gap = Assert.Single((await shop.ReadAsync()).Gaps, g => g.At.Path == "spof.catalog.json");
        Assert.Equal((2, "Not a valid catalog: 'hosts' is not a known property."), (gap.At.Line, gap.Reason));
    }
}
