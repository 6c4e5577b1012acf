using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.KnownAnswers;

public sealed class RedundancyTests
{
    [Fact]
    public void A_single_instance_is_a_single_point_of_failure() =>
        Assert.Equal(["web"], new SystemBuilder().AddComponent("web").AddEntryPoint("web").GetCutSets());

    [Fact]
    public void Two_instances_of_which_one_is_required_are_a_double_failure() =>
        Assert.Equal(["web x2"], new SystemBuilder().AddComponent("web", 2).AddEntryPoint("web").GetCutSets());

    [Fact]
    public void Two_instances_that_are_both_needed_are_each_a_single_point_of_failure() =>
        Assert.Equal(["web"], new SystemBuilder().AddComponent("web", 2, 2).AddEntryPoint("web").GetCutSets());

    [Fact]
    public void Three_instances_of_which_one_is_needed_have_no_set_of_order_two() =>
        Assert.Empty(new SystemBuilder().AddComponent("web", 3).AddEntryPoint("web").GetCutSets());

    [Fact]
    public void A_quorum_of_three_survives_one_failure_but_not_two() =>
        Assert.Equal(
            ["etcd x2"],
            new SystemBuilder().AddComponent("etcd", 3, 2, style: ReplicationStyle.Quorum).AddEntryPoint("etcd").GetCutSets()
        );

    [Fact]
    public void Each_member_of_a_quorum_of_two_is_a_single_point_of_failure() =>
        Assert.Equal(
            ["etcd"],
            new SystemBuilder().AddComponent("etcd", 2, 2, style: ReplicationStyle.Quorum).AddEntryPoint("etcd").GetCutSets()
        );

    [Fact]
    public void Each_instance_of_a_sharded_store_is_a_single_point_of_failure() =>
        Assert.Equal(
            ["shards"],
            new SystemBuilder().AddComponent("shards", 4, 1, style: ReplicationStyle.Sharded).AddEntryPoint("shards").GetCutSets()
        );

    [Fact]
    public void Copies_of_a_store_with_unknown_replication_are_a_possible_single_point_of_failure() =>
        Assert.Equal(
            ["db?", "db x2"],
            new SystemBuilder().AddComponent("db", 2, style: ReplicationStyle.Unknown).AddEntryPoint("db").GetCutSets()
        );

    [Fact]
    public void A_single_copy_of_a_store_is_a_certain_cut_set_regardless_of_replication() =>
        Assert.Equal(
            ["db"],
            new SystemBuilder().AddComponent("db", style: ReplicationStyle.Unknown).AddEntryPoint("db").GetCutSets()
        );

    [Fact]
    public void An_autoscaled_component_is_analyzed_at_its_minimum()
    {
        Assert.Equal(["web"], Autoscaled(1));
        Assert.Equal(["web x2"], Autoscaled(2));

        static string[] Autoscaled(int min) =>
            new SystemBuilder()
                .AddComponent(CreateComponent("web") with { Instances = Count.FromRange(min, 10, "autoscaled") })
                .AddEntryPoint("web")
                .GetCutSets();
    }

    [Fact]
    public void An_unknown_number_of_instances_makes_a_possible_single_point_of_failure()
    {
        var system = new SystemBuilder()
            .AddComponent(CreateComponent("web") with { Instances = Count.CreateUnknown("variable 'replicas' has no default") })
            .AddEntryPoint("web");
        Assert.Equal(["web?"], system.GetCutSets());
        var cut = system.Analyze().Targets[0].EntryPoints[0].CutSets[0];
        Assert.Equal(
            [
                new UnknownFact(
                    "instances of 'web'",
                    "variable 'replicas' has no default",
                    new SourcePosition("deploy/web.yaml", 12)
                ),
            ],
            cut.Unknowns
        );
    }

    [Fact]
    public void The_component_supplies_the_reason_for_an_unknown_instead_of_a_generic_text()
    {
        var stated = new UnknownFact("instances", "variable 'n' has no default", new SourcePosition("main.tf", 4));
        var cut = new SystemBuilder()
            .AddComponent(CreateComponent("web") with { Instances = Count.CreateUnknown("not known"), Unknowns = [stated] })
            .AddEntryPoint("web")
            .Analyze()
            .Targets[0]
            .EntryPoints[0]
            .CutSets[0];
        Assert.Equal([stated with { What = "instances of 'web'" }], cut.Unknowns);
    }

    [Fact]
    public void An_upper_bound_alone_does_not_prove_redundancy() =>
        Assert.Equal(
            ["web?", "web x2"],
            new SystemBuilder()
                .AddComponent(CreateComponent("web") with { Instances = new Count(null, 2, "at most") })
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_component_scaled_to_zero_is_not_counted_as_failed() =>
        Assert.Empty(new SystemBuilder().AddComponent("web", 0).AddEntryPoint("web").GetCutSets());

    [Fact]
    public void Every_instance_is_required_if_the_required_count_exceeds_the_instance_count() =>
        Assert.Equal(["web"], new SystemBuilder().AddComponent("web", 2, 3).AddEntryPoint("web").GetCutSets());

    [Fact]
    public void A_third_party_fails_as_a_whole() =>
        Assert.Equal(
            ["web", "host:api.example.com"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent(
                    CreateComponent("host:api.example.com") with
                    {
                        Kind = ComponentKind.ThirdParty,
                        Instances = Count.CreateUnknown("not ours"),
                    }
                )
                .AddDependency("web", "host:api.example.com")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void An_external_host_that_is_not_a_third_party_is_analyzed_with_its_known_facts()
    {
        var managed = CreateComponent("host:orders.db.example.net") with
        {
            Kind = ComponentKind.Database,
            Replication = ReplicationStyle.Unknown,
            Instances = Count.CreateUnknown("its redundancy stands in the infrastructure code"),
        };
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(managed)
            .AddDependency("web", managed.Id)
            .AddEntryPoint("web");
        Assert.Equal(["host:orders.db.example.net?"], system.GetCutSets());
        Assert.Equal(
            "instances of 'host:orders.db.example.net'",
            Assert.Single(system.Analyze().Targets[0].EntryPoints[0].CutSets[0].Unknowns).What
        );
    }

    [Fact]
    public void A_scheduled_job_starts_anew_and_has_no_instance_that_can_fail()
    {
        var system = new SystemBuilder()
            .AddComponent("job")
            .AddComponent("db")
            .AddDependency("job", "db")
            .AddEntryPoint("job", kind: EntryPointKind.ScheduledJob);
        Assert.Equal(["db"], system.GetCutSets());
        Assert.Equal(["db", "job"], system.AddEntryPoint("job", name: "also public").GetCutSets(entry: "job"));
    }

    [Fact]
    public void A_route_cannot_fail_by_itself() =>
        Assert.Equal(
            ["api", "proxy"],
            new SystemBuilder()
                .AddComponent(CreateComponent("route") with { Kind = ComponentKind.Route, CanFail = false })
                .AddComponent("proxy")
                .AddComponent("api")
                .AddDependency("route", "proxy")
                .AddDependency("route", "api")
                .AddEntryPoint("route")
                .GetCutSets()
        );
}
