using Spof.Reporting;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Output;

/// <summary>Tests the sentences, the quoted lines and the names of the first screen, from source files.</summary>
public sealed class RiskTests
{
    private const string Route = """app.MapGet("/", () => 1);""";
    private const string Connect = """var redis = StackExchange.Redis.ConnectionMultiplexer.Connect("cache");""";

    [Fact]
    public async Task Single_instances_share_a_block_whose_fix_names_the_one_that_it_is_for()
    {
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", Route)
            .Deploy("desk", 1)
            .Deploy("game", 1)
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "game",
                "spec: { defaultBackend: { service: { name: game, port: { number: 80 } } } }"
            );

        var screen = await GetScreenAsync(system);

        Assert.Matches(@"✖ 'desk' and 'game' each run 1 instance\..*\n  k8s/desk.yaml:5  replicas: 1\n", screen);
        Assert.Contains("Fix for 'desk': move the Data Protection keys", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", " for 30 s")]
    [InlineData(", periodSeconds: 4", " for 12 s")]
    [InlineData(", periodSeconds: $(PERIOD)", "")]
    public async Task A_liveness_probe_is_quoted_with_the_time_until_it_fails(string timing, string duration)
    {
        var screen = await GetScreenAsync(CreateProbedDesk(timing));

        Assert.Contains($"! If 'db' is down{duration}, every instance of 'desk' is restarted", screen, StringComparison.Ordinal);
        Assert.Matches(@"  k8s/desk.yaml:9  \(?livenessProbe: /alive\)?\n  Fix", screen);
    }

    [Fact]
    public async Task The_reports_use_the_sentences_of_the_screen()
    {
        const string Sentence = "is down for 30 s, every instance of";
        using var folder = CreateProbedDesk("").WriteTo(new TemporaryFolder(), "");

        await ShopFixture.RunAsync(
            "scan",
            folder.Root,
            "-o",
            folder["a.sarif"],
            "-o",
            $"comment={folder["a.md"]}",
            "-o",
            folder["a.json"]
        );

        Assert.Matches($"{Sentence} .* Fix: point the liveness probe", await ReadAsync(folder["a.sarif"]));
        Assert.Matches(
            $"{Sentence} .*\n\n- `k8s/desk.yaml:9` .*\n.*\n- Fix.* point the liveness probe",
            await ReadAsync(folder["a.md"])
        );
        var (_, stored, _) = await ShopFixture.RunAsync("scan", "--from", folder["a.json"]);
        Assert.Matches($@"{Sentence}[^✖!]*livenessProbe: /alive", stored);

        static Task<string> ReadAsync(string path) => File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_cache_that_only_startup_requires_is_quoted_with_the_call()
    {
        var system = new SmallSystem()
            .AddProgram("desk", Connect, Route, "", "StackExchange.Redis")
            .Deploy("desk", 2)
            .Deploy("cache", 1, image: "redis");

        Assert.Matches(
            "No route is known to require it, but desk cannot start without it.*\n  desk/Program.cs:2  .*Connect",
            await GetScreenAsync(system)
        );
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(0, false)]
    public async Task A_cache_is_called_optional_only_if_few_routes_require_it(int otherRoutes, bool isOptional)
    {
        var routes = Enumerable.Range(1, otherRoutes).Select(i => $"""app.MapGet("/{i}", () => 1);""");
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Connect,
                """app.MapGet("/top", () => redis.GetDatabase().StringGetAsync("a"));""" + string.Concat(routes),
                "",
                "StackExchange.Redis"
            )
            .Deploy("desk", 2);

        var screen = await GetScreenAsync(system);

        Assert.Contains("SPOF2008", screen, StringComparison.Ordinal);
        Assert.True(isOptional == screen.Contains("Only 1 route is known to require 'Redis", StringComparison.Ordinal), screen);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(6, false)]
    public async Task A_service_that_few_routes_and_the_startup_require_is_a_contradiction(int count, bool isContradiction)
    {
        const string Call = """new HttpClient().PostAsync("https://api.stripe.com/a", null)""";
        var routes = Enumerable.Range(1, count).Select(i => $"""app.MapPost("/{i}", () => {Call});""");
        var system = new SmallSystem().AddProgram("desk", $"await {Call};", Route + string.Concat(routes)).Deploy("desk", 2);

        var screen = await GetScreenAsync(system);

        Assert.Equal(
            isContradiction,
            screen.Contains("Only 1 route is known to require 'api.stripe.com', but desk cannot start", StringComparison.Ordinal)
        );
        Assert.Equal(
            !isContradiction,
            screen.Contains("6 routes of desk are down, and desk cannot restart", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Replicas_that_are_replaced_at_once_are_quoted_with_the_strategy()
    {
        var system = new SmallSystem();
        new SmallSystem()
            .Deploy("desk", 3)
            .WriteTo(
                (path, text) =>
                    system.AddFile(
                        path,
                        text.Replace("  selector: { match", "  strategy: { type: Recreate }\n  selector: { match")
                    )
            );

        Assert.Matches(
            "'desk' runs 3 instances, but an update replaces all at once.*\n  k8s/desk.yaml:6  .*Recreate",
            await GetScreenAsync(system)
        );
    }

    [Theory]
    [InlineData(3, true)]
    [InlineData(1, false)]
    public async Task A_client_without_retries_contradicts_only_a_standby(int instances, bool hasStandby)
    {
        var system = FailureModeTests
            .CreateDesk("")
            .AddFile("desk/appsettings.json", """{ "Main": "Host=ha-rw" }""")
            .AddObject("postgresql.cnpg.io/v1", "Cluster", "ha", $"spec: {{ instances: {instances} }}");

        var block = (await GetScreenAsync(system))
            .Split("\n\n")
            .Single(text => text.Contains("SPOF2003", StringComparison.Ordinal));

        Assert.Equal(hasStandby, block.StartsWith("! 'PostgreSQL (ha)' has a standby, but", StringComparison.Ordinal));
        Assert.Equal(!hasStandby, block.StartsWith("✖ 'PostgreSQL (ha)' runs 1 instance", StringComparison.Ordinal));
        Assert.Contains(hasStandby ? "desk/Program.cs:" : "k8s/Cluster-ha.yaml:4", block, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Contexts_with_different_providers_share_a_block()
    {
        const string Setup = """
            builder.Services.AddDbContext<Orders>(o => o.UseNpgsql("Host=orders"));
            builder.Services.AddDbContext<Bills>(o => o.UseSqlServer("Server=bills"));
            """;
        const string Routes = """
            app.MapGet("/orders", (Orders db) => db.SaveChangesAsync());
            app.MapGet("/bills", (Bills db) => db.SaveChangesAsync());
            """;
        const string Types = """
            class Orders(DbContextOptions<Orders> options) : DbContext(options);
            class Bills(DbContextOptions<Bills> options) : DbContext(options);
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                Routes,
                Types,
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Microsoft.EntityFrameworkCore.SqlServer"
            )
            .Deploy("desk", 2);

        var screen = await GetScreenAsync(system);

        Assert.Matches(@"\n! 2 database clients do not retry: '\w+' and '\w+'\.", screen);
        Assert.Single(screen.Split('\n'), line => line.Contains("Fix:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_signing_key_does_not_share_the_block_of_the_Data_Protection_keys()
    {
        const string Setup = """
            builder.Services.AddAuthentication().AddCookie();
            builder.Services.AddIdentityServer().AddDeveloperSigningCredential();
            """;
        var system = new SmallSystem().AddProgram("desk", Setup, Route, "", "Duende.IdentityServer").Deploy("desk", 2);

        var screen = await GetScreenAsync(system);

        Assert.Equal(2, screen.Split('\n').Count(line => line.EndsWith("SPOF4004", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_quoted_line_shows_no_secret()
    {
        const string Setup = """StackExchange.Redis.ConnectionMultiplexer.Connect("cache,password=plain-example");""";

        var screen = await GetScreenAsync(
            new SmallSystem().AddProgram("desk", Setup, Route, "", "StackExchange.Redis").Deploy("desk", 2)
        );

        Assert.Contains("ConnectionMultiplexer.Connect(", screen, StringComparison.Ordinal);
        Assert.DoesNotContain("plain-example", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("login.microsoftonline.com", "Fix: accept the risk, or let users link")]
    [InlineData("api.stripe.com", "Fix: add a fallback (store the request")]
    [InlineData("sso.partner.io/connect/token", "Fix: accept the risk, or let users link")]
    [InlineData("www.google.com/recaptcha/api/siteverify", "Fix: add a short timeout and a fallback for the CAPTCHA")]
    [InlineData("graph.microsoft.com", "Fix: add a fallback (queue or cached response)")]
    public async Task The_fix_fits_the_purpose_of_a_third_party(string address, string fix)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", $"""app.MapPost("/", () => new HttpClient().PostAsync("https://{address}", null));""")
            .Deploy("desk", 2);

        Assert.Contains(fix, await GetScreenAsync(system), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""app.MapGet("/", () => source.OpenConnectionAsync());""", false)]
    [InlineData("""app.MapGet("/", async () => { try { await source.OpenConnectionAsync(); } catch { } });""", true)]
    public async Task A_start_without_a_database_is_advised_only_if_no_route_requires_it(string route, bool isAdvised)
    {
        const string Setup = """var source = Npgsql.NpgsqlDataSource.Create("Host=db"); await source.OpenConnectionAsync();""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, route + """app.MapGet("/open", () => 1);""", "", "Npgsql")
            .Deploy("desk", 2)
            .Deploy("db", 1, image: "postgres:17");

        var finding = Assert.Single((await system.ScanAsync()).Findings, f => f is { RuleId: "SPOF7001", NodeName: "db" });

        Assert.Equal(isAdvised, finding.Fix.Contains("start without", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("typeof(Sync).FullName ?? nameof(Sync)", "'Sync'")]
    [InlineData("\"rates\" + builder.Environment.EnvironmentName", "'Program'")]
    [InlineData("\"rates\"", "'rates'")]
    public async Task A_client_is_named_by_its_name_and_not_by_an_expression(string name, string expected)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"""builder.Services.AddHttpClient({name}, c => c.BaseAddress = new Uri(File.ReadAllText("a")));""",
                $"""app.MapGet("/", (IHttpClientFactory f) => f.CreateClient({name}).GetStringAsync("a"));""",
                "class Sync;"
            )
            .Deploy("desk", 2);

        var screen = await GetScreenAsync(system);

        Assert.Contains($"! {expected} calls", screen, StringComparison.Ordinal);
        Assert.DoesNotMatch(@"(?m)^(Sync|Program|typeof)", screen);
    }

    [Fact]
    public async Task A_resource_whose_name_is_a_parameter_has_its_symbolic_name()
    {
        const string Template = """
            param appName string
            resource plan 'Microsoft.Web/serverfarms@2023-01-01' = { name: 'plan', sku: { name: 'P1v3', capacity: 1 } }
            resource portal 'Microsoft.Web/sites@2023-01-01' = { name: appName, properties: { serverFarmId: plan.id } }
            """;

        var screen = await GetScreenAsync(new SmallSystem().AddFile("main.bicep", Template));

        Assert.Contains("'portal' runs 1 instance", screen, StringComparison.Ordinal);
        Assert.DoesNotContain("appName", screen, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deployment_defect_uses_the_symbolic_name_too()
    {
        const string Template = """
            param appName string
            resource updater 'Microsoft.App/containerApps@2023-05-01' = {
              name: appName
              properties: { template: { containers: [{ name: 'a', image: 'acme/a:1' }], scale: { minReplicas: 0 } } }
            }
            """;

        var screen = await GetScreenAsync(new SmallSystem().AddFile("main.bicep", Template));

        Assert.Contains("'updater' scales to zero", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://api.paypal.com/v1/oauth2/token", "Fix: add a fallback (store the request")]
    [InlineData("https://sso.vendor.com/v1/oauth2/token", "Fix: accept the risk, or let users link")]
    public async Task The_token_endpoint_of_a_payment_provider_is_no_identity_provider(string url, string fix)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", $"""app.MapPost("/", () => new HttpClient().PostAsync("{url}", null));""")
            .Deploy("desk", 2);

        Assert.Contains(fix, await GetScreenAsync(system), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/find={text}&top={count}", "This affects GET /find={text}&top={count}.")]
    [InlineData("/hooks/k3J9x7Qw2Zp5Lm8Rt4Vb", "This affects 1 route.")]
    public async Task A_route_is_shown_whole_or_counted(string template, string sentence)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "",
                $"""app.MapGet("{template}", () => new HttpClient().GetStringAsync(builder.Configuration["Feed"]));"""
            )
            .Deploy("desk", 2);

        Assert.Contains(sentence, await GetScreenAsync(system), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Route, false)]
    [InlineData("""app.MapGet("/", () => new HttpClient().GetStringAsync(builder.Configuration["DOCS_URL"]));""", true)]
    public async Task A_setting_is_a_component_only_if_a_call_uses_it(string route, bool isUsed)
    {
        const string Host = "docs.vendor.com";
        var assessment = await new SmallSystem()
            .AddProgram("desk", "builder.Services.AddUnknown();", route, "", "Acme.Unknown")
            .Deploy("desk", 2, SmallSystem.FormatVariable("DOCS_URL", $"https://{Host}"))
            .ScanAsync();

        var checks = DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default).Where(check => check.Name == "addresses");

        Assert.Equal(isUsed, assessment.GetScreen().Contains(Host, StringComparison.Ordinal));
        Assert.Equal(isUsed, new ComponentMap(assessment.System.Targets[0]).Components.Any(c => c.Name == Host));
        Assert.Equal(
            !isUsed,
            checks.SelectMany(check => check.Details).Any(text => text.StartsWith(Host, StringComparison.Ordinal))
        );
    }

    [Theory]
    [InlineData("secretGenerator: [{ name: db, envs: [db.env] }]", false)]
    [InlineData("secretGenerator: [{ name: db, files: [key=tls.key] }]", false)]
    [InlineData("configMapGenerator: [{ name: db, envs: [.env] }]", false)]
    [InlineData("patches: [{ path: secrets.yaml }]", false)]
    [InlineData("patches: [{ path: secrets/db.yaml }]", false)]
    [InlineData("patches: [{ path: external-secrets/replicas.yaml }]", true)]
    [InlineData("patches: [{ path: replicas.yaml }]", true)]
    public async Task A_missing_file_of_a_secret_is_not_invalid_input(string generator, bool isInvalid)
    {
        var system = new SmallSystem()
            .Deploy("desk", 1)
            .AddFile("k8s/kustomization.yaml", $"resources: [desk.yaml]\n{generator}");

        var screen = await GetScreenAsync(system);

        Assert.Contains(
            $"{(isInvalid ? "Invalid input" : "Not read")}: k8s/kustomization.yaml:2",
            screen,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_address_of_a_configuration_file_without_a_known_call_prevents_an_all_clear()
    {
        const string Spread =
            "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: "
            + "[{ topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: desk } } }] } }";
        var system = new SmallSystem().AddProgram("desk", "", Route).Deploy("desk", 2, pod: Spread);
        Assert.Matches(": no single point of failure.*\n\n✓ 'desk' can lose an instance", await GetScreenAsync(system));

        var assessment = await system
            .AddFile("desk/appsettings.json", """{ "Rates": "https://rates.vendor.com/a.xml" }""")
            .ScanAsync();

        Assert.Contains(": no confirmed single point of failure", assessment.GetScreen(), StringComparison.Ordinal);
        Assert.Contains(
            "rates.vendor.com (desk/appsettings.json:1)",
            DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default).SelectMany(check => check.Details)
        );
    }

    [Fact]
    public async Task A_hosted_cache_with_the_only_copy_is_not_treated_as_a_miss()
    {
        const string Setup =
            """var redis = StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Orders"]);""";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                """app.MapPost("/", () => redis.GetDatabase().ListRightPushAsync("a", "b"));""",
                "",
                "StackExchange.Redis"
            )
            .Deploy("desk", 2, SmallSystem.FormatVariable("Orders", "orders.vendor.com:6379"));

        var screen = await GetScreenAsync(system);

        Assert.Contains("Fix: enable a standby", screen, StringComparison.Ordinal);
        Assert.DoesNotContain("as a miss", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("$(stage)-shop", "shop")]
    [InlineData("-shop", "shop")]
    [InlineData("a-shop", "a-shop")]
    public async Task A_name_shows_no_pipeline_variable(string declared, string shown)
    {
        var template = $$"""
            resource plan 'Microsoft.Web/serverfarms@2023-01-01' = { name: 'plan', sku: { name: 'P1v3', capacity: 1 } }
            resource site 'Microsoft.Web/sites@2023-01-01' = { name: '{{declared}}', properties: { serverFarmId: plan.id } }
            """;

        Assert.Contains(
            $"✖ '{shown}' runs 1 instance",
            await GetScreenAsync(new SmallSystem().AddFile("main.bicep", template)),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("shop", "List the notes about 'desk' with 'spof scan shop -v detailed'.")]
    [InlineData("a/folder/with/a/path/that/does/not/fit/on/the/line", "Add '-v detailed' to list the notes about 'desk'.")]
    public async Task A_screen_without_risks_names_the_subjects_of_its_notes(string path, string sentence)
    {
        var assessment = await new SmallSystem().Deploy("desk", 2).ScanAsync();
        using var screen = new StringWriter();

        new ScanSummaryReport(
            screen,
            assessment,
            new(80, HasColor: false),
            FollowUpCommands.Default with
            {
                Path = path,
            }
        ).Write();

        Assert.Contains(sentence, screen.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_screen_reports_a_variable_whose_address_has_no_known_call()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => System.Xml.Linq.XDocument.Load(builder.Configuration["FEED_URL"]));"""
            )
            .Deploy("desk", 2, SmallSystem.FormatVariable("FEED_URL", "https://feed.vendor.com/rates.xml"));

        Assert.Contains("A setting has an address without a known call", await GetScreenAsync(system), StringComparison.Ordinal);
    }

    private static SmallSystem CreateProbedDesk(string timing) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(o => o.UseNpgsql("Host=db")).AddHealthChecks().AddDbContextCheck<Db>();""",
                """app.MapHealthChecks("/alive");""" + Route,
                "class Db(DbContextOptions<Db> options) : DbContext(options);",
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Microsoft.Extensions.Diagnostics.HealthChecks.EntityFrameworkCore"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 2, $"livenessProbe: {{ httpGet: {{ path: /alive, port: 80 }}{timing} }}")
            .Deploy("db", 1, image: "postgres:17");

    private static async Task<string> GetScreenAsync(SmallSystem system) => (await system.ScanAsync()).GetScreen();
}
