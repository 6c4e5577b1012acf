using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

/// <summary>Tests which calls of one client count as one server if no file has their addresses.</summary>
public sealed class UnsetAddressTests
{
    [Theory]
    [InlineData("settings[\"Rates:Url\"]", "GET /maps", "GET /rates")]
    [InlineData("File.ReadAllText(\"rates.txt\")", "GET /maps", "GET /rates")]
    [InlineData("settings[\"Maps:Url\"]", "GET /maps, GET /rates")]
    public async Task Only_calls_with_the_same_setting_fail_together(string ratesUrl, params string[] expectedLosses)
    {
        using var folder = new TemporaryFolder()
            .WithFile(
                "Shop.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
            )
            .WithFile(
                "Program.cs",
                $$"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient<Shared>();
                var app = builder.Build();
                app.MapGet("/maps", (Shared shared) => shared.MapsAsync());
                app.MapGet("/rates", (Shared shared) => shared.RatesAsync());
                app.Run();
                class Shared(HttpClient client, IConfiguration settings)
                {
                    public Task<string> MapsAsync() => GetAsync(settings["Maps:Url"]);
                    public Task<string> RatesAsync() => GetAsync({{ratesUrl}});
                    private Task<string> GetAsync(string url) => client.GetStringAsync(url);
                }
                """
            );

        var (_, json, _) = await ShopFixture.RunAsync("scan", folder.Root, "--no-cache", "--format", "json");

        var losses =
            from row in JsonElement.Parse(json).GetProperty("failureModes").GetProperty("rows").EnumerateArray()
            where row.GetProperty("name").GetString() != "Shop"
            let routes = row.GetProperty("loss").GetProperty("certain").GetProperty("routeNames")
            select string.Join(", ", routes.EnumerateArray());
        Assert.Equal(expectedLosses, losses.Order(StringComparer.Ordinal));
    }
}
