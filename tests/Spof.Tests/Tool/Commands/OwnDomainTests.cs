using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

/// <summary>A service calls billing.contoso.com. The other files of the repository decide whether that host is a third party.</summary>
public sealed class OwnDomainTests : IDisposable
{
    private const string Ingress = """
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: { name: web, namespace: shop }
        spec:
          rules:
            - host: shop.contoso.com
              http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] }
        """;

    private const string AppService = """
        resource "azurerm_linux_web_app" "portal" { name = "portal" }
        resource "azurerm_app_service_custom_hostname_binding" "portal" { hostname = "portal.contoso.com" }
        """;

    private const string Bicep = """
        resource portal 'Microsoft.Web/sites@2024-04-01' = {
          name: 'portal'
        }
        resource binding 'Microsoft.Web/sites/hostNameBindings@2024-04-01' = {
          parent: portal
          name: 'portal.contoso.com'
        }
        """;

    private readonly ShopFixture _shop = new();

    public OwnDomainTests()
    {
        _shop.Write(
            "src/Web/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
            </Project>
            """
        );
        _shop.Write(
            "src/Web/Program.cs",
            """
            var app = WebApplication.Create(args);
            app.MapGet("/invoices", () => new HttpClient().GetStringAsync("https://billing.contoso.com/invoices"));
            app.Run();
            """
        );
    }

    [Theory]
    [InlineData("deploy/ingress.yaml", Ingress)]
    [InlineData("infra/main.tf", AppService)]
    [InlineData("infra/main.bicep", Bicep)]
    [InlineData(".globalconfig", "is_global = true\nspof.internal_domains = contoso.com\n")]
    public async Task A_file_that_shows_ownership_of_the_domain_makes_the_host_a_first_party_service(string path, string text)
    {
        Assert.Equal("thirdParty", await ScanKindAsync());

        _shop.Write(path, text);

        Assert.Equal("workload", await ScanKindAsync());
    }

    [Fact]
    public async Task No_second_provider_is_advised_for_a_first_party_host()
    {
        _shop.Write("spof.yml", "nodes: [{ match: billing.contoso.com, replicas: 1 }]\n");
        Assert.Contains("second provider", await ReadAdviceAsync(), StringComparison.OrdinalIgnoreCase);

        _shop.Write("deploy/ingress.yaml", Ingress);

        var advice = await ReadAdviceAsync();
        Assert.Contains("billing.contoso.com", advice, StringComparison.Ordinal);
        Assert.DoesNotContain("second provider", advice, StringComparison.OrdinalIgnoreCase);
    }

    public void Dispose() => _shop.Dispose();

    private async Task<string> ReadAdviceAsync() =>
        (await _shop.RunOnFolderAsync("explain", "billing.contoso.com")).Out + (await _shop.RunOnFolderAsync("advise")).Out;

    private async Task<string?> ScanKindAsync()
    {
        var (_, output, _) = await _shop.ScanAsync("--format", "json");
        using var result = JsonDocument.Parse(output);
        return result
            .RootElement.GetProperty("targets")
            .EnumerateArray()
            .SelectMany(target => target.GetProperty("components").EnumerateArray())
            .First(component => component.GetProperty("id").GetString() == "host:billing.contoso.com")
            .GetProperty("kind")
            .GetString();
    }
}
