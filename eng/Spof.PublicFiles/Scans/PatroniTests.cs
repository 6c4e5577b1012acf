using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>
/// Scans replicated PostgreSQL behind one HAProxy with three etcd members, as Compose projects and as Kubernetes StatefulSets.
/// </summary>
public sealed class PatroniTests
{
    [Fact]
    public async Task Three_technologies_in_one_image_are_distinguished_by_command()
    {
        var target = await GetTargetAsync("compose:patroni");

        Assert.Equal(
            ["HAProxy", "PostgreSQL (Patroni)", "PostgreSQL (Patroni)", "PostgreSQL (Patroni)", "etcd", "etcd", "etcd"],
            target.Components.Where(c => c.CanFail).Select(c => c.Technology).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            [("compose:patroni/cluster/demo", "PostgreSQL (Patroni)"), ("compose:patroni/cluster/tutorial", "etcd")],
            target.Components.Where(c => c.Id.Contains("/cluster/", StringComparison.Ordinal)).Select(c => (c.Id, c.Technology))
        );
    }

    [Fact]
    public async Task The_proxy_routes_to_the_cluster_which_requires_etcd_only_for_writes()
    {
        var target = await GetTargetAsync("compose:patroni");

        Assert.Equal(
            [
                ("cluster/demo", "cluster/tutorial", 1, AccessModes.Write),
                ("cluster/demo", "patroni1 patroni2 patroni3", 1, AccessModes.Both),
                ("cluster/tutorial", "etcd1 etcd2 etcd3", 2, AccessModes.Both),
                ("haproxy", "cluster/tutorial", 1, AccessModes.Both),
                ("haproxy#:5000", "cluster/demo", 1, AccessModes.Both),
                ("haproxy#:5000", "haproxy", 1, AccessModes.Both),
                ("haproxy#:5001", "cluster/demo", 1, AccessModes.Both),
                ("haproxy#:5001", "haproxy", 1, AccessModes.Both),
            ],
            target.Dependencies.Select(d => (Short(d.From), string.Join(' ', d.Targets.Select(Short)), d.Needed, d.Access))
        );
        Assert.Equal(["haproxy :5000", "haproxy :5001"], target.EntryPoints.Select(e => e.Name));
        Assert.Empty(target.Unlinked);

        static string Short(string id) => id["compose:patroni/".Length..];
    }

    [Theory]
    [InlineData("compose:patroni", "docker-compose.yml:49")]
    [InlineData("compose:patroni@citus", "docker-compose-citus.yml:51")]
    public async Task A_proxy_failure_stops_both_ports_a_host_failure_stops_everything_and_etcd_needs_a_double_failure(
        string id,
        string port
    )
    {
        var findings = await GetFindingsAsync(id);

        var proxy = Assert.Single(findings, f => f.RuleId == "SPOF7001");
        Assert.Equal((id + "/haproxy", FindingLevel.Note, OutageCertainty.Certain), (proxy.NodeId, proxy.Level, proxy.Verdict));
        Assert.Equal(port, proxy.Chain[0].At.ToString());
        Assert.Equal("domain:host/" + id["compose:".Length..], Assert.Single(findings, f => f.RuleId == "SPOF7003").NodeId);
        Assert.Equal([proxy.NodeId], Assert.Single(findings, f => f.Level == FindingLevel.Error).Nodes);
        Assert.Equal(2, findings.Length);
    }

    [Fact]
    public async Task The_backends_of_the_Citus_proxy_are_listed_as_unknown()
    {
        var target = await GetTargetAsync("compose:patroni@citus");

        var door = Assert.Single(target.EntryPoints);
        Assert.Equal(("compose:patroni@citus/haproxy#:5000", 2), (door.Id, door.Evidence.Length));
        Assert.Contains("configuration of haproxy", Assert.Single(target.Unknowns).Reason, StringComparison.Ordinal);
        Assert.Equal(
            ["coord1", "coord2", "coord3", "work1-1", "work1-2", "work2-1", "work2-2"],
            target.Unreached.Select(id => id[(id.LastIndexOf('/') + 1)..])
        );
        Assert.Equal((11, 19), (target.Coverage.ValuesKnown, target.Coverage.Values));
    }

    [Fact]
    public async Task The_StatefulSets_have_automatic_failover_but_are_not_spread_across_hosts()
    {
        var target = await GetTargetAsync("k8s");
        var patroni = Assert.Single(target.Components, c => c.Id == "k8s:default/StatefulSet/patronidemo");

        Assert.Equal((Count.FromExact(3), FailoverKind.Automatic), (patroni.Instances, patroni.Failover.Kind));
        Assert.Equal(["k8s:default/Service/patronidemo", "k8s:default/Service/patronidemo-repl"], patroni.Aliases);
        Assert.Equal(["citusdemo-workers", "citusdemo-0", "patronidemo"], target.EntryPoints.Select(e => e.Name));
        Assert.Equal(
            [
                ("SPOF7003", "k8s:default/Service/citusdemo-workers", OutageCertainty.Possible, FindingLevel.Note),
                ("SPOF7003", "k8s:default/StatefulSet/citusdemo-0", OutageCertainty.Possible, FindingLevel.Note),
                ("SPOF7003", "k8s:default/StatefulSet/patronidemo", OutageCertainty.Possible, FindingLevel.Note),
            ],
            (await GetFindingsAsync("k8s")).Select(f => (f.RuleId, f.NodeId, f.Verdict, f.Level)).Order()
        );
    }

    [Fact]
    public async Task Each_gap_is_listed_once()
    {
        var assessment = await Corpus.ScanAsync("patroni");

        Assert.Equal(
            [
                "docker-compose-citus.yml:47",
                "docker-compose.yml:45",
                "haproxy.cfg:1",
                "kubernetes/openshift-example/templates/template_patroni_ephemeral.yml:2",
            ],
            assessment
                .System.Gaps.Where(g => !g.Reason.StartsWith("routes of", StringComparison.Ordinal))
                .Select(g => g.At.ToString())
        );
    }

    private static async Task<DeploymentTarget> GetTargetAsync(string id) =>
        Assert.Single((await Corpus.ScanAsync("patroni")).System.Targets, t => t.Id == id);

    private static async Task<Finding[]> GetFindingsAsync(string id) =>
        [.. (await Corpus.ScanAsync("patroni")).Findings.Where(f => f.TargetId == id)];
}
