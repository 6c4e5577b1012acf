using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>
/// Scans the Kubernetes project's examples: data stores, two guestbooks, objects defined in several files, and both old and new
/// kinds.
/// </summary>
public sealed class KubernetesExamplesTests
{
    [Fact]
    public async Task A_workload_repeated_in_several_kinds_or_files_is_one_component()
    {
        var target = await GetClusterTargetAsync();
        Assert.Equal(
            [
                "Deployment/frontend",
                "Deployment/redis-master",
                "Pod/mysql",
                "ReplicationController/es",
                "ReplicationController/es-client",
                "ReplicationController/es-data",
                "ReplicationController/es-master",
                "ReplicationController/guestbook",
                "ReplicationController/redis-replica",
                "Service/elasticsearch",
                "StatefulSet/cassandra",
                "StatefulSet/cockroachdb",
            ],
            target.Components.Select(c => c.Id["k8s:default/".Length..])
        );
        Assert.Equal(ReplicationStyle.Quorum, target.Components.Single(c => c.Name == "cockroachdb").Replication);
        Assert.Equal(ReplicationStyle.Unknown, target.Components.Single(c => c.Name == "redis-replica").Replication);
    }

    [Fact]
    public async Task A_guestbook_without_the_named_port_is_not_a_fallback_for_the_other()
    {
        var target = await GetClusterTargetAsync();
        Assert.Contains("k8s:default/Service/guestbook", target.Components.Single(c => c.Name == "guestbook").Aliases);
        Assert.Equal(["k8s:default/Service/elasticsearch"], target.Dependencies.Select(d => d.From));
    }

    [Fact]
    public async Task Stores_are_not_entry_points_and_no_finding_is_certain_when_every_entry_point_has_three_instances()
    {
        var assessment = await Scanned.ScanCorpusAsync("kubernetes-examples");
        Assert.Equal(
            ["k8s:default/Service/frontend", "k8s:default/Service/guestbook"],
            Assert.Single(assessment.System.Targets).EntryPoints.Select(e => e.Id)
        );

        // Kubernetes rounds "minAvailable: 67%" of three up to three.
        Assert.Equal(
            ["SPOF7003 Note Possible frontend", "SPOF7003 Note Possible guestbook", "SPOF7008 Note Certain cockroachdb"],
            assessment.Findings.Select(f => $"{f.RuleId} {f.Level} {f.Verdict} {f.NodeName}").Order(StringComparer.Ordinal)
        );
        Assert.Empty(assessment.System.Gaps);
    }

    private static async Task<DeploymentTarget> GetClusterTargetAsync() =>
        Assert.Single((await Scanned.ScanCorpusAsync("kubernetes-examples")).System.Targets);
}
