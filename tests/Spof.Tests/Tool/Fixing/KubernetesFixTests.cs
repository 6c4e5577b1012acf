using System.Text.Json.Nodes;
using static Spof.Tool.Tests.Fixing.FixFolder;

namespace Spof.Tool.Tests.Fixing;

public sealed class KubernetesFixTests
{
    private const string Spread = """
              topologySpreadConstraints:
                - topologyKey: kubernetes.io/hostname
                  maxSkew: 1
                  minDomains: 2
                  whenUnsatisfiable: DoNotSchedule
                  nodeTaintsPolicy: Honor
                  matchLabelKeys: [pod-template-hash]
                  labelSelector:
                    matchLabels:
                      app: web

        """;

    private static readonly string Fixed = Deployment
        .Replace("replicas: 1", "replicas: 2")
        .Replace("      containers:", Spread + "      containers:");

    private static FixFolder Create(string deployment) => new(("web.yaml", deployment), ("service.yaml", Service));

    private static string CreateAutoscaler(string limits) =>
        $$"""
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata:
              name: web
            spec:
              scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
              {{limits}}

            """;

    [Theory]
    [InlineData("postgres", true)]
    [InlineData("registry.example.com/web", false)]
    public async Task The_command_for_an_example_is_shown_only_if_there_is_one(string image, bool isShown)
    {
        using var folder = Create(
            $$"""
            apiVersion: v1
            kind: Pod
            metadata: { name: web, labels: { app: web } }
            spec: { containers: [{ name: web, image: {{image}} }] }
            """
        );

        var output = await folder.RunAsync("fix");

        Assert.Contains("'spof advise' ranks", output, StringComparison.Ordinal);
        Assert.Equal(isShown, output.Contains("For an example", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_preview_shows_the_edit_and_writes_nothing()
    {
        using var folder = Create(Deployment).AddStatelessProgram();

        var output = await folder.RunAsync("fix", "--unsafe");

        Assert.Contains(
            "web.yaml:6\n  - replicas: 1 # enough so far\n  + replicas: 2 # enough so far",
            output,
            StringComparison.Ordinal
        );
        Assert.Contains("checked  The scanned code was searched", output, StringComparison.Ordinal);
        Assert.Contains("1 fix, 0 blocked, 0 manual. Nothing was written.", output, StringComparison.Ordinal);
        Assert.Empty(folder.ChangedPaths);
    }

    [Theory]
    [InlineData("", "\n")]
    [InlineData("\uFEFF", "\r\n")]
    public async Task A_second_replica_gets_a_host_spread_and_all_other_characters_stay(string mark, string lineEnding)
    {
        using var folder = Create(mark + Deployment.ReplaceLineEndings(lineEnding)).AddStatelessProgram();

        await folder.WriteAsync("--unsafe");

        Assert.Equal(mark + Fixed.ReplaceLineEndings(lineEnding), folder.Read("web.yaml"));
    }

    [Fact]
    public async Task A_missing_replica_count_is_added()
    {
        using var folder = Create(Deployment.Replace("  replicas: 1 # enough so far\n", "")).AddStatelessProgram();

        await folder.WriteAsync("--unsafe");

        Assert.Equal(Fixed.Replace(" # enough so far", ""), folder.Read("web.yaml"));
    }

    [Theory]
    [InlineData("minReplicas: 1\n  maxReplicas: 4")]
    [InlineData("maxReplicas: 4")]
    public async Task Under_an_autoscaler_its_minimum_changes(string limits)
    {
        using var folder = Create(Deployment.Replace("  replicas: 1 # enough so far\n", ""))
            .Add("hpa.yaml", CreateAutoscaler(limits))
            .AddStatelessProgram();

        await folder.WriteAsync("--unsafe");

        Assert.Equal(CreateAutoscaler("minReplicas: 2\n  maxReplicas: 4"), folder.Read("hpa.yaml"));
        Assert.DoesNotContain("replicas", folder.Read("web.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_replica_of_unscanned_code_is_added_only_on_request()
    {
        using var folder = Create(Deployment).Add("hpa.yaml", CreateAutoscaler("maxReplicas: 1"));

        await folder.AssertBlockedAsync("The code of 'web' was not scanned");
        await folder.WriteAsync("SPOF7001", "--unsafe");

        Assert.Equal(CreateAutoscaler("minReplicas: 2\n  maxReplicas: 2"), folder.Read("hpa.yaml"));
    }

    [Theory]
    [InlineData("  selector:", "  strategy: { type: Recreate }\n  selector:", "Recreate")]
    [InlineData(
        "/web:1",
        "/web:1\n          volumeMounts: [{ name: data, mountPath: /data }]\n      volumes: [{ name: data, hostPath: { path: /srv } }]",
        "volume"
    )]
    [InlineData(
        "/web:1",
        "/web:1\n          volumeMounts: [{ name: data, mountPath: /data }]\n      volumes: [{ name: data, persistentVolumeClaim: { claimName: files } }]"
            + "\n---\n{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: files }, spec: { accessModes: [ReadWriteMany] } }",
        "the files on the volume 'files'"
    )]
    [InlineData("      containers:", "      nodeName: a\n      containers:", "bound to one node")]
    [InlineData("kind: Deployment", "kind: StatefulSet", "--unsafe")]
    [InlineData("apiVersion: apps/v1", "# Generated by our tool. Do not edit.\napiVersion: apps/v1", "is generated")]
    public async Task A_harmful_edit_is_blocked_with_its_reason(string from, string to, string reason)
    {
        using var folder = Create(Deployment.Replace(from, to));

        await folder.AssertBlockedAsync(reason);
    }

    [Fact]
    public async Task A_read_only_file_is_named_and_not_written()
    {
        using var folder = Create(Deployment);
        var file = new FileInfo(Path.Join(folder.Root, "web.yaml")) { IsReadOnly = true };

        Assert.Contains("is read-only. (web.yaml:1)", await folder.RunAsync("fix", "--write"), StringComparison.Ordinal);
        Assert.Empty(folder.ChangedPaths);
        file.IsReadOnly = false;
    }

    [Fact]
    public async Task A_database_gets_an_example_instead_of_a_second_pod()
    {
        using var folder = new FixFolder(("app.yaml", Commands.ShopFixture.Manifest));

        var output = await folder.RunAsync("fix", "orders-db", "--write", "--unsafe");

        Assert.Contains("kind: Cluster\n  metadata:\n    name: orders-db\n    namespace: shop", output, StringComparison.Ordinal);
        Assert.Empty(folder.ChangedPaths);
    }

    [Fact]
    public async Task All_definitions_of_an_object_change_together()
    {
        using var folder = Create(Deployment).Add("web-istio.yaml", Deployment).AddStatelessProgram();

        await folder.WriteAsync("--unsafe");

        Assert.Equal((Fixed, Fixed), (folder.Read("web.yaml"), folder.Read("web-istio.yaml")));
    }

    [Fact]
    public async Task A_budget_that_blocks_drains_allows_one_eviction()
    {
        const string Budget = """
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: { name: web }
            spec:
              minAvailable: 100% # always
              selector: { matchLabels: { app: web } }
            """;
        using var folder = Create(Fixed).Add("budget.yaml", Budget);

        Assert.Empty(await folder.WriteAsync());
        await folder.WriteAsync("SPOF7008");

        Assert.Equal(Budget.Replace("minAvailable: 100%", "maxUnavailable: 1"), folder.Read("budget.yaml"));
    }

    [Fact]
    public async Task A_zone_spread_needs_consent_unless_the_files_name_zones()
    {
        using var folder = Create(Fixed);

        await folder.AssertBlockedAsync("do not show that the cluster has zones", "SPOF7004");
        await folder.WriteAsync("SPOF7004", "--unsafe");

        Assert.Contains(
            "app: web\n        - topologyKey: topology.kubernetes.io/zone",
            folder.Read("web.yaml"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Consent_to_a_second_replica_does_not_include_the_zone_spread()
    {
        using var folder = Create(Deployment);

        var fixes = await folder.WriteAsync("web", "--unsafe");

        Assert.Equal(Fixed, folder.Read("web.yaml"));
        Assert.EndsWith("add --notes.", $"{fixes[^1]!["reason"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\n", "")]
    [InlineData("\r\n", "deploy/")]
    public async Task Git_applies_the_patch(string lineEnding, string subfolder)
    {
        var path = subfolder + "web.yaml";
        using var folder = new FixFolder(
            (path, Deployment.TrimEnd().ReplaceLineEndings(lineEnding)),
            (subfolder + "service.yaml", Service)
        ).AddStatelessProgram(subfolder);
        await folder.RunProgramAsync("git", "init", "--quiet");

        var (_, patch, _) = await Commands.ShopFixture.RunAsync(
            "fix",
            "--unsafe",
            "--format",
            "diff",
            "--path",
            Path.Join(folder.Root, subfolder)
        );
        await folder.Add("fix.patch", patch).RunProgramAsync("git", "-c", "core.autocrlf=false", "apply", "fix.patch");

        Assert.Equal(Fixed.TrimEnd().ReplaceLineEndings(lineEnding), folder.Read(path));
    }

    [Fact]
    public async Task The_reports_of_a_scan_offer_no_second_replica_of_a_program()
    {
        using var folder = Create(Deployment).AddStatelessProgram();

        Assert.DoesNotContain("artifactChanges", await folder.RunAsync("scan", "--format", "sarif"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_reports_of_a_scan_show_the_same_edit()
    {
        using var folder = Create(Deployment.Replace("replicas: 1", "replicas: 2"))
            .Add("spof.yml", "rules: { SPOF7003: { level: warning } }");

        var sarif = await folder.RunAsync("scan", "--format", "sarif");
        var summary = await folder.RunAsync("scan", "--format", "md");
        var withoutFixes = await folder.RunAsync("scan", "--format", "sarif", "--fixes", "none");

        var result = JsonNode.Parse(sarif)!["runs"]![0]!["results"]!.AsArray().Single(other => other!["fixes"] is not null)!;
        var replacement = result["fixes"]![0]!["artifactChanges"]![0]!["replacements"]![0]!;
        Assert.Contains("topologySpreadConstraints:", $"{replacement["insertedContent"]}", StringComparison.Ordinal);
        Assert.Matches(@"```diff\n@@ web.yaml:\d+ @@\n\+ +topologySpreadConstraints:", summary);
        Assert.DoesNotContain("artifactChanges", withoutFixes, StringComparison.Ordinal);
    }
}
