using Spof.Code.Tests.Harness;
using Spof.Manifests;
using Spof.Model;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Models;

/// <summary>Tests the examples in <c>docs/models.md</c> with a full scan.</summary>
[Collection(nameof(ProcessState))]
public sealed class DeploymentModelTests
{
    private const string Catalogue = "spof.catalog.json";
    private const string Cluster =
        "apiVersion: cache.contoso.com/v1\nkind: CacheCluster\nmetadata: { name: carts }\nspec: { nodes: { count: 3 } }\n";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static SmallSystem CreateCacheUser(string spec) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton<StackExchange.Redis.IConnectionMultiplexer>(_ => StackExchange.Redis.ConnectionMultiplexer.Connect("carts-primary:6379"));""",
                """app.MapGet("/", (StackExchange.Redis.IConnectionMultiplexer redis) => redis.GetDatabase().StringGetAsync("a"));""",
                "",
                "StackExchange.Redis"
            )
            .Deploy("desk", 2)
            .AddObject("cache.contoso.com/v1", "CacheCluster", "carts", spec);

    private static string CallModule(string source, string inputs) =>
        $"module \"orders\" {{\n  source = \"{source}\"\n  name = \"orders\"\n  {inputs}\n}}\n";

    private static Task<Assessment> ScanAsync(TemporaryFolder repository, string folder = "") =>
        ScanPipeline.RunAsync(
            new ScanRequest
            {
                Folder = Path.Join(repository.Root, folder),
                Root = repository.Root,
                Settings = SpofSettings.Default,
            },
            null,
            Cancellation
        );

    private static ManifestModel ReadManifests(TemporaryFolder folder) =>
        ManifestReader.Read(new() { Root = folder.Root }, Cancellation);

    private static WorkloadDeclaration[] ListWorkloads(ManifestModel model) =>
        [.. model.Targets.SelectMany(target => target.Workloads)];

    [Theory]
    [InlineData(1, "workflows")]
    [InlineData(2, "")]
    public async Task A_custom_server_is_linked_to_its_workload(int replicas, string singlePoints)
    {
        var scan = await new SmallSystem()
            .AddProgram("desk", "", "", "", "Flowmill.Extensions.Hosting@0.0.1")
            .AddFile(
                "desk/Program.cs",
                ModelsPage.FlowmillProgram.Replace("https://api.stripe.com", "http://localhost", StringComparison.Ordinal)
            )
            .AddFile(Catalogue, ModelsPage.FlowmillModel)
            .Deploy("desk", 2, SmallSystem.FormatVariable("Flowmill__Host", "workflows:80"))
            .Deploy("workflows", replicas, image: "flowmill/server")
            .ScanAsync();

        Assert.Equal(singlePoints, string.Join(' ', scan.Findings.Where(f => f.RuleId == "SPOF7001").Select(f => f.NodeName)));
        Assert.Equal("Flowmill", scan.System.Targets[0].Components.Single(component => component.Name == "workflows").Technology);
    }

    [Theory]
    [InlineData("spec: {}", "carts")]
    [InlineData("spec: { nodes: { count: 1 } }", "carts")]
    [InlineData("spec: { nodes: { count: 3 } }", "")]
    public async Task The_replica_count_of_a_custom_resource_decides_whether_it_is_a_single_point(
        string spec,
        string singlePoints
    )
    {
        var system = CreateCacheUser(spec).AddFile(Catalogue, ModelsPage.OperatorModel);

        var scan = await system.ScanAsync();

        Assert.Empty(scan.System.Targets[0].Unlinked);
        Assert.Equal(singlePoints, string.Join(' ', scan.Findings.Where(f => f.RuleId == "SPOF7001").Select(f => f.NodeName)));
    }

    [Theory]
    [InlineData(Catalogue, true)]
    [InlineData("platform/" + Catalogue, true)]
    [InlineData("tests/" + Catalogue, false)]
    [InlineData("other.json", false)]
    public void A_custom_resource_is_read_only_with_a_model_that_applies(string path, bool isRead)
    {
        using var folder = new TemporaryFolder().WithFile("k8s/carts.yaml", Cluster).WithFile(path, ModelsPage.OperatorModel);

        var model = ReadManifests(folder);

        Assert.Equal(isRead ? [Count.FromExact(3)] : [], ListWorkloads(model).Select(workload => workload.Instances));
        Assert.Equal(!isRead, model.Gaps.Any(gap => gap.Reason.Contains("CacheCluster", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_chart_that_checks_for_the_api_of_a_custom_operator_renders_its_resource()
    {
        using var folder = new TemporaryFolder()
            .WithFile(Catalogue, ModelsPage.OperatorModel)
            .WithFile("chart/Chart.yaml", "apiVersion: v2\nname: carts\nversion: 1.0.0\n")
            .WithFile(
                "chart/templates/cache.yaml",
                "{{ if .Capabilities.APIVersions.Has \"cache.contoso.com/v1\" }}\n" + Cluster + "{{ end }}\n"
            );

        Assert.Equal("Redis", Assert.Single(ListWorkloads(ReadManifests(folder))).Technology);
    }

    [Fact]
    public void A_coordinator_is_a_second_component_and_the_items_of_a_list_add_up()
    {
        const string Model = """
            { "operators": [{
              "group": "cache.contoso.com", "kind": "CacheCluster",
              "workload": { "product": "Redis", "kind": "cache", "replicasPath": "spec.pools[].size", "defaultReplicas": 1, "replication": "primaryReplica", "failover": "automatic" },
              "coordinator": { "name": "monitor", "product": "Monitor", "kind": "coordination", "replicasPath": "spec.monitors", "defaultReplicas": 3, "replication": "quorum", "failover": "automatic" }
            }] }
            """;
        using var folder = new TemporaryFolder()
            .WithFile(Catalogue, Model)
            .WithFile(
                "carts.yaml",
                Cluster.Replace("nodes: { count: 3 }", "pools: [{ size: 2 }, { size: 3 }]", StringComparison.Ordinal)
            );

        var workloads = ListWorkloads(ReadManifests(folder));

        Assert.Equal([("carts", 5), ("carts-monitor", 3)], workloads.Select(workload => (workload.Name, workload.Instances.Min)));
        Assert.Equal([workloads[1].Id], workloads[0].Replication!.CoordinatorHosts);
    }

    [Fact]
    public void A_catalog_applies_even_if_the_include_patterns_omit_it()
    {
        using var folder = new TemporaryFolder()
            .WithFile("k8s/carts.yaml", Cluster)
            .WithFile(Catalogue, ModelsPage.OperatorModel);

        Assert.Single(ListWorkloads(ManifestReader.Read(new() { Root = folder.Root, Include = ["k8s/**"] }, Cancellation)));
    }

    [Fact]
    public async Task A_catalog_above_the_scanned_folder_applies()
    {
        using var repository = CreateCacheUser("spec: {}")
            .WriteTo(new TemporaryFolder(), "shop")
            .WithFile(Catalogue, ModelsPage.OperatorModel);

        Assert.Contains((await ScanAsync(repository, "shop")).System.Targets[0].Components, component =>
            component.Name == "carts"
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_catalog_in_the_package_folder_applies_only_if_the_project_has_restored_it(bool isRestored)
    {
        using var packages = new TemporaryFolder()
            .WithFile(
                "contoso.spof/1.0.0/contoso.spof.nuspec",
                "<package><metadata><id>Contoso.Spof</id><version>1.0.0</version></metadata></package>"
            )
            .WithFile("contoso.spof/1.0.0/spof/Contoso." + Catalogue, ModelsPage.OperatorModel);
        using var repository = new SmallSystem()
            .AddProgram("desk", "", "", "", "Contoso.Spof@1.0.0")
            .Deploy("desk", 2)
            .AddFile("k8s/carts.yaml", Cluster)
            .WriteTo(new TemporaryFolder(), "");
        if (isRestored)
        {
            Spof.Code.Tests.Harness.FakeRestore.Run(repository.Root, packages.Root);
        }

        var (_, output, _) = await ProcessState.RunSpofAsync(
            ["scan", repository.Root, "--no-cache", "--format", "json"],
            new Dictionary<string, string> { ["NUGET_PACKAGES"] = packages.Root }
        );

        Assert.Equal(isRestored, output.Contains("k8s:default/CacheCluster/carts", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("app.terraform.io/contoso/postgres/aws", "", 1)]
    [InlineData("app.terraform.io/contoso/postgres/aws?ref=v2", "high_availability = false", 1)]
    [InlineData("app.terraform.io/contoso/postgres/aws", "high_availability = true", 2)]
    public void The_inputs_of_a_modeled_module_decide_its_redundancy(string source, string inputs, int instances)
    {
        using var folder = new TemporaryFolder()
            .WithFile(Catalogue, ModelsPage.ModuleModel)
            .WithFile("infra/main.tf", CallModule(source, inputs));

        var model = ReadManifests(folder);

        var database = Assert.Single(ListWorkloads(model));
        Assert.Equal((Count.FromExact(instances), "infra/main.tf"), (database.Instances, database.At.At.Path));
        Assert.Empty(model.Gaps);
    }

    [Fact]
    public void A_module_with_another_source_stays_unknown()
    {
        using var folder = new TemporaryFolder()
            .WithFile(Catalogue, ModelsPage.ModuleModel)
            .WithFile("infra/main.tf", CallModule("app.terraform.io/fabrikam/postgres/aws", ""));

        var model = ReadManifests(folder);

        Assert.True(Assert.Single(ListWorkloads(model)).Instances.IsUnknown);
        Assert.Contains(model.Gaps, gap => gap.Reason.Contains("is not in the scanned files", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("\"spec.nodes.count\"", "\"nodes.count\"", "'replicasPath' must be a dotted path")]
    [InlineData("\"{name}-primary\"", "\"{0}-primary\"", "whose only placeholder is {name}")]
    [InlineData("\"CacheCluster\"", "\"Deployment\"", "must not be a kind that spof reads itself")]
    [InlineData("\"automatic\"", "\"yes\"", "'failover' must be one of")]
    [InlineData("6379", "70000", "'port' must be from 1 to 65535")]
    [InlineData("\"operators\"", "\"operator\"", "'operator' is not a known property")]
    [InlineData("${var.name}", "${var.name", "the Terraform expression is invalid")]
    [InlineData("\"inputDefaults\"", "\"defaults\"", "'defaults' is not a known property")]
    public async Task A_mistake_is_one_error_with_its_line_and_the_scan_continues(string right, string wrong, string reason)
    {
        var text = new[] { ModelsPage.OperatorModel, ModelsPage.ModuleModel }.Single(model =>
            model.Contains(right, StringComparison.Ordinal)
        );
        var line = text.AsSpan(0, text.IndexOf(right, StringComparison.Ordinal)).Count('\n') + 1;
        using var repository = new SmallSystem()
            .AddProgram("desk", "", "")
            .Deploy("desk", 1)
            .AddFile(Catalogue, text.Replace(right, wrong, StringComparison.Ordinal))
            .WriteTo(new TemporaryFolder(), "");

        var scan = await ScanAsync(repository);

        var gap = Assert.Single(scan.System.Gaps, gap => gap.IsError);
        Assert.Equal((Catalogue, line), (gap.At.Path, gap.At.Line));
        Assert.Contains(reason, gap.Reason, StringComparison.Ordinal);
        Assert.Contains(scan.Findings, finding => finding.RuleId == "SPOF7001");
    }
}
