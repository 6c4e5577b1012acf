using Spof.Model;

namespace Spof.PublicFiles.Scans;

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
                "ReplicationController/guestbook",
                "ReplicationController/redis-replica",
                "StatefulSet/cassandra",
            ],
            target.Components.Select(c => c.Id["k8s:default/".Length..])
        );
        Assert.Equal(ReplicationStyle.Unknown, target.Components.Single(c => c.Name == "redis-replica").Replication);
    }

    [Fact]
    public async Task A_guestbook_without_the_named_port_is_not_a_fallback_for_the_other()
    {
        var target = await GetClusterTargetAsync();
        Assert.Contains("k8s:default/Service/guestbook", target.Components.Single(c => c.Name == "guestbook").Aliases);
        Assert.Empty(target.Dependencies);
    }

    [Fact]
    public async Task Stores_are_not_entry_points_and_no_failure_is_certain_when_every_entry_point_has_three_instances()
    {
        var assessment = await Corpus.ScanAsync("kubernetes-examples");
        Assert.Equal(
            ["k8s:default/Service/frontend", "k8s:default/Service/guestbook"],
            Assert.Single(assessment.System.AnalyzedTargets).EntryPoints.Select(e => e.Id)
        );
        Assert.Equal(
            ["SPOF7003 Note Possible frontend", "SPOF7003 Note Possible guestbook"],
            assessment.Findings.Select(f => $"{f.RuleId} {f.Level} {f.Verdict} {f.NodeName}").Order(StringComparer.Ordinal)
        );
        Assert.Empty(assessment.System.Gaps);
    }

    [Fact]
    public async Task A_disruption_budget_of_67_percent_of_three_instances_blocks_eviction()
    {
        var assessment = await Corpus.ScanAsync("kubernetes-examples/_archived");

        Assert.Equal(
            ReplicationStyle.Quorum,
            assessment.System.Targets[0].Components.Single(c => c.Name == "cockroachdb").Replication
        );
        Assert.Equal("cockroachdb", Assert.Single(assessment.Findings, f => f.RuleId == "SPOF7008").NodeName);
    }

    private static async Task<DeploymentTarget> GetClusterTargetAsync() =>
        Assert.Single((await Corpus.ScanAsync("kubernetes-examples")).System.AnalyzedTargets);
}
