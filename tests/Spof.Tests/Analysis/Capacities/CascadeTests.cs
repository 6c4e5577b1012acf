using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Tests the order of cascading overloads and how they are reported.</summary>
public sealed class CascadeTests
{
    /// <summary>
    /// Creates three providers that share 240 requests per second. The smallest cannot absorb a failure, so the last one receives
    /// all load.
    /// </summary>
    private static SystemBuilder CreateProviders(decimal last = 200) =>
        new SystemBuilder()
            .AddComponent("shop", 2)
            .AddComponentWithLoad("a", 1, 80, 100)
            .AddComponentWithLoad("b", 1, 80, 100)
            .AddComponentWithLoad("c", 1, 80, last)
            .AddAlternatives(1, "shop", "a", "b", "c")
            .AddEntryPoint("shop");

    [Fact]
    public void Load_moves_to_the_alternatives_and_overloads_one_after_the_other()
    {
        var cascade = CreateProviders().Analyze().Targets[0].Capacity!.Cascades.Single(c => c.Loss.NodeId == "a");

        Assert.Equal(
            [(1, "b", 120m, 1.2m), (2, "c", 240m, 1.2m)],
            cascade.Steps.Select(s => (s.Round, s.ComponentId, s.Load, s.Utilisation))
        );
        Assert.Equal(["a", "b"], cascade.Steps[1].From);
        Assert.Equal((OutageCertainty.Certain, "entry:shop"), (cascade.Verdict, Assert.Single(cascade.StopsByLoad)));
    }

    [Fact]
    public void A_provider_that_can_take_all_load_ends_the_cascade()
    {
        var assessment = CreateProviders(last: 240).Analyze();

        Assert.Equal(
            ["b"],
            assessment.Targets[0].Capacity!.Cascades.Single(c => c.Loss.NodeId == "a").Steps.Select(s => s.ComponentId)
        );
        Assert.DoesNotContain(assessment.Findings, f => f is { RuleId: "SPOF7011", NodeId: "a", Level: > FindingLevel.Note });
    }

    [Fact]
    public void A_cascade_that_takes_down_an_entry_point_is_a_warning_with_its_figures()
    {
        var finding = CreateProviders().Analyze().Findings.Single(f => f is { RuleId: "SPOF7011", NodeId: "a" });

        Assert.Equal((FindingLevel.Warning, OutageCertainty.Certain), (finding.Level, finding.Verdict));
        Assert.Equal(
            "Losing 'a' overloads 'b' (120% load). As a result, shop, b and c are down. Size each alternative for the whole load, or shed load.",
            finding.Message
        );
        Assert.EndsWith(
            "in this order: 'b' at 120% load on 1 instance, 'c' at 120% load on 1 instance.",
            finding.Fix,
            StringComparison.Ordinal
        );
        Assert.Contains(finding.Chain, e => e.Text == "capacity: max 100, load 80");
    }

    [Fact]
    public void An_indirect_failure_of_an_alternative_also_moves_its_load()
    {
        var system = new SystemBuilder()
            .AddComponent("shop", 2)
            .AddComponentWithLoad("a", 2, 60, 100)
            .AddComponentWithLoad("b", 1, 60, 100)
            .AddComponent("a-db")
            .AddDependency("a", "a-db")
            .AddAlternatives(1, "shop", "a", "b")
            .AddEntryPoint("shop");

        Assert.Contains(system.Analyze().Findings, f => f is { RuleId: "SPOF7011", NodeId: "a-db", Level: FindingLevel.Warning });
    }

    [Fact]
    public void No_load_is_moved_if_callers_have_different_alternatives()
    {
        var system = new SystemBuilder()
            .AddComponent("shop", 2)
            .AddComponent("app", 2)
            .AddComponentWithLoad("a", 1, 80, 100)
            .AddComponentWithLoad("b", 1, 80, 100)
            .AddComponentWithLoad("c", 1, 80, 100)
            .AddAlternatives(1, "shop", "a", "b")
            .AddAlternatives(1, "app", "a", "c")
            .AddEntryPoint("shop")
            .AddEntryPoint("app");

        Assert.DoesNotContain(system.Analyze().Targets[0].Capacity!.Cascades, c => c.Loss.NodeId == "a");
    }

    [Fact]
    public void An_overloaded_group_is_reported_as_an_overload_and_not_as_an_instance_failure()
    {
        var findings = new SystemBuilder()
            .AddComponent("shop", 2)
            .AddComponentWithLoad("api", 3, 225, 100)
            .AddDependency("shop", "api")
            .AddEntryPoint("shop")
            .AddEntryPoint("api", 0, name: "admin")
            .Analyze()
            .Findings;

        var finding = Assert.Single(findings);
        Assert.Equal(("SPOF7010", FindingLevel.Warning), (finding.RuleId, finding.Level));
        Assert.Equal(
            "Losing one of 3 instances of 'api' overloads the rest (113% load). As a result, shop is down. Run 4 instances instead of 3.",
            finding.Message
        );
        Assert.Equal(["entry:shop", "entry:admin"], finding.Stops);
        Assert.Equal(["api"], finding.Witness);
    }

    [Fact]
    public void An_overload_that_exists_before_the_failure_is_reported_as_such() =>
        Assert.EndsWith(
            "It is already overloaded without a failure (125% load).",
            Assert
                .Single(new SystemBuilder().AddComponentWithLoad("api", 2, 250, 100).AddEntryPoint("api").Analyze().Findings)
                .Fix,
            StringComparison.Ordinal
        );

    [Fact]
    public void An_overload_derived_from_an_autoscaler_target_is_at_most_a_note()
    {
        var finding = Assert.Single(
            new SystemBuilder()
                .AddComponent(RemainingCapacityTests.CreateAutoscaledComponent("web", 2, 0.8m, 1, 1))
                .AddEntryPoint("web", 0)
                .Analyze()
                .Findings
        );

        Assert.Equal(("SPOF7010", FindingLevel.Note, OutageCertainty.Possible), (finding.RuleId, finding.Level, finding.Verdict));
        Assert.StartsWith(
            "Losing one of 2 instances of 'web' may overload the rest (160% load). As a result, the service may be down.",
            finding.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_domain_overload_is_reported_only_if_no_instance_failure_causes_it()
    {
        // The group survives the failure of one of four instances, but not of one of two zones.
        var zones = CreatePlacement(FailureDomainKind.Zone, ("a", 2), ("b", 2));
        var findings = new SystemBuilder()
            .AddComponentWithLoad("web", 4, 240, 100, zones)
            .AddEntryPoint("web")
            .Analyze()
            .Findings;

        Assert.Equal([("SPOF7004", "domain:zone/a"), ("SPOF7004", "domain:zone/b")], findings.Select(f => (f.RuleId, f.NodeId)));
    }

    [Fact]
    public void The_impact_of_a_failure_includes_the_components_that_it_overloads()
    {
        var result = FailureSimulator.SimulateFailure(CreateProviders().Build(), "k8s", ["a"]);

        Assert.Equal(["entry:shop"], result.DownEntryPointIds);
        Assert.Equal(["b", "c"], result.Overloads.Select(o => o.Overload.ComponentId));
        Assert.Equal(1, result.Steps.Single(s => s.ComponentId == "shop").Round);
    }

    [Theory]
    [InlineData(225, "Run 4 instances instead of 3.")]
    [InlineData(450, "Run 6 instances instead of 3.")]
    public void The_advice_recommends_enough_instances_to_survive_one_failure(decimal load, string text)
    {
        var advice = Assert.Single(
            new SystemBuilder().AddComponentWithLoad("api", 3, load, 100).AddEntryPoint("api").Analyze().Targets[0].Advice
        );

        Assert.Equal((text, "api"), (advice.Text, Assert.Single(advice.Effect.Removes)));
    }

    [Fact]
    public void The_same_failure_is_survived_with_less_load()
    {
        var result = FailureSimulator.SimulateFailure(LoadScaler.ScaleLoads(CreateProviders().Build(), 0.8m), "k8s", ["a"]);

        Assert.Equal((0, 0), (result.DownEntryPointIds.Length, result.Overloads.Length));
        Assert.Equal(
            ["entry:shop"],
            FailureSimulator
                .SimulateFailure(LoadScaler.ScaleLoads(CreateProviders().Build(), 0.9m), "k8s", ["a", "b"])
                .DownEntryPointIds
        );
    }
}
