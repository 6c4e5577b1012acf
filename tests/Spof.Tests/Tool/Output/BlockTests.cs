using Spof.Analysis.Ranking;
using Spof.Linking;
using Spof.Model;
using Spof.Model.Json;
using Spof.Reporting;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Output;

/// <summary>Tests that a block says what the rest of its scan knows.</summary>
public sealed class BlockTests
{
    private const string Npgsql = "Npgsql.EntityFrameworkCore.PostgreSQL";
    private const string Context = "class Db(DbContextOptions<Db> options) : DbContext(options);";
    private const string Query = """app.MapGet("/loans", (Db db) => db.Set<object>().CountAsync());""";
    private const string Plain = SmallSystemParts.Plain;

    [Theory]
    [InlineData("async void", "", true)]
    [InlineData(
        "async void",
        """app.MapGet("/total", (HttpClient http) => http.GetStringAsync("https://hits.acme.io"));""",
        true
    )]
    [InlineData("async Task", "", false)]
    public async Task A_call_that_ends_the_process_needs_a_catch_and_not_a_queue(string kind, string route, bool crashes)
    {
        var awaits = crashes ? "" : "await ";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddHttpClient();",
                $$"""app.MapGet("/leaflet", async (HttpClient http) => { {{awaits}}Visits.Send(http); });""" + Plain + route,
                $$"""static class Visits { public static {{kind}} Send(HttpClient http) => await http.PostAsync("https://hits.acme.io", null); }"""
            )
            .Deploy("desk", 2);

        var finding = (await system.GetFindingAsync("SPOF7001"))!;

        Assert.Equal(crashes, finding.Statement.Contains("ends the process", StringComparison.Ordinal));
        Assert.Equal(crashes, finding.Fix.StartsWith("Catch", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Clients_of_one_registration_line_count_their_own_routes()
    {
        const string Types = """
            class Tides(HttpClient http) { public Task<string> Get() => http.GetStringAsync("a"); }
            class Berths(HttpClient http) { public Task<string> Get() => http.GetStringAsync("a"); }
            static class Remotes
            {
                public static void AddRemote<T>(this IServiceCollection services, string url) where T : class =>
                    services.AddHttpClient<T>(client => client.BaseAddress = new Uri(url));
            }
            """;
        const string Setup = """
            builder.Services.AddRemote<Tides>(builder.Configuration["Tides"]);
            builder.Services.AddRemote<Berths>(builder.Configuration["Berths"]);
            """;
        const string Routes = """
            app.MapGet("/tides", (Tides tides) => tides.Get());
            app.MapGet("/free", (Berths berths) => berths.Get());
            app.MapGet("/taken", (Berths berths) => berths.Get());
            """;

        var assessment = await new SmallSystem().AddProgram("desk", Setup, Routes, Types).Deploy("desk", 2).ScanAsync();

        Assert.Equal(
            [("Berths", 2), ("Tides", 1)],
            assessment.Findings.Where(f => f.RuleId == "SPOF3001").Select(f => (f.NodeName, f.CallPath!.EntryCount)).Order()
        );
    }

    [Fact]
    public async Task A_route_requires_the_database_whichever_address_its_context_gets()
    {
        const string Types = """
            class Db : DbContext
            {
                static string Address = "Host=127.0.0.1";
                public Db(string? address) { if (address != null) Address = address; }
                protected override void OnConfiguring(DbContextOptionsBuilder options) => options.UseNpgsql(Address);
            }
            """;
        var system = CreateDesk("""builder.Services.AddScoped(_ => new Db(builder.Configuration["Main"]));""", Query, Types);

        var assessment = await system.ScanAsync();

        var finding = assessment.Findings.First(f => f is { RuleId: "SPOF7001", NodeName: "db" });
        Assert.Equal(FindingLevel.Error, finding.Level);
        var row = Assert.Single(ListCalls(assessment), call => call.Entry == "GET /loans");
        Assert.Equal(("PostgreSql:127.0.0.1 or PostgreSql:Main", "hard"), (row.Dependency, row.Strength));
    }

    [Theory]
    [InlineData("new Db(builder.Configuration.GetConnectionString(\"Main\"))", "class Db(string text) : DbContext(text);", true)]
    [InlineData("new Db()", "class Db : DbContext { public Db() : base(\"name=Main\") { } }", true)]
    [InlineData(
        "new Db()",
        "class Db() : DbContext(\"Main\"); class Setup : DbConfiguration { public Setup() => SetExecutionStrategy(\"\", null); }",
        false
    )]
    public async Task A_context_of_Entity_Framework_6_requires_its_server(string creation, string types, bool lacksRetries)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.AddScoped(_ => {creation});", Query, types, "EntityFramework")
            .AddUsings("desk", "System.Data.Entity")
            .Deploy("desk", 2, SmallSystem.FormatVariable("ConnectionStrings__Main", "Server=db"))
            .Deploy("db", 1, image: "mcr.microsoft.com/mssql/server:2022-latest");

        var screen = (await system.ScanAsync()).GetScreen();

        Assert.Contains("✖ 'SQL Server' runs 1 instance. If it fails, desk is down.", screen, StringComparison.Ordinal);
        Assert.Equal(lacksRetries, screen.Contains("('Db', SPOF2003)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_client_is_a_part_of_the_block_of_its_server_and_repeats_no_count()
    {
        var screen = (await CreateDesk(Register(), Query + Plain).ScanAsync()).GetScreen();

        var block = Assert.Single(screen.Split("\n\n"), text => text.Contains("SPOF2003", StringComparison.Ordinal));
        Assert.StartsWith("✖ 'PostgreSQL' runs 1 instance. If it fails, 1 route of desk is down. That is GET /loans.", block);
        Assert.Contains(
            "\n  Also: Database client does not retry transient faults ('Db', SPOF2003).",
            block,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("affects", block, StringComparison.Ordinal);
        Assert.DoesNotContain("assumes", block, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Query, "", "1 more route that users call may be down.")]
    [InlineData("", "app.Services.GetRequiredService<Db>().Database.Migrate();", "1 route that users call may be down.")]
    public async Task The_full_text_of_a_lower_bound_has_its_upper_bound(string route, string startup, string expected)
    {
        const string Possible = """
            app.MapGet("/fines", (Db db) => builder.Configuration["Token"] is { Length: > 0 } ? db.Set<object>().Count() : 0);
            """;

        var finding = await CreateDesk(Register(), route + startup + Possible + Plain).GetFindingAsync("SPOF7001");

        Assert.Contains(expected, Spof.Reporting.FindingText.Describe(finding!), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("env: [{ name: Desk__Url, value: 'http://desk' }]", "site and desk are down.")]
    [InlineData("envFrom: [{ secretRef: { name: site } }]", "desk is down, and maybe site.")]
    public async Task A_guessed_hop_never_yields_is_down(string settings, string expected)
    {
        const string Route = """app.MapGet("/send", (HttpClient http) => http.GetStringAsync("https://sms.acme.io"));""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient();", Route)
            .Deploy("desk", 2)
            .AddProgram(
                "site",
                """builder.Services.AddHttpClient<Mail>(c => c.BaseAddress = new Uri(builder.Configuration["Desk:Url"]));""",
                SmallSystemParts.MailRoute,
                SmallSystemParts.MailClient
            )
            .Deploy("site", 2, settings)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "site",
                "spec: { defaultBackend: { service: { name: site, port: { number: 80 } } } }"
            );

        var finding = (await system.ScanAsync()).Findings.First(f => f is { RuleId: "SPOF7001", NodeName: "sms.acme.io" });

        Assert.EndsWith(expected, finding.Statement, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "RecurringJob.AddOrUpdate(\"a\", () => Console.WriteLine(), \"0 * * * *\");",
        "Run the timer of the job schedule"
    )]
    [InlineData("BackgroundJob.Enqueue(() => Console.WriteLine());", "Move the job schedule")]
    public async Task A_schedule_that_startup_restores_need_not_move(string job, string expected)
    {
        const string Setup = "builder.Services.AddHangfire(c => c.UseInMemoryStorage()).AddHangfireServer();";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, job + Plain, "", "Hangfire.AspNetCore", "Hangfire.InMemory")
            .AddUsings("desk", "Hangfire")
            .Deploy("desk", 1);

        Assert.StartsWith(expected, (await system.GetFindingAsync("SPOF7001"))!.Fix, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) Keys.UseDisk(keys); else keys.PersistKeysToStackExchangeRedis(null, \"k\");",
        false
    )]
    [InlineData("Keys.UseDisk(keys);", true)]
    public async Task Keys_on_disk_matter_only_if_production_stores_them_there(string choice, bool isReported)
    {
        const string Types = """
            static class Keys { public static void UseDisk(IDataProtectionBuilder keys) => keys.PersistKeysToFileSystem(new("/keys")); }
            """;
        const string Setup = "builder.Services.AddAuthentication().AddCookie(); var keys = builder.Services.AddDataProtection();";
        var system = new SmallSystem()
            .AddProgram("desk", Setup + choice, Plain, Types, "Microsoft.AspNetCore.DataProtection.StackExchangeRedis")
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", 2);

        Assert.Equal(isReported, (await system.ScanAsync()).GetScreen().Contains("SPOF4004", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_migrator_in_a_library_does_not_excuse_its_context()
    {
        const string Library = """
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.DependencyInjection;
            using Microsoft.Extensions.Hosting;
            public class Db(DbContextOptions<Db> options) : DbContext(options);
            public static class Setup { public static void AddDb(this IServiceCollection s) => s.AddDbContext<Db>(o => o.UseNpgsql("Host=db")); }
            public class Migrator(Db db, IHostApplicationLifetime host) { public void Run() { db.Database.Migrate(); host.StopApplication(); } }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddDb();", Query, "", Npgsql)
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddLibrary("parts", Library, "desk")
            .Deploy("desk", 2);

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF2003"))?.Level);
    }

    [Fact]
    public async Task The_doctor_lists_the_calls_that_the_screen_counts()
    {
        const string Route = """app.MapGet("/", (IPlugin plugin) => plugin.RunAsync());""";
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Route, "interface IPlugin { Task RunAsync(); }")
            .Deploy("desk", 2)
            .ScanAsync();

        var check = Assert.Single(DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default), c => c.Name == "call graph");

        Assert.Contains("1 call was not resolved", assessment.GetScreen(), StringComparison.Ordinal);
        Assert.StartsWith("desk/Program.cs:", Assert.Single(check.Details), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Login", 1)]
    [InlineData("Other", 2)]
    public async Task The_clients_of_one_address_have_one_server_and_one_question(string key, int count)
    {
        var setup = $"""
            builder.Services.AddAuthentication().AddJwtBearer(o => o.Authority = builder.Configuration["Login"]);
            builder.Services.AddHttpClient<Mail>(c => c.BaseAddress = new Uri(builder.Configuration["{key}"]));
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                setup,
                """app.MapGet("/", () => 1).RequireAuthorization();""" + SmallSystemParts.MailRoute,
                SmallSystemParts.MailClient,
                "Microsoft.AspNetCore.Authentication.JwtBearer"
            )
            .Deploy("desk", 2, "envFrom: [{ secretRef: { name: desk } }]");

        var assessment = await system.ScanAsync();

        Assert.Equal(count, QuestionFinder.FindOpen(assessment).Length);
        Assert.Contains($", {count} question", assessment.GetScreen(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("  replicas: 1\n", "web.yaml:5  replicas: 1")]
    [InlineData("", "web.yaml:2  (Deployment web)")]
    public async Task A_text_that_is_not_in_its_line_is_in_parentheses(string replicas, string expected)
    {
        using var shop = new Commands.ShopFixture();
        File.Delete(shop.GetPath("deploy/app.yaml"));
        shop.Write(
            "deploy/web.yaml",
            Commands.ShopFixture.Manifest.Replace("  replicas: 1\n", replicas, StringComparison.Ordinal)
        );

        var (_, screen, _) = await shop.ScanAsync("--no-cache");

        Assert.Contains(expected, screen, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_saved_result_lists_the_calls_that_the_settings_of_the_deployment_select()
    {
        const string Route = """
            app.MapGet("/", (Db db) => builder.Configuration["Mode"] == "live" ? db.Set<object>().Count() : 0);
            """;
        var assessment = await CreateDesk(Register(), Route)
            .AddFile("desk/appsettings.json", """{ "Mode": "demo" }""")
            .ScanAsync();
        using var saved = new MemoryStream();
        SpofJson.Write(saved, assessment);

        var read = SpofJson.Read(saved.ToArray());

        Assert.Contains(ListCalls(read), call => call is { Entry: "GET /", Strength: "hard" });
        Assert.Equal(ListCalls(assessment).Select(Format), ListCalls(read).Select(Format));

        static string Format(EntryDependencyRow row) => $"{row.Entry} {row.Dependency} {row.Strength} {row.Reason}";
    }

    private static string Register() => """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Main"]));""";

    private static IEnumerable<EntryDependencyRow> ListCalls(Assessment assessment) =>
        EntryDependencyRow.FromProjects(ConfiguredPrograms.GetAll(assessment.System));

    private static SmallSystem CreateDesk(string setup, string routes, string types = Context) =>
        new SmallSystem()
            .AddProgram("desk", setup, routes, types, Npgsql)
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 2, "env: [{ name: Main, value: Host=db }, { name: Mode, value: live }]")
            .Deploy("db", 1, image: "postgres:17");
}
