using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Tests SPOF7040: a critical entry point must not require a component of a less critical tier.</summary>
public sealed class TierFindingTests
{
    private static readonly SourcePosition At = new("spof.yml", 7);

    [Fact]
    public void A_critical_entry_point_that_requires_a_lower_tier_is_a_warning()
    {
        var finding = Assert.Single(GetFindings(entryTier: 0, tier: 3));
        Assert.Equal((FindingLevel.Warning, "recommendations"), (finding.Level, finding.NodeId));
        Assert.Equal(
            "'recommendations' has tier 3, but 'shop' (tier 0) requires it. It may be unavailable for longer than that tier allows. "
                + "Add a fallback, or raise its tier.",
            finding.Message
        );
        Assert.Contains(finding.Chain, e => e.At == At);
    }

    [Fact]
    public void More_instances_do_not_fix_a_tier_inversion() => Assert.Single(GetFindings(entryTier: 1, tier: 2, instances: 4));

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    [InlineData(2, 3)] // may wait
    [InlineData(0, null)] // nobody has said so
    public void Equal_and_unknown_tiers_are_not_reported(int entryTier, int? tier) => Assert.Empty(GetFindings(entryTier, tier));

    [Fact]
    public void A_soft_dependency_on_a_lower_tier_is_not_reported() =>
        Assert.Empty(GetFindings(entryTier: 0, tier: 3, strength: DependencyStrength.Soft));

    private static IEnumerable<Finding> GetFindings(
        int entryTier,
        int? tier,
        int instances = 1,
        DependencyStrength strength = DependencyStrength.Hard
    ) =>
        new SystemBuilder()
            .AddComponent("shop", 2)
            .AddComponent(
                CreateComponent("recommendations") with
                {
                    Instances = Count.FromExact(instances),
                    Tier = tier is { } t ? new StatedTier(t, At) : null,
                }
            )
            .AddDependency("shop", "recommendations", strength)
            .AddEntryPoint("shop", entryTier)
            .Analyze()
            .Findings.Where(f => f.RuleId == "SPOF7040");
}
