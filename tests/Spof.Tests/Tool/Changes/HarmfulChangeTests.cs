using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>A change is an error if it does harm while nothing is down, also in a service that already has errors.</summary>
public sealed class HarmfulChangeTests
{
    private const string Routes = """
        app.MapPut("/{id}", (string id, string text) => { Notes.All[id] = text; });
        app.MapGet("/{id}", (string id) => Notes.All[id]);
        """;
    private const string Notes = "static class Notes { public static readonly Dictionary<string, string> All = []; }";
    private const string Autoscaler =
        "spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: desk }, minReplicas: 1, maxReplicas: 3 }";
    private const string Compose = """
        services:
          desk:
            build: desk
            restart: always
            ports: ["80:8080"]
            environment:
              ConnectionStrings__Main: Host=db;Port=5432
          db:
            image: postgres:17
            restart: unless-stopped
            volumes: ["data:/var/lib/postgresql/data"]
        volumes: { data: {} }
        """;

    [Fact]
    public async Task A_second_instance_beside_state_is_an_error_and_resolves_nothing()
    {
        var compared = await CompareAsync(CreateNotes(1), CreateNotes(2));

        Assert.Equal(["SPOF7070"], GetNewErrors(compared));
        Assert.DoesNotContain(compared.Changes!.Findings, change => change.Kind == FindingChangeKind.Gone);
    }

    [Fact]
    public async Task A_second_instance_without_state_resolves_the_single_one()
    {
        var compared = await CompareAsync(CreatePlain(1), CreatePlain(2));

        Assert.Empty(GetNewErrors(compared));
        Assert.Contains(compared.Changes!.Findings, change => change.Kind == FindingChangeKind.Gone);
    }

    [Fact]
    public async Task An_autoscaler_beside_state_is_an_error_only_when_it_is_added()
    {
        Assert.Equal(["SPOF7070"], GetNewErrors(await CompareAsync(CreateNotes(1), CreateScaled())));
        Assert.Empty(GetNewErrors(await CompareAsync(CreateScaled(), CreateScaled())));

        static SmallSystem CreateScaled() =>
            CreateNotes(1).AddObject("autoscaling/v2", "HorizontalPodAutoscaler", "desk", Autoscaler);
    }

    [Fact]
    public async Task A_new_record_in_memory_is_an_error() =>
        Assert.Equal(["SPOF4001"], GetNewErrors(await CompareAsync(CreatePlain(1), CreateNotes(1))));

    [Fact]
    public async Task A_harmful_warning_keeps_the_severity_that_the_user_has_set()
    {
        var now = await CreateNotes(1).ScanAsync(new() { Rules = [new("SPOF4001", FindingLevel.Warning)] });

        Assert.Empty(GetNewErrors(BaselineComparison.Compare(now, BaselineBuilder.Build(await CreatePlain(1).ScanAsync()))));
    }

    [Fact]
    public async Task A_harmful_warning_is_an_error_also_if_the_comparison_ignores_packages()
    {
        var now = await CreateNotes(1).ScanAsync();
        var reduced = BaselineComparison.Compare(now, BaselineBuilder.Build(await CreatePlain(1).ScanAsync()));

        Assert.Equal(["SPOF4001"], GetNewErrors(ReducedComparison.Apply(now, reduced)));
    }

    [Fact]
    public async Task A_store_for_other_routes_is_new_although_another_one_is_removed()
    {
        var replaced = new SmallSystem()
            .AddProgram(
                "desk",
                "",
                Routes.Replace("Notes", "Votes").Replace("/{id}", "/votes/{id}"),
                Notes.Replace("Notes", "Votes")
            )
            .Deploy("desk", 1);

        Assert.Equal(["SPOF4001"], GetNewErrors(await CompareAsync(CreateNotes(1), replaced)));
    }

    [Fact]
    public async Task A_new_record_in_memory_is_an_error_also_if_the_count_comes_from_an_unread_chart()
    {
        Assert.Equal(["SPOF4001"], GetNewErrors(await CompareAsync(Create(SmallSystemParts.Plain), Create(Routes))));

        static SmallSystem Create(string routes) =>
            new SmallSystem()
                .AddProgram("desk", "", routes, Notes)
                .AddFile(
                    "chart/Chart.yaml",
                    "{ apiVersion: v2, name: desk, version: 1.0.0, dependencies: [{ name: web, version: 1.0.0, repository: 'https://charts.example.com' }] }"
                )
                .AddFile("chart/values.yaml", "web: { image: acme/desk, replicas: 2 }");
    }

    [Theory]
    [InlineData("AddStandardResilienceHandler()", """try { await client.GetAsync("/"); } catch { }""")]
    [InlineData("AddPolicyHandler((_, _) => Policies.Get())", """await client.GetAsync("/");""")]
    public async Task A_deleted_handler_is_an_error_also_if_it_was_not_read_or_the_caller_continues(string handler, string call)
    {
        Assert.Equal(["SPOF7072"], GetNewErrors(await CompareAsync(Create($".{handler}"), Create(""))));

        SmallSystem Create(string protection) =>
            new SmallSystem()
                .AddProgram(
                    "desk",
                    $"""builder.Services.AddHttpClient("rates", http => http.BaseAddress = new(builder.Configuration["Rates"])){protection};""",
                    $$"""app.MapGet("/", async (IHttpClientFactory clients) => { var client = clients.CreateClient("rates"); {{call}} });""",
                    "",
                    "Microsoft.Extensions.Http.Resilience",
                    "Microsoft.Extensions.Http.Polly"
                )
                .Deploy("desk", 2);
    }

    [Fact]
    public async Task A_renamed_class_is_no_change() =>
        Assert.Empty((await CompareAsync(CreateNotes(1), CreateNotes(1, "Memos"))).Changes!.Findings);

    [Fact]
    public async Task A_checkout_with_another_name_is_no_change() =>
        Assert.Empty((await CompareAsync(CreateCompose(Compose), CreateCompose(Compose))).Changes!.Findings);

    [Fact]
    public async Task A_liveness_probe_must_not_check_a_database_whose_address_is_in_a_secret()
    {
        Assert.Equal(["SPOF7009"], GetNewErrors(await CompareAsync(Create("/ping"), Create("/"))));

        static SmallSystem Create(string path) =>
            CreateProgramWithDatabase()
                .Deploy(
                    "desk",
                    2,
                    $"envFrom: [{{ secretRef: {{ name: desk }} }}], livenessProbe: {{ httpGet: {{ path: {path}, port: 8080 }} }}"
                );
    }

    [Theory]
    [InlineData("""volumes: ["data:/var/lib/postgresql/data"]""", "", "SPOF7072")]
    [InlineData("data:/var/lib/postgresql/data", "data:/import", "SPOF7072")]
    [InlineData("data:/var/lib/postgresql/data", "data:/var/lib/postgresql", null)]
    [InlineData("restart: unless-stopped", "", "SPOF7072")]
    [InlineData("restart: unless-stopped", "restart: always", null)]
    [InlineData("Port=5432", "Port=5433", "SPOF7017")]
    [InlineData("5432\n  db:", "5433\n  db:\n    environment: { PGPORT: 5433 }", null)]
    public async Task A_database_must_keep_its_volume_its_restart_policy_and_its_port(string old, string text, string? rule)
    {
        var compared = await CompareAsync(
            CreateCompose(Compose),
            CreateCompose(Compose.ReplaceLineEndings("\n").Replace(old, text))
        );

        Assert.Equal(rule, GetNewErrors(compared).SingleOrDefault());
        Assert.All(compared.Findings.Where(finding => finding.RuleId == rule), finding =>
            Assert.Equal("compose.prod.yaml", finding.PrimaryEvidence!.At.Path)
        );
    }

    private static SmallSystem CreatePlain(int replicas) =>
        new SmallSystem().AddProgram("desk", "", SmallSystemParts.Plain).Deploy("desk", replicas);

    private static SmallSystem CreateNotes(int replicas, string name = "Notes") =>
        new SmallSystem()
            .AddProgram("desk", "", Routes.Replace("Notes", name), Notes.Replace("Notes", name))
            .Deploy("desk", replicas);

    private static SmallSystem CreateCompose(string compose) => CreateProgramWithDatabase().AddFile("compose.prod.yaml", compose);

    private static SmallSystem CreateProgramWithDatabase() =>
        new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Main")));""",
                """app.MapGet("/", (Db db) => db.SaveChanges()); app.MapGet("/ping", () => "");""",
                "class Db(DbContextOptions<Db> options) : DbContext(options);",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddFile("desk/Dockerfile", "FROM mcr.microsoft.com/dotnet/aspnet:10.0\nENTRYPOINT [\"dotnet\", \"desk.dll\"]\n");

    /// <summary>Compares with a baseline that went through its file.</summary>
    private static async Task<Assessment> CompareAsync(SmallSystem before, SmallSystem after)
    {
        using var file = new MemoryStream();
        BaselineJson.Write(file, BaselineBuilder.Build(await before.ScanAsync()));
        return BaselineComparison.Compare(await after.ScanAsync(), BaselineJson.Read(file.ToArray())!);
    }

    private static IEnumerable<string> GetNewErrors(Assessment compared) =>
        compared.Findings.Where(f => f is { Level: FindingLevel.Error, IsInBaseline: false }).Select(f => f.RuleId);
}
