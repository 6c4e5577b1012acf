using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>Tests SPOF7007, SPOF7008 and SPOF7050.</summary>
public sealed class DeploymentFindingTests
{
    private static readonly Evidence Recreate = new(
        EvidenceLayer.Manifest,
        new SourcePosition("deploy/api.yaml", 14),
        "type: Recreate"
    );

    private static Finding[] GetFindings(SystemBuilder system, string rule) =>
        [.. system.Analyze().Findings.Where(f => f.RuleId == rule)];

    private static SystemBuilder CreateSystemWithUpdateStyle(UpdateStyle style, Evidence? at, int instances = 3) =>
        new SystemBuilder()
            .AddComponent(CreateComponent("api") with { Instances = Count.FromExact(instances), Update = style, UpdateAt = at })
            .AddEntryPoint("api");

    [Fact]
    public void Replacing_all_instances_at_once_is_reported_at_the_line_that_configures_it()
    {
        var finding = Assert.Single(GetFindings(CreateSystemWithUpdateStyle(UpdateStyle.AllAtOnce, Recreate), "SPOF7007"));
        Assert.Equal((FindingLevel.Warning, Recreate), (finding.Level, finding.Chain[^1]));
        Assert.Equal(["entry:api"], finding.Stops);
    }

    [Fact]
    public void A_rolling_update_and_a_default_are_not_reported()
    {
        Assert.Empty(GetFindings(CreateSystemWithUpdateStyle(UpdateStyle.Rolling, Recreate), "SPOF7007"));
        Assert.Empty(GetFindings(CreateSystemWithUpdateStyle(UpdateStyle.AllAtOnce, null), "SPOF7007"));
    }

    [Theory]
    [InlineData(false, FindingLevel.Note)]
    [InlineData(true, null)]
    public void Replacing_a_single_instance_is_a_note_unless_it_has_a_volume(bool hasVolume, FindingLevel? level)
    {
        var api = CreateComponent("api") with
        {
            Instances = Count.FromExact(1),
            Update = UpdateStyle.AllAtOnce,
            UpdateAt = Recreate,
            HasPersistentVolume = hasVolume,
        };

        Assert.Equal(
            level,
            GetFindings(new SystemBuilder().AddComponent(api).AddEntryPoint("api"), "SPOF7007").SingleOrDefault()?.Level
        );
    }

    [Theory]
    [InlineData(1, "Run two instances")]
    [InlineData(3, "Set 'maxUnavailable: 1'")]
    public void A_PodDisruptionBudget_that_blocks_every_drain_is_a_note_with_its_line(int instances, string fix)
    {
        var budget = Recreate with { Text = "minAvailable: 100%" };
        var system = new SystemBuilder()
            .AddComponent(CreateComponent("api") with { Instances = Count.FromExact(instances), DrainBlockedBy = budget })
            .AddEntryPoint("api");

        var finding = Assert.Single(GetFindings(system, "SPOF7008"));
        Assert.Equal((FindingLevel.Note, budget), (finding.Level, finding.Chain[^1]));
        Assert.Contains("'api' (minAvailable: 100%) allows no eviction", finding.Message, StringComparison.Ordinal);
        Assert.StartsWith(fix, finding.Fix, StringComparison.Ordinal);
        Assert.Empty(finding.Stops);
    }

    private static SystemBuilder CreateDependencyCycle(
        UsagePhases phase,
        DependencyStrength strength = DependencyStrength.Hard
    ) =>
        new SystemBuilder()
            .AddComponent("a", 2)
            .AddComponent("b", 2)
            .AddComponent("c", 2)
            .AddDependency("a", "b", phase: phase)
            .AddDependency("b", "a", strength, phase: phase)
            .AddDependency("c", "a", phase: phase)
            .AddEntryPoint("c");

    [Fact]
    public void A_startup_cycle_is_one_finding_without_the_components_that_only_wait_for_it()
    {
        var finding = Assert.Single(GetFindings(CreateDependencyCycle(UsagePhases.Startup), "SPOF7050"));
        Assert.Equal(["a", "b"], finding.Nodes);
        Assert.Equal(["entry:c"], finding.Stops);
        Assert.Equal([OperationMode.Start], finding.Modes);
    }

    [Theory]
    [InlineData(UsagePhases.Request, DependencyStrength.Hard)]
    [InlineData(UsagePhases.Startup, DependencyStrength.Soft)]
    [InlineData(UsagePhases.Startup, DependencyStrength.Unknown)]
    public void A_request_cycle_or_a_soft_startup_cycle_is_not_reported(UsagePhases phase, DependencyStrength strength) =>
        Assert.Empty(GetFindings(CreateDependencyCycle(phase, strength), "SPOF7050"));

    [Fact]
    public void A_second_provider_that_starts_independently_breaks_the_cycle()
    {
        var system = new SystemBuilder()
            .AddComponent("a")
            .AddComponent("b")
            .AddComponent("other")
            .AddDependency("b", "a", phase: UsagePhases.Startup)
            .AddDependencyRecord(
                new Dependency
                {
                    From = "a",
                    Targets = ["b", "other"],
                    Strength = DependencyStrength.Hard,
                    Phase = UsagePhases.Startup,
                }
            )
            .AddEntryPoint("a");
        Assert.Empty(GetFindings(system, "SPOF7050"));
    }
}
