using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

/// <summary>Tests what the Kubernetes scheduler guarantees, and when it leaves pods Pending.</summary>
public sealed class SchedulingTests
{
    private static readonly SpreadDeclaration AntiAffinity = new(FailureDomainKind.Zone, null, null, true, CreateEvidence());
    private static readonly SpreadDeclaration Spread = AntiAffinity with { MaxSkew = 1, IsOnlyForScheduling = true };

    private static Component Create(SpreadDeclaration rule, int zones, int min, int max, int maxUnavailable = 0)
    {
        var workload = CreateWorkload("orders") with
        {
            Instances = new(min, max),
            Rollout = new(MaxSurge: 1, maxUnavailable),
            Placement = new() { Zones = [.. "abc"[..zones].Select(zone => $"{zone}")], Spread = [rule] },
        };
        return ComponentFactory.Create(workload.Id, workload, []);
    }

    [Theory]
    [InlineData(2, 2, 2, true, 1)]
    [InlineData(2, 2, 2, false, 2)]
    [InlineData(3, 2, 2, false, 1)]
    [InlineData(2, 2, 4, true, 2)]
    [InlineData(3, 3, 6, true, 2)]
    [InlineData(3, 3, 6, false, 3)]
    public void A_zone_can_keep_as_many_pods_as_it_had_at_the_peak(int zones, int min, int max, bool isPerRevision, int expected)
    {
        var placement = Create(Spread with { IsPerRevision = isPerRevision }, zones, min, max)
            .Placements.Single(p => p.Kind == FailureDomainKind.Zone);

        Assert.Equal(expected, placement.Together.Max ?? placement.Shares.Max(share => share.Instances));
    }

    [Theory]
    [InlineData(5, 1, 3, DefectKind.NoRoom)]
    [InlineData(3, 0, 3, DefectKind.BlockedRollout)]
    [InlineData(3, 1, 3, null)]
    [InlineData(2, 0, 2, null)]
    public void Anti_affinity_needs_a_zone_for_each_pod_and_one_for_the_update(
        int replicas,
        int maxUnavailable,
        int placed,
        DefectKind? kind
    )
    {
        var component = Create(AntiAffinity, zones: 3, replicas, replicas, maxUnavailable);

        Assert.Equal((placed, kind), (component.Instances.Min, component.Defects?.Single().Kind));
    }

    [Fact]
    public void Without_named_zones_all_replicas_count_and_the_defect_is_minor()
    {
        var component = Create(AntiAffinity, zones: 0, 5, 5);

        Assert.Equal(5, component.Instances.Min);
        Assert.NotNull(component.Defects?.Single().Premise);
    }

    [Theory]
    [InlineData(3, 2, true, null)]
    [InlineData(3, 2, false, DefectKind.NoReplacement)]
    [InlineData(3, 3, true, DefectKind.NoReplacement)]
    [InlineData(2, 3, true, DefectKind.NoRoom)]
    public void A_spread_that_counts_a_missing_zone_leaves_pods_pending(
        int zones,
        int minDomains,
        bool honorsTaints,
        DefectKind? kind
    )
    {
        var rule = Spread with { MinDomains = minDomains, IgnoresFailedHosts = honorsTaints };

        Assert.Equal(kind, Create(rule, zones, 3, 3).Defects?.Single().Kind);
    }
}
