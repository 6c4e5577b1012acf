using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>N-1 with known answers.</summary>
public sealed class SurvivorTests
{
    private static GroupLoad Group(SystemBuilder system) => Assert.Single(system.Analyse().Targets[0].Capacity!.Groups);

    private static SurvivorLoad After(SystemBuilder system, FailureClass lost) =>
        Group(system).Losses.Single(l => l.Class == lost);

    [Fact]
    public void Two_nodes_at_60_percent_are_two_single_points_of_failure()
    {
        var system = new SystemBuilder().Loaded("web", 2, load: 120, max: 100).Entry("web");

        var group = Group(system);
        Assert.Equal((0.6m, 2, LoadVerdict.Overloaded), (group.Utilisation, group.Needed, group.Verdict));
        Assert.Equal((1.2m, -0.1667m), (group.Losses[0].Utilisation, group.Losses[0].Margin));
        Assert.Equal(["web"], system.Cuts());
    }

    [Fact]
    public void Two_nodes_at_50_percent_are_a_pair() =>
        Assert.Equal(["web x2"], new SystemBuilder().Loaded("web", 2, load: 100, max: 100).Entry("web").Cuts());

    /// <summary>n zones that survive the loss of one need n ÷ (n − 1) times the capacity.</summary>
    [Theory]
    [InlineData(2, 50)]
    [InlineData(3, 66)]
    [InlineData(4, 75)]
    public void Zones_survive_the_loss_of_one_up_to_a_utilisation_of_n_minus_1_by_n(int zones, int percent)
    {
        Placement[] spread = [In(DomainKind.Zone, [.. Enumerable.Range(0, zones).Select(z => ($"z{z}", 2))])];
        SystemBuilder At(int utilisation) =>
            new SystemBuilder().Loaded("web", 2 * zones, 2 * zones * utilisation, 100, spread).Entry("web");

        Assert.Equal(LoadVerdict.Carried, After(At(percent), FailureClass.Zone).Verdict);
        Assert.Equal(LoadVerdict.Overloaded, After(At(percent + 1), FailureClass.Zone).Verdict);
        Assert.DoesNotContain("domain:zone/z0", At(percent).Cuts());
        Assert.Contains("domain:zone/z0", At(percent + 1).Cuts());
    }

    [Fact]
    public void Three_zones_at_70_percent_are_overfull_without_one()
    {
        var lost = After(
            new SystemBuilder().Loaded("web", 3, 210, 100, In(DomainKind.Zone, ("a", 1), ("b", 1), ("c", 1))).Entry("web"),
            FailureClass.Zone
        );

        Assert.Equal((1, 1.05m, LoadVerdict.Overloaded), (lost.Lost, lost.Utilisation, lost.Verdict));
    }

    [Fact]
    public void An_instance_is_full_at_the_stated_utilisation()
    {
        var careful = Made("web") with
        {
            Instances = Count.Exactly(3),
            Capacity = Declared(180, 100) with { MaxUtilisation = 0.8m },
        };

        Assert.Equal(
            (3, LoadVerdict.Overloaded),
            (Group(new SystemBuilder().Component(careful)).Needed, Group(new SystemBuilder().Component(careful)).Verdict)
        );
        Assert.Equal(
            LoadVerdict.Carried,
            Group(new SystemBuilder().Component(careful with { Capacity = Declared(180, 100) })).Verdict
        );
    }

    [Fact]
    public void Whether_instances_share_a_host_decides_and_may_not_be_known()
    {
        var apart = After(new SystemBuilder().Loaded("web", 3, 180, 100, Together(DomainKind.Host, 1, 1)), FailureClass.Host);
        var perhaps = After(new SystemBuilder().Loaded("web", 3, 180, 100, Together(DomainKind.Host, 1, 3)), FailureClass.Host);
        var all = After(new SystemBuilder().Loaded("web", 3, 180, 100, In(DomainKind.Host, ("h", 3))), FailureClass.Host);

        Assert.Equal((LoadVerdict.Carried, null), (apart.Verdict, apart.Reason));
        Assert.Equal((LoadVerdict.Unknown, "no spread is declared"), (perhaps.Verdict, perhaps.Reason));
        Assert.Equal((LoadVerdict.NoneLeft, null), (all.Verdict, all.Utilisation));
    }

    [Fact]
    public void A_standby_takes_the_load_of_the_primary_over_whole()
    {
        SystemBuilder Db(decimal load) =>
            new SystemBuilder()
                .Component(
                    Made("db") with
                    {
                        Kind = ComponentKind.Database,
                        Instances = Count.Exactly(2),
                        Replication = ReplicationStyle.PrimaryReplica,
                        Failover = Failover.Automatic,
                        Capacity = Declared(load, 100),
                    }
                )
                .Entry("db");

        Assert.Equal(
            (0.9m, 0.9m, LoadVerdict.Carried),
            (Group(Db(90)).Utilisation, Group(Db(90)).Losses[0].Utilisation, Group(Db(90)).Verdict)
        );
        Assert.Equal(LoadVerdict.Overloaded, Group(Db(110)).Verdict);
        Assert.Equal(["db x2"], Db(90).Cuts());
    }

    [Theory]
    [InlineData(0.6, 1.0, null, LoadVerdict.Carried)] // 90 % of the request, which the host keeps for it
    [InlineData(0.8, 1.0, null, LoadVerdict.Unknown)] // 120 % of it, and no limit
    [InlineData(0.8, 1.0, 2.0, LoadVerdict.Unknown)] // 120 % of it, below the limit
    [InlineData(0.8, 1.0, 1.0, LoadVerdict.Overloaded)] // 120 % of the limit
    public void An_instance_is_sure_of_its_request_and_takes_no_more_than_its_limit(
        double target,
        double request,
        double? limit,
        LoadVerdict expected
    )
    {
        var system = new SystemBuilder()
            .Component(Autoscaled("web", 3, (decimal)target, (decimal)request, (decimal?)limit))
            .Entry("web");

        Assert.Equal(expected, Group(system).Verdict);
        Assert.Empty(system.Cuts()); // What an autoscaler keeps is no proof of a load: three must be lost.
    }

    [Fact]
    public void How_many_instances_an_autoscaler_runs_at_peak_is_not_known()
    {
        SystemBuilder With(decimal load) =>
            new SystemBuilder()
                .Component(Made("web") with { Instances = Count.Between(3, 9, "scaled"), Capacity = Declared(load, 100) })
                .Entry("web");

        Assert.Equal(LoadVerdict.Carried, Group(With(200)).Verdict);
        Assert.Equal(LoadVerdict.Unknown, Group(With(500)).Verdict);
        Assert.Equal(LoadVerdict.Overloaded, Group(With(901)).Verdict);
        Assert.DoesNotContain("web", With(500).Cuts());
    }

    [Fact]
    public void Without_any_load_nothing_is_said()
    {
        var silent = new SystemBuilder().Component("web", 2).Component("api", 3).Needs("web", "api").Entry("web").Analyse();

        Assert.Null(silent.Targets[0].Capacity);
        Assert.DoesNotContain(silent.Findings, f => f.RuleId is "SPOF7010" or "SPOF7011");
    }

    [Fact]
    public void Beside_a_known_load_the_others_say_why_theirs_is_not()
    {
        var groups = new SystemBuilder()
            .Loaded("web", 2, 50, 100)
            .Component("api", 3)
            .Component("db")
            .Entry("web")
            .Analyse()
            .Targets[0]
            .Capacity!.Groups;

        Assert.Equal(
            [("api", "no load is declared, and no autoscaler has a target"), ("web", null)],
            groups.Select(g => (g.ComponentId, g.UnknownReason))
        );
    }

    [Fact]
    public void A_load_that_cannot_be_judged_says_why()
    {
        var joined = Made("cluster") with { CanFail = false, Capacity = Declared(50, 100) };
        var twice = Made("web") with { Instances = new Count(null, 3, "defined 2 times"), Capacity = Declared(50, 100) };

        Assert.Contains(
            "set the capacity of its members",
            Group(new SystemBuilder().Component(joined)).UnknownReason,
            StringComparison.Ordinal
        );
        Assert.Equal("defined 2 times", Group(new SystemBuilder().Component(twice)).UnknownReason);
    }

    internal static Component Autoscaled(string id, int instances, decimal target, decimal request, decimal? limit) =>
        Made(id) with
        {
            Instances = Count.Between(instances, instances + 5, "scaled"),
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
