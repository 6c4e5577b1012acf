using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests that jobs and the tools of operators do not count as services for users.</summary>
public sealed class OperationsWorkloadTests
{
    [Fact]
    public void A_scheduled_job_is_not_taken_for_a_service_when_nothing_is_exposed()
    {
        var job = TestModels.CreateWorkload("expire", kind: "CronJob") with { Role = WorkloadRole.ScheduledJob };

        var target = TestModels.Link(TestModels.CreateCluster([TestModels.CreateWorkload("offers"), job]));

        Assert.Equal(
            [("offers", EntryPointKind.Root), ("expire", EntryPointKind.ScheduledJob)],
            target.EntryPoints.Select(e => (e.Name, e.Kind))
        );
    }

    [Theory]
    [InlineData("ssh-jumper", 3)]
    [InlineData("build-agent", 3)]
    [InlineData("db-backup", 3)]
    [InlineData("backup-api", 1)]
    [InlineData("travel-agent", 1)]
    public void A_workload_that_is_named_after_operations_has_the_lowest_tier(string name, int tier)
    {
        var target = TestModels.Link(TestModels.CreateCluster([TestModels.CreateWorkload(name)]));

        Assert.Equal(tier, Assert.Single(target.EntryPoints).Tier);
    }

    [Theory]
    [InlineData("shop-staging", 3)]
    [InlineData("shop-prod", 1)]
    [InlineData("driving-test", 1)]
    public void A_copy_of_a_workload_for_another_environment_has_the_lowest_tier(string name, int tier)
    {
        var target = TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("shop"), TestModels.CreateWorkload(name)])
        );

        Assert.Equal(tier, target.EntryPoints.Single(e => e.Name == name).Tier);
    }
}
