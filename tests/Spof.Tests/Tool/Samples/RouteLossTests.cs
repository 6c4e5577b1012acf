using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Verifies that a failure affects only the routes that call the failed component.</summary>
public sealed class RouteLossTests
{
    private const string Compose = """
        name: shop
        services:
          checkout: { image: acme/checkout:1, ports: ["80:8080"], deploy: { replicas: 2 }, environment: { ConnectionStrings__Ranks: 'ranks:6379' } }
          ranks: { image: "redis:7" }
        """;

    private const string Program = """
        using StackExchange.Redis;
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Ranks")!));
        var app = builder.Build();
        app.MapGet("/popular", async (IConnectionMultiplexer ranks) => (await ranks.GetDatabase().StringGetAsync("popular")).ToString());
        app.MapGet("/price/{id}", (string id) => id.Length);
        ROUTES
        app.Run();
        """;

    private static async Task<DeploymentTarget> ScanAsync(
        string routes = "",
        string compose = Compose,
        params (string Path, string Text)[] files
    )
    {
        using var shop = new Shop()
            .WithFile("compose.yaml", compose)
            .WithFile("src/Checkout/Program.cs", Program.Replace("ROUTES", routes, StringComparison.Ordinal));
        foreach (var (path, text) in files)
        {
            shop.WithFile(path, text);
        }

        return Assert.Single((await shop.ScanAsync()).System.Targets);
    }

    private static string Describe(EntryPoint entryPoint) =>
        $"{entryPoint.Name} {string.Join(", ", entryPoint.Routes)}".TrimEnd();

    /// <summary>Returns the names and routes of the entry points that certainly fail without a component.</summary>
    private static string[] GetFailedEntryPoints(DeploymentTarget target, string name)
    {
        var needs = target
            .Dependencies.Where(d => d.Strength == DependencyStrength.Hard && (d.Phase & UsagePhases.Request) != 0)
            .ToLookup(d => d.From, d => d.Targets[0], StringComparer.Ordinal);
        return [.. target.EntryPoints.Where(e => Reaches(e.ComponentId, [])).Select(Describe).Order(StringComparer.Ordinal)];

        bool Reaches(string id, HashSet<string> seen) =>
            target.Components.Single(c => c.Id == id).Name == name || (seen.Add(id) && needs[id].Any(t => Reaches(t, seen)));
    }

    [Fact]
    public async Task Each_group_of_routes_with_the_same_dependencies_is_an_entry_point()
    {
        var target = await ScanAsync("app.MapPost(\"/order\", () => 1);");
        Assert.Equal(
            ["checkout GET /popular", "checkout GET /price/{id}, POST /order"],
            target.EntryPoints.Select(Describe).Order(StringComparer.Ordinal)
        );
        Assert.Equal(["checkout GET /popular"], GetFailedEntryPoints(target, "ranks"));
        Assert.Equal(2, GetFailedEntryPoints(target, "checkout").Length);
    }

    /// <summary>Path segments that look like secrets are redacted, so two routes can have the same name.</summary>
    [Fact]
    public async Task Routes_with_the_same_name_are_distinguished()
    {
        var target = await ScanAsync(
            """
            app.MapGet("/reports/q4-export2024", async (IConnectionMultiplexer ranks) => (await ranks.GetDatabase().StringGetAsync("q4")).ToString());
            app.MapGet("/reports/q3-export2023", () => 3);
            """
        );
        Assert.Equal(2, target.EntryPoints.Select(e => e.Id).Distinct().Count());
        Assert.Single(GetFailedEntryPoints(target, "ranks"));
    }

    [Fact]
    public async Task A_named_route_shows_its_own_line_even_if_another_has_the_same_dependencies()
    {
        var target = await ScanAsync(
            "app.MapGet(\"/rare\", (IConnectionMultiplexer ranks) => ranks.GetDatabase().StringGetAsync(\"rare\"));",
            files: ("spof.yml", "entryPoints:\n  - { name: rarities, match: { node: checkout, path: /rare } }\n")
        );
        var rare = target.EntryPoints.Single(e => e.Name == "rarities");

        Assert.Equal(
            7,
            target.Dependencies.Single(d => d.From == rare.ComponentId && !d.CodeDependencyIds.IsEmpty).Evidence[0].At.Line
        );
    }

    [Fact]
    public async Task Routes_with_identical_dependencies_remain_one_entry_point()
    {
        var target = await ScanAsync(
            "app.Use(async (context, next) => { await context.RequestServices.GetRequiredService<IConnectionMultiplexer>().GetDatabase().StringIncrementAsync(\"asked\"); await next(); });"
        );
        Assert.Equal(["checkout"], GetFailedEntryPoints(target, "ranks"));
    }

    [Fact]
    public async Task A_caller_that_uses_only_the_service_name_may_depend_on_any_route()
    {
        var target = await ScanAsync(
            "",
            Compose + "\n  web: { image: acme/web:1, ports: ['81:8080'] }\n",
            (
                "src/Web/Web.csproj",
                "<Project Sdk=\"Microsoft.NET.Sdk.Web\"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"
            ),
            (
                "src/Web/Program.cs",
                """
                var app = WebApplication.CreateBuilder(args).Build();
                app.MapGet("/", () => new HttpClient().GetStringAsync("http://checkout:8080/popular"));
                app.Run();
                """
            )
        );
        Assert.Equal(["checkout GET /popular", "web"], GetFailedEntryPoints(target, "ranks"));
    }

    [Fact]
    public async Task A_third_party_that_no_entry_point_reaches_has_no_impact()
    {
        var target = await ScanAsync(
            files: (
                "src/Checkout/Mail.cs",
                """
                public class Mail { public Task SendAsync() => new HttpClient().PostAsync("https://api.sendgrid.com/v3/mail/send", null); }
                """
            )
        );
        Assert.Empty(GetFailedEntryPoints(target, "api.sendgrid.com"));
    }
}
