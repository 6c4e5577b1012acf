using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>SPOF7007, SPOF7008 and SPOF7050.</summary>
public sealed class DeploymentFindingTests
{
    private static readonly Evidence Recreate = new(
        EvidenceLayer.Manifest,
        new SourcePosition("deploy/api.yaml", 14),
        "type: Recreate"
    );

    private static Finding[] Of(SystemBuilder system, string rule) => [.. system.Analyse().Findings.Where(f => f.RuleId == rule)];

    private static SystemBuilder Updated(UpdateStyle style, Evidence? at, int instances = 3) =>
        new SystemBuilder()
            .Component(Made("api") with { Instances = Count.Exactly(instances), Update = style, UpdateAt = at })
            .Entry("api");

    [Fact]
    public void All_instances_replaced_at_once_are_told_with_the_line_that_asks_for_it()
    {
        var finding = Assert.Single(Of(Updated(UpdateStyle.AllAtOnce, Recreate), "SPOF7007"));
        Assert.Equal((FindingLevel.Warning, Recreate), (finding.Level, finding.Chain[^1]));
        Assert.Equal(["entry:api"], finding.Stops);
    }

    [Fact]
    public void A_rolling_update_a_default_and_a_single_instance_are_none()
    {
        Assert.Empty(Of(Updated(UpdateStyle.Rolling, Recreate), "SPOF7007"));
        Assert.Empty(Of(Updated(UpdateStyle.AllAtOnce, null), "SPOF7007"));
        Assert.Empty(Of(Updated(UpdateStyle.AllAtOnce, Recreate, 1), "SPOF7007"));
    }

    [Theory]
    [InlineData(1, "Run two instances")]
    [InlineData(3, "Set 'maxUnavailable: 1'")]
    public void A_budget_that_blocks_every_drain_is_a_note_with_its_line(int instances, string fix)
    {
        var budget = Recreate with { Text = "minAvailable: 100%" };
        var system = new SystemBuilder()
            .Component(Made("api") with { Instances = Count.Exactly(instances), DrainBlockedBy = budget })
            .Entry("api");

        var finding = Assert.Single(Of(system, "SPOF7008"));
        Assert.Equal((FindingLevel.Note, budget), (finding.Level, finding.Chain[^1]));
        Assert.Contains("'api' (minAvailable: 100%) allows no eviction", finding.Message, StringComparison.Ordinal);
        Assert.StartsWith(fix, finding.Fix, StringComparison.Ordinal);
        Assert.Empty(finding.Stops);
    }

    private static SystemBuilder Starting(Phase phase, Strength strength = Strength.Hard) =>
        new SystemBuilder()
            .Component("a", 2)
            .Component("b", 2)
            .Component("c", 2)
            .Needs("a", "b", phase: phase)
            .Needs("b", "a", strength, phase: phase)
            .Needs("c", "a", phase: phase)
            .Entry("c");

    [Fact]
    public void Components_that_need_each_other_to_start_are_one_finding_without_those_that_only_wait()
    {
        var finding = Assert.Single(Of(Starting(Phase.Startup), "SPOF7050"));
        Assert.Equal(["a", "b"], finding.Nodes);
        Assert.Equal(["entry:c"], finding.Stops);
        Assert.Equal([Mode.Start], finding.Modes);
    }

    [Theory]
    [InlineData(Phase.Request, Strength.Hard)]
    [InlineData(Phase.Startup, Strength.Soft)]
    [InlineData(Phase.Startup, Strength.Unknown)]
    public void A_cycle_of_requests_or_one_that_a_start_survives_is_none(Phase phase, Strength strength) =>
        Assert.Empty(Of(Starting(phase, strength), "SPOF7050"));

    [Fact]
    public void A_second_provider_that_starts_alone_breaks_the_cycle()
    {
        var system = new SystemBuilder()
            .Component("a")
            .Component("b")
            .Component("other")
            .Needs("b", "a", phase: Phase.Startup)
            .Depends(
                new Dependency
                {
                    From = "a",
                    Targets = ["b", "other"],
                    Strength = Strength.Hard,
                    Phase = Phase.Startup,
                }
            )
            .Entry("a");
        Assert.Empty(Of(system, "SPOF7050"));
    }
}
