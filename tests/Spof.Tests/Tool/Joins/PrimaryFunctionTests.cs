using Spof.Analysis.Changes;
using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests the model behind the failure mode table, from source files to the first table.</summary>
public sealed class PrimaryFunctionTests
{
    private const string Providers = """
        switch (builder.Configuration["Store:Kind"])
        {
            case "pg": builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Store:Address"])); break;
            case "ms": builder.Services.AddDbContext<Db>(o => o.UseSqlServer(builder.Configuration["Store:Address"])); break;
        }
        """;

    private const string Postgres = """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Main"]));""";
    private const string Secrets = "envFrom: [{ secretRef: { name: desk } }]";

    [Fact]
    public async Task Providers_that_a_secret_selects_are_one_required_database() =>
        Assert.Matches(
            @"! PostgreSQL or SQL Server.* +GET /loans ",
            await GetTableAsync(CreateDesk(Providers).Deploy("desk", 2, Secrets))
        );

    [Fact]
    public async Task A_provider_that_the_deployment_selects_is_the_only_one()
    {
        var table = await GetTableAsync(CreateDesk(Providers).Deploy("desk", 2, SmallSystem.FormatVariable("Store__Kind", "ms")));

        Assert.Matches(@"! SQL Server \(Store:Address\) +GET /loans ", table);
        Assert.DoesNotMatch("[?!] PostgreSQL", table);
    }

    [Theory]
    [InlineData("Desk_", "! SQL Server")]
    [InlineData("Other_", "! PostgreSQL or SQL Server")]
    public async Task A_variable_sets_the_key_after_a_prefix_that_the_code_removes(string prefix, string row)
    {
        var system = CreateDesk($"builder.Configuration.AddEnvironmentVariables(\"{prefix}\");" + Providers)
            .Deploy("desk", 2, SmallSystem.FormatVariable("Desk_Store__Kind", "ms") + ", " + Secrets);

        Assert.Contains(row, await GetTableAsync(system), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Providers_of_a_feature_that_may_be_off_are_not_required()
    {
        var system = CreateDesk($$"""if (builder.Configuration["Loans"] == "on") { {{Providers}} }""").Deploy("desk", 2, Secrets);

        Assert.Contains("maybe GET /loans", await GetTableAsync(system), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_only_deployed_provider_is_required()
    {
        var system = CreateDesk(Providers).Deploy("desk", 2, Secrets).Deploy("db", 1, image: "postgres:17");

        Assert.Equal("db", Assert.Single(await system.GetSinglePointsAsync()).NodeName);
    }

    [Fact]
    public async Task One_of_two_deployed_providers_is_required()
    {
        var system = CreateDesk(Providers)
            .Deploy("desk", 2, Secrets)
            .Deploy("pg", 1, image: "postgres:17")
            .Deploy("ms", 1, image: "mssql/server");

        Assert.EndsWith("(ms or pg)", Assert.Single(await system.GetSinglePointsAsync()).NodeName, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_monitoring_server_that_a_route_queries_is_required()
    {
        var system = CreateDesk(
            Postgres,
            """app.MapGet("/usage", () => new HttpClient().GetStringAsync("http://meters/api"));"""
        );

        Assert.Single(await system.Deploy("desk", 2).Deploy("meters", 1, image: "prom/prometheus").GetSinglePointsAsync());
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData("entryPoints: [{ name: board, match: { node: 'k8s:default/Deployment/board' }, tier: 3 }]", 0)]
    public async Task The_only_public_workload_is_primary_unless_its_owner_says_otherwise(string settings, int exitCode)
    {
        using var folder = new SmallSystem()
            .Deploy("board", 1, image: "grafana/grafana")
            .AddObject(
                "networking.k8s.io/v1",
                "Ingress",
                "door",
                "spec: { defaultBackend: { service: { name: board, port: { number: 80 } } } }"
            )
            .AddFile("spof.yml", settings)
            .WriteTo(new TemporaryFolder(), "");

        Assert.Equal(exitCode, (await Commands.ShopFixture.RunAsync("scan", folder.Root)).Code);
    }

    [Fact]
    public async Task A_program_whose_job_alone_requires_a_server_does_not_differ_from_its_own_baseline()
    {
        const string Job =
            """class Sender : Quartz.IJob { public Task Execute(Quartz.IJobExecutionContext context) => new HttpClient().GetStringAsync("https://api.vendor.com/"); }""";
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddQuartz(q => q.AddJob<Sender>());",
                """app.MapGet("/", () => new HttpClient().GetStringAsync("https://api.other.com/"));""",
                Job,
                "Quartz.Extensions.Hosting@3.15.1"
            )
            .AddUsings("desk", "Quartz");
        var assessment = await system.ScanAsync();

        Assert.Equal(2, assessment.System.Targets[0].EntryPoints.Length);
        Assert.Empty(BaselineComparison.Compare(assessment, BaselineBuilder.Build(assessment)).Changes!.Findings);
    }

    [Theory]
    [InlineData("Console.ReadLine()", 1)]
    [InlineData("builder.Configuration[\"Archive\"]", 2)]
    public async Task Clients_of_one_product_are_one_server_unless_they_read_different_keys(string address, int serverCount)
    {
        var system = CreateDesk(Postgres, $"""app.MapGet("/old", () => new Npgsql.NpgsqlConnection({address}).OpenAsync());""");

        Assert.Equal(serverCount, (await system.ScanAsync()).System.Targets[0].Components.Count(c => c.IsUndeclared));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 0)]
    public async Task Only_a_weakness_of_every_candidate_is_certain(int otherReplicas, int findingCount)
    {
        var system = CreateDesk(Postgres)
            .Deploy("desk", 2)
            .Deploy("a", 1, image: "postgres:17")
            .Deploy("b", otherReplicas, image: "postgres:17");

        Assert.Equal(findingCount, (await system.GetSinglePointsAsync()).Length);
    }

    [Fact]
    public async Task Routes_stay_exact_with_hundreds_of_different_dependency_sets()
    {
        var routes =
            from route in Enumerable.Range(0, 256)
            let calls = Enumerable.Range(0, 8).Where(bit => (route >> bit) % 2 == 1).Select(bit => $"await Call{bit}();")
            select $$"""app.MapGet("/r{{route}}", async () => { {{string.Concat(calls)}} });""";
        var methods = Enumerable
            .Range(0, 8)
            .Select(bit => $"""static Task Call{bit}() => new HttpClient().GetStringAsync("https://api.vendor{bit}.com/");""");
        var system = new SmallSystem().AddProgram("desk", "", string.Join('\n', routes.Concat(methods))).Deploy("desk", 2);

        Assert.Matches(@"api.vendor0.com +128 routes", await GetTableAsync(system));
    }

    [Fact]
    public async Task A_client_that_no_route_reaches_is_not_required()
    {
        var system = CreateDesk(
            Postgres,
            types: """class Old { public void Run() => new Microsoft.Data.SqlClient.SqlConnection("Server=old").Open(); }"""
        );

        Assert.Empty(await system.Deploy("desk", 2).Deploy("old", 1).GetSinglePointsAsync());
    }

    [Fact]
    public async Task A_stream_of_an_unknown_type_is_no_file_server()
    {
        var system = CreateDesk(
            Postgres,
            """app.MapPost("/log", (Missing body) => new StreamReader(body.Stream).ReadToEnd());"""
        );

        Assert.DoesNotContain("file server", await GetTableAsync(system), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(".ValidateOnStart()", EntryKind.Startup, DependencyStrength.Hard)]
    [InlineData("", EntryKind.Other, DependencyStrength.Unknown)]
    public async Task An_options_validator_is_no_route(string validation, EntryKind caller, DependencyStrength strength)
    {
        var system = CreateDesk(
            $"{Postgres} builder.Services.AddSingleton<IValidateOptions<Loan>, Rules>().AddOptions<Loan>(){validation};",
            types: """
            class Rules(Db db) : IValidateOptions<Loan>
            {
                public ValidateOptionsResult Validate(string? name, Loan loan) => ValidateOptionsResult.Fail($"{db.Loans.Count()}");
            }
            """
        );

        var assessment = await system.ScanAsync();

        Assert.Equal(strength, assessment.System.Projects[0].Entries.Single(e => e.Kind == caller).Needs.Single().Level);
        Assert.Contains("desk (2 routes)", assessment.GetTable(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_GraphQL_query_type_is_a_route()
    {
        var system = CreateDesk(
            Postgres + "builder.Services.AddGraphQLServer().AddQueryType<Query>();",
            types: "class Query { public int Count(Db db) => db.Loans.Count(); }"
        );

        Assert.Matches(@"PostgreSQL \(Main\) +.*\(2 routes\)", await GetTableAsync(system));
    }

    [Fact]
    public async Task A_view_with_a_syntax_error_does_not_replace_Main()
    {
        var system = CreateDesk("")
            .AddFile(
                "desk/Program.cs",
                """class Start { static void Main() { var app = WebApplication.Create(); app.MapGet("/", () => 1); app.Run(); } }"""
            )
            .AddFile("desk/Pages/Bad.cshtml", "@functions {\n#if NEVER\n{{\n#endif\n}}\nConsole.WriteLine();\n}");

        Assert.Contains("desk (1 route)", await GetTableAsync(system), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Removing_the_address_of_a_store_is_a_new_unknown()
    {
        var system = CreateDesk(Postgres).Deploy("db", 1, image: "postgres:17");
        var before = await system.Deploy("desk", 2, SmallSystem.FormatVariable("Main", "Host=db;Port=80")).ScanAsync();
        var after = await system.Deploy("desk", 2).ScanAsync();

        Assert.Contains(BaselineComparison.Compare(after, BaselineBuilder.Build(before)).Findings, f => f.RuleId == "SPOF7071");
        Assert.DoesNotContain(BaselineComparison.Compare(after, BaselineBuilder.Build(after)).Findings, f =>
            f.RuleId == "SPOF7071"
        );
    }

    [Fact]
    public async Task An_address_for_other_environments_does_not_replace_that_of_production()
    {
        const string Setup = """
            builder.Services.AddAuthentication().AddJwtBearer(o =>
            {
                if (builder.Environment.IsProduction()) { o.Authority = "https://id.vendor.com"; }
                else { o.Authority = "https://test.vendor.com"; }
            });
            """;
        var system = new SmallSystem().AddProgram(
            "desk",
            Setup,
            """app.MapGet("/", () => 1).RequireAuthorization();""",
            packages: "Microsoft.AspNetCore.Authentication.JwtBearer"
        );

        Assert.Matches(@"\? id.vendor.com +sign-in", await GetTableAsync(system));
    }

    [Fact]
    public async Task The_providers_of_one_context_get_one_warning_about_retries()
    {
        var assessment = await CreateDesk(Providers).Deploy("desk", 2, Secrets).ScanAsync();

        Assert.Single(assessment.Findings, f => f is { RuleId: "SPOF2003", Level: FindingLevel.Warning });
    }

    [Theory]
    [InlineData("acme/side", "OTEL_EXPORTER_OTLP_ENDPOINT", FindingLevel.Note)]
    [InlineData("vendor/side", null, FindingLevel.Note)]
    [InlineData("acme/side", "TelemetryApi__Url", FindingLevel.Error)]
    [InlineData("acme/side", null, FindingLevel.Error)]
    [InlineData("vendor/side", "Search__Url", FindingLevel.Error)]
    public async Task A_public_workload_is_a_note_only_if_the_primary_function_does_not_need_it(
        string image,
        string? variable,
        FindingLevel level
    )
    {
        var system = CreateDesk(Postgres)
            .Deploy("desk", 2, variable is null ? "" : SmallSystem.FormatVariable(variable, "http://side"))
            .Deploy("side", 1, image: image)
            .AddObject("v1", "Service", "door", "spec: { type: LoadBalancer, selector: { app: side }, ports: [{ port: 80 }] }");

        var assessment = await system.ScanAsync();

        Assert.Equal(level, assessment.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "side" }).Level);
        Assert.Equal(
            level == FindingLevel.Note,
            assessment.GetScreen().Contains("Assumed not to serve users", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_Compose_host_is_one_row_and_the_file_of_a_side_tool_is_only_listed()
    {
        var system = CreateDesk(Postgres)
            .AddFile("compose.yaml", "services: { desk: { image: acme/desk, ports: ['80:80'] }, db: { image: postgres } }")
            .AddFile("phone/compose.yaml", "services: { packer: { image: acme/packer } }");

        var table = await GetTableAsync(system);

        Assert.Equal(1, table.Count('✖'));
        Assert.Matches("✖ Docker host +everything +.*SPOF7003", table);
        Assert.Contains("Also found: compose:phone", (await system.ScanAsync()).GetScreen(), StringComparison.Ordinal);
        Assert.DoesNotContain("two instances", table, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("not .Values.password", false)]
    [InlineData("eq .Values.mode \"old\"", true)]
    public async Task A_chart_is_invalid_only_if_it_fails_for_a_value_that_is_set(string condition, bool isInvalid)
    {
        var system = new SmallSystem()
            .AddFile("chart/Chart.yaml", "apiVersion: v2\nname: desk\nversion: 1.0.0")
            .AddFile("chart/values.yaml", "password: ''\nmode: old")
            .AddFile("chart/templates/check.yaml", "{{ if " + condition + " }}{{ fail \"No\" }}{{ end }}");

        Assert.Equal(isInvalid, (await system.ScanAsync()).System.Gaps.Any(gap => gap.IsError));
    }

    [Fact]
    public async Task A_template_that_tests_another_does_not_supply_its_values()
    {
        const string Template = """
            param count int
            resource app 'Microsoft.App/containerApps@2024-03-01' = {
              name: 'desk'
              properties: { template: { containers: [{ name: 'main', image: 'desk' }], scale: { minReplicas: count } } }
            }
            """;
        var system = new SmallSystem()
            .AddFile("infra/main.bicep", Template)
            .AddFile("infra/main.parameters.json", """{ "parameters": { "count": { "value": 1 } } }""")
            .AddFile("infra/main.test.bicep", "module test 'main.bicep' = {\n name: 'test'\n params: { count: 3 }\n}");

        Assert.Equal("desk", Assert.Single(await system.GetSinglePointsAsync()).NodeName);
    }

    [Fact]
    public async Task A_Dockerfile_may_publish_the_folder_of_a_project()
    {
        var system = CreateDesk(Postgres)
            .AddProgram("other", "", "")
            .AddFile("Dockerfile", "FROM sdk\nWORKDIR /src\nCOPY . .\nRUN dotnet publish desk -o /app\n")
            .AddFile("compose.yaml", "services: { alpha: { build: ., restart: always, ports: ['80:80'] } }");

        Assert.Contains("Serves users: alpha (2 routes)", await GetTableAsync(system), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("desk", true)]
    [InlineData("other", false)]
    public async Task A_variable_may_select_the_program_of_a_shared_image(string value, bool isJoined)
    {
        var system = CreateDesk(Postgres)
            .AddProgram("other", "", "")
            .AddFile("Dockerfile", "FROM sdk\nCOPY . .\nRUN dotnet publish\nENTRYPOINT [\"/start.sh\"]\n")
            .AddFile(
                "compose.yaml",
                $"services: {{ front-desk: {{ build: ., restart: always, ports: ['80:80'], environment: [SERVER={value}] }} }}"
            );

        Assert.Equal(isJoined, (await GetTableAsync(system)).Contains("front-desk (2 routes)", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_Helm_command_in_any_input_of_an_action_sets_values()
    {
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: {{ .Values.replicas }}
              template: { spec: { containers: [{ name: main, image: desk }] } }
            """;
        const string Workflow = """
            on: push
            jobs:
              prod:
                environment: prod
                steps: [{ uses: acme/run@v1, with: { lines: helm upgrade --install desk chart --set replicas=3 } }]
            """;
        var system = new SmallSystem()
            .AddFile("chart/Chart.yaml", "apiVersion: v2\nname: desk\nversion: 1.0.0")
            .AddFile("chart/values.yaml", "replicas: 1")
            .AddFile("chart/templates/desk.yaml", Deployment)
            .AddFile(".github/workflows/release.yml", Workflow);

        Assert.Equal(3, (await system.ScanAsync()).System.AnalyzedTargets.Single().Components.Single().Instances.Min);
    }

    [Theory]
    [InlineData("1.*", false)]
    [InlineData("2.*", true)]
    public async Task Replicas_are_not_safe_if_a_library_keeps_state_in_each(string version, bool isSafe)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddMcpServer().WithHttpTransport();",
                """app.MapGet("/", () => "open");""",
                "",
                $"ModelContextProtocol.AspNetCore@{version}"
            )
            .Deploy(
                "desk",
                3,
                pod: "affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: "
                    + "[{ topologyKey: topology.kubernetes.io/zone, labelSelector: { matchLabels: { app: desk } } }] } }"
            );

        Assert.Equal(isSafe, (await GetTableAsync(system)).Contains("✓ desk"));
    }

    private static SmallSystem CreateDesk(string setup, string routes = "", string types = "") =>
        new SmallSystem()
            .AddProgram(
                "desk",
                setup,
                """app.MapGet("/", () => "open"); app.MapGet("/loans", (Db db) => db.Loans.ToListAsync());""" + routes,
                "class Loan; class Db(DbContextOptions<Db> options) : DbContext(options) { public DbSet<Loan> Loans => Set<Loan>(); }"
                    + types,
                "Npgsql.EntityFrameworkCore.PostgreSQL",
                "Microsoft.EntityFrameworkCore.SqlServer"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.Extensions.Options");

    private static async Task<string> GetTableAsync(SmallSystem system) => (await system.ScanAsync()).GetTable();
}
