using System.Text.Json.Nodes;
using Spof.Manifests.Tests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Aspire;

/// <summary>
/// Tests the deployment of an AppHost. In the test programs, <c>b</c> is the builder, <c>desk</c> is a project, and <c>open</c>
/// is an unknown condition.
/// </summary>
public sealed class AppHostTests
{
    private const string Compose = """b.AddDockerComposeEnvironment("box");""";
    private const string Cluster = """var env = b.AddKubernetesEnvironment("k8s");""";
    private const string Apps = """var env = b.AddAzureContainerAppEnvironment("apps");""";
    private const string Plan = """var env = b.AddAzureAppServiceEnvironment("plan");""";
    private const string AzureYaml = "services: { app: { project: ./Host/Host.csproj, host: containerapp } }";

    [Theory]
    [InlineData("", "1")]
    [InlineData("desk.WithReplicas(b.ExecutionContext.IsPublishMode ? 3 : 1);", "3")]
    [InlineData("if (b.ExecutionContext.IsRunMode || b.Environment.IsDevelopment()) desk.WithReplicas(3);", "1")]
    [InlineData(
        """desk.WithReplicas(b.Environment.EnvironmentName switch { "Staging" => 2, "Production" or "Live" => 4, _ => 1 });""",
        "4"
    )]
    [InlineData(
        "switch (b.ExecutionContext.Operation) { default: break; case DistributedApplicationOperation.Publish: desk.WithReplicas(2); break; }",
        "2"
    )]
    [InlineData(
        "desk.WithReplicas(Sizes.Web.Large); static class Sizes { const int Unit = 2; public static class Web { public static int Large => Unit * 2; } }",
        "4"
    )]
    [InlineData("desk.Twice(); static class X { public static T Twice<T>(this T r, int n = 2) => r.WithReplicas(n); }", "2")]
    [InlineData(
        "desk.Big(); static class X { extension(IResourceBuilder<RedisResource> r) { public void Big() { } } extension(IResourceBuilder<ProjectResource> r) { public void Big() => r.WithReplicas(5); } }",
        "5"
    )]
    [InlineData(
        "Size[] all = [new(1), new(3)]; desk.WithReplicas(all.Where(s => s is { N: > 1 }).First().N); record Size(int N);",
        "3"
    )]
    [InlineData(
        """foreach (var (name, n) in new Dictionary<string, int> { ["x"] = 7, ["desk"] = 2 }) if (name == desk.Resource.Name) desk.WithReplicas(n);""",
        "2"
    )]
    [InlineData(
        "var n = 0; for (var i = 0; i < 9; i++) { if (i % 2 == 0) continue; if (i > 5) break; n++; } desk.WithReplicas(n);",
        "3"
    )]
    [InlineData(
        "foreach (var p in b.Resources.OfType<ProjectResource>()) b.CreateResourceBuilder(p).WithAnnotation(new ReplicaAnnotation(2));",
        "2"
    )]
    [InlineData("""desk.WithReplicas(b.Configuration.GetValue("Scale:Desk", 1));""", "6")]
    [InlineData(
        """desk.WithReplicas(b.Configuration.GetSection("Scale").Get<Scale>()!.Desk); class Scale { public int Desk { get; set; } = 1; }""",
        "6"
    )]
    [InlineData("""desk.WithReplicas(int.TryParse(b.Configuration["Other"], out var n) ? n : 2);""", "2")]
    [InlineData("""desk.WithReplicas(b.Configuration.GetValue<int>("Other"));""", "unknown")]
    [InlineData(
        """b.Configuration.AddJsonFile("appsettings.json"); desk.WithReplicas(b.Configuration.GetValue("Scale:Desk", 1));""",
        "5"
    )]
    [InlineData(
        """b.Configuration["Tier"] = "large"; desk.WithReplicas(b.Configuration.GetValue<Tier>("Tier") == Tier.Large ? 2 : 1); enum Tier { Small, Large }""",
        "2"
    )]
    [InlineData("""b.Configuration.AddAzureKeyVault(); desk.WithReplicas(b.Configuration.GetValue("Other", 3));""", "unknown")]
    [InlineData(
        "var n = 1; Action grow = () => Twice(ref n); grow += () => n++; grow(); desk.WithReplicas(n); void Twice(ref int m) => m *= 2;",
        "3"
    )]
    [InlineData("List<int> all = [3, 1]; all.Sort(); desk.WithReplicas(all[0]);", "unknown")]
    [InlineData("desk.WithReplicas(Company.Sizes.Large);", "unknown")]
    [InlineData("desk.WithCompanyScaling();", "unknown")]
    [InlineData("if (open) desk.WithReplicas(3);", "up to 3")]
    [InlineData("if (open) desk.WithReplicas(3); else desk.WithReplicas(2);", "2 to 3")]
    [InlineData("if (open) throw new Exception(); desk.WithReplicas(2);", "2")]
    [InlineData("Scale(); void Scale() { if (open) return; desk.WithReplicas(3); }", "up to 3")]
    [InlineData("desk.WithReplicas(N()); int N() { if (open) { return 4; } return 2; }", "2 to 4")]
    [InlineData("List<int> all = [1]; all.AddRange([2, 4]); desk.WithReplicas(all[2]);", "4")]
    [InlineData("int[] all = [1, 2]; desk.WithReplicas(all.SelectMany(n => new[] { n, n }).Count());", "4")]
    [InlineData("int[] all = [1]; desk.WithReplicas(all.Concat(Company.Sizes()).Count());", "unknown")]
    public void The_AppHost_is_evaluated_in_publish_mode(string code, string instances) =>
        Assert.Equal(
            instances,
            $"{GetDeskWorkload(Read(code, ("Host/appsettings.json", """{ "Scale": { "Desk": 5 } }"""), ("Host/appsettings.Production.json", """{ "scale": { "desk": 6 } }"""))).Instances}"
        );

    [Theory]
    [InlineData(
        """desk.WithReference(b.AddPostgres("pg").WithPgAdmin().AddDatabase("loans"));""",
        "pg 1",
        "ConnectionStrings__loans=pg:5432"
    )]
    [InlineData(
        """desk.WithReference(b.AddAzureRedis("hot").RunAsContainer(), connectionName: "Cache");""",
        "hot 1",
        "ConnectionStrings__Cache=hot:6380"
    )]
    [InlineData(
        """desk.WithReference(b.AddRedis("hot").PublishAsConnectionString());""",
        "hot unknown",
        "ConnectionStrings__hot=hot:6379"
    )]
    [InlineData(
        Cluster + """desk.WithReference(b.AddRedis("hot").PublishAsConnectionString());""",
        "hot 1",
        "ConnectionStrings__hot=hot:6379"
    )]
    [InlineData(
        """desk.WithReference(open ? b.AddAzureManagedRedis("hot") : b.AddValkey("hot"));""",
        "hot unknown",
        "ConnectionStrings__hot=hot:10000"
    )]
    [InlineData(
        """desk.WithReference(b.AddAzureSqlServer("sql").AddDatabase("loans"));""",
        "loans at least 2",
        "ConnectionStrings__loans=loans:1433"
    )]
    [InlineData(
        """desk.WithReference(b.AddExternalService("pay", new Uri("https://pay.acme.io")));""",
        "",
        "services__pay__http__0=https://pay.acme.io"
    )]
    [InlineData(
        """desk.WithReference(b.AddOrleans("silo").WithClustering(b.AddRedis("hot")).AsClient());""",
        "hot 1",
        "ConnectionStrings__hot=hot:6379"
    )]
    [InlineData(
        """desk.WithReference(b.AddAWSCDKStack("stack").AddSQSQueue("jobs"));""",
        "jobs at least 2",
        "ConnectionStrings__jobs=http://jobs"
    )]
    [InlineData(
        """var pg = b.AddPostgres("pg"); desk.WithReference(b.AddConnectionString("db", text => text.Append($"{pg};Pooling=true")));""",
        "pg 1",
        "ConnectionStrings__db=pg:5432"
    )]
    [InlineData(
        """b.AddAzurePostgresFlexibleServer("burstable").ConfigureInfrastructure(i => i.GetProvisionableResources().First().HighAvailability.Mode = Modes.SameZone);""",
        "burstable unknown",
        ""
    )]
    [InlineData("""desk.WithReference(b.AddNovelty("new"));""", "new unknown", "ConnectionStrings__new=http://new")]
    [InlineData(
        """var pdf = b.AddContainer("pdf", "acme/pdf"); desk.WithEnvironment(c => c.EnvironmentVariables["Pdf"] = ReferenceExpression.Create($"{pdf.GetEndpoint("http")}/v2"));""",
        "pdf 1",
        "Pdf=http://pdf/v2"
    )]
    [InlineData(
        """b.AddContainer("mail", "mailpit").ExcludeFromManifest(); if (b.ExecutionContext.IsRunMode) b.AddSeq("logs"); b.AddConnectionString("unused");""",
        "",
        ""
    )]
    [InlineData("""b.AddAzureFrontDoor("door").WithOrigin(desk);""", "", "")]
    public void A_reference_resolves_to_the_resource_that_can_fail(string code, string others, string settings)
    {
        var model = Read(code);

        Assert.Equal(
            others,
            string.Join(", ", GetAnalyzedTarget(model).Workloads.Skip(1).Select(w => $"{w.Name} {w.Instances}"))
        );
        Assert.Equal(
            settings,
            string.Join(", ", GetDeskWorkload(model).Containers[0].Environment.Select(s => $"{s.Key}={s.Display}"))
        );
    }

    [Theory]
    [InlineData("", 3, "")]
    [InlineData(Compose, 1, "replicas start-order")]
    [InlineData(
        Compose + "desk.PublishAsDockerComposeService((_, s) => { s.Deploy ??= new(); s.Deploy.Replicas = 3; });",
        3,
        "start-order"
    )]
    [InlineData(Cluster, 3, "start-order health-check volume")]
    [InlineData(
        Cluster + """env.WithProperties(e => e.DefaultStorageType = "pvc"); desk.WithHttpProbe(ProbeType.Liveness, "/alive");""",
        3,
        "start-order"
    )]
    [InlineData(
        Cluster + "desk.PublishAsKubernetesService(r => { if (r.Workload is Deployment d) d.Spec.Replicas = 5; });",
        5,
        "start-order health-check volume"
    )]
    [InlineData(Apps, 3, "start-order health-check")]
    [InlineData(
        Apps + "desk.PublishAsAzureContainerApp((_, app) => app.Template.Scale.MinReplicas = 0);",
        1,
        "replicas start-order health-check"
    )]
    [InlineData(
        Apps + "desk.PublishAsAzureContainerApp((_, app) => app.Template.Scale = new() { MaxReplicas = 9 });",
        1,
        "replicas start-order health-check"
    )]
    [InlineData(
        Apps + "desk.PublishAsAzureContainerApp((_, app) => app.Template.Scale.MaxReplicas = 9);",
        3,
        "start-order health-check"
    )]
    [InlineData(Apps + "desk.PublishAsAzureContainerApp((_, app) => Company.Harden(app));", null, "start-order health-check")]
    [InlineData(Apps + "desk.WithDaprSidecar();", 3, "start-order health-check")]
    [InlineData(Cluster + "desk.WithDaprSidecar();", 3, "sidecar start-order health-check volume")]
    [InlineData(
        Cluster
            + """desk.WithDaprSidecar().PublishAsKubernetesService(r => r.Workload.PodTemplate.Metadata.Annotations["dapr.io/enabled"] = "true");""",
        3,
        "start-order health-check volume"
    )]
    [InlineData(Compose + "desk.WithDaprSidecar();", 1, "replicas sidecar start-order")]
    [InlineData(Compose + """desk.WithDaprSidecar(); b.AddContainer("side", "daprio/daprd");""", 1, "replicas start-order")]
    [InlineData(Plan, 1, "replicas start-order resource")]
    [InlineData(
        Plan
            + "env.ConfigureInfrastructure(i => i.GetProvisionableResources().OfType<AppServicePlan>().Single().Sku.Capacity = 3);",
        3,
        "start-order resource"
    )]
    [InlineData("""b.AddNovelEnvironment("new");""", null, "")]
    public void Each_publisher_preserves_only_part_of_the_model(string code, int? instances, string lost)
    {
        var model = Read(
            """desk.WithReplicas(3).WithHttpHealthCheck("/health").WaitFor(b.AddPostgres("pg").WithDataVolume());""" + code
        );

        Assert.Equal(instances, GetDeskWorkload(model).Instances.Min);
        Assert.Equal(
            lost,
            string.Join(
                ' ',
                GetAnalyzedTarget(model)
                    .Workloads.SelectMany(w => w.FailedChecks)
                    .Select(c => c.Concept.Split("aspire."))
                    .Where(c => c.Length == 2)
                    .Select(c => c[1])
            )
        );
    }

    [Theory]
    [InlineData(
        "AddAzurePostgresFlexibleServer",
        "PostgreSqlFlexibleServer",
        "Sku.Tier = Tiers.GeneralPurpose; r.HighAvailability = new() { Mode = Modes.ZoneRedundant }"
    )]
    [InlineData(
        "AddAzureRedis",
        "RedisResource",
        "Sku.Name = RedisSkuName.Standard; r.ZonalAllocationPolicy = Policies.Automatic"
    )]
    [InlineData("AddAzureSqlServer", "SqlDatabase", "IsZoneRedundant = true")]
    [InlineData("AddAzureStorage", "StorageAccount", "Sku = new StorageSku { Name = StorageSkuName.StandardZrs }")]
    [InlineData("AddAzureCosmosDB", "CosmosDBAccount", "Locations[0].Value.IsZoneRedundant = true")]
    public void An_Azure_resource_is_zone_redundant_only_if_configured(string method, string type, string change)
    {
        Assert.False(Survives(""));
        Assert.True(
            Survives(
                $".ConfigureInfrastructure(i => {{ foreach (var r in i.GetProvisionableResources().OfType<{type}>()) {{ r.{change}; }} }})"
            )
        );

        bool Survives(string more) =>
            GetAnalyzedTarget(Read($"""b.{method}("store"){more}.AddDatabase("loans");""")).Workloads[1]
                is { Instances.Min: > 1 } store
            && store.Placement.Spread.Any(s => s.Kind == FailureDomainKind.Zone);
    }

    [Theory]
    [InlineData(1, "azure.yaml", AzureYaml)]
    [InlineData(4, "azure.yaml", AzureYaml, "Host/infra/desk.tmpl.yaml", "properties:\n  scale:\n    minReplicas: 4")]
    [InlineData(
        2,
        "out/desk/desk.module.bicep",
        "resource desk 'Microsoft.App/containerApps@2024-03-01' = { name: 'desk', properties: { template: { scale: { minReplicas: 2 } } } }"
    )]
    [InlineData(1, "aspire-output/docker-compose.yaml", "services: { desk: { image: '${DESK_IMAGE}' } }")]
    [InlineData(3, "aspire-manifest.json", """{ "resources": { "desk": { "type": "project.v0" } } }""")]
    public void Published_files_are_evidence_for_the_same_target(int instances, params string[] files)
    {
        var model = Read("desk.WithReplicas(3);", [.. files.Chunk(2).Select(file => (file[0], file[1]))]);

        Assert.Equal(instances, GetDeskWorkload(model).Instances.Min);
        Assert.Equal(instances < 3, GetDeskWorkload(model).FailedChecks.Any(c => c.Kind == CheckKind.LostInPublishing));
        Assert.Equal(["Desk/Town.Desk.csproj"], GetDeskWorkload(model).Containers[0].Build!.ProjectFiles);
        Assert.DoesNotContain(model.Gaps, g => g.Kind != GapKind.Note);
    }

    [Fact]
    public void A_handwritten_Compose_file_is_a_separate_target() =>
        Assert.Contains(Read("", ("compose.yaml", "services: { desk: { image: acme/desk } }")).Targets, t =>
            t.Kind == TargetKind.Compose
        );

    [Fact]
    public void Two_published_deployments_of_one_resource_are_both_kept() =>
        Assert.Equal(
            2,
            Read(
                "",
                ("eu/aspire-output/compose.yaml", "services: { desk: { image: a, scale: 3 } }"),
                ("us/aspire-output/compose.yaml", "services: { desk: { image: a } }")
            )
                .Targets.Count(t => t.Kind == TargetKind.Compose)
        );

    [Fact]
    public void An_address_in_a_published_file_overrides_the_address_in_the_model() =>
        Assert.Equal(
            ["desk", "pg"],
            GetAnalyzedTarget(
                Read(
                    """desk.WithReference(b.AddConnectionString("db"));""",
                    (
                        "aspire-output/compose.yaml",
                        "services: { desk: { image: a, environment: { ConnectionStrings__db: Host=pg } }, pg: { image: postgres } }"
                    )
                )
            )
                .Workloads.Select(w => w.Name)
        );

    [Fact]
    public void An_Aspire_manifest_alone_has_references_but_no_replica_counts()
    {
        var model = Read(
            "",
            ("Host/Host.csproj", ""),
            (
                "aspire-manifest.json",
                """
                { "resources": {
                  "desk": { "type": "project.v0", "path": "Desk/Town.Desk.csproj", "env": { "ConnectionStrings__loans": "{loans.connectionString}" } },
                  "loans": { "type": "value.v0", "connectionString": "{pg.connectionString};Database=loans" },
                  "pg": { "type": "container.v0", "image": "postgres:17", "connectionString": "Host={pg.bindings.tcp.host};Port={pg.bindings.tcp.port};Password={key.value}" } } }
                """
            )
        );

        Assert.Equal(["desk unknown", "pg 1"], GetAnalyzedTarget(model).Workloads.Select(w => $"{w.Name} {w.Instances}"));
        Assert.Equal("pg (database loans)", GetDeskWorkload(model).Containers[0].Environment[0].Display);
    }

    [Fact]
    public void YARP_routes_are_entry_points()
    {
        var target = GetAnalyzedTarget(
            Read(
                """b.AddYarp("door").WithExternalHttpEndpoints().WithConfiguration(y => y.AddRoute("/loans/{**rest}", y.AddCluster(desk)).WithTransformPathRemovePrefix("/loans"));"""
            )
        );

        var route = Assert.Single(target.Routes);
        Assert.Equal(
            ("desk", "/", route.Id),
            (route.Backends[0].Address.Host, route.RewrittenPathPrefix, Assert.Single(target.Exposures).TargetId)
        );
    }

    [Theory]
    [InlineData("b.AddCompanyPlatform();")]
    [InlineData("Company.Platform.Apply(b);")]
    [InlineData("b.Eventing.Subscribe<BeforeStartEvent>((e, _) => desk.WithReplicas(2));")]
    [InlineData("""foreach (var name in Directory.GetFiles(".")) b.AddRedis(name);""")]
    [InlineData("while (true) { }")]
    [InlineData("Again(); void Again() => Again();")]
    [InlineData("""var text = "x"; while (true) text += text;""")]
    [InlineData("b.AddRedis(")]
    public void Code_that_cannot_be_evaluated_is_a_gap_and_the_rest_is_read(string code)
    {
        var model = Read(code);

        Assert.Contains(model.Gaps, g => g.Deploys == "Aspire");
        Assert.Equal("desk", GetDeskWorkload(model).Name);
    }

    [Fact]
    public void No_secret_is_shown()
    {
        var desk = GetDeskWorkload(
            Read(
                """desk.WithEnvironment("Hook", $"https://hooks.acme.io/{b.AddParameter("key", "walnut", secret: true)}").WithEnvironment("Db", "Host=db.corp;Password=walnut").WithArgs("--token", "walnut");"""
            )
        );

        Assert.DoesNotContain("walnut", System.Text.Json.JsonSerializer.Serialize(desk), StringComparison.Ordinal);
        Assert.Equal(["hooks.acme.io", "db.corp"], desk.Containers[0].Environment.SelectMany(s => s.Endpoints, (_, e) => e.Host));
    }

    [Theory]
    [InlineData("", "pg 1, cache 1, api 3 after pg Healthy, web 1 after api Healthy, tool 1", VolumeKind.Claim)]
    [InlineData(Compose, "pg 1, cache 1, stock 1, api 1 after pg Started, web 1 after api Started, tool 1", VolumeKind.Host)]
    [InlineData(Cluster, "pg 1, cache 1, api 3, web 1, tool 1", VolumeKind.Ephemeral)]
    public void Each_publisher_decides_the_replicas_the_order_and_the_volumes(
        string environment,
        string workloads,
        VolumeKind volume
    )
    {
        var program = $$"""
            var b = DistributedApplication.CreateBuilder(args);
            var loans = b.AddPostgres("pg").WithDataVolume().AddDatabase("loans");
            var cache = b.AddRedis("cache");
            b.AddProject<Projects.Stock>("stock").WithReplicas(0);
            var api = b.AddProject<Projects.Api>("api").WithReplicas(3).WithReference(cache).WithReference(loans).WaitFor(loans);
            api.WithReference(b.AddExternalService("fines", "https://fines.acme.io/"));
            b.AddProject<Projects.Web>("web").WithReference(api).WaitFor(api);
            b.AddExecutable("tool", "python", "../Tool", "main.py").PublishAsDockerFile();
            b.AddContainer("unpublished", "busybox").ExcludeFromManifest();
            if (b.ExecutionContext.IsRunMode) { b.AddContainer("devonly", "mailpit"); }
            {{environment}}
            b.Build().Run();
            """;

        var model = Read("", ("Host/AppHost.cs", program));

        Assert.Equal(
            workloads,
            string.Join(
                ", ",
                GetAnalyzedTarget(model)
                    .Workloads.Select(w =>
                        $"{w.Name} {w.Instances}{string.Concat(w.DependsOn.Select(d => $" after {d.TargetId[7..]} {d.Condition}"))}"
                    )
            )
        );
        Assert.Equal(volume, GetAnalyzedTarget(model).Workloads[0].Volumes[0].Kind);
        Assert.Contains(model.Targets.Single(t => t.IsVariant).Workloads, w => w.Name == "devonly");
    }

    [Theory]
    [InlineData("""Bind("Scale", scale)""", "5")]
    [InlineData("""GetSection("Scale").Bind(scale)""", "5")]
    [InlineData("""Bind("Absent", scale)""", "2")]
    [InlineData("""Bind("Other", scale)""", "2")]
    public void Binding_overwrites_only_the_properties_that_the_section_sets(string call, string instances)
    {
        var code = $$"""
            var scale = new Scale { Desk = 2 };
            b.Configuration.{{call}};
            desk.WithReplicas(scale.Desk);

            class Scale
            {
                public int Desk { get; set; } = 1;
                public int Till { get; set; } = 1;
            }
            """;

        var model = Read(code, ("Host/appsettings.json", """{ "Scale": { "desk": 5 }, "Other": { "Till": 4 } }"""));

        Assert.Equal(instances, $"{GetDeskWorkload(model).Instances}");
    }

    [Theory]
    [InlineData("""string.Format("https://{1}{0}.acme.io", 2, "pay")""", "https://pay2.acme.io")]
    [InlineData(""" "https://dev.dev.acme.io".Replace("dev", "pay")""", "https://pay.pay.acme.io")]
    [InlineData(""" "https://dev.acme.io".Replace("DEV", "pay")""", "https://dev.acme.io")]
    public void An_address_can_be_built_with_string_methods(string expression, string address)
    {
        var desk = GetDeskWorkload(Read($"""desk.WithEnvironment("Url", {expression});"""));

        Assert.Equal(address, Assert.Single(desk.Containers[0].Environment).Display);
    }

    [Fact]
    public void A_format_specifier_is_not_taken_for_part_of_an_address()
    {
        var desk = GetDeskWorkload(Read("""desk.WithEnvironment("Url", string.Format("https://pay.acme.io/{0:D2}", 2));"""));

        Assert.DoesNotContain("pay.acme.io", Assert.Single(desk.Containers[0].Environment).Display, StringComparison.Ordinal);
    }

    [Fact]
    public void A_change_to_the_Compose_file_applies_only_to_the_named_service()
    {
        var model = Read(
            """
            b.AddContainer("pdf", "acme/pdf");
            b.AddDockerComposeEnvironment("box")
                .ConfigureComposeFile(file => file.Services["desk"].Deploy = new() { Replicas = 3 });
            """
        );

        Assert.Equal(["desk 3", "pdf 1"], GetAnalyzedTarget(model).Workloads.Select(w => $"{w.Name} {w.Instances}"));
    }

    [Theory]
    [InlineData("true", "Redistribute", null)]
    [InlineData("true", "Return503Error", WeaknessKind.NoFailover)]
    [InlineData("false", "Redistribute", WeaknessKind.NoFailover)]
    public void Health_checks_and_affinity_decide_whether_YARP_fails_over(string enabled, string policy, WeaknessKind? weakness)
    {
        var model = Read(
            $$"""
            b.AddYarp("door").WithConfiguration(yarp =>
            {
                var cluster = yarp.AddCluster("pay", ["https://a.acme.io", "https://b.acme.io"])
                    .WithHealthCheckConfig(new() { Active = new() { Enabled = {{enabled}} } })
                    .WithSessionAffinityConfig(new() { Enabled = true, FailurePolicy = "{{policy}}" });
                yarp.AddRoute(cluster);
            });
            """
        );

        Assert.Equal(weakness, Assert.Single(GetAnalyzedTarget(model).Routes).Weakness?.Kind);
    }

    [Theory]
    [InlineData("Program.cs", "DistributedApplication", true)]
    [InlineData("AppHost.cs", "DistributedApplication", true)]
    [InlineData("Program.cs", "WebApplication", false)]
    public void An_AppHost_without_package_references_is_recognized_by_its_builder(string file, string type, bool isAppHost)
    {
        using var tree = new TempTree(
            ("Host/Town.AppHost.csproj", """<Project Sdk="Microsoft.NET.Sdk" />"""),
            ($"Host/{file}", $"var b = {type}.CreateBuilder(args);\nb.AddRedis(\"hot\");")
        );

        var model = tree.Read();

        Assert.Equal(isAppHost, model.Targets.SelectMany(t => t.Workloads).Any(w => w.Name == "hot"));
        Assert.DoesNotContain(model.Gaps, g => g.Kind != GapKind.Note);
    }

    private static TargetDeclaration GetAnalyzedTarget(ManifestModel model) => Assert.Single(model.Targets, t => !t.IsVariant);

    private static WorkloadDeclaration GetDeskWorkload(ManifestModel model) => GetAnalyzedTarget(model).Workloads[0];

    private static ManifestModel Read(string code, params (string Path, string Text)[] more)
    {
        var program = $"""
            var b = DistributedApplication.CreateBuilder(args);
            var (desk, open) = (b.AddProject<Projects.Town_Desk>("desk"), File.Exists("flag"));
            {code}
            """;
        using var tree = new TempTree([
            ("Host/Host.csproj", """<Project Sdk="Aspire.AppHost.Sdk/13.6.5" />"""),
            ("Desk/Town.Desk.csproj", "<Project />"),
            ("Host/AppHost.cs", program),
            .. more,
        ]);
        return tree.Read();
    }
}
