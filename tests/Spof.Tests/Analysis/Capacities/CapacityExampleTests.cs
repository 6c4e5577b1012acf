using System.Text;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Recomputes the worked example about capacity in <c>docs/analysis.md</c>.</summary>
public sealed class CapacityExampleTests
{
    [Fact]
    public void The_documented_example_matches_the_analysis()
    {
        var page = File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n");
        var block = "```text\n" + FormatResults() + "```\n";
        Assert.True(page.Contains(block, StringComparison.Ordinal), "The page must contain:\n" + block);
    }

    private static string FormatResults()
    {
        var assessment = CreateShop().Analyze();
        var capacity = assessment.Targets[0].Capacity!;
        var text = new StringBuilder();
        foreach (var group in capacity.Groups.Where(g => g.Instances > 1))
        {
            var losses = string.Join(
                ", ",
                group.Losses.Select(l => $"{FormatPercent(l.Utilisation)} without one {l.Class.ToString().ToLowerInvariant()}")
            );
            text.Append(
                $"{group.ComponentId, -7} {FormatPercent(group.Utilisation)}, {losses}: {group.Verdict!.ToString()!.ToLowerInvariant()}, margin {FormatPercent(group.Margin)}\n"
            );
        }

        foreach (var cascade in capacity.Cascades.Where(c => c.Loss.NodeId == "pay-a"))
        {
            text.Append(
                $"losing {cascade.Loss.NodeId} overloads {string.Join(", then ", cascade.Steps.Select(s => $"{s.ComponentId} ({FormatPercent(s.Utilisation)})"))}\n"
            );
        }

        foreach (var finding in assessment.Findings)
        {
            text.Append($"{finding.RuleId} {finding.Level.ToString().ToLowerInvariant(), -7} {finding.Message}\n");
        }

        return text.ToString();
    }

    private static string FormatPercent(decimal? share) => $"{share * 100:0} %";

    private static SystemBuilder CreateShop() =>
        new SystemBuilder()
            .AddComponentWithLoad("shop", 3, 210, 100, CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1), ("c", 1)))
            .AddComponentWithLoad("orders", 2, 120, 100)
            .AddComponent(RemainingCapacityTests.CreateAutoscaledComponent("search", 3, 0.6m, 1, null))
            .AddComponentWithLoad("pay-a", 1, 40, 100)
            .AddComponentWithLoad("pay-b", 1, 90, 100)
            .AddComponentWithLoad("pay-c", 1, 90, 200)
            .AddDependency("shop", "orders")
            .AddDependency("shop", "search")
            .AddAlternatives(1, "orders", "pay-a", "pay-b", "pay-c")
            .AddEntryPoint("shop", 0);
}
