using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A warning of a scan has an entry point of its own client and program, and a loss that the owner would notice.</summary>
public sealed class WitnessTests
{
    private const string Npgsql = "Npgsql.EntityFrameworkCore.PostgreSQL";

    private const string Contexts = """
        class Orders(DbContextOptions<Orders> options) : DbContext(options);
        class Bills(DbContextOptions<Bills> options) : DbContext(options);
        """;

    private const string OrderRoutes = """
        app.MapPost("/orders", (Orders db) => db.SaveChangesAsync());
        app.MapPut("/orders", (Orders db) => db.SaveChangesAsync());
        """;

    [Fact]
    public async Task A_context_on_a_data_source_has_the_routes_that_call_it()
    {
        const string Setup = """
            builder.Services.AddSingleton(new Npgsql.NpgsqlDataSourceBuilder(builder.Configuration.GetConnectionString("Shop")).Build());
            builder.Services.AddDbContext<Orders>((sp, o) => o.UseNpgsql(sp.GetRequiredService<Npgsql.NpgsqlDataSource>()));
            """;

        var finding = await new SmallSystem()
            .AddProgram("desk", Setup, OrderRoutes, Contexts, Npgsql)
            .GetFindingAsync("SPOF2003");

        Assert.Equal((FindingLevel.Warning, 2, null), (finding!.Level, finding.CallPath?.EntryCount, finding.Condition));
    }

    [Theory]
    [InlineData("", FindingLevel.Warning)]
    [InlineData("""app.MapPost("/bills", (Bills db) => db.SaveChangesAsync());""", FindingLevel.Note)]
    public async Task A_database_without_a_known_call_is_a_warning_unless_the_routes_use_another(string route, FindingLevel level)
    {
        const string Setup = """
            builder.Services.AddDbContext<Orders>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Orders")));
            builder.Services.AddDbContext<Bills>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Bills")));
            """;

        var assessment = await new SmallSystem().AddProgram("desk", Setup, route, Contexts, Npgsql).ScanAsync();

        Assert.Equal(level, assessment.Findings.Single(f => f is { RuleId: "SPOF2003", NodeName: "Orders" }).Level);
    }

    [Fact]
    public async Task The_use_of_a_main_database_without_a_known_call_can_be_denied()
    {
        const string Setup = """builder.Services.AddDbContext<Orders>(o => o.UseNpgsql("Host=orders"));""";
        var denial = new PremiseSetting("required(Orders, desk)", IsTrue: false, new("spof.yml", 1));

        var assessment = await new SmallSystem()
            .AddProgram("desk", Setup, "", Contexts, Npgsql)
            .ScanAsync(SpofSettings.Default with { Premises = [denial] });

        Assert.DoesNotContain(assessment.Findings, finding => finding.RuleId == "SPOF2003");
    }

    [Fact]
    public async Task Clients_of_one_generic_registration_keep_their_own_routes()
    {
        const string Setup = """
            builder.Services.AddClient<IRates, Rates>(builder.Configuration["Rates:Url"]);
            builder.Services.AddClient<IFiles, Files>(builder.Configuration["Files:Url"]);
            """;
        const string Routes = """
            app.MapGet("/rates", (IRates rates) => rates.GetAsync());
            app.MapGet("/files", (IFiles files) => files.GetAsync());
            app.MapGet("/images", (IFiles files) => files.GetAsync());
            """;
        const string Types = """
            interface IRates { Task<string> GetAsync(); }
            interface IFiles { Task<string> GetAsync(); }
            class Client(HttpClient http) { protected Task<string> SendAsync(string path) => http.GetStringAsync(path); }
            class Rates(HttpClient http) : Client(http), IRates { public Task<string> GetAsync() => SendAsync("rates"); }
            class Files(HttpClient http) : Client(http), IFiles { public Task<string> GetAsync() => SendAsync("files"); }
            static class Clients
            {
                public static void AddClient<T, TClass>(this IServiceCollection services, string url) where T : class where TClass : class, T =>
                    services.AddHttpClient<T, TClass>(client => client.BaseAddress = new Uri(url));
            }
            """;

        var assessment = await new SmallSystem().AddProgram("desk", Setup, Routes, Types).ScanAsync();

        Assert.Equal(
            [("Files", 2), ("Rates", 1)],
            assessment.Findings.Where(f => f.RuleId == "SPOF3001").Select(f => (f.NodeName, f.CallPath?.EntryCount ?? 0)).Order()
        );
    }

    [Fact]
    public async Task Contexts_of_a_generic_helper_stay_apart_if_a_missing_package_breaks_its_lambda()
    {
        const string Setup = """
            builder.Services.AddStore<Orders>(builder.Configuration.GetConnectionString("Orders"));
            builder.Services.AddStore<Bills>(builder.Configuration.GetConnectionString("Bills"));
            """;
        const string Helper = """
            static class Stores
            {
                public static void AddStore<T>(this IServiceCollection services, string text) where T : DbContext =>
                    services.AddDbContext<T>(options =>
                    {
                        options.UseNpgsql(text);
                        options.UseMissingProcessor();
                        options.ConfigureWarnings(warnings => warnings.Default(WarningBehavior.Log));
                    });
            }
            """;
        var system = new SmallSystem().AddProgram("desk", Setup, OrderRoutes, Contexts + Helper, Npgsql);

        var routes = (await system.ScanAsync()).System.Projects.Single().Entries.Where(entry => entry.Kind == EntryKind.Route);

        Assert.EndsWith(
            ":Orders",
            Assert.Single(routes.SelectMany(route => route.Needs).Select(need => need.Dependency).Distinct())
        );
    }

    [Theory]
    [InlineData(0, FindingLevel.Warning)]
    [InlineData(7, FindingLevel.Note)]
    public async Task The_public_address_of_a_vendor_is_a_warning_only_for_the_primary_function(
        int otherRoutes,
        FindingLevel level
    )
    {
        var routes = string.Concat(Enumerable.Range(0, otherRoutes).Select(n => $"""app.MapGet("/page{n}", () => 1);"""));
        const string Call = """app.MapGet("/tides", () => new HttpClient().GetStringAsync("https://api.tidetables.io/"));""";

        var finding = await new SmallSystem().AddProgram("desk", "", routes + Call).GetFindingAsync("SPOF1001");

        Assert.Equal(level, finding!.Level);
    }

    [Theory]
    [InlineData("GetAsync(Url)", "cached or default response")]
    [InlineData("PostAsync(Url, null)", "send it later")]
    public async Task The_fallback_for_a_payment_provider_fits_its_call(string call, string advice)
    {
        var route =
            $"""const string Url = "https://api.stripe.com/v1/balance"; app.MapPost("/pay", () => new HttpClient().{call});""";

        var assessment = await new SmallSystem().AddProgram("desk", "", route).Deploy("desk", 2).ScanAsync();

        Assert.Contains(
            advice,
            assessment.Findings.Single(f => f.Class == FailureClass.ThirdParty).Fix,
            StringComparison.Ordinal
        );
    }
}
