using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

public sealed class RecoveryTests
{
    private static readonly RecoveryDelay AfterHostLoss = new(RecoveryTrigger.HostLoss, "stays idle", null, "Ping.", "a test");

    [Theory]
    [InlineData(3, FindingLevel.Warning)]
    [InlineData(1, FindingLevel.Note)]
    public void A_client_that_misses_a_failover_is_a_warning_if_the_server_is_redundant(int instances, FindingLevel level)
    {
        var finding = Assert.Single(CreateShop(instances, AfterHostLoss).GetFindings("SPOF7024"));

        Assert.Equal(level, finding.Level);
        Assert.Equal("After a host failure of 'database', 'shop' stays idle until it is restarted. Ping.", finding.Message);
    }

    [Fact]
    public void An_unknown_connection_string_makes_the_finding_a_note()
    {
        var finding = Assert.Single(CreateShop(3, AfterHostLoss with { MayBePrevented = true }).GetFindings("SPOF7024"));

        Assert.Equal((FindingLevel.Note, OutageCertainty.Possible), (finding.Level, finding.Verdict));
    }

    [Fact]
    public void A_delay_of_another_cloud_service_does_not_apply() =>
        Assert.Empty(CreateShop(3, AfterHostLoss with { ResourceTypes = ["aws_rds_cluster"] }).GetFindings("SPOF7024"));

    [Fact]
    public void A_single_server_has_no_role_change() =>
        Assert.Empty(CreateShop(1, AfterHostLoss with { After = RecoveryTrigger.RoleChange }).GetFindings("SPOF7024"));

    [Fact]
    public void A_route_stays_down_after_a_failover_until_its_client_recovers()
    {
        var withDelay = SimulateFailover(CreateShop(3, AfterHostLoss));
        var withoutDelay = SimulateFailover(CreateShop(3));

        Assert.Equal((RouteState.Down, "until shop is restarted"), (withDelay.State, withDelay.Condition));
        Assert.Equal(RouteState.Up, withoutDelay.State);
    }

    [Fact]
    public void Estimated_downtime_grows_with_the_time_to_recover()
    {
        var immediate = GetAvailability(CreateShop(3));
        var afterOneMinute = GetAvailability(CreateShop(3, AfterHostLoss with { Seconds = 60 }));
        var afterOneHour = GetAvailability(CreateShop(3, AfterHostLoss with { Seconds = 3600 }));

        Assert.True(immediate > afterOneMinute && afterOneMinute > afterOneHour);
    }

    private static SystemBuilder CreateShop(int databaseInstances, params RecoveryDelay[] delays) =>
        CallSystems
            .CreateServices("shop")
            .AddComponent("database", databaseInstances)
            .AddCall("shop", "database", new Resilience { RecoveryDelays = [.. delays] })
            .AddEntryPoint("shop");

    private static RouteOutcome SimulateFailover(SystemBuilder system) =>
        FailureSimulator
            .SimulateFailure(system.Build(), "k8s", [new FailedNode("database")], FailureMode.Failover, [])
            .Services.Single(outcome => outcome.Service.Id == "shop")
            .Routes.Single();

    private static double? GetAvailability(SystemBuilder system) =>
        system.Analyze().Targets[0].Availability!.EntryPoints[0].Percent;
}
