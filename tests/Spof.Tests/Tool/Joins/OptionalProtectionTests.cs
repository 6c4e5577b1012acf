using Spof.Analysis.Changes;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Protection counts only where production runs it, and a change that removes it is reported.</summary>
public sealed class OptionalProtectionTests
{
    private const string IsOn = """builder.Configuration.GetValue<bool>("IsOn")""";
    private const string Off = "env: [{ name: IsOn, value: 'false' }]";
    private const string On = "env: [{ name: IsOn, value: 'true' }]";
    private const string Unread = "envFrom: [{ secretRef: { name: settings } }]";
    private const string SessionRoute =
        """app.UseSession(); app.MapGet("/", (HttpContext context) => context.Session.GetString("cart"));""";

    [Theory]
    [InlineData(Off, FindingLevel.Warning)]
    [InlineData("", FindingLevel.Warning)]
    [InlineData(On, null)]
    [InlineData(Unread, FindingLevel.Note)]
    public async Task Database_retries_that_a_setting_turns_off_do_not_count(string container, FindingLevel? expected)
    {
        const string Setup = $$"""
            builder.Services.AddDbContext<Db>(db => db.UseNpgsql("Host=db", sql => { if ({{IsOn}}) sql.EnableRetryOnFailure(); }));
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                """app.MapGet("/", (Db db) => db.Rows.CountAsync());""",
                "class Row; class Db : DbContext { public DbSet<Row> Rows { get; set; } }",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddFile("desk/appsettings.json", """{ "IsOn": false }""")
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF2003"))?.Level);
    }

    [Theory]
    [InlineData(IsOn, Off, FindingLevel.Warning)]
    [InlineData(IsOn, On, null)]
    [InlineData(
        """!string.IsNullOrEmpty(builder.Configuration["IsOn"])""",
        "env: [{ name: IsOn, value: '' }]",
        FindingLevel.Warning
    )]
    [InlineData("""builder.Configuration.GetValue<int>("IsOn") > 0""", "env: [{ name: IsOn, value: '0' }]", FindingLevel.Note)]
    [InlineData("builder.Environment.IsDevelopment()", On, FindingLevel.Warning)]
    [InlineData("!builder.Environment.IsDevelopment()", On, null)]
    public async Task A_key_store_that_production_skips_does_not_count(string condition, string container, FindingLevel? expected)
    {
        var setup = $"""
            builder.Services.AddAuthentication().AddCookie();
            var keys = builder.Services.AddDataProtection();
            if ({condition}) keys.PersistKeysToFileSystem(new DirectoryInfo(@"\\files\keys"));
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, """app.MapGet("/", () => 1);""")
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData(IsOn, Off, FindingLevel.Warning)]
    [InlineData(IsOn, On, null)]
    [InlineData("builder.Environment.IsDevelopment()", On, FindingLevel.Warning)]
    public async Task A_shared_cache_that_production_skips_does_not_count(
        string condition,
        string container,
        FindingLevel? expected
    )
    {
        var setup = $$"""
            builder.Services.AddSession().AddDistributedMemoryCache();
            if ({{condition}}) builder.Services.AddStackExchangeRedisCache(options => { });
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, SessionRoute, "", "Microsoft.Extensions.Caching.StackExchangeRedis")
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4003"))?.Level);
    }

    [Theory]
    [InlineData("", FindingLevel.Warning)]
    [InlineData("""builder.Configuration.AddAzureKeyVault(new Uri("https://a"), null);""", FindingLevel.Note)]
    public async Task A_vault_may_select_the_shared_cache(string vault, FindingLevel expected)
    {
        var setup = $$"""
            {{vault}}
            builder.Services.AddSession();
            if ({{IsOn}}) builder.Services.AddStackExchangeRedisCache(options => { });
            else builder.Services.AddDistributedMemoryCache();
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, SessionRoute, "", "Microsoft.Extensions.Caching.StackExchangeRedis")
            .Deploy("desk", 2);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4003"))!.Level);
    }

    [Theory]
    [InlineData(Off, FindingLevel.Warning)]
    [InlineData(On, null)]
    public async Task A_deployment_can_select_a_database_file(string container, FindingLevel? expected)
    {
        const string Setup = $$"""
            builder.Services.AddDbContext<Db>(db => { if ({{IsOn}}) db.UseNpgsql("Host=db"); else db.UseSqlite("Data Source=a.db"); });
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                "class Db : DbContext;",
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Microsoft.EntityFrameworkCore.Sqlite"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF2005"))?.Level);
    }

    [Theory]
    [InlineData(0, FindingLevel.Warning)]
    [InlineData(3, null)]
    public async Task A_strategy_without_retries_does_not_count(int count, FindingLevel? expected)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"""builder.Services.AddDbContext<Db>(db => db.UseNpgsql("Host=db", sql => sql.EnableRetryOnFailure({count})));""",
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                "class Db : DbContext;",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF2003"))?.Level);
    }

    [Theory]
    [InlineData(Off, FindingLevel.Warning)]
    [InlineData(On, null)]
    public async Task Cookies_need_shared_keys_even_if_a_branch_skips_all_of_their_setup(string container, FindingLevel? expected)
    {
        const string Setup = $"""
            builder.Services.AddAuthentication().AddCookie();
            if ({IsOn}) builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(@"\\files\keys"));
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, SmallSystemParts.Plain)
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData(Off, FindingLevel.Warning)]
    [InlineData(On, null)]
    public async Task The_handler_of_one_branch_does_not_protect_the_client_of_the_other(string container, FindingLevel? expected)
    {
        const string Setup = $"""
            if ({IsOn}) builder.Services.AddHttpClient<Mail>().AddStandardResilienceHandler();
            else builder.Services.AddHttpClient<Mail>();
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                SmallSystemParts.MailRoute,
                SmallSystemParts.MailClient,
                "Microsoft.Extensions.Http.Resilience"
            )
            .Deploy("desk", 2, container);

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF3001"))?.Level);
    }

    [Fact]
    public async Task The_key_store_of_one_branch_does_not_protect_the_other()
    {
        const string Setup = $"""
            if ({IsOn}) builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(@"\\files\keys"));
            else builder.Services.AddDataProtection();
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, """app.MapGet("/", () => 1);""")
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection");

        Assert.Equal(3, (await system.GetFindingAsync("SPOF4004"))!.Chain[0].At.Line);
    }

    [Theory]
    [InlineData("builder.Services.AddSharedSessions();", null)]
    [InlineData("", FindingLevel.Warning)]
    public async Task A_cache_that_only_an_unused_helper_registers_does_not_count(string setup, FindingLevel? expected)
    {
        const string Types = """
            static class Stores
            {
                public static void AddSharedSessions(this IServiceCollection services) => services.AddServer();
                static void AddServer(this IServiceCollection services) => services.AddStackExchangeRedisCache(options => { });
            }
            """;
        var system = new SmallSystem().AddProgram(
            "desk",
            $"builder.Services.AddSession().AddDistributedMemoryCache(); {setup}",
            SessionRoute,
            Types,
            "Microsoft.Extensions.Caching.StackExchangeRedis"
        );

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4003"))?.Level);
    }

    [Theory]
    [InlineData(": IDesignTimeDbContextFactory<Db>", FindingLevel.Warning)]
    [InlineData("", null)]
    public async Task Design_time_retries_do_not_count_for_an_unresolved_provider(string baseType, FindingLevel? expected)
    {
        var types = $$"""
            class Db : DbContext;
            class Factory {{baseType}}
            {
                public Db CreateDbContext(string[] args)
                {
                    new DbContextOptionsBuilder().UseNpgsql("Host=db", sql => sql.EnableRetryOnFailure());
                    return new();
                }
            }
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddDbContext<Db>(db => db.UseNpgsql(Missing.Text, sql => sql.CommandTimeout(5)));",
                """app.MapPost("/", (Db db) => db.SaveChangesAsync());""",
                types,
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Acme"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.EntityFrameworkCore.Design");

        var findings = (await system.ScanAsync()).Findings.Where(finding => finding.RuleId == "SPOF2003");

        Assert.Equal(expected, findings.Max(finding => (FindingLevel?)finding.Level));
    }

    [Theory]
    [InlineData("await mill.GetAsync();", FindingLevel.Error)]
    [InlineData("try { await mill.GetAsync(); } catch (Exception error) { Console.WriteLine(error); }", FindingLevel.Error)]
    [InlineData("await Task.Yield();", null)]
    public async Task Removed_retries_are_reported_once_if_the_client_is_called(string handler, FindingLevel? expected)
    {
        var before = await ScanAsync(".AddStandardResilienceHandler()");

        var compared = BaselineComparison.Compare(await ScanAsync(""), BaselineBuilder.Build(before));

        Assert.Equal(expected, compared.Findings.SingleOrDefault(finding => finding.RuleId == "SPOF7072")?.Level);

        Task<Assessment> ScanAsync(string protection) =>
            new SmallSystem()
                .AddProgram(
                    "desk",
                    $"builder.Services.AddHttpClient<Mill>(){protection};",
                    $$"""app.MapGet("/", async (Mill mill) => { {{handler}} });""",
                    """class Mill(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/"); }""",
                    "Microsoft.Extensions.Http.Resilience"
                )
                .ScanAsync();
    }
}
