using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>
/// Tests that a catalog in a package's <c>spof</c> folder applies to a scan, which runs no build file, as it does to a build.
/// </summary>
public sealed class PackageCatalogTests
{
    private const string Shipped = "contoso.spof/1.0.0/spof/Contoso.spof.catalog.json";

    private static string CreateProject(string items) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup>{items}</ItemGroup></Project>
            """;

    private static Repository CreateShop(
        string items = """<PackageReference Include="Contoso.Spof" Version="1.0.0" PrivateAssets="all" />"""
    ) =>
        new Repository()
            .AddFile("src/Shop/Shop.csproj", CreateProject(items))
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

    private static string CreateCatalog(string category) => $$"""{ "thirdPartyHosts": { "partner-pay.io": "{{category}}" } }""";

    private static string? GetCategory(CodeModel model) =>
        model
            .Findings.SingleOrDefault(f => f.RuleId == "SPOF3001" && f.Level == FindingLevel.Warning)
            ?.Properties.GetValueOrDefault("category");

    private static async Task<string?> GetCategoryAsync(Repository shop) => GetCategory(await shop.ReadAsync());

    [Theory]
    [InlineData(Shipped, "packed")]
    [InlineData("contoso.spof/1.0.0/spof/spof.catalog.json", "packed")]
    [InlineData("contoso.spof/1.0.0/spof/Contoso.json", null)]
    [InlineData("contoso.spof/1.0.0/spof/deep/Contoso.spof.catalog.json", null)]
    [InlineData("contoso.spof/1.0.0/buildTransitive/Contoso.spof.catalog.json", null)]
    [InlineData("contoso.spof/2.0.0/spof/Contoso.spof.catalog.json", null)]
    [InlineData("other/1.0.0/spof/Contoso.spof.catalog.json", null)]
    public async Task Only_the_spof_folder_of_a_referenced_package_is_read(string path, string? category)
    {
        using var shop = CreateShop()
            .AddPackageFile("contoso.spof/1.0.0/readme.txt", "")
            .AddPackageFile(path, CreateCatalog("packed"));
        Assert.Equal(category, await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task The_catalog_of_a_transitive_package_applies()
    {
        using var shop = CreateShop("""<PackageReference Include="Contoso.Client" Version="1.0.0" />""")
            .AddPackage(
                "Contoso.Client",
                "1.0.0",
                "public class Client;",
                dependencies: """<dependency id="Contoso.Spof" version="1.0.0" />"""
            )
            .AddPackageFile(Shipped, CreateCatalog("packed"));
        Assert.Equal("packed", await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task The_catalog_of_a_package_that_a_restore_selected_applies()
    {
        using var shop = CreateShop()
            .AddPackageFile("contoso.spof/1.0.0/spof/Old.spof.catalog.json", CreateCatalog("old"))
            .AddPackageFile("contoso.spof/1.5.0/spof/New.spof.catalog.json", CreateCatalog("restored"));
        shop.AddFile("src/Shop/obj/project.assets.json", CreateAssetsFile(shop, "contoso.spof/1.5.0"));
        Assert.Equal("restored", await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task An_assets_file_cannot_name_a_folder_outside_the_package_folder()
    {
        using var shop = CreateShop("")
            .AddPackageFile("keep.txt", "")
            .AddFileOutsideRoot("spof/Contoso.spof.catalog.json", CreateCatalog("outside"));
        shop.AddFile("src/Shop/obj/project.assets.json", CreateAssetsFile(shop, "../outside"));
        Assert.Null(await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task A_repository_catalog_takes_precedence_over_a_package_catalog()
    {
        using var shop = CreateShop()
            .AddPackageFile(Shipped, CreateCatalog("packed"))
            .AddFile("spof.catalog.json", CreateCatalog("own"));
        Assert.Equal("own", await GetCategoryAsync(shop));
    }

    [Fact]
    public async Task Invalid_catalog_content_is_reported_once_with_the_package_and_the_line()
    {
        using var shop = CreateShop()
            .AddPackageFile(Shipped, "{\n  \"hosts\": {}\n}")
            .AddFile("src/B/B.csproj", CreateProject("""<PackageReference Include="Contoso.Spof" Version="1.0.0" />"""))
            .AddFile("src/B/Program.cs", "WebApplication.Create(args).Run();");
        var gap = Assert.Single((await shop.ReadAsync()).Gaps, g => g.At.Path == "Contoso.spof.catalog.json");
        Assert.Equal(
            (2, "Not a valid catalog of package 'Contoso.Spof': 'hosts' is not a known property."),
            (gap.At.Line, gap.Reason)
        );
    }

    [Fact]
    public async Task A_link_out_of_the_package_is_reported_and_not_followed()
    {
        using var shop = CreateShop()
            .AddFileOutsideRoot("Secret.spof.catalog.json", CreateCatalog("outside"))
            .AddPackageFile("contoso.spof/1.0.0/spof/readme.txt", "");
        SymbolicLinks.CreateToFile(Path.Combine(shop.Packages, Shipped), Path.Combine(shop.Outside, "Secret.spof.catalog.json"));
        var model = await shop.ReadAsync();
        Assert.Null(GetCategory(model));
        Assert.Contains(model.Gaps, g =>
            g.Reason
            == "'Contoso.spof.catalog.json' of package 'Contoso.Spof' is a link to a path outside the package; not followed."
        );
    }

    [Fact]
    public async Task An_oversized_file_is_reported_and_not_read()
    {
        using var shop = CreateShop().AddPackageFile(Shipped, CreateCatalog("packed") + new string(' ', 8 * 1024 * 1024));
        var model = await shop.ReadAsync();
        Assert.Null(GetCategory(model));
        Assert.Contains(model.Gaps, g => g.Reason == "File of package 'Contoso.Spof' cannot be read: it is larger than 8 MB.");
    }

    [Fact]
    public async Task Files_beyond_the_count_limit_are_reported_and_not_read()
    {
        using var shop = CreateShop();
        foreach (var number in Enumerable.Range(10, 17))
        {
            shop.AddPackageFile(
                $"contoso.spof/1.0.0/spof/C{number}.spof.catalog.json",
                number == 26 ? CreateCatalog("last") : "{}"
            );
        }

        var model = await shop.ReadAsync();
        Assert.Null(GetCategory(model));
        Assert.Contains(model.Gaps, g =>
            g.At.Path == "C26.spof.catalog.json"
            && g.Reason.Contains("a package can contain at most 16 catalogs", StringComparison.Ordinal)
        );
    }

    [Fact]
    [EndToEnd]
    public async Task An_exact_scan_reads_the_catalogs_that_the_build_names_in_any_folder()
    {
        using var shop = CreateShop(
                """<AdditionalFiles Include="../../../outside/*.json" /><AdditionalFiles Include="other.json" />"""
            )
            .AddFileOutsideRoot("Contoso.spof.catalog.json", CreateCatalog("named"))
            .AddFile("src/Shop/other.json", CreateCatalog("other"));
        var exact = await shop.ReadAsync(isExact: true);
        Assert.Equal("exact", Assert.Single(exact.Projects).Load.Loader);
        Assert.Equal("named", GetCategory(exact));
        Assert.Null(await GetCategoryAsync(shop));
    }

    private static string CreateAssetsFile(Repository shop, string path) =>
        $$"""
            {
              "targets": { "net11.0": { "Contoso.Spof/1.5.0": { "type": "package" } } },
              "libraries": { "Contoso.Spof/1.5.0": { "type": "package", "path": "{{path}}" } },
              "packageFolders": { {{System.Text.Json.JsonSerializer.Serialize(shop.Packages)}}: {} }
            }
            """;
}
