using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>Scans a shop defined in Compose, with a chart that is not rendered and standalone Kubernetes objects.</summary>
public sealed class RobotShopTests
{
    [Fact]
    public async Task The_shop_has_twelve_services_of_which_four_are_stores()
    {
        var target = await GetTargetAsync("compose:robot-shop");

        Assert.Equal(12, target.Components.Length);
        Assert.Equal(
            [
                ("mongodb", ComponentKind.Database, "MongoDB"),
                ("mysql", ComponentKind.Database, "MySQL"),
                ("rabbitmq", ComponentKind.Broker, "RabbitMQ"),
                ("redis", ComponentKind.Cache, "Redis"),
            ],
            target.Components.Where(c => c.Kind != ComponentKind.Workload).Select(c => (c.Name, c.Kind, c.Technology!))
        );
        Assert.Equal("compose:robot-shop/web#:8080", Assert.Single(target.EntryPoints).Id);
    }

    [Fact]
    public async Task The_file_shows_only_startup_order_and_the_entry_point_is_the_only_certain_single_point_of_failure()
    {
        var assessment = await Corpus.ScanAsync("robot-shop");
        var target = await GetTargetAsync("compose:robot-shop");

        Assert.Equal(12, target.Dependencies.Length);
        Assert.All(target.Dependencies, d =>
            Assert.Equal((UsagePhases.Startup, DependencyStrength.Unknown), (d.Phase, d.Strength))
        );
        var findings = assessment.Findings.Where(f => f.TargetId == target.Id).ToArray();
        Assert.Equal(["compose:robot-shop/web"], Assert.Single(findings, f => f.Level > FindingLevel.Note).Nodes);
        Assert.All(findings.Where(f => f.Verdict != OutageCertainty.Certain), f =>
            Assert.Equal((FindingLevel.Note, OperationMode.Start), (f.Level, Assert.Single(f.Modes)))
        );
        Assert.Equal(
            ["catalogue", "mongodb", "mysql", "payment", "rabbitmq", "redis", "shipping", "user"],
            findings
                .Where(f => f.Verdict != OutageCertainty.Certain)
                .Select(f => f.NodeId["compose:robot-shop/".Length..])
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task The_load_generator_depends_on_the_entry_point_through_a_variable()
    {
        var target = await GetTargetAsync("compose:robot-shop@load");

        Assert.Contains(target.Dependencies, d =>
            d.From == "compose:robot-shop@load/load"
            && d.Targets.SequenceEqual(["compose:robot-shop@load/web"])
            && d.Strength == DependencyStrength.Hard
            && d.Evidence[^1] is { Text: "HOST", Basis: PremiseBasis.Guessed }
        );
    }

    [Fact]
    public async Task The_per_node_log_agent_is_not_an_entry_point()
    {
        var target = await GetTargetAsync("k8s");

        Assert.Contains(target.Components, c => c.Id == "k8s:logging/DaemonSet/fluentd" && c.Instances.IsUnknown);
        Assert.Equal(["k8s:default/Service/web", "k8s:default/VirtualService/robotshop#/"], target.EntryPoints.Select(e => e.Id));
    }

    [Fact]
    public async Task Missing_Dockerfiles_are_reported_once_per_Compose_file()
    {
        var gaps = (await Corpus.ScanAsync("robot-shop")).System.Gaps;

        Assert.Equal(
            [
                "dispatch/docker-compose.yaml:12",
                "docker-compose-load.yaml:6",
                "docker-compose.yaml:5",
                "payment/docker-compose.yaml:10",
            ],
            gaps.Where(g => g.Reason.Contains("Dockerfile", StringComparison.Ordinal)).Select(g => g.At.ToString())
        );
        Assert.Contains(gaps, g =>
            g.At.Path == "web/default.conf.template" && g.Reason.Contains("nginx", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(gaps, g => g.At.Path.StartsWith("K8s/helm", StringComparison.Ordinal));
    }

    private static async Task<DeploymentTarget> GetTargetAsync(string id) =>
        Assert.Single((await Corpus.ScanAsync("robot-shop")).System.Targets, t => t.Id == id);
}
