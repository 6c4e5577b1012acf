using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Scans three realistic services that call each other, without restoring packages.</summary>
public sealed class CallChainTests
{
    private const string Compose = """
        name: shop
        services:
          storefront:
            build: src/Storefront
            ports: ["80:8080"]
            environment: { Services__Orders: "http://orders:8080" }
          orders:
            build: src/Orders
            environment: { Services__Inventory: "http://inventory:8080", ConnectionStrings__Orders: "Host=orders-db;Database=orders;Username=o;Password=x;Command Timeout=2" }
          inventory:
            build: src/Inventory
          orders-db:
            image: postgres:17
        """;

    /// <summary>Creates a service with a client that calls another service, using the given timeout and handler chain.</summary>
    private static string CreateProgram(string client, string key, string timeout, string chain, string more = "") =>
        $$"""
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.Http.Resilience;
            using Polly;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient<{{client}}>(client =>
            {
                client.BaseAddress = new Uri(builder.Configuration["{{key}}"]!);
                {{timeout}}
            }){{chain}};
            {{more}}
            var app = builder.Build();
            app.MapGet("/", (HttpContext http, {{client}} client) => client.GetAsync(http.RequestAborted));
            app.Run();

            public sealed class {{client}}(HttpClient http)
            {
                public Task<string> GetAsync(CancellationToken cancellation) => http.GetStringAsync("items", cancellation);
            }
            """;

    private const string Retry3 = """

            .AddResilienceHandler("retry", pipeline => pipeline.AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 3 }))
        """;

    private static Shop CreateServices(string storefront, string orders)
    {
        var shop = new Shop()
            .WithFile("compose.yaml", Compose)
            .WithFile("src/Inventory/Program.cs", "WebApplication.CreateBuilder(args).Build().Run();")
            .WithFile("src/Storefront/Program.cs", storefront)
            .WithFile("src/Orders/Program.cs", orders);
        foreach (var project in new[] { "Storefront", "Orders", "Inventory" })
        {
            shop.WithFile(
                    $"src/{project}/{project}.csproj",
                    """
                    <Project Sdk="Microsoft.NET.Sdk.Web">
                      <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                      <ItemGroup>
                        <PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="10.11.0" />
                        <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.3" />
                      </ItemGroup>
                    </Project>
                    """
                )
                .WithFile(
                    $"src/{project}/Dockerfile",
                    $"""
                    FROM mcr.microsoft.com/dotnet/aspnet:10.0
                    ENTRYPOINT ["dotnet", "{project}.dll"]
                    """
                );
        }

        return shop;
    }

    private static async Task<Finding[]> ScanAsync(Shop shop)
    {
        using (shop)
        {
            return [.. (await shop.ScanAsync()).Findings.Where(f => f.RuleId.StartsWith("SPOF702", StringComparison.Ordinal))];
        }
    }

    [Fact]
    public async Task Retries_of_two_chained_services_multiply()
    {
        var finding = Assert.Single(
            await ScanAsync(
                CreateServices(
                    CreateProgram("OrdersClient", "Services:Orders", "client.Timeout = TimeSpan.FromSeconds(60);", Retry3),
                    CreateProgram("InventoryClient", "Services:Inventory", "client.Timeout = TimeSpan.FromSeconds(10);", Retry3)
                )
            )
        );

        Assert.Equal(("SPOF7020", FindingLevel.Warning, "orders"), (finding.RuleId, finding.Level, finding.NodeName));
        Assert.Contains(
            "(4 by 'storefront' × 4 by 'orders'). If 'inventory' fails, one request to 'storefront' can cause 16 calls to it.",
            finding.Message,
            StringComparison.Ordinal
        );
        Assert.All(new[] { "src/Storefront/Program.cs", "src/Orders/Program.cs" }, file =>
            Assert.Contains(finding.Chain, e => e.At.Path == file && e.Text.Contains("AddRetry", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_timeout_longer_than_the_callers_is_found_through_the_connection_string()
    {
        var finding = Assert.Single(
            await ScanAsync(
                CreateServices(
                    CreateProgram("OrdersClient", "Services:Orders", "client.Timeout = TimeSpan.FromSeconds(5);", ""),
                    CreateProgram(
                        "InventoryClient",
                        "Services:Inventory",
                        "client.Timeout = TimeSpan.FromSeconds(3);",
                        "",
                        """
                        builder.Services.AddDbContext<OrdersContext>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Orders"), p => p.EnableRetryOnFailure(3)));
                        """
                    )
                        + """

                        public sealed class OrdersContext(DbContextOptions<OrdersContext> options) : DbContext(options);
                        """
                )
            )
        );

        Assert.Equal(("SPOF7021", "orders"), (finding.RuleId, finding.NodeName));
        Assert.StartsWith(
            "'storefront' times out on 'orders' after 5 s, but 'orders' can wait 12 s (4 attempts of 2 s, with delays) for 'orders-db'",
            finding.Message,
            StringComparison.Ordinal
        );
        Assert.Contains(finding.Chain, e => e.Text == "command timeout 2 s" && e.At.Path == "compose.yaml");
    }

    [Fact]
    public async Task Retries_only_in_the_outermost_service_and_decreasing_timeouts_are_not_reported() =>
        Assert.Empty(
            await ScanAsync(
                CreateServices(
                    CreateProgram("OrdersClient", "Services:Orders", "client.Timeout = TimeSpan.FromSeconds(20);", Retry3),
                    CreateProgram("InventoryClient", "Services:Inventory", "client.Timeout = TimeSpan.FromSeconds(3);", "")
                )
            )
        );
}
