using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>
/// Scans Sock Shop: plain manifests for the application, monitoring, logging, tracing, network policies and autoscalers, and
/// Compose files.
/// </summary>
public sealed class SockShopTests
{
    private const string Shop = "k8s:sock-shop/Deployment/";

    [Fact]
    public async Task The_cluster_has_26_components_despite_repeated_definitions()
    {
        var target = await GetClusterTargetAsync();
        Assert.Equal(26, target.Components.Length);
        Assert.Equal(14, target.Components.Count(c => c.Id.StartsWith(Shop, StringComparison.Ordinal)));
        Assert.Equal((1, 10), (GetComponent(target, "front-end").Instances.Min, GetComponent(target, "front-end").Instances.Max));
        Assert.Equal((1, 1), (GetComponent(target, "carts").Instances.Min, GetComponent(target, "carts").Instances.Max));
        Assert.Equal(
            (ComponentKind.Broker, "RabbitMQ"),
            (GetComponent(target, "rabbitmq").Kind, GetComponent(target, "rabbitmq").Technology)
        );
    }

    [Fact]
    public async Task Policies_yield_ten_possible_dependencies_variables_yield_two_and_there_are_no_others() =>
        Assert.Equal(
            [
                "catalogue>catalogue-db Unknown",
                "front-end>catalogue Unknown",
                "front-end>orders Unknown",
                "front-end>user Unknown",
                "orders>orders-db Unknown",
                "orders>payment Unknown",
                "orders>shipping Unknown",
                "orders>user Unknown",
                "queue-master>rabbitmq Unknown",
                "shipping>jaeger-deployment Soft",
                "shipping>rabbitmq Unknown",
                "user>user-db Hard",
            ],
            (await GetClusterTargetAsync())
                .Dependencies.Select(d => $"{GetName(d.From)}>{GetName(Assert.Single(d.Targets))} {d.Strength}")
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task The_four_exposed_Services_are_entry_points_and_each_fails_with_its_workload()
    {
        var target = await GetClusterTargetAsync();
        Assert.Equal(
            [
                "k8s:jaeger/Service/jaeger-query",
                "k8s:kube-system/Service/kibana",
                "k8s:monitoring/Service/prometheus",
                "k8s:sock-shop/Service/front-end",
            ],
            target.EntryPoints.Select(e => e.Id).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            ["front-end", "jaeger-deployment", "kibana", "prometheus-deployment"],
            (await GetFindingsAsync())
                .Where(f => f is { RuleId: "SPOF7001", Verdict: OutageCertainty.Certain })
                .Select(f => GetName(f.NodeId))
                .Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task A_finding_based_only_on_network_policies_is_at_most_a_note()
    {
        var possible = (await GetFindingsAsync()).Where(f => f.Verdict == OutageCertainty.Possible).ToArray();
        Assert.Equal(
            ["catalogue", "catalogue-db", "orders", "orders-db", "payment", "rabbitmq", "shipping", "user", "user-db"],
            possible.Select(f => GetName(f.NodeId)).Order(StringComparer.Ordinal)
        );
        Assert.All(possible, f => Assert.Equal(("SPOF7001", FindingLevel.Note), (f.RuleId, f.Level)));
        Assert.All(possible, f => Assert.Contains(f.Unknowns, u => u.Reason.Contains("NetworkPolicy", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Unresolved_references_and_gaps_are_reported_once()
    {
        var gaps = (await Corpus.ScanAsync("sock-shop")).System.Gaps;
        Assert.Equal(
            [
                "deploy/kubernetes/autoscaling/cart-hsc.yaml",
                "deploy/kubernetes/manifests-policy/netpol-cart-access.yaml",
                "deploy/kubernetes/manifests-policy/netpol-cart-db-access.yaml",
            ],
            gaps.Select(g => g.At.Path)
        );
    }

    [Fact]
    public async Task The_Compose_files_are_for_development_and_the_edge_router_is_the_entry_point()
    {
        var targets = (await Corpus.ScanAsync("sock-shop")).System.Targets.Where(t => t.Kind == TargetKind.Compose).ToArray();
        Assert.Equal(
            [
                "compose:deploy/docker-compose",
                "compose:deploy/docker-compose@logging",
                "compose:deploy/docker-compose@monitoring",
            ],
            targets.Select(t => t.Id)
        );
        Assert.All(targets, t => Assert.Equal(TargetRole.Development, t.Role));
        Assert.Equal([15, 18, 5], targets.Select(t => t.Components.Length));
        Assert.All(targets[0].EntryPoints, e => Assert.Equal("compose:deploy/docker-compose/edge-router", e.ComponentId));
        Assert.Equal(["user>user-db"], targets[0].Dependencies.Select(d => $"{GetName(d.From)}>{GetName(d.Targets[0])}"));
    }

    private static async Task<DeploymentTarget> GetClusterTargetAsync() =>
        (await Corpus.ScanAsync("sock-shop")).System.Targets.Single(t => t.Id == "k8s");

    private static async Task<IEnumerable<Finding>> GetFindingsAsync() =>
        (await Corpus.ScanAsync("sock-shop")).Findings.Where(f => f.TargetId == "k8s");

    private static Component GetComponent(DeploymentTarget target, string name) =>
        target.Components.Single(c => c.Id == Shop + name);

    private static string GetName(string id) => id[(id.LastIndexOf('/') + 1)..];
}
