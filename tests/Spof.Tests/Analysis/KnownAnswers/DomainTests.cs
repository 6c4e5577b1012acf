using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.KnownAnswers;

public sealed class DomainTests
{
    [Fact]
    public void A_host_that_runs_all_instances_takes_down_the_entry_point() =>
        Assert.Equal(
            ["domain:host/h1", "web x2"],
            new SystemBuilder()
                .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_host_failure_that_leaves_enough_instances_causes_no_outage() =>
        Assert.Equal(
            ["domain:host/h1 + domain:host/h2"],
            new SystemBuilder()
                .AddComponent("web", 3, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2), ("h2", 1)))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void Three_quorum_members_over_two_zones_lose_their_majority_with_the_zone_that_holds_two() =>
        Assert.Equal(
            ["domain:zone/a", "etcd x2"],
            new SystemBuilder()
                .AddComponent(
                    "etcd",
                    3,
                    2,
                    style: ReplicationStyle.Quorum,
                    placements: CreatePlacement(FailureDomainKind.Zone, ("a", 2), ("b", 1))
                )
                .AddEntryPoint("etcd")
                .GetCutSets()
        );

    [Fact]
    public void Components_that_share_a_named_host_fail_with_it() =>
        Assert.Equal(
            ["web", "domain:host/h1", "a + b"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
                .AddComponent("b", placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1)))
                .AddAlternatives(1, "web", "a", "b")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void A_region_failure_includes_its_zones_and_their_hosts() =>
        Assert.Equal(
            ["domain:region/eu", "web x2"],
            new SystemBuilder()
                .AddDomain(FailureDomainKind.Region, "eu")
                .AddDomain(FailureDomainKind.Zone, "a", "domain:region/eu")
                .AddDomain(FailureDomainKind.Zone, "b", "domain:region/eu")
                .AddDomain(FailureDomainKind.Host, "h1", "domain:zone/a")
                .AddDomain(FailureDomainKind.Host, "h2", "domain:zone/b")
                .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1), ("h2", 1)))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void Two_hosts_are_not_listed_if_their_instances_are_already_a_double_failure() =>
        Assert.Equal(
            ["web x2"],
            new SystemBuilder()
                .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 1), ("h2", 1)))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void Two_hosts_with_more_than_two_instances_are_a_separate_double_failure() =>
        Assert.Equal(
            ["domain:host/h1 + domain:host/h2"],
            new SystemBuilder()
                .AddComponent("web", 4, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2), ("h2", 2)))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void All_named_domains_together_hold_every_instance_however_many_there_are() =>
        Assert.Equal(
            ["web?", "domain:zone/a + domain:zone/b"],
            new SystemBuilder()
                .AddComponent(
                    CreateComponent("web") with
                    {
                        Instances = Count.CreateUnknown("not given"),
                        Placements = [CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1))],
                    }
                )
                .AddEntryPoint("web")
                .GetCutSets()
                .Where(c => !c.StartsWith("domain:zone/") || c.Contains('+'))
        );

    [Fact]
    public void Hosts_are_not_paired_with_zones() =>
        Assert.DoesNotContain(
            new SystemBuilder()
                .AddComponent("web", 3)
                .AddComponent("a", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
                .AddComponent("b", 2, placements: CreatePlacement(FailureDomainKind.Zone, ("z", 2)))
                .AddAlternatives(1, "web", "a", "b")
                .AddEntryPoint("web")
                .GetCutSets(),
            c => c.Contains("host") && c.Contains("zone")
        );

    [Fact]
    public void Unconstrained_instances_may_share_a_host() =>
        Assert.Equal(
            ["host of web?", "web x2"],
            new SystemBuilder()
                .AddComponent("web", 2, placements: CreateUnnamedPlacement(FailureDomainKind.Host, 1, 2))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void Instances_that_are_kept_apart_share_no_host() =>
        Assert.Equal(
            ["web x2"],
            new SystemBuilder()
                .AddComponent("web", 2, placements: CreateUnnamedPlacement(FailureDomainKind.Host, 1, 1))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void An_unnamed_zone_that_must_hold_a_majority_is_a_certain_cut_set() =>
        Assert.Equal(
            ["zone of etcd", "etcd x2"],
            new SystemBuilder()
                .AddComponent(
                    "etcd",
                    3,
                    2,
                    style: ReplicationStyle.Quorum,
                    placements: CreateUnnamedPlacement(FailureDomainKind.Zone, 2, 2)
                )
                .AddEntryPoint("etcd")
                .GetCutSets()
        );

    [Fact]
    public void The_unnamed_host_is_not_listed_if_one_instance_is_already_a_cut_set() =>
        Assert.Equal(
            ["web"],
            new SystemBuilder()
                .AddComponent("web", 1, placements: CreateUnnamedPlacement(FailureDomainKind.Host, 1, 1))
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void Unnamed_hosts_of_two_components_are_not_paired() =>
        Assert.Equal(
            ["web"],
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("a", 3, placements: CreateUnnamedPlacement(FailureDomainKind.Host, null, null))
                .AddComponent("b", 3, placements: CreateUnnamedPlacement(FailureDomainKind.Host, null, null))
                .AddAlternatives(1, "web", "a", "b")
                .AddEntryPoint("web")
                .GetCutSets()
        );

    [Fact]
    public void The_zone_of_the_primary_is_unknown()
    {
        var system = new SystemBuilder()
            .AddComponent(
                "db",
                2,
                style: ReplicationStyle.PrimaryReplica,
                failover: FailoverKind.None,
                placements: CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1))
            )
            .AddEntryPoint("db");
        Assert.Equal(["db(primary)", "domain:zone/a?", "domain:zone/b?"], system.GetCutSets(OperationMode.Write));
    }

    [Fact]
    public void A_parent_domain_of_a_narrower_kind_is_ignored() =>
        Assert.Equal(
            ["domain:host/h1", "web x2"],
            new SystemBuilder()
                .AddDomain(FailureDomainKind.Host, "h1", "domain:host/h1")
                .AddDomain(FailureDomainKind.Zone, "z", "domain:host/h1")
                .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Host, ("h1", 2)))
                .AddEntryPoint("web")
                .GetCutSets()
        );
}
