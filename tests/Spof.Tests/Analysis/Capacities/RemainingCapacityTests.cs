using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Tests the N-1 capacity analysis against known results.</summary>
public sealed class RemainingCapacityTests
{
    private static ComponentLoad GetGroupLoad(SystemBuilder system) =>
        Assert.Single(system.Analyze().Targets[0].Capacity!.Groups);

    private static SurvivorLoad GetLoadAfterFailure(SystemBuilder system, FailureClass lost) =>
        GetGroupLoad(system).Losses.Single(l => l.Class == lost);

    [Fact]
    public void Two_nodes_at_60_percent_are_two_single_points_of_failure()
    {
        var system = new SystemBuilder().AddComponentWithLoad("web", 2, load: 120, max: 100).AddEntryPoint("web");

        var group = GetGroupLoad(system);
        Assert.Equal((0.6m, 2, LoadOutcome.Overloaded), (group.Utilisation, group.Needed, group.Verdict));
        Assert.Equal((1.2m, -0.1667m), (group.Losses[0].Utilisation, group.Losses[0].Margin));
        Assert.Equal(["web"], system.GetCutSets());
    }

    [Fact]
    public void Two_nodes_at_50_percent_are_a_double_failure() =>
        Assert.Equal(
            ["web x2"],
            new SystemBuilder().AddComponentWithLoad("web", 2, load: 100, max: 100).AddEntryPoint("web").GetCutSets()
        );

    /// <summary>To survive the failure of one zone, n zones need n ÷ (n − 1) times the capacity.</summary>
    [Theory]
    [InlineData(2, 50)]
    [InlineData(3, 66)]
    [InlineData(4, 75)]
    public void N_zones_survive_one_failure_up_to_a_utilization_of_n_minus_1_over_n(int zones, int percent)
    {
        Placement[] spread = [CreatePlacement(FailureDomainKind.Zone, [.. Enumerable.Range(0, zones).Select(z => ($"z{z}", 2))])];
        SystemBuilder At(int utilisation) =>
            new SystemBuilder().AddComponentWithLoad("web", 2 * zones, 2 * zones * utilisation, 100, spread).AddEntryPoint("web");

        Assert.Equal(LoadOutcome.Carried, GetLoadAfterFailure(At(percent), FailureClass.Zone).Verdict);
        Assert.Equal(LoadOutcome.Overloaded, GetLoadAfterFailure(At(percent + 1), FailureClass.Zone).Verdict);
        Assert.DoesNotContain("domain:zone/z0", At(percent).GetCutSets());
        Assert.Contains("domain:zone/z0", At(percent + 1).GetCutSets());
    }

    [Fact]
    public void Three_zones_at_70_percent_are_overloaded_if_one_fails()
    {
        var lost = GetLoadAfterFailure(
            new SystemBuilder()
                .AddComponentWithLoad("web", 3, 210, 100, CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1), ("c", 1)))
                .AddEntryPoint("web"),
            FailureClass.Zone
        );

        Assert.Equal((1, 1.05m, LoadOutcome.Overloaded), (lost.Lost, lost.Utilisation, lost.Verdict));
    }

    [Fact]
    public void An_instance_is_full_at_the_configured_utilization()
    {
        var careful = CreateComponent("web") with
        {
            Instances = Count.FromExact(3),
            Capacity = CreateCapacity(180, 100) with { MaxUtilisation = 0.8m },
        };

        Assert.Equal(
            (3, LoadOutcome.Overloaded),
            (
                GetGroupLoad(new SystemBuilder().AddComponent(careful)).Needed,
                GetGroupLoad(new SystemBuilder().AddComponent(careful)).Verdict
            )
        );
        Assert.Equal(
            LoadOutcome.Carried,
            GetGroupLoad(new SystemBuilder().AddComponent(careful with { Capacity = CreateCapacity(180, 100) })).Verdict
        );
    }

    [Fact]
    public void The_overload_depends_on_whether_instances_share_a_host_which_may_be_unknown()
    {
        var apart = GetLoadAfterFailure(
            new SystemBuilder().AddComponentWithLoad("web", 3, 180, 100, CreateUnnamedPlacement(FailureDomainKind.Host, 1, 1)),
            FailureClass.Host
        );
        var perhaps = GetLoadAfterFailure(
            new SystemBuilder().AddComponentWithLoad("web", 3, 180, 100, CreateUnnamedPlacement(FailureDomainKind.Host, 1, 3)),
            FailureClass.Host
        );
        var all = GetLoadAfterFailure(
            new SystemBuilder().AddComponentWithLoad("web", 3, 180, 100, CreatePlacement(FailureDomainKind.Host, ("h", 3))),
            FailureClass.Host
        );

        Assert.Equal((LoadOutcome.Carried, null), (apart.Verdict, apart.Reason));
        Assert.Equal((LoadOutcome.Unknown, "no spread is declared"), (perhaps.Verdict, perhaps.Reason));
        Assert.Equal((LoadOutcome.NoSurvivors, null), (all.Verdict, all.Utilisation));
    }

    [Fact]
    public void A_standby_takes_the_whole_load_of_the_primary()
    {
        SystemBuilder Db(decimal load) =>
            new SystemBuilder()
                .AddComponent(
                    CreateComponent("db") with
                    {
                        Kind = ComponentKind.Database,
                        Instances = Count.FromExact(2),
                        Replication = ReplicationStyle.PrimaryReplica,
                        Failover = Failover.Automatic,
                        Capacity = CreateCapacity(load, 100),
                    }
                )
                .AddEntryPoint("db");

        Assert.Equal(
            (0.9m, 0.9m, LoadOutcome.Carried),
            (GetGroupLoad(Db(90)).Utilisation, GetGroupLoad(Db(90)).Losses[0].Utilisation, GetGroupLoad(Db(90)).Verdict)
        );
        Assert.Equal(LoadOutcome.Overloaded, GetGroupLoad(Db(110)).Verdict);
        Assert.Equal(["db x2"], Db(90).GetCutSets());
    }

    [Theory]
    [InlineData(0.6, 1.0, null, LoadOutcome.Carried)] // 90 % of the request, which the host keeps for it
    [InlineData(0.8, 1.0, null, LoadOutcome.Unknown)] // 120 % of it, and no limit
    [InlineData(0.8, 1.0, 2.0, LoadOutcome.Unknown)] // 120 % of it, below the limit
    [InlineData(0.8, 1.0, 1.0, LoadOutcome.Overloaded)] // 120 % of the limit
    public void The_capacity_of_an_instance_lies_between_its_request_and_its_limit(
        double target,
        double request,
        double? limit,
        LoadOutcome expected
    )
    {
        var system = new SystemBuilder()
            .AddComponent(CreateAutoscaledComponent("web", 3, (decimal)target, (decimal)request, (decimal?)limit))
            .AddEntryPoint("web");

        Assert.Equal(expected, GetGroupLoad(system).Verdict);
        Assert.Empty(system.GetCutSets()); // What an autoscaler keeps is no proof of a load: three must be lost.
    }

    [Fact]
    public void The_peak_instance_count_of_an_autoscaler_is_unknown()
    {
        SystemBuilder With(decimal load) =>
            new SystemBuilder()
                .AddComponent(
                    CreateComponent("web") with
                    {
                        Instances = Count.FromRange(3, 9, "scaled"),
                        Capacity = CreateCapacity(load, 100),
                    }
                )
                .AddEntryPoint("web");

        Assert.Equal(LoadOutcome.Carried, GetGroupLoad(With(200)).Verdict);
        Assert.Equal(LoadOutcome.Unknown, GetGroupLoad(With(500)).Verdict);
        Assert.Equal(LoadOutcome.Overloaded, GetGroupLoad(With(901)).Verdict);
        Assert.DoesNotContain("web", With(500).GetCutSets());
    }

    [Fact]
    public void Capacity_is_not_reported_without_any_load()
    {
        var silent = new SystemBuilder()
            .AddComponent("web", 2)
            .AddComponent("api", 3)
            .AddDependency("web", "api")
            .AddEntryPoint("web")
            .Analyze();

        Assert.Null(silent.Targets[0].Capacity);
        Assert.DoesNotContain(silent.Findings, f => f.RuleId is "SPOF7010" or "SPOF7011");
    }

    [Fact]
    public void Groups_with_an_unknown_load_give_the_reason_if_another_load_is_known()
    {
        var groups = new SystemBuilder()
            .AddComponentWithLoad("web", 2, 50, 100)
            .AddComponent("api", 3)
            .AddComponent("db")
            .AddEntryPoint("web")
            .Analyze()
            .Targets[0]
            .Capacity!.Groups;

        Assert.Equal(
            [("api", "no load is declared, and no autoscaler has a target"), ("web", null)],
            groups.Select(g => (g.ComponentId, g.UnknownReason))
        );
    }

    [Fact]
    public void A_load_that_cannot_be_analyzed_gives_the_reason()
    {
        var joined = CreateComponent("cluster") with { CanFail = false, Capacity = CreateCapacity(50, 100) };
        var twice = CreateComponent("web") with
        {
            Instances = new Count(null, 3, "defined 2 times"),
            Capacity = CreateCapacity(50, 100),
        };

        Assert.Contains(
            "set the capacity of its members",
            GetGroupLoad(new SystemBuilder().AddComponent(joined)).UnknownReason,
            StringComparison.Ordinal
        );
        Assert.Equal("defined 2 times", GetGroupLoad(new SystemBuilder().AddComponent(twice)).UnknownReason);
    }

    internal static Component CreateAutoscaledComponent(
        string id,
        int instances,
        decimal target,
        decimal request,
        decimal? limit
    ) =>
        CreateComponent(id) with
        {
            Instances = Count.FromRange(instances, instances + 5, "scaled"),
            Capacity = new Capacity
            {
                Source = LoadSource.Autoscaler,
                Unit = "cores",
                Load = target * request,
                Assured = request,
                Most = limit,
            },
        };
}
