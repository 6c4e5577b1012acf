using System.Text;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Recomputes the worked example about capacity in <c>docs/analysis.md</c>.</summary>
public sealed class CapacityExampleTests
{
    [Fact]
    public void The_page_shows_what_the_analysis_answers()
    {
        var page = File.ReadAllText(Path.Combine(WorkedExampleTests.RepositoryRoot(), "docs", "analysis.md"))
            .ReplaceLineEndings("\n");
        Assert.Contains("```text\n" + Answers() + "```\n", page);
    }

    private static string Answers()
    {
        var assessment = Shop().Analyse();
        var capacity = assessment.Targets[0].Capacity!;
        var text = new StringBuilder();
        foreach (var group in capacity.Groups.Where(g => g.Instances > 1))
        {
            var losses = string.Join(
                ", ",
                group.Losses.Select(l => $"{Percent(l.Utilisation)} without one {l.Class.ToString().ToLowerInvariant()}")
            );
            text.Append(
                $"{group.ComponentId, -7} {Percent(group.Utilisation)}, {losses}: {group.Verdict!.ToString()!.ToLowerInvariant()}, margin {Percent(group.Margin)}\n"
            );
        }

        foreach (var cascade in capacity.Cascades.Where(c => c.Loss.NodeId == "pay-a"))
        {
            text.Append(
                $"losing {cascade.Loss.NodeId} overloads {string.Join(", then ", cascade.Steps.Select(s => $"{s.ComponentId} ({Percent(s.Utilisation)})"))}\n"
            );
        }

        foreach (var finding in assessment.Findings)
        {
            text.Append($"{finding.RuleId} {finding.Level.ToString().ToLowerInvariant(), -7} {finding.Message}\n");
        }

        return text.ToString();
    }

    private static string Percent(decimal? share) => $"{share * 100:0} %";

    private static SystemBuilder Shop() =>
        new SystemBuilder()
            .Loaded("shop", 3, 210, 100, In(DomainKind.Zone, ("a", 1), ("b", 1), ("c", 1)))
            .Loaded("orders", 2, 120, 100)
            .Component(SurvivorTests.Autoscaled("search", 3, 0.6m, 1, null))
            .Loaded("pay-a", 1, 40, 100)
            .Loaded("pay-b", 1, 90, 100)
            .Loaded("pay-c", 1, 90, 200)
            .Needs("shop", "orders")
            .Needs("shop", "search")
            .NeedsOf(1, "orders", "pay-a", "pay-b", "pay-c")
            .Entry("shop", 0);
}
