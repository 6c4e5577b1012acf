using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests the design formula min(n, ⌊(n+(d−1)·s)/d⌋) and the pigeonhole bound ⌈n/d⌉.</summary>
public sealed class PlacementTests
{
    private static Placement GetZonePlacement(int n, ImmutableArray<string> zones, params SpreadDeclaration[] spread) =>
        PlacementCalculator
            .CalculatePlacements(
                TestModels.CreateWorkload("x", n) with
                {
                    Placement = new PlacementDeclaration { Zones = zones, Spread = [.. spread] },
                }
            )
            .Single(p => p.Kind == FailureDomainKind.Zone);

    private static SpreadDeclaration CreateHardSpread(int? skew, int? minDomains = null) =>
        new(FailureDomainKind.Zone, skew, minDomains, true, TestModels.CreateEvidence());

    [Fact]
    public void Instances_pinned_to_one_zone_all_share_that_zone() =>
        Assert.Equal([new DomainShare("domain:zone/a", 3)], GetZonePlacement(3, ["a"]).Shares);

    [Fact]
    public void An_even_spread_gives_each_named_zone_its_share_of_instances() =>
        Assert.Equal(
            [new DomainShare("domain:zone/a", 1), new DomainShare("domain:zone/b", 1), new DomainShare("domain:zone/c", 1)],
            GetZonePlacement(3, ["c", "a", "b"], CreateHardSpread(1)).Shares
        );

    [Fact]
    public void Three_members_over_two_zones_leave_two_in_one_unnamed_zone()
    {
        var placement = GetZonePlacement(3, ["a", "b"], CreateHardSpread(1));
        Assert.Empty(placement.Shares);
        Assert.Equal((2, 2), (placement.Together.Min, placement.Together.Max));
    }

    [Theory]
    [InlineData(3, 1, 3, 1)]
    [InlineData(4, 1, 3, 2)]
    [InlineData(6, 2, 3, 3)]
    [InlineData(2, 1, 3, 1)]
    [InlineData(5, 1, 2, 3)]
    public void A_declared_minimum_domain_count_limits_the_instances_per_domain(int n, int skew, int domains, int most) =>
        Assert.Equal(most, GetZonePlacement(n, [], CreateHardSpread(skew, domains)).Together.Max);

    [Fact]
    public void All_instances_may_share_one_domain_if_the_domain_count_is_unknown()
    {
        var placement = GetZonePlacement(3, [], CreateHardSpread(1));
        Assert.Equal((1, 3), (placement.Together.Min, placement.Together.Max));
        Assert.NotNull(placement.Together.Reason);
    }

    [Fact]
    public void Required_anti_affinity_allows_one_instance_per_domain() =>
        Assert.Equal(1, GetZonePlacement(3, [], CreateHardSpread(null)).Together.Max);

    [Fact]
    public void Instances_in_different_zones_are_on_different_hosts()
    {
        var workload = TestModels.CreateWorkload("x", 3) with
        {
            Placement = new PlacementDeclaration { Spread = [CreateHardSpread(null)] },
        };
        Assert.Equal(
            1,
            PlacementCalculator.CalculatePlacements(workload).Single(p => p.Kind == FailureDomainKind.Host).Together.Max
        );

        var byHost = TestModels.CreateWorkload("x", 3) with
        {
            Placement = new PlacementDeclaration { Spread = [CreateHardSpread(null) with { Kind = FailureDomainKind.Host }] },
        };
        Assert.Equal(
            3,
            PlacementCalculator.CalculatePlacements(byHost).Single(p => p.Kind == FailureDomainKind.Zone).Together.Max
        );
    }

    [Fact]
    public void A_preferred_rule_guarantees_nothing() =>
        Assert.Equal(
            3,
            GetZonePlacement(
                3,
                [],
                new SpreadDeclaration(FailureDomainKind.Zone, 1, 3, IsHard: false, TestModels.CreateEvidence())
            ).Together.Max
        );

    [Fact]
    public void A_zone_belongs_to_the_region_that_the_workload_is_pinned_to()
    {
        var workload = TestModels.CreateWorkload("x", 2) with
        {
            Placement = new PlacementDeclaration { Zones = ["a"], Regions = ["r"] },
        };
        var target = TestModels.Link(TestModels.CreateCluster([workload]));

        Assert.Equal("domain:region/r", target.Domains.Single(d => d.Id == "domain:zone/a").ParentId);
    }

    [Fact]
    public void Instances_bound_to_one_host_are_certainly_colocated()
    {
        var claim = TestModels.CreateEvidence("accessModes: ReadWriteOnce");
        var host = PlacementCalculator.CalculatePlacements(
            TestModels.CreateWorkload("orders", 3) with
            {
                Placement = new PlacementDeclaration { SingleHostConstraint = claim },
            }
        )[0];

        Assert.Equal((FailureDomainKind.Host, Count.FromExact(3)), (host.Kind, host.Together));
        Assert.Equal([claim], host.Evidence);
    }
}
