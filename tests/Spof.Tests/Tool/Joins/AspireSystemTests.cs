using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests programs together with the AppHost that deploys them.</summary>
public sealed class AspireSystemTests
{
    private const string Hot = """desk.WithReference(b.AddRedis("hot"));""";
    private const string Integrated = """builder.AddNpgsqlDbContext<Loans>("loans");""";
    private const string Enriched =
        """builder.Services.AddDbContext<Loans>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("loans"))); builder.EnrichNpgsqlDbContext<Loans>();""";

    [Theory]
    [InlineData(
        """builder.AddRedisClient("hot");""",
        "(StackExchange.Redis.IConnectionMultiplexer r) => r.GetDatabase().StringGet(\"k\")",
        "",
        "hot"
    )]
    [InlineData("""builder.AddKeyedRedisClient("hot"); builder.UseOrleans();""", "() => 1", "", "")]
    [InlineData("""builder.AddKeyedRedisClient("hot");""", "() => 1", "", "")]
    [InlineData("""builder.AddRedisOutputCache("hot");""", "() => 1", "", "")]
    [InlineData("""builder.AddRedisOutputCache("hot");""", "() => 1", "/health", "hot")]
    [InlineData("""builder.AddRedisOutputCache("hot");""", "() => 1", "/alive", "")]
    [InlineData("""builder.AddRedisOutputCache("hot", s => s.DisableHealthChecks = true);""", "() => 1", "/health", "")]
    public async Task An_integration_is_linked_by_name_and_adds_a_health_check(
        string setup,
        string handler,
        string probe,
        string points
    )
    {
        var system = CreateAppHost(Hot + (probe == "" ? "" : $"""desk.WithHttpProbe(ProbeType.Readiness, "{probe}");"""))
            .AddProgram(
                "desk",
                setup,
                $$"""
                app.MapGet("/", {{handler}});
                app.MapHealthChecks("/health");
                app.MapHealthChecks("/alive", new() { Predicate = c => c.Tags.Contains("live") });
                """,
                "",
                "Aspire.StackExchange.Redis",
                "Aspire.StackExchange.Redis.OutputCaching"
            );

        Assert.Equal(points, string.Join(' ', (await system.GetSinglePointsAsync()).Select(f => f.NodeName)));
    }

    [Theory]
    [InlineData(
        "AzureEventHubs",
        "AddAzureEventHubProducerClient",
        "EventHubProducerClient",
        "Aspire.Azure.Messaging.EventHubs",
        "/use 3, probe"
    )]
    [InlineData("AzureSearch", "AddAzureSearchClient", "SearchIndexClient", "Aspire.Azure.Search.Documents", "/use 1, probe")]
    [InlineData("AzureKeyVault", "AddAzureKeyVaultClient", "SecretClient", "Aspire.Azure.Security.KeyVault", "/use 3, probe")]
    [InlineData("AzureOpenAI", "AddAzureOpenAIClient", "ChatClient", "Aspire.Azure.AI.OpenAI", "/use 3")]
    [InlineData("Ollama", "AddOllamaApiClient", "IChatClient", "CommunityToolkit.Aspire.OllamaSharp", "/use ")]
    [InlineData("Milvus", "AddMilvusClient", "MilvusClient", "Aspire.Milvus.Client", "/use , probe")]
    public async Task Only_the_route_that_uses_the_client_of_an_integration_needs_its_resource(
        string resource,
        string method,
        string client,
        string package,
        string needs
    )
    {
        var scan = await CreateAppHost(
                $"""desk.WithReference(b.Add{resource}("one")).WithHttpProbe(ProbeType.Liveness, "/health");"""
            )
            .AddUsings("desk", client == "ChatClient" ? ["OpenAI.Chat"] : [])
            .AddFile(
                "desk/appsettings.json",
                """{ "Aspire": { "Azure": { "Search": { "Documents": { "ClientOptions": { "Retry": { "MaxRetries": 1 } } } } } } }"""
            )
            .AddProgram(
                "desk",
                $"""builder.{method}("one");""",
                $"""app.MapGet("/use", ({client} c) => c.SendAsync()); app.MapGet("/idle", () => 1); app.MapHealthChecks("/health");""",
                "",
                package
            )
            .ScanAsync();

        var target = scan.System.Targets[0];
        Assert.Equal(
            needs,
            string.Join(
                ", ",
                target
                    .Dependencies.Where(d => d is { Targets: ["aspire:one"], Strength: DependencyStrength.Hard })
                    .Select(d => d.Weakness is null ? $"{d.From.Split(' ')[^1]} {d.Client!.Retries}" : "probe")
                    .Order(StringComparer.Ordinal)
            )
        );
        Assert.DoesNotContain(target.Components, c => c.Kind == ComponentKind.ThirdParty);
    }

    [Theory]
    [InlineData(
        "AzureKeyVault",
        """builder.Configuration.AddAzureKeyVaultSecrets("one");""",
        "Aspire.Azure.Security.KeyVault",
        "Startup Hard"
    )]
    [InlineData(
        "Keycloak",
        """builder.Services.AddAuthentication().AddKeycloakJwtBearer("one", "staff");""",
        "Aspire.Keycloak.Authentication",
        "Startup Hard"
    )]
    public async Task A_new_instance_requires_its_secrets_and_its_token_issuer(
        string resource,
        string setup,
        string package,
        string needs
    )
    {
        var scan = await CreateAppHost($"""desk.WithReference(b.Add{resource}("one"));""")
            .AddProgram("desk", setup, """app.MapGet("/", () => 1);""", "", package)
            .ScanAsync();

        Assert.Equal(
            needs,
            string.Join(
                ", ",
                scan.System.Targets[0]
                    .Dependencies.Where(d =>
                        d is { Targets: ["aspire:one"], CodeDependencyIds.IsEmpty: false, Strength: not DependencyStrength.Soft }
                    )
                    .Select(d => $"{d.Phase} {d.Strength}")
            )
        );
    }

    [Fact]
    public async Task The_programs_that_an_app_host_starts_do_not_run_in_one_process()
    {
        var scan = await new SmallSystem()
            .AddFile(
                "host/host.csproj",
                """
                <Project Sdk="Aspire.AppHost.Sdk/13.6.5"><ItemGroup><ProjectReference Include="../desk/desk.csproj" /><ProjectReference Include="../blog/blog.csproj" /></ItemGroup></Project>
                """
            )
            .AddFile(
                "host/AppHost.cs",
                """var b = DistributedApplication.CreateBuilder(args); b.AddProject<Projects.desk>("desk");"""
            )
            .AddProgram("desk", """builder.AddMilvusClient("one");""", "", "", "Aspire.Milvus.Client")
            .AddProgram("blog", "", """app.MapGet("/", (MilvusClient c) => 1);""")
            .ScanAsync();

        Assert.NotEmpty(scan.System.Projects.Single(p => p.AssemblyName == "desk").Dependencies.Single().Unknowns);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(", s => s.DisableRetry = true", false)]
    public async Task A_context_retries_unless_that_is_switched_off(string settings, bool retries)
    {
        var scan = await CreateAppHost("""desk.WithReference(b.AddPostgres("pg").AddDatabase("loans"));""")
            .AddProgram(
                "desk",
                $"""builder.AddNpgsqlDbContext<Loans>("loans"{settings});""",
                """app.MapGet("/", (Loans db) => db.SaveChanges());""",
                "class Loans : Microsoft.EntityFrameworkCore.DbContext;",
                "Aspire.Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .ScanAsync();

        Assert.Equal(
            retries,
            scan.System.Targets[0].Dependencies.Single(d => d.Targets is ["aspire:pg"]).Client!.HasRetry == true
        );
    }

    [Theory]
    [InlineData(Enriched, "", "pg 6 30, probe")]
    [InlineData(Enriched, "'DisableHealthChecks': true, 'Loans': { 'CommandTimeout': 4 }, 'CommandTimeout': 9", "pg 6 4")]
    [InlineData(Integrated, "'loans': { 'DisableHealthChecks': true, 'DisableRetry': true }", "pg  30")]
    [InlineData(Integrated, "'other': { 'DisableHealthChecks': true, 'DisableRetry': true }", "pg 6 30, probe")]
    [InlineData(
        Integrated + "builder.Services.AddHealthChecks().AddDbContextCheck<Loans>();",
        "'DisableHealthChecks': true",
        "pg 6 30, probe"
    )]
    public async Task A_context_has_the_retries_timeout_and_health_check_that_its_settings_enable(
        string setup,
        string settings,
        string needs
    )
    {
        var scan = await CreateAppHost(
                """desk.WithReference(b.AddPostgres("pg").AddDatabase("loans")).WithHttpProbe(ProbeType.Liveness, "/health");"""
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .AddFile(
                "desk/appsettings.json",
                $$"""{ 'Aspire': { 'Npgsql': { 'EntityFrameworkCore': { 'PostgreSQL': { {{settings}} } } } } }""".Replace(
                    '\'',
                    '"'
                )
            )
            .AddProgram(
                "desk",
                setup,
                """app.MapGet("/", (Loans db) => db.SaveChanges()); app.MapHealthChecks("/health");""",
                "class Loans : DbContext;",
                "Aspire.Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .ScanAsync();

        Assert.Equal(
            needs,
            string.Join(
                ", ",
                scan.System.Targets[0]
                    .Dependencies.Where(d => d.Targets is ["aspire:pg"])
                    .Select(d => d.Weakness is null ? $"pg {d.Client!.Retries} {d.Client.TimeoutSeconds}" : "probe")
            )
        );
    }

    [Theory]
    [InlineData("""builder.Configuration["services:stock:https:0"]""", true)]
    [InlineData("""Environment.GetEnvironmentVariable("services__stock__admin__0")""", true)]
    [InlineData("""builder.Configuration["services:other:https:0"]""", false)]
    [InlineData("""$"{(args.Length > 0 ? "https" : "http")}://stock" """, true)]
    [InlineData("""$"http://{(args.Length > 0 ? "stock" : "other")}" """, false)]
    public async Task Each_endpoint_of_a_service_resolves_to_the_service(string address, bool isLinked)
    {
        var scan = await CreateAppHost("""desk.WithReference(b.AddContainer("stock", "acme/stock").GetEndpoint("admin"));""")
            .AddProgram(
                "desk",
                $"""builder.Services.AddHttpClient("stock", c => c.BaseAddress = new({address}));""",
                """app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("stock").GetStringAsync("/"));"""
            )
            .ScanAsync();

        Assert.Equal(isLinked, scan.System.Targets[0].Unlinked.IsEmpty);
    }

    [Fact]
    public async Task More_replicas_do_not_fix_the_single_host_of_Compose() =>
        Assert.StartsWith(
            "Replicate the containers on several hosts",
            (
                await CreateAppHost(
                        """
                        b.AddDockerComposeEnvironment("box"); desk.PublishAsDockerComposeService((_, s) => s.Deploy = new() { Replicas = 2 });
                        """
                    )
                    .AddProgram("desk", "", "")
                    .GetFindingAsync("SPOF7003")
            )!.Fix,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("https+http://stock")]
    [InlineData("http://_admin.stock")]
    public async Task A_service_discovery_name_is_linked_and_the_defaults_apply_to_its_client(string address)
    {
        var scan = await CreateAppHost("""desk.WithReference(b.AddContainer("stock", "acme/stock").GetEndpoint("admin"));""")
            .AddProgram(
                "desk",
                $"""builder.AddServiceDefaults(); builder.Services.AddHttpClient("stock", c => c.BaseAddress = new("{address}"));""",
                """app.MapGet("/", (IHttpClientFactory f) => f.CreateClient("stock").GetStringAsync("/"));""",
                "static class Defaults { public static void AddServiceDefaults<T>(this T b) where T : IHostApplicationBuilder => b.Services.ConfigureHttpClientDefaults(h => h.AddStandardResilienceHandler()); }",
                "Microsoft.Extensions.Http.Resilience@10.0.0"
            )
            .ScanAsync();

        Assert.Equal(3, scan.System.Targets[0].Dependencies.Single(d => d.Targets is ["aspire:stock"]).Client?.Retries);
    }

    [Fact]
    public async Task An_address_that_no_client_can_use_is_not_a_dependency()
    {
        var system = CreateAppHost(
                """desk.WithEnvironment("ReturnUrl", b.AddProject<Projects.blog>("blog").GetEndpoint("http"));"""
            )
            .AddProgram("desk", "", """app.MapGet("/", () => 1);""", "", "Acme.Absent")
            .AddProgram("blog", "", "");

        Assert.Empty(await system.GetSinglePointsAsync());
    }

    [Theory]
    [InlineData("", false, TargetKind.Compose)]
    [InlineData("""b.AddKubernetesEnvironment("k8s");""", false, TargetKind.Aspire)]
    [InlineData("""b.AddKubernetesEnvironment("k8s");""", true, TargetKind.Kubernetes)]
    public async Task Only_one_deployment_form_of_the_system_is_analyzed(string code, bool hasCluster, TargetKind judged)
    {
        var system = CreateAppHost(code)
            .AddProgram("desk", "", "")
            .AddFile("compose.yaml", "services: { desk: { image: acme/desk } }");

        Assert.Equal(
            judged,
            Assert
                .Single((await (hasCluster ? system.Deploy("desk", 2) : system).ScanAsync()).System.Targets, t =>
                    t.Role == TargetRole.Analyzed
                )
                .Kind
        );
    }

    [Fact]
    public async Task Replicas_that_are_not_published_are_a_warning_at_their_line()
    {
        var finding = await CreateAppHost("""b.AddDockerComposeEnvironment("box");""")
            .AddProgram("desk", "", "")
            .GetFindingAsync("SPOF6011");

        Assert.Equal((FindingLevel.Warning, 4), (finding!.Level, finding.Chain[0].At.Line));
        Assert.StartsWith(
            "'desk' has 2 replicas in the app model, but the Docker Compose publisher deploys 1.",
            finding.Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", null, false)]
    [InlineData("", "dotnet test", false)]
    [InlineData("", "aspire deploy", true)]
    [InlineData("desk.WithExternalHttpEndpoints();", null, true)]
    [InlineData("""b.AddKubernetesEnvironment("k8s");""", null, true)]
    [InlineData("desk.PublishAsDockerFile();", null, true)]
    [InlineData("""if (b.ExecutionContext.IsPublishMode) { desk.WithEnvironment("Mode", "live"); }""", null, true)]
    [InlineData("""b.AddOurPlatform("live");""", null, true)]
    public async Task An_unpublished_AppHost_produces_notes_and_no_result(string code, string? script, bool isProduction)
    {
        var scan = await new SmallSystem()
            .AddFile("run.sh", script ?? "")
            .AddProgram("desk", "", """app.MapGet("/", () => 1);""")
            .AddFile(
                "apphost.cs",
                $"""
                #:sdk Aspire.AppHost.Sdk@13.6.5
                var b = DistributedApplication.CreateBuilder(args);
                var desk = b.AddCSharpApp("desk", "./desk");
                {code}
                """
            )
            .ScanAsync();

        Assert.Equal(
            isProduction,
            scan.Findings.Single(f => f is { RuleId: "SPOF7001", NodeName: "desk" }).Level > FindingLevel.Note
        );
        Assert.Equal(isProduction, scan.Basis != AssessmentBasis.CodeAlone);
    }

    [Theory]
    [InlineData("#:package Aspire.Hosting.AppHost@17.0.0", "[with(capacity: 4), 1]", "desk hot")]
    [InlineData("#:package Aspire.Hosting.AppHost", "[with(capacity: 4), 1, 2]", "hot")]
    [InlineData("#:package Aspire.Hosting.AppHostTools", "[1]", "")]
    public async Task A_file_based_AppHost_without_the_SDK_deploys_a_file_based_service(
        string directive,
        string zones,
        string points
    )
    {
        var system = new SmallSystem()
            .AddFile(
                "apphost.cs",
                $"""
                {directive}
                var b = DistributedApplication.CreateBuilder(args);
                List<int> zones = {zones};
                var desk = b.AddDotnetProject("desk", "desk.cs").WithExternalHttpEndpoints().WithReplicas(zones.Count);
                {Hot}
                """
            )
            .AddFile(
                "desk.cs",
                """
                #:sdk Microsoft.NET.Sdk.Web
                #:package Aspire.StackExchange.Redis@*
                var builder = WebApplication.CreateBuilder(args);
                builder.AddRedisClient("hot");
                var app = builder.Build();
                app.MapGet("/", (StackExchange.Redis.IConnectionMultiplexer r) => r.GetDatabase().StringGet("k"));
                app.Run();
                """
            );

        var names = (await system.GetSinglePointsAsync()).Where(f => f.Level > FindingLevel.Note).Select(f => f.NodeName);

        Assert.Equal(points, string.Join(' ', names));
    }

    internal static SmallSystem CreateAppHost(string code) =>
        new SmallSystem().AddFile(
            "apphost.cs",
            $"""
            #:sdk Aspire.AppHost.Sdk@13.6.5
            var b = DistributedApplication.CreateBuilder(args);
            var desk = b.AddCSharpApp("desk", "./desk").WithExternalHttpEndpoints()
                .WithReplicas(2);
            {code}
            """
        );
}
