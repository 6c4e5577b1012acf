using Spof.Analysis.Tests.Availability;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Findings;

/// <summary>
/// Tests SPOF7030. Only a declared target can be missed, and only figures that the user has measured prove a miss.
/// </summary>
public sealed class AvailabilityFindingTests
{
    private const double Target = 99.95;

    [Fact]
    public void A_declared_availability_below_the_target_is_a_warning()
    {
        var finding = Assert.Single(
            GetFindings("SPOF7030", Target, PublishedAnswerTests.WithAvailability(CreateComponent("orders-db"), 99.5))
        );
        Assert.Equal(
            (FindingLevel.Warning, OutageCertainty.Certain, "entry:shop"),
            (finding.Level, finding.Verdict, finding.NodeId)
        );
        Assert.StartsWith(
            "'shop' misses its SLO of 99.95%: 44 hours of downtime a year, 4.4 hours allowed.",
            finding.Message,
            StringComparison.Ordinal
        );
        Assert.Contains("The main cause is 'orders-db'.", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_default_or_an_SLA_below_the_target_is_a_note()
    {
        var promised = CreateComponent("orders-db") with
        {
            Availability = new StatedAvailability(
                99.5,
                IsSla: true,
                IsOfOneInstance: true,
                null,
                new SourcePosition("spof.yml", 3)
            ),
        };
        Assert.Equal(FindingLevel.Note, Assert.Single(GetFindings("SPOF7030", Target, promised)).Level);
        Assert.Equal(FindingLevel.Note, Assert.Single(GetFindings("SPOF7030", 99.9999, CreateComponent("orders-db"))).Level);
    }

    [Fact]
    public void An_unmeasured_estimate_is_rounded_to_one_digit_unless_the_target_is_near()
    {
        Assert.StartsWith(
            "'shop' is estimated to miss its SLO of 99.9999%: about 10 minutes of downtime a year, 32 seconds allowed.",
            Assert.Single(GetFindings("SPOF7030", 99.9999, CreateComponent("orders-db"))).Message,
            StringComparison.Ordinal
        );
        Assert.Contains(
            ": 9.5 minutes of downtime a year, 7.9 minutes allowed.",
            Assert.Single(GetFindings("SPOF7030", 99.9985, CreateComponent("orders-db"))).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Nothing_is_reported_if_the_target_is_absent_or_met()
    {
        Assert.Empty(GetFindings("SPOF7030", null, PublishedAnswerTests.WithAvailability(CreateComponent("orders-db"), 90)));
        Assert.Empty(GetFindings("SPOF7030", 99, PublishedAnswerTests.WithAvailability(CreateComponent("orders-db"), 99.9)));
    }

    [Fact]
    public void A_target_can_apply_to_writes_only()
    {
        var system = CreateSystem(PublishedAnswerTests.WithAvailability(CreateComponent("orders-db"), 99.5)).Build();
        var target = system.Targets[0];
        system = system with { Targets = [target with { EntryPoints = [target.EntryPoints[0] with { WriteTarget = Target }] }] };
        var finding = SystemAnalyzer
            .Analyze(system, AnalysisOptions.Default, CancellationToken.None)
            .Findings.Single(f => f.RuleId == "SPOF7030");
        Assert.Equal([OperationMode.Write], finding.Modes);
        Assert.StartsWith("'shop' misses its SLO of 99.95% for writes:", finding.Message, StringComparison.Ordinal);
    }

    private static SystemBuilder CreateSystem(Component db) =>
        new SystemBuilder()
            .AddComponent(PublishedAnswerTests.CreateRoute("shop"))
            .AddComponent(db)
            .AddDependency("shop", db.Id)
            .AddEntryPoint("shop");

    private static IEnumerable<Finding> GetFindings(string rule, double? wanted, Component db)
    {
        var system = CreateSystem(db).Build();
        var target = system.Targets[0];
        system = system with { Targets = [target with { EntryPoints = [target.EntryPoints[0] with { Target = wanted }] }] };
        return SystemAnalyzer
            .Analyze(system, AnalysisOptions.Default, CancellationToken.None)
            .Findings.Where(f => f.RuleId == rule);
    }
}
