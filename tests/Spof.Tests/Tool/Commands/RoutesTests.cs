using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

public sealed class RoutesTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public RoutesTests()
    {
        _shop.Write(
            "src/Billing.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="Npgsql.DependencyInjection" Version="10.0.0" /><Using Include="Npgsql" /></ItemGroup>
            </Project>
            """
        );
        _shop.Write(
            "src/Program.cs",
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddNpgsqlDataSource(builder.Configuration.GetConnectionString("Bills")!);
            var app = builder.Build();
            app.MapGet("/bills", (NpgsqlDataSource bills) => bills.OpenConnection().Database);
            app.MapGet("/taxes", () => 19);
            app.Run();
            """
        );
    }

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> RunRoutesAsync(params string[] args) =>
        ShopFixture.RunAsync(["routes", "--path", _shop.Folder, .. args]);

    [Fact]
    public async Task An_optional_call_to_a_server_that_startup_requires_is_listed()
    {
        _shop.Write(
            "src/Program.cs",
            """
            var app = WebApplication.Create();
            var bills = NpgsqlDataSource.Create("Host=bills");
            bills.OpenConnection();
            app.MapGet("/bills", () => { try { bills.OpenConnection(); } catch { } });
            app.Run();
            """
        );

        Assert.Matches("GET /bills +soft.* bills", (await RunRoutesAsync()).Out);
    }

    [Fact]
    public async Task A_service_without_code_is_not_said_to_have_no_dependencies()
    {
        using var folder = new Joins.SmallSystem()
            .AddProgram("till", "", """app.MapGet("/", () => 1);""")
            .Deploy("till", 2)
            .Deploy("desk", 2)
            .WriteTo(new TemporaryFolder(), "");

        var (_, output, _) = await ShopFixture.RunAsync(["routes", "--path", folder.Root]);

        Assert.Matches(@"desk.*\s+any request +unknown: its code was not analyzed", output);
    }

    [Theory]
    [InlineData("Production", "soft")]
    [InlineData("Staging", "unknown")]
    public async Task A_fallback_counts_only_if_the_environment_configures_a_different_server_for_it(
        string environment,
        string expected
    )
    {
        _shop.Write("src/appsettings.json", """{ "Main": "Host=first", "Spare": "Host=second" }""");
        _shop.Write("src/appsettings.Staging.json", """{ "Spare": "Host=first" }""");
        _shop.Write(
            "src/Program.cs",
            """
            var app = WebApplication.Create();
            app.MapGet("/bills", (IConfiguration settings) =>
            {
                try { new NpgsqlConnection(settings["Main"]).Open(); }
                catch (Exception) { new NpgsqlConnection(settings["Spare"]).Open(); }
            });
            app.Run();
            """
        );

        var (_, rows, _) = await ShopFixture.RunAsync(
            "routes",
            "--path",
            _shop.GetPath("src"),
            "--format",
            "csv",
            "--environment",
            environment
        );

        Assert.Contains($"GET /bills,PostgreSql:Main,{expected},", rows, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unresolved_call_and_an_invalid_input_are_reported()
    {
        _shop.Write(
            "src/Program.cs",
            """
            var app = WebApplication.Create();
            app.MapGet("/book", () => Ledger.BookAsync());
            app.Run();
            """
        );
        _shop.Write("src/spof.catalog.json", "{ broken");

        var (_, text, error) = await ShopFixture.RunAsync("routes", "--path", _shop.GetPath("src"));

        Assert.Contains("has an unresolved call: 'Ledger.BookAsync'", text, StringComparison.Ordinal);
        Assert.Matches("Invalid input: .*spof.catalog.json:1", error);
        Assert.Contains(
            "1 call was not resolved",
            (await ShopFixture.RunAsync("scan", _shop.GetPath("src"))).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_service_lists_its_dependencies_and_an_undeployed_program_lists_its_calls()
    {
        _shop.Write("spof.yml", "programs: [{ project: Billing, runsIn: none }]");
        var (code, text, _) = await RunRoutesAsync();
        Assert.Equal(0, code);
        Assert.Equal(
            """
            web (service)
              any request  requires orders-db

            Billing (not deployed by the analyzed target)
              GET /bills  calls PostgreSql:ConnectionStrings:Bills
              GET /taxes  no remote calls
              start-up    no remote calls


            """,
            text
        );
    }

    [Fact]
    public async Task A_deployed_program_lists_the_components_of_each_route()
    {
        _shop.Write(
            "deploy/app.yaml",
            ShopFixture
                .Manifest.Replace("/web:1", "/billing:1", StringComparison.Ordinal)
                .Replace("name: DB", "name: ConnectionStrings__Bills", StringComparison.Ordinal)
        );

        Assert.Equal(
            """
            web (2 routes, Billing)
              GET /bills  requires orders-db
              GET /taxes  no remote dependencies


            """,
            (await RunRoutesAsync("web")).Out
        );
    }

    [Fact]
    public async Task A_route_whose_code_was_not_found_may_depend_on_anything()
    {
        _shop.Write("spof.yml", "programs: [{ project: Billing, runsIn: none }]");
        _shop.Write(
            "src/Program.cs",
            """var app = WebApplication.Create(args); app.MapGet("/bills", Elsewhere.Bills); app.Run();"""
        );

        Assert.Contains(
            "GET /bills  may call anything (the route handler was not found)",
            (await RunRoutesAsync()).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_scan_that_omits_routes_for_a_measurement_reports_the_omission()
    {
        var (_, without, _) = await ShopFixture.RunAsync(["scan", _shop.Folder, "--format", "json", "--no-routes"]);
        var (_, with, _) = await ShopFixture.RunAsync(["scan", _shop.Folder, "--format", "json"]);

        Assert.Contains("were skipped, as requested", without, StringComparison.Ordinal);
        Assert.DoesNotContain("GET /bills", without, StringComparison.Ordinal);
        Assert.Contains("GET /bills", with, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Audit", "hard")]
    [InlineData("Other", "soft")]
    public async Task The_calls_of_a_deployed_program_follow_the_variables_of_its_workload(string variable, string expected)
    {
        _shop.Write("src/appsettings.json", """{ "Audit": false, "ConnectionStrings": { "Bills": "Host=orders-db" } }""");
        _shop.Write(
            "src/Program.cs",
            """
            var app = WebApplication.Create();
            app.MapGet("/bills", (IConfiguration settings) =>
            {
                if (settings.GetValue<bool>("Audit")) new NpgsqlConnection(settings.GetConnectionString("Bills")).Open();
            });
            app.Run();
            """
        );
        _shop.Write(
            "deploy/billing.yaml",
            $$"""
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: billing }
            spec:
              selector: { matchLabels: { app: billing } }
              template:
                metadata: { labels: { app: billing } }
                spec:
                  containers: [{ name: billing, image: billing, env: [{ name: {{variable}}, value: "true" }] }]
            """
        );

        var (_, table, _) = await RunRoutesAsync("billing", "--format", "csv");

        Assert.Contains($"GET /bills,PostgreSql:ConnectionStrings:Bills,{expected},", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_that_is_matched_by_name_is_marked_as_inferred()
    {
        Assert.DoesNotContain("inferred", (await RunRoutesAsync()).Out, StringComparison.Ordinal);
        _shop.Write(
            "src/Billing.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              <ItemGroup><PackageReference Include="Neo4j.Driver" Version="99.0.0" /></ItemGroup>
            </Project>
            """
        );
        _shop.Write(
            "src/Program.cs",
            """
            using Neo4j.Driver;
            var app = WebApplication.Create();
            var graph = GraphDatabase.Driver(app.Configuration["Graph"]);
            app.MapGet("/bills", async () => await graph.VerifyConnectivityAsync());
            app.Run();
            """
        );

        Assert.Matches(@"inferred +Neo4j:Graph \(matched by name", (await RunRoutesAsync()).Out);
    }

    [Fact]
    public async Task The_table_has_a_row_for_each_dependency() =>
        Assert.Equal(
            """
            program,entry,dependency,answer,reason,way
            Billing,GET /bills,PostgreSql:ConnectionStrings:Bills,hard,,src/Program.cs:4
            Billing,GET /taxes,-,none,,src/Program.cs:5
            Billing,start-up,-,none,,src/Program.cs:1

            """,
            (await RunRoutesAsync("billing", "--format", "csv")).Out
        );

    [Fact]
    public async Task The_JSON_output_has_the_same_rows()
    {
        using var document = JsonDocument.Parse((await RunRoutesAsync("--format", "json")).Out);
        Assert.Equal(
            ["hard", "none", "none"],
            document.RootElement.GetProperty("entries").EnumerateArray().Select(e => e.GetProperty("answer").GetString())
        );
    }

    [Fact]
    public async Task An_unknown_name_lists_the_services_and_programs()
    {
        var (code, _, error) = await RunRoutesAsync("Shipping");
        Assert.Equal(2, code);
        Assert.Contains(
            "No service or program is named 'Shipping'. The names are web, Billing.",
            error,
            StringComparison.Ordinal
        );
    }
}
