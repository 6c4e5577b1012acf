using System.Text;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>Tests the capacity and the cascades of a whole system.</summary>
public sealed class CapacityExampleTests
{
    [Fact]
    public void The_example_has_the_expected_results()
    {
        const string Expected = """
            orders  60 %, 120 % without one instance: overloaded, margin -17 %
            search  60 %, 90 % without one instance: carried, margin 11 %
            shop    70 %, 105 % without one instance, 105 % without one zone: overloaded, margin -5 %
            losing pay-a overloads pay-b (110 %), then pay-c (110 %)
            SPOF7010 warning Losing one of 2 instances of 'orders' overloads the rest (120% load). As a result, shop is down. Run 3 instances instead of 2.
            SPOF7011 warning Losing 'pay-a' overloads 'pay-b' (110% load). As a result, shop, pay-b and pay-c are down. Size each alternative for the whole load, or shed load.
            SPOF7011 warning Losing 'pay-c' overloads 'pay-b' (135% load). As a result, shop, pay-a and pay-b are down. Size each alternative for the whole load, or shed load.
            SPOF7010 warning Losing one of 3 instances of 'shop' overloads the rest (105% load). As a result, the service is down. Run 4 instances instead of 3.

            """;
        Assert.Equal(Expected, FormatResults());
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
