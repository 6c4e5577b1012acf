using Spof.Analysis;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests the rows of the failure mode table and their order, from source files.</summary>
public sealed class FailureModeTests
{
    private const string Retries = ", p => p.EnableRetryOnFailure()";
    private const string GameIngress = "spec: { defaultBackend: { service: { name: game, port: { number: 80 } } } }";
    private const string Payment = """new HttpClient().PostAsync("https://api.stripe.com/v1/charges", null)""";
    private const string Checkout = $"""app.MapPost("/checkout", () => {Payment});""";

    [Theory]
    [InlineData("", @"! PostgreSQL \(Main\) +6 routes +SPOF2003\n")]
    [InlineData(Retries, @"\? PostgreSQL \(Main\) +6 routes +\n")]
    public async Task One_row_joins_a_server_and_its_client(string options, string row)
    {
        var table = await GetTableAsync(CreateDesk(options));

        Assert.Matches(row, table);
    }

    [Fact]
    public async Task The_fix_of_a_single_server_comes_before_that_of_its_client()
    {
        var screen = (await CreateDesk("").Deploy("db", 1, image: "postgres:17").ScanAsync()).GetScreen();

        Assert.Contains("add a standby", screen.Split("Fix: ")[1], StringComparison.Ordinal);
        Assert.Contains("does not retry", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "POST /checkout  ")]
    [InlineData($"await {Payment};", "POST /checkout; cannot restart  ")]
    [InlineData($$"""app.MapPost("/api/v2/refunds/{id}", () => {{Payment}});""", "checkout, refunds (2 routes)  ")]
    public async Task A_small_loss_is_named_by_its_routes_beside_a_blocked_restart(string code, string loss) =>
        Assert.Contains(loss, await GetTableAsync(CreateDesk(Retries, Checkout + code)), StringComparison.Ordinal);

    [Fact]
    public async Task Findings_have_the_order_of_the_rows()
    {
        var assessment = await CreateDesk("", Checkout).ScanAsync();

        Assert.Equal(["PostgreSQL (Main)", "api.stripe.com"], assessment.FailureModes.Rows.Take(2).Select(row => row.Name));
        Assert.Equal(["Db", "api.stripe.com"], assessment.Findings.Take(2).Select(finding => finding.NodeName));
    }

    [Fact]
    public async Task A_minor_client_without_retries_joins_the_row_of_its_server()
    {
        const string Report =
            """app.MapGet("/report", () => new Npgsql.NpgsqlConnection(builder.Configuration["Main"]).OpenAsync());""";

        var table = await GetTableAsync(CreateDesk(Retries, Report));

        Assert.Matches(@"7 routes +SPOF2003", table);
    }

    [Fact]
    public async Task A_web_program_that_only_a_job_calls_serves_users()
    {
        const string Job =
            "spec: { jobTemplate: { spec: { template: { spec: { containers: [{ name: main, image: feed, env: [{ name: API_URL, value: 'http://shop' }] }] } } } } }";

        var assessment = await new SmallSystem()
            .AddProgram("shop", "", Checkout)
            .Deploy("shop", 1)
            .AddObject("batch/v1", "CronJob", "feed", Job)
            .ScanAsync();

        Assert.Contains(assessment.System.Targets[0].EntryPoints, entryPoint => entryPoint is { Name: "shop", Tier: 1 });
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("location /news { proxy_pass http://news; }", true)]
    public async Task A_program_does_not_call_a_front_end_that_leads_only_to_itself(string location, bool mayCall)
    {
        const string Compose = """
            services:
              front: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'] }
              desk: { image: acme/desk, environment: ['CLIENT_ADDRESS=http://front'] }
              news: { image: acme/news }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", Checkout)
            .AddFile("compose.yaml", Compose)
            .AddFile("site.conf", $"server {{ listen 80; location /api {{ proxy_pass http://desk; }} {location} }}");

        var calls = (await system.ScanAsync()).System.Targets[0].Dependencies;

        Assert.Equal(
            mayCall,
            calls.Any(call => call.From == "code:desk" && call.Targets[0].Contains("/front", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task A_required_loopback_address_is_a_question()
    {
        const string Route = """app.MapGet("/", () => new HttpClient().GetStringAsync("http://localhost:5005"));""";

        var assessment = await new SmallSystem().AddProgram("desk", "", Route).Deploy("desk", 2).ScanAsync();

        Assert.Contains(assessment.FailureModes.Rows, row => row is { Name: "localhost", IsQuestion: true });
    }

    [Theory]
    [InlineData("metadata: { name: db }", "gate: passed")]
    [InlineData("metadata: { name: db", "gate: inconclusive: db.yaml is invalid, and may declare 'db'")]
    public async Task An_invalid_manifest_may_declare_a_missing_server(string text, string gate)
    {
        using var folder = CreateDesk(Retries)
            .AddFile("desk/appsettings.json", """{ "Main": "Host=db" }""")
            .AddFile("db.yaml", "apiVersion: v1\nkind: ConfigMap\n" + text)
            .AddFile("spof.yml", "gate: { coverage: 1 }")
            .WriteTo(new TemporaryFolder(), "");

        var (_, _, error) = await Commands.ShopFixture.RunAsync("scan", folder.Root);

        Assert.Contains(gate, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_client_finding_that_is_turned_off_leaves_the_question()
    {
        var table = await GetTableAsync(CreateDesk(""), "rules: { SPOF2003: { level: none } }");

        Assert.Contains("? PostgreSQL", table, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(50, GateOutcome.Passed)]
    [InlineData(51, GateOutcome.Inconclusive)]
    public async Task Outside_servers_are_questions_unless_more_coverage_is_required(double minimum, GateOutcome outcome)
    {
        var routes = Enumerable
            .Range(1, 5)
            .Select(i =>
                $"""app.MapGet("/{i}", () => new Npgsql.NpgsqlConnection(builder.Configuration["Db{i}"]).OpenAsync());"""
            );
        var assessment = await CreateDesk(Retries, string.Concat(routes)).ScanAsync();

        var result = QualityGate.Evaluate(assessment with { MinimumCoverage = minimum }, FindingLevel.Error, strict: false);

        Assert.InRange(assessment.System.Coverage.Share!.Value, 0, 0.49);
        Assert.Equal(outcome, result.Outcome);
        Assert.EndsWith("; 6 open questions", result.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("version: 1", @"✖ db.acme.io +6 routes")]
    [InlineData("nodes: [{ match: 'host:db.acme.io', replicas: 2, failover: manual }]", "db.acme.io .*SPOF7006")]
    [InlineData("nodes: [{ match: 'host:db.acme.io', replicas: 2, failover: automatic }]", @"\A[^✖]*\z")]
    public async Task The_stated_failover_of_a_hosted_database_applies(string settings, string pattern)
    {
        var system = CreateDesk(Retries).AddFile("desk/appsettings.json", """{ "Main": "Host=db.acme.io" }""");

        var table = await GetTableAsync(system, settings);

        Assert.Matches(pattern, table);
    }

    [Fact]
    public async Task The_fix_of_an_identity_provider_is_a_second_instance()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddAuthentication().AddJwtBearer(o => o.Authority = "http://keycloak");""",
                """app.MapGet("/", () => 1).RequireAuthorization();""",
                "",
                "Microsoft.AspNetCore.Authentication.JwtBearer"
            )
            .Deploy("desk", 2)
            .Deploy("keycloak", 1, image: "keycloak/keycloak");

        Assert.Contains(
            "Fix: run two instances on a replicated database.",
            (await system.ScanAsync()).GetScreen(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(1, "desk +everything +SPOF40.., SPOF7001")]
    [InlineData(2, "desk +its local state")]
    public async Task The_row_of_a_program_includes_its_sessions(int replicas, string pattern)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddDistributedMemoryCache().AddSession();",
                """app.UseSession(); app.MapGet("/", (HttpContext c) => c.Session.SetString("a", "b"));"""
            )
            .Deploy("desk", replicas);

        Assert.Matches(pattern, await GetTableAsync(system));
    }

    [Fact]
    public async Task The_candidates_for_an_address_share_its_row()
    {
        var system = CreateDesk(Retries)
            .Deploy("db", 1, image: "postgres:17")
            .AddObject("postgresql.cnpg.io/v1", "Cluster", "ha", "spec: { instances: 3 }");

        var assessment = await system.ScanAsync();
        var table = assessment.GetTable();

        Assert.Matches(@"\? PostgreSQL \(Main\) +6 routes", table);
        Assert.Equal(["db", "ha"], assessment.FailureModes.Rows.Single(row => row.Name == "PostgreSQL (Main)").Candidates);
        Assert.DoesNotContain("db (PostgreSQL)", table, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_without_a_workload_leaves_a_verdict_but_no_loss_is_everything()
    {
        var table = await GetTableAsync(CreateDesk(Retries).AddProgram("till", "", """app.MapGet("/", () => 1);"""));

        Assert.DoesNotContain("inconclusive", table, StringComparison.Ordinal);
        Assert.DoesNotContain("everything", table, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("shop", FindingLevel.Error)]
    [InlineData("shop till", FindingLevel.Warning)]
    public async Task The_only_web_program_serves_users_even_without_an_ingress(string names, FindingLevel level)
    {
        var system = names
            .Split(' ')
            .Aggregate(new SmallSystem(), (all, name) =>
                all.AddProgram(name, "", """app.MapGet("/loans", () => 1);""").Deploy(name, 1)
            );

        Assert.Equal(level, (await system.ScanAsync()).Findings[0].Level);
    }

    [Fact]
    public async Task A_local_default_in_the_code_leads_to_the_only_database()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => new Npgsql.NpgsqlConnection(new Settings().Db).OpenAsync());""",
                """class Settings { public string Db { get; set; } = "Host=127.0.0.1"; }""",
                "Npgsql"
            )
            .Deploy("desk", 2)
            .Deploy("db", 1, image: "postgres:17");

        Assert.Matches(@"db +everything +.*SPOF7001", await GetTableAsync(system));
    }

    [Theory]
    [InlineData("""app.MapGroup("/v1").WithTags("a")""", "GET /v1/loans")]
    [InlineData("null", "GET /loans")]
    public async Task An_optional_route_group_gives_each_route_one_path(string group, string route)
    {
        const string Map =
            """void Map(RouteGroupBuilder? group) => (group is null ? (IEndpointRouteBuilder)app : group).MapGet("/loans", () => 1);""";

        var assessment = await new SmallSystem().AddProgram("desk", "", $"Map({group}); {Map}").ScanAsync();

        Assert.Equal(route, Assert.Single(assessment.System.Projects[0].Entries, entry => entry.Kind == EntryKind.Route).Name);
    }

    [Fact]
    public async Task Identity_sends_mail_through_the_sender_of_the_application()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddTransient<IEmailSender, Sender>();",
                """app.MapPost("/reset", (IEmailSender<object> mail) => mail.SendPasswordResetCodeAsync(new(), "", ""));""",
                """class Sender : IEmailSender { public Task SendEmailAsync(string a, string b, string c) => new HttpClient().PostAsync("https://api.sendgrid.com", null); }"""
            )
            .AddUsings("desk", "Microsoft.AspNetCore.Identity", "Microsoft.AspNetCore.Identity.UI.Services");

        Assert.Matches("api.sendgrid.com +everything", await GetTableAsync(system));
    }

    [Fact]
    public async Task A_service_with_its_own_load_balancer_is_not_lost_with_the_ingress_controller()
    {
        var system = CreateDesk(Retries).Deploy("game", 2).AddObject("networking.k8s.io/v1", "Ingress", "game", GameIngress);

        Assert.Matches("ingress controller +calls to game  ", await GetTableAsync(system));
    }

    [Theory]
    [InlineData("", "everything")]
    [InlineData(", ports: ['81:80']", "all of front")]
    public async Task A_route_with_a_public_endpoint_is_not_lost_with_its_gateway(string ports, string loss)
    {
        var compose = $$"""
            services:
              front: { image: nginx, ports: ['80:80'], volumes: ['./site.conf:/etc/nginx/conf.d/site.conf'], deploy: { replicas: 1, placement: { max_replicas_per_node: 1 } } }
              desk: { image: acme/desk, deploy: { replicas: 2 }{{ports}} }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", Checkout)
            .AddFile("docker-stack.yml", compose)
            .AddFile("site.conf", "server { listen 80; location / { proxy_pass http://desk; } }");

        Assert.Matches($"front +{loss}  ", await GetTableAsync(system));
    }

    [Fact]
    public async Task A_machine_beside_a_web_app_does_not_serve_users()
    {
        const string Template = """
            resource agent 'Microsoft.Compute/virtualMachines@2024-07-01' = { name: 'runner', location: 'westeurope' }
            resource app 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'shop'
              location: 'westeurope'
              properties: { template: { containers: [{ name: 'shop', image: 'acme/shop' }] } }
            }
            """;

        var assessment = await new SmallSystem().AddProgram("shop", "", Checkout).AddFile("main.bicep", Template).ScanAsync();

        Assert.Equal("shop", Assert.Single(assessment.FailureModes.Services).Name);
    }

    [Theory]
    [InlineData("args.Length == 0 ? null : 0", true)]
    [InlineData("args.Length == 0 ? 1 : 0", false)]
    public async Task The_routes_after_a_test_for_an_exit_code_exist_if_it_can_be_null(string code, bool hasRoutes)
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", $"int? code = {code}; if (code.HasValue) return;", Checkout)
            .ScanAsync();

        Assert.Equal(hasRoutes, assessment.System.Projects[0].Entries.Any(entry => entry.Kind == EntryKind.Route));
    }

    [Theory]
    [InlineData("new Npgsql.NpgsqlConnection(Find()).OpenAsync()")]
    [InlineData("new HttpClient().GetStringAsync(Find())")]
    [InlineData("""new HttpClient { BaseAddress = new Uri(Find()) }.GetStringAsync("loans")""")]
    public async Task A_branch_that_computes_its_address_still_requires_a_server(string call)
    {
        const string Find =
            """string Find() => builder.Configuration["Mode"] == "file" ? File.ReadAllText("a") : builder.Configuration["Main"];""";
        var system = new SmallSystem()
            .AddProgram("desk", Find, $"""app.MapGet("/loans", () => {call});""", "", "Npgsql")
            .AddFile("desk/appsettings.json", """{ "Mode": "file" }""")
            .Deploy("desk", 2);

        Assert.Contains((await system.ScanAsync()).FailureModes.Rows, row => row is { IsQuestion: true, Loss.Certain.Routes: 1 });
    }

    [Fact]
    public async Task The_only_function_app_runs_the_only_program_with_HTTP_triggers()
    {
        const string Template = """
            param name string
            resource plan 'Microsoft.Web/serverfarms@2023-01-01' = { name: 'plan', sku: { name: 'P1v3', capacity: 1 } }
            resource app 'Microsoft.Web/sites@2023-01-01' = { name: name, kind: 'functionapp', properties: { serverFarmId: plan.id } }
            """;
        var system = new SmallSystem()
            .AddFile("main.bicep", Template)
            .AddFile(
                "Desk/Desk.csproj",
                "<Project Sdk='Microsoft.NET.Sdk'><PropertyGroup><TargetFramework>net11.0</TargetFramework><AzureFunctionsVersion>v4</AzureFunctionsVersion></PropertyGroup></Project>"
            )
            .AddFile(
                "Desk/Loans.cs",
                """public class Loans { [Function("loans")] public int Run([HttpTrigger("get")] object request) => 1; }"""
            );

        Assert.Matches(@"App Service \(1 route\)[\s\S]*✖ App Service", await GetTableAsync(system));
    }

    [Theory]
    [InlineData("file", false)]
    [InlineData("settings", true)]
    public async Task A_computed_address_is_not_that_of_another_branch(string mode, bool isKnown)
    {
        const string Setup = """
            var address = builder.Configuration["Mode"] == "file" ? File.ReadAllText("a") : builder.Configuration["Main"];
            var source = Npgsql.NpgsqlDataSource.Create(address);
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, """app.MapGet("/loans", () => source.OpenConnectionAsync());""", "", "Npgsql")
            .AddFile("desk/appsettings.json", $$"""{ "Mode": "{{mode}}", "Main": "Host=db.acme.io" }""")
            .Deploy("desk", 2);

        var table = await GetTableAsync(system);

        Assert.Equal(isKnown, table.Contains("db.acme.io", StringComparison.Ordinal));
        Assert.Equal(!isKnown, table.Contains("PostgreSQL", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Each_client_that_a_library_registers_joins_its_own_server()
    {
        const string Library = """
            using Microsoft.EntityFrameworkCore;
            using Microsoft.Extensions.DependencyInjection;
            public class Db(DbContextOptions<Db> options) : DbContext(options);
            public class Rates(HttpClient client) { public Task<string> GetAsync() => client.GetStringAsync("rates"); }
            public static class Setup
            {
                public static void AddClients(this IServiceCollection services)
                {
                    services.AddDbContext<Db>(o => o.UseNpgsql(File.ReadAllText("a")));
                    services.AddHttpClient<Rates>(c => c.BaseAddress = new Uri(File.ReadAllText("b")));
                }
            }
            """;
        const string Routes = """
            app.MapGet("/save", (Db db) => db.SaveChangesAsync());
            app.MapGet("/rates", (Rates rates) => rates.GetAsync());
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddClients();", Routes, "", "Npgsql.EntityFrameworkCore.PostgreSQL")
            .AddLibrary("clients", Library, "desk")
            .Deploy("desk", 2);

        var table = await GetTableAsync(system, "rules: { SPOF3001: { level: warning } }");

        Assert.Matches("PostgreSQL +GET /save +SPOF2003", table);
        Assert.Matches("Rates +GET /rates +SPOF3001", table);
    }

    [Fact]
    public async Task Two_overlays_of_one_base_share_their_rows()
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Checkout)
            .Deploy("desk", 1)
            .AddFile("k8s/kustomization.yaml", "resources: [desk.yaml]")
            .AddFile("prod-east/kustomization.yaml", "resources: [../k8s]")
            .AddFile("prod-west/kustomization.yaml", "resources: [../k8s]")
            .ScanAsync(Tool.Settings.SettingsReader.Read("spof.yml", "targets: ['k8s', 'k8s:prod-west']"));

        Assert.Equal(["k8s", "k8s:prod-west"], assessment.System.AnalyzedTargets.Select(target => target.Id));
        Assert.Single(assessment.FailureModes.Rows, row => row.Name == "api.stripe.com");
    }

    [Fact]
    public async Task A_store_that_does_not_replicate_has_one_row() =>
        Assert.Single((await CreateDesk(Retries).Deploy("db", 2, image: "postgres:17").ScanAsync()).FailureModes.Rows, row =>
            row.IsRisk
        );

    [Theory]
    [InlineData("{}", true)]
    [InlineData("""{ "Main": "Host=ha-rw" }""", false)]
    public async Task A_passing_screen_says_that_a_redundant_server_is_only_assumed(string settings, bool isAssumed)
    {
        var system = CreateDesk(Retries)
            .AddFile("desk/appsettings.json", settings)
            .AddObject("postgresql.cnpg.io/v1", "Cluster", "ha", "spec: { instances: 3 }");

        Assert.Equal(isAssumed, (await system.ScanAsync()).GetScreen().Contains("is assumed to use", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(Retries, false)]
    public async Task A_provider_call_that_does_not_compile_keeps_its_own_retries_in_uncalled_code(
        string options,
        bool isReported
    )
    {
        var setup = $$"""
            public static class Setup
            {
                public static void AddStore<T>(this IServiceCollection services, string address) where T : DbContext, IMissing =>
                    services.AddDbContext<T>(o => o.UseNpgsql(Missing.Read(address){{options}}));
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "", "", setup, "Npgsql.EntityFrameworkCore.PostgreSQL", "Acme.Missing")
            .AddUsings("desk", "Microsoft.EntityFrameworkCore");

        Assert.Equal(isReported, (await system.ScanAsync()).System.CodeFindings.Any(finding => finding.RuleId == "SPOF2003"));
    }

    internal static SmallSystem CreateDesk(string options, string code = "")
    {
        var loans = Enumerable.Range(1, 6).Select(i => $"""app.MapGet("/loans{i}", (Db db) => db.Set<object>().CountAsync());""");
        return new SmallSystem()
            .AddProgram(
                "desk",
                $"""builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Main"]{options}));""",
                string.Join('\n', ["""app.MapGet("/", () => "open");""", .. loans, code]),
                "class Db(DbContextOptions<Db> options) : DbContext(options);",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy("desk", 2);
    }

    private static async Task<string> GetTableAsync(SmallSystem system, string settings = "version: 1") =>
        (await system.ScanAsync(Tool.Settings.SettingsReader.Read("spof.yml", settings))).GetTable();
}
