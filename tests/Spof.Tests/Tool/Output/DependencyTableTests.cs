using System.Text.RegularExpressions;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Output;

/// <summary>Tests the table that says what stops if a server is down, from source files.</summary>
public sealed class DependencyTableTests
{
    private const string Query = """
        app.MapGet("/orders", async (IConfiguration settings) =>
        {
            await using var connection = new Npgsql.NpgsqlConnection(settings.GetConnectionString("Main"));
            await connection.OpenAsync();
        });
        """;

    [Fact]
    public async Task A_scan_of_code_alone_names_a_server_by_its_product_and_setting()
    {
        var system = new SmallSystem().AddProgram("desk", "", Query + FormatPlainRoutes(1), "", "Npgsql");

        Assert.Equal(["PostgreSQL (Main)|GET /orders|unknown"], await GetRowsAsync(system));
    }

    [Theory]
    [InlineData("", "PostgreSQL (Bot)|no known caller|unknown")]
    [InlineData(Query, "PostgreSQL (Main)|GET /orders|unknown")]
    public async Task A_database_without_a_known_caller_has_a_row_only_if_it_is_the_only_one(string query, string row)
    {
        const string Registration = """
            builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Bot")));
            """;
        var system = new SmallSystem().AddProgram("desk", Registration, query + FormatPlainRoutes(1), "", "Npgsql");

        Assert.Equal([row], await GetRowsAsync(system));
    }

    [Fact]
    public async Task The_greatest_loss_comes_first_and_at_most_six_rows_are_shown()
    {
        var routes = Enumerable
            .Range(1, 8)
            .SelectMany(vendor => Enumerable.Range(0, vendor).Select(n => FormatCall($"{vendor}/{n}", $"api.vendor{vendor}.io")));
        var system = new SmallSystem().AddProgram("desk", "", string.Concat(routes)).Deploy("desk", 2);

        var rows = await GetRowsAsync(system);

        Assert.Equal(Enumerable.Range(3, 6).Reverse().Select(n => $"api.vendor{n}.io|{n} of 36 routes|third party"), rows);
        Assert.Contains("2 more: 'spof routes", (await system.ScanAsync()).GetScreen(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_configuration_of_an_object_mapper_in_a_missing_package_adds_no_route()
    {
        const string Setup = "TypeAdapterConfig<Uri, Uri>.NewConfig().Map(copy => copy.Host, source => source.Host);";
        var routes = string.Concat(Enumerable.Range(1, 3).Select(number => FormatCall($"rate{number}", "api.rates.io")));
        var system = new SmallSystem()
            .AddProgram("desk", Setup, routes + """app.Map("/plain", () => 1);""", "", "Mapster@7.4.0")
            .Deploy("desk", 2);

        Assert.Equal(["api.rates.io|3 of 4 routes|third party"], await GetRowsAsync(system));
    }

    [Fact]
    public async Task A_cache_whose_connection_a_missing_package_creates_is_still_needed()
    {
        const string Setup =
            "builder.Services.AddStackExchangeRedisCache(o => o.ConnectionMultiplexerFactory = () => Vendor.Pool.GetAsync());";
        const string Route = """
            app.MapGet("/cart", (Microsoft.Extensions.Caching.Distributed.IDistributedCache cache) => cache.GetAsync("cart"));
            """;
        string[] packages = ["Microsoft.Extensions.Caching.StackExchangeRedis", "Vendor.Pool@1.0.0"];
        var system = new SmallSystem().AddProgram("desk", Setup, Route + FormatPlainRoutes(1), "", packages);

        Assert.Equal(["Redis|GET /cart|unknown"], await GetRowsAsync(system));
    }

    [Theory]
    [InlineData("api.rates.io", true)]
    [InlineData("example.com", false)]
    [InlineData("rates.localtest.me", false)]
    [InlineData("localhost:5001", false)]
    public async Task A_placeholder_or_a_host_of_a_developer_has_no_row(string host, bool hasRow)
    {
        var system = new SmallSystem().AddProgram("desk", "", FormatCall("rate", host)).Deploy("desk", 2);

        Assert.Equal(hasRow, (await GetRowsAsync(system)).Count > 0);
    }

    [Fact]
    public async Task The_clients_of_one_identity_provider_share_its_row()
    {
        const string Setup = """
            builder.Services.AddAuthentication().AddJwtBearer(options => options.Authority = builder.Configuration["KeyCloak:Authority"]);
            builder.Services.AddAuthorization();
            """;
        const string Routes = """
            app.MapGet("/me", () => 1).RequireAuthorization();
            app.MapGet("/users", (IConfiguration settings) => new HttpClient().GetStringAsync(settings["KeyCloak:Admin:Url"]));
            """;
        var system = new SmallSystem().AddProgram("desk", Setup, Routes, "", "Microsoft.AspNetCore.Authentication.JwtBearer");

        Assert.StartsWith("Keycloak|sign-in", Assert.Single(await GetRowsAsync(system)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_store_has_a_row_although_the_block_is_about_its_host()
    {
        const string Compose = """
            services:
              desk:
                build: desk
                restart: always
                ports: ["80:8080"]
                environment: { ConnectionStrings__Main: "Host=ledger" }
              ledger: { image: postgres, restart: always }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", Query + FormatPlainRoutes(1), "", "Npgsql")
            .AddFile("compose.prod.yml", Compose);

        Assert.Contains("PostgreSQL (ledger)|GET /orders|1 instance", await GetRowsAsync(system));
    }

    [Fact]
    public async Task A_server_whose_failure_ends_the_process_is_marked()
    {
        const string Worker = """
            class Rates : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    while (!stop.IsCancellationRequested)
                    {
                        await new HttpClient().GetStringAsync("https://api.rates.io/today", stop);
                        await Task.Delay(1000, stop);
                    }
                }
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHostedService<Rates>();", FormatPlainRoutes(3), Worker)
            .Deploy("desk", 2);

        Assert.Matches(@"^api.rates.io\|.* \(crash\)\|third party$", Assert.Single(await GetRowsAsync(system)));
    }

    [Theory]
    [InlineData(44, 0)]
    [InlineData(0, 1)]
    public async Task No_failover_for_a_public_api_fails_the_gate_only_if_users_would_notice(int otherRoutes, int exitCode)
    {
        using var folder = new SmallSystem()
            .AddProgram("desk", "", FormatCall("rate", "api.rates.io") + FormatPlainRoutes(otherRoutes))
            .Deploy("desk", 2)
            .AddFile("spof.yml", """nodes: [{ match: "host:api.rates.io", replicas: 1, failover: none }]""")
            .WriteTo(new TemporaryFolder(), "");

        var (actual, screen, _) = await ShopFixture.RunAsync("scan", folder.Root);

        Assert.True(actual == exitCode, screen);
    }

    [Fact]
    public async Task The_comment_has_the_rows_of_the_screen_and_the_scan_names_its_files()
    {
        using var folder = new SmallSystem()
            .AddProgram("desk", "", Query + FormatPlainRoutes(1), "", "Npgsql")
            .WriteTo(new TemporaryFolder(), "");

        var (_, screen, errors) = await ShopFixture.RunAsync("scan", folder.Root, "-o", $"comment={folder["a.md"]}");

        Assert.Matches(
            @"\| PostgreSQL \\?\(Main\\?\) \| GET /orders \| unknown \|",
            await File.ReadAllTextAsync(folder["a.md"], TestContext.Current.CancellationToken)
        );
        Assert.Matches(@"Wrote .*a\.md", screen + errors);
    }

    private static string FormatCall(string route, string host) =>
        $"""app.MapGet("/{route}", () => new HttpClient().GetStringAsync("https://{host}/v1"));""";

    private static string FormatPlainRoutes(int count) =>
        string.Concat(Enumerable.Range(1, count).Select(number => $"""app.MapGet("/plain{number}", () => 1);"""));

    /// <summary>Returns the rows of the table, with a bar between their cells.</summary>
    private static async Task<List<string>> GetRowsAsync(SmallSystem system) =>
        [
            .. (await system.ScanAsync())
                .GetScreen()
                .Split('\n')
                .SkipWhile(line => !line.StartsWith("If this is down", StringComparison.Ordinal))
                .Skip(1)
                .TakeWhile(line => line.Contains("  ", StringComparison.Ordinal))
                .Select(line => Regex.Replace(line, "  +", "|")),
        ];
}
