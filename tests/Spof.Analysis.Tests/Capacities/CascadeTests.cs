using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Who falls after whom, and what is told of it.</summary>
public sealed class CascadeTests
{
    /// <summary>Three providers share 240 requests a second. The smallest cannot stand in, so that the last one gets everything.</summary>
    private static SystemBuilder Providers(decimal last = 200) =>
        new SystemBuilder()
            .Component("shop", 2)
            .Loaded("a", 1, 80, 100)
            .Loaded("b", 1, 80, 100)
            .Loaded("c", 1, 80, last)
            .NeedsOf(1, "shop", "a", "b", "c")
            .Entry("shop");

    [Fact]
    public void Load_moves_to_the_alternatives_and_overloads_one_after_the_other()
    {
        var cascade = Providers().Analyse().Targets[0].Capacity!.Cascades.Single(c => c.Loss.NodeId == "a");

        Assert.Equal(
            [(1, "b", 120m, 1.2m), (2, "c", 240m, 1.2m)],
            cascade.Steps.Select(s => (s.Round, s.ComponentId, s.Load, s.Utilisation))
        );
        Assert.Equal(["a", "b"], cascade.Steps[1].From);
        Assert.Equal((Verdict.Certain, "entry:shop"), (cascade.Verdict, Assert.Single(cascade.StopsByLoad)));
    }

    [Fact]
    public void Who_can_take_everything_ends_the_cascade()
    {
        var assessment = Providers(last: 240).Analyse();

        Assert.Equal(
            ["b"],
            assessment.Targets[0].Capacity!.Cascades.Single(c => c.Loss.NodeId == "a").Steps.Select(s => s.ComponentId)
        );
        Assert.DoesNotContain(assessment.Findings, f => f is { RuleId: "SPOF7011", NodeId: "a", Level: > FindingLevel.Note });
    }

    [Fact]
    public void A_cascade_that_stops_an_entry_point_is_a_warning_with_its_figures()
    {
        var finding = Providers().Analyse().Findings.Single(f => f is { RuleId: "SPOF7011", NodeId: "a" });

        Assert.Equal((FindingLevel.Warning, Verdict.Certain), (finding.Level, finding.Verdict));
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
    public void What_takes_an_alternative_down_moves_its_load_as_well()
    {
        var system = new SystemBuilder()
            .Component("shop", 2)
            .Loaded("a", 2, 60, 100)
            .Loaded("b", 1, 60, 100)
            .Component("a-db")
            .Needs("a", "a-db")
            .NeedsOf(1, "shop", "a", "b")
            .Entry("shop");

        Assert.Contains(system.Analyse().Findings, f => f is { RuleId: "SPOF7011", NodeId: "a-db", Level: FindingLevel.Warning });
    }

    [Fact]
    public void Where_callers_have_different_alternatives_no_load_is_moved()
    {
        var system = new SystemBuilder()
            .Component("shop", 2)
            .Component("app", 2)
            .Loaded("a", 1, 80, 100)
            .Loaded("b", 1, 80, 100)
            .Loaded("c", 1, 80, 100)
            .NeedsOf(1, "shop", "a", "b")
            .NeedsOf(1, "app", "a", "c")
            .Entry("shop")
            .Entry("app");

        Assert.DoesNotContain(system.Analyse().Targets[0].Capacity!.Cascades, c => c.Loss.NodeId == "a");
    }

    [Fact]
    public void An_overloaded_group_is_told_as_such_and_not_as_a_lost_instance()
    {
        var findings = new SystemBuilder()
            .Component("shop", 2)
            .Loaded("api", 3, 225, 100)
            .Needs("shop", "api")
            .Entry("shop")
            .Entry("api", 0, name: "admin")
            .Analyse()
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
    public void What_is_overfull_before_the_loss_is_said_to_be() =>
        Assert.EndsWith(
            "It is already overloaded without a failure (125% load).",
            Assert.Single(new SystemBuilder().Loaded("api", 2, 250, 100).Entry("api").Analyse().Findings).Fix,
            StringComparison.Ordinal
        );

    [Fact]
    public void What_an_autoscaler_keeps_is_a_note_at_most()
    {
        var finding = Assert.Single(
            new SystemBuilder().Component(SurvivorTests.Autoscaled("web", 2, 0.8m, 1, 1)).Entry("web", 0).Analyse().Findings
        );

        Assert.Equal(("SPOF7010", FindingLevel.Note, Verdict.Possible), (finding.RuleId, finding.Level, finding.Verdict));
        Assert.StartsWith(
            "Losing one of 2 instances of 'web' may overload the rest (160% load). As a result, the service may be down.",
            finding.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_domain_tells_only_what_no_instance_has_told()
    {
        // One instance of four may go, one of two zones not.
        var zones = In(DomainKind.Zone, ("a", 2), ("b", 2));
        var findings = new SystemBuilder().Loaded("web", 4, 240, 100, zones).Entry("web").Analyse().Findings;

        Assert.Equal([("SPOF7004", "domain:zone/a"), ("SPOF7004", "domain:zone/b")], findings.Select(f => (f.RuleId, f.NodeId)));
    }

    [Fact]
    public void A_loss_is_followed_by_what_it_overloads()
    {
        var result = WhatIf.Lose(Providers().Build(), "k8s", ["a"]);

        Assert.Equal(["entry:shop"], result.Stops);
        Assert.Equal(["b", "c"], result.Overloads.Select(o => o.Overload.ComponentId));
        Assert.Equal(1, result.Steps.Single(s => s.ComponentId == "shop").Round);
    }

    [Theory]
    [InlineData(225, "Run 4 instances instead of 3.")]
    [InlineData(450, "Run 6 instances instead of 3.")]
    public void The_advice_is_as_many_instances_as_bear_the_loss_of_one(decimal load, string text)
    {
        var advice = Assert.Single(new SystemBuilder().Loaded("api", 3, load, 100).Entry("api").Analyse().Targets[0].Advice);

        Assert.Equal((text, "api"), (advice.Text, Assert.Single(advice.Effect.Removes)));
    }

    [Fact]
    public void With_less_load_the_same_loss_is_borne()
    {
        var result = WhatIf.Lose(LoadScale.Apply(Providers().Build(), 0.8m), "k8s", ["a"]);

        Assert.Equal((0, 0), (result.Stops.Length, result.Overloads.Length));
        Assert.Equal(["entry:shop"], WhatIf.Lose(LoadScale.Apply(Providers().Build(), 0.9m), "k8s", ["a", "b"]).Stops);
    }
}
