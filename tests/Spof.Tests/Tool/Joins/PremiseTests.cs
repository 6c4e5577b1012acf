using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Analysis.Premises;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A claim is certain if all alternatives agree. Otherwise, it names its condition.</summary>
public sealed class PremiseTests
{
    private const string Template = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: desk }
        spec:
          replicas: {{ .Values.replicas }}
          selector: { matchLabels: { app: desk } }
          template:
            metadata: { labels: { app: desk } }
            spec: { containers: [{ name: main, image: acme/desk }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: desk }
        spec: { type: LoadBalancer, selector: { app: desk }, ports: [{ port: 80 }] }
        """;

    [Theory]
    [InlineData(1, FindingLevel.Error, false)]
    [InlineData(3, FindingLevel.Warning, true)]
    public async Task One_instance_is_an_error_only_if_each_possible_production_has_it(
        int other,
        FindingLevel level,
        bool isConditional
    )
    {
        var finding = Assert.Single(await CreateChart(1, other).GetSinglePointsAsync());

        Assert.Equal((level, isConditional), (finding.Level, finding.Condition is not null));
        Assert.Equal(isConditional, finding.Message.StartsWith("Assuming that", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1, FailureModeStatus.Question)]
    [InlineData(3, FailureModeStatus.Note)]
    public async Task Redundancy_is_a_question_if_a_possible_production_lacks_it(int other, FailureModeStatus expected)
    {
        var rows = (await CreateChart(3, other).ScanAsync()).FailureModes.Rows;

        Assert.Equal(expected, Assert.Single(rows, row => row.Name == "desk").Status);
    }

    [Fact]
    public async Task A_change_that_is_worse_under_the_same_guess_fails_the_gate()
    {
        var baseline = BaselineBuilder.Build(await CreateChart(3, 3).ScanAsync());

        var compared = BaselineComparison.Compare(await CreateChart(1, 3).ScanAsync(), baseline);

        Assert.Equal(GateOutcome.Failed, QualityGate.Evaluate(compared, FindingLevel.Error, strict: false).Outcome);
    }

    [Fact]
    public async Task The_premises_of_a_finding_include_the_guess_about_production()
    {
        var assessment = await CreateChart(1, 3).ScanAsync();
        var finding = assessment.Findings.First(f => f.Condition is not null);

        var premises = PremiseFinder.List(assessment, finding);

        var guess = Assert.Single(premises, premise => premise.Basis == PremiseBasis.Guessed);
        Assert.Equal((finding.Condition, "targets"), (guess.Statement, guess.Denial!.Section));
        Assert.Contains("blue", guess.Denial.Entry, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""options.UseNpgsql($"Host={settings["PG_HOST"]}")""", true)]
    [InlineData("""options.UseInMemoryDatabase("desk")""", false)]
    public async Task A_route_requires_its_database_whichever_address_it_gets(string alternative, bool isRequired)
    {
        var setup = $$"""
            var settings = builder.Configuration;
            builder.Services.AddDbContext<Store>(options =>
            {
                if (settings["HOSTED"] == "yes") {{alternative}};
                else options.UseNpgsql(settings.GetConnectionString("Store"));
            });
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2, "envFrom: [{ secretRef: { name: desk } }]")
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddProgram(
                "desk",
                setup,
                """app.MapPost("/", (Store store) => store.SaveChangesAsync());""",
                "class Store(DbContextOptions<Store> options) : DbContext(options);",
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Microsoft.EntityFrameworkCore.InMemory"
            );

        var rows = (await system.ScanAsync()).FailureModes.Rows;

        Assert.Equal(isRequired, Assert.Single(rows, row => row.Kind == ComponentKind.Database).Loss.IsProven);
    }

    [Theory]
    [InlineData("", FindingLevel.Error)]
    [InlineData("envFrom: [{ secretRef: { name: desk } }]", FindingLevel.Warning)]
    public async Task A_default_address_is_a_guess_if_a_missing_secret_may_replace_it(string container, FindingLevel expected)
    {
        const string Route = """
            app.MapGet("/", () => new Npgsql.NpgsqlConnection(app.Configuration.GetConnectionString("Store")).OpenAsync());
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2, container)
            .Deploy("store", 1, image: "postgres")
            .AddProgram("desk", "", Route, "", "Npgsql")
            .AddFile("desk/appsettings.json", """{ "ConnectionStrings": { "Store": "Host=store;Port=80" } }""");

        var finding = Assert.Single(await system.GetSinglePointsAsync());

        Assert.Equal((expected, expected != FindingLevel.Error), (finding.Level, finding.Condition is not null));
    }

    [Theory]
    [InlineData("Acme.Platform", "no retries come from Acme.Platform")]
    [InlineData("Other.Platform", null)]
    public async Task A_missing_package_of_the_owner_is_the_condition_of_a_retry_warning(string package, string? condition)
    {
        const string Setup = """builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new("http://mail"));""";
        var system = new SmallSystem().AddProgram(
            "Acme.Desk",
            Setup,
            SmallSystemParts.MailRoute,
            SmallSystemParts.MailClient,
            package
        );

        var finding = await system.GetFindingAsync("SPOF3001");

        Assert.Equal((FindingLevel.Warning, condition), (finding!.Level, finding.Condition));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("#pragma warning disable SPOF4001", false)]
    public async Task Suppressed_state_does_not_block_a_second_instance(string suppression, bool isBlocked)
    {
        var routes = $$"""
            {{suppression}}
            var carts = new Dictionary<string, string>();
            app.MapPut("/cart", (string id, string text) => { carts[id] = text; });
            app.MapGet("/cart", (string id) => carts[id]);
            """;
        var system = new SmallSystem().Deploy("desk", 1).AddProgram("desk", "", routes);

        var finding = Assert.Single(await system.GetSinglePointsAsync());

        Assert.Equal(isBlocked, finding.Fix.Contains("shared store", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_context_that_only_migrates_beside_the_one_of_the_routes_gives_a_note()
    {
        const string Setup = """
            builder.Services.AddDbContext<Store>(options => options.UseNpgsql(builder.Configuration["Store"]));
            builder.Services.AddDbContext<Schema>(options => options.UseNpgsql(builder.Configuration["Schema"]));
            """;
        const string Routes = """
            app.Services.CreateScope().ServiceProvider.GetRequiredService<Schema>().Database.Migrate();
            app.MapPost("/", (Store store) => store.SaveChangesAsync());
            """;
        const string Types = """
            class Store(DbContextOptions<Store> options) : DbContext(options);
            class Schema(DbContextOptions<Schema> options) : DbContext(options);
            """;
        var system = new SmallSystem()
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddProgram("desk", Setup, Routes, Types, "Npgsql.EntityFrameworkCore.PostgreSQL");

        var findings = (await system.ScanAsync()).Findings.Where(f => f.RuleId == "SPOF2003");

        Assert.Equal(
            [("Store", FindingLevel.Warning), ("Schema", FindingLevel.Note)],
            findings.Select(f => (f.NodeName, f.Level))
        );
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("public void OnPost() => TempData.Clear();", false)]
    public async Task Local_keys_without_a_known_use_are_a_note(string handler, bool isNote)
    {
        var page = $"class Page : Microsoft.AspNetCore.Mvc.RazorPages.PageModel {{ {handler} }}";
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram("desk", "builder.Services.AddRazorPages();", "app.MapRazorPages();", page);

        var finding = await system.GetFindingAsync("SPOF4004");

        Assert.Equal((isNote ? FindingLevel.Note : FindingLevel.Warning, null), (finding!.Level, finding.Condition));
    }

    [Theory]
    [InlineData("class Routes : IProxyConfigProvider { public IProxyConfig GetConfig() => null; }", true)]
    [InlineData("", false)]
    public async Task Proxy_routes_that_code_computes_are_unresolved(string provider, bool isUnresolved)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddUsings("desk", "Yarp.ReverseProxy.Configuration")
            .AddProgram(
                "desk",
                "builder.Services.AddReverseProxy();",
                SmallSystemParts.Plain + "app.MapReverseProxy();",
                provider,
                "Yarp.ReverseProxy"
            );

        Assert.Equal(isUnresolved, (await system.ScanAsync()).FailureModes.UnresolvedCalls is not null);
    }

    internal static SmallSystem CreateChart(int defaultReplicas, int otherReplicas) =>
        new SmallSystem()
            .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
            .AddFile("chart/values.yaml", $"replicas: {defaultReplicas}")
            .AddFile("chart/values-blue.yaml", $"replicas: {otherReplicas}")
            .AddFile("chart/templates/desk.yaml", Template);
}
