using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>SPOF7040: what is critical must not need what is declared less so.</summary>
public sealed class TierFindingTests
{
    private static readonly SourcePosition At = new("spof.yml", 7);

    [Fact]
    public void A_critical_entry_point_that_needs_a_lower_tier_is_warned_of()
    {
        var finding = Assert.Single(Findings(entryTier: 0, tier: 3));
        Assert.Equal((FindingLevel.Warning, "recommendations"), (finding.Level, finding.NodeId));
        Assert.Equal(
            "'recommendations' has tier 3, but 'shop' (tier 0) requires it. It may be unavailable for longer than that tier allows. "
                + "Add a fallback, or raise its tier.",
            finding.Message
        );
        Assert.Contains(finding.Chain, e => e.At == At);
    }

    [Fact]
    public void More_instances_do_not_help() => Assert.Single(Findings(entryTier: 1, tier: 2, instances: 4));

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    [InlineData(2, 3)] // may wait
    [InlineData(0, null)] // nobody has said so
    public void Equal_and_unknown_tiers_are_silent(int entryTier, int? tier) => Assert.Empty(Findings(entryTier, tier));

    [Fact]
    public void What_the_entry_point_can_do_without_is_silent() =>
        Assert.Empty(Findings(entryTier: 0, tier: 3, strength: Strength.Soft));

    private static IEnumerable<Finding> Findings(
        int entryTier,
        int? tier,
        int instances = 1,
        Strength strength = Strength.Hard
    ) =>
        new SystemBuilder()
            .Component("shop", 2)
            .Component(
                Made("recommendations") with
                {
                    Instances = Count.Exactly(instances),
                    Tier = tier is { } t ? new StatedTier(t, At) : null,
                }
            )
            .Needs("shop", "recommendations", strength)
            .Entry("shop", entryTier)
            .Analyse()
            .Findings.Where(f => f.RuleId == "SPOF7040");
}
