using Spof.Analysis.Tests.Availability;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>SPOF7030 and SPOF7031: only a declared target can be missed, and only what the user has measured proves it.</summary>
public sealed class AvailabilityFindingTests
{
    private const double Target = 99.95;

    [Fact]
    public void A_stated_availability_below_the_target_is_a_warning()
    {
        var finding = Assert.Single(Findings("SPOF7030", Target, PublishedAnswerTests.Stated(Made("orders-db"), 99.5)));
        Assert.Equal((FindingLevel.Warning, Verdict.Certain, "entry:shop"), (finding.Level, finding.Verdict, finding.NodeId));
        Assert.StartsWith(
            "'shop' misses its SLO of 99.95%: 44 hours of downtime a year, 4.4 hours allowed.",
            finding.Message,
            StringComparison.Ordinal
        );
        Assert.Contains("The main cause is 'orders-db'.", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_default_or_a_promise_below_the_target_is_a_note()
    {
        var promised = Made("orders-db") with
        {
            Availability = new StatedAvailability(
                99.5,
                IsSla: true,
                IsOfOneInstance: true,
                null,
                new SourcePosition("spof.yml", 3)
            ),
        };
        Assert.Equal(FindingLevel.Note, Assert.Single(Findings("SPOF7030", Target, promised)).Level);
        Assert.Equal(FindingLevel.Note, Assert.Single(Findings("SPOF7030", 99.9999, Made("orders-db"))).Level);
    }

    [Fact]
    public void An_estimate_that_nobody_has_measured_is_told_in_one_digit_unless_the_target_is_near()
    {
        Assert.StartsWith(
            "'shop' is estimated to miss its SLO of 99.9999%: about 10 minutes of downtime a year, 32 seconds allowed.",
            Assert.Single(Findings("SPOF7030", 99.9999, Made("orders-db"))).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            ": 9.5 minutes of downtime a year, 7.9 minutes allowed.",
            Assert.Single(Findings("SPOF7030", 99.9985, Made("orders-db"))).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Without_a_target_or_with_one_that_is_reached_nothing_is_said()
    {
        Assert.Empty(Findings("SPOF7030", null, PublishedAnswerTests.Stated(Made("orders-db"), 90)));
        Assert.Empty(Findings("SPOF7031", null, PublishedAnswerTests.Stated(Made("orders-db"), 90)));
        Assert.Empty(Findings("SPOF7030", 99, PublishedAnswerTests.Stated(Made("orders-db"), 99.9)));
    }

    [Fact]
    public void A_dependency_needs_one_nine_more_than_the_target()
    {
        var finding = Assert.Single(Findings("SPOF7031", Target, PublishedAnswerTests.Stated(Made("orders-db"), 99.99)));
        Assert.Equal((FindingLevel.Note, "orders-db"), (finding.Level, finding.NodeId));
        Assert.Equal(
            "'orders-db' has 99.99% availability. 'shop' requires it and needs 99.995% for its SLO of 99.95%. "
                + "Add a fallback or redundancy.",
            finding.Message
        );
        Assert.Empty(Findings("SPOF7031", Target, PublishedAnswerTests.Stated(Made("orders-db"), 99.995)));
    }

    [Fact]
    public void A_general_default_and_a_redundant_dependency_lack_no_nine()
    {
        Assert.Empty(Findings("SPOF7031", Target, Made("orders-db")));
        Assert.Empty(
            Findings(
                "SPOF7031",
                Target,
                PublishedAnswerTests.Stated(Made("orders-db") with { Instances = Count.Exactly(2) }, 99.9)
            )
        );
    }

    [Fact]
    public void A_target_may_be_for_writing_alone()
    {
        var system = System(PublishedAnswerTests.Stated(Made("orders-db"), 99.5)).Build();
        var target = system.Targets[0];
        system = system with { Targets = [target with { EntryPoints = [target.EntryPoints[0] with { WriteTarget = Target }] }] };
        var finding = SystemAnalyzer
            .Analyse(system, AnalysisOptions.Default, CancellationToken.None)
            .Findings.Single(f => f.RuleId == "SPOF7030");
        Assert.Equal([Mode.Write], finding.Modes);
        Assert.StartsWith("'shop' misses its SLO of 99.95% for writes:", finding.Message, StringComparison.Ordinal);
    }

    private static SystemBuilder System(Component db) =>
        new SystemBuilder().Component(PublishedAnswerTests.Route("shop")).Component(db).Needs("shop", db.Id).Entry("shop");

    private static IEnumerable<Finding> Findings(string rule, double? wanted, Component db)
    {
        var system = System(db).Build();
        var target = system.Targets[0];
        system = system with { Targets = [target with { EntryPoints = [target.EntryPoints[0] with { Target = wanted }] }] };
        return SystemAnalyzer
            .Analyse(system, AnalysisOptions.Default, CancellationToken.None)
            .Findings.Where(f => f.RuleId == rule);
    }
}
