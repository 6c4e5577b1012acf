using System.Globalization;
using System.Text;
using Spof.Analysis.Recommendations;
using Spof.Model;
using static Spof.Analysis.Tests.Availability.PublishedAnswerTests;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

/// <summary>Tests the advice for a whole system.</summary>
public sealed class AdviceExampleTests
{
    private const double Budget = 4;

    [Fact]
    public void The_example_has_the_expected_results()
    {
        const string Expected = """
            replica:orders                   2612.2 min a year, worth 10449.0, costs 1, leaves orders + orders
            standby:orders-db                 522.4 min a year, worth  2089.8, costs 3, leaves orders-db + orders-db
            fallback:pay.example.com          261.2 min a year, worth  1044.9, costs 1
            second-provider:pay.example.com   261.1 min a year, worth  1044.4, costs 4, leaves pay.example.com + a second provider for pay.example.com
            for at most 4: replica:orders, standby:orders-db; worth 12549.2, costs 4

            """;
        Assert.Equal(Expected, FormatResults());
    }

    private static string FormatResults()
    {
        var (advice, plan) = SystemAnalyzer.RecommendFixes(
            CreateShop().Analyze(),
            "k8s",
            PriceList.Default,
            Budget,
            TestContext.Current.CancellationToken
        );
        var text = new StringBuilder();
        foreach (var one in advice)
        {
            var gain = one.Effect.Gains.MaxBy(g => g.MinutesPerYear)!;
            text.Append(
                    CultureInfo.InvariantCulture,
                    $"{one.Id, -32} {gain.MinutesPerYear, 6:0.0} min a year, worth {one.Effect.Worth, 7:0.0}, costs {one.Effect.Cost}"
                )
                .Append(
                    one.Effect.RemainingDoubleFailures.IsEmpty
                        ? "\n"
                        : $", leaves {string.Join(" + ", one.Effect.RemainingDoubleFailures[0])}\n"
                );
        }

        return text.Append(
                CultureInfo.InvariantCulture,
                $"for at most {Budget}: {string.Join(", ", plan!.Chosen)}; worth {plan.Effect.Worth:0.0}, costs {plan.Effect.Cost}\n"
            )
            .ToString();
    }

    private static SystemBuilder CreateShop() =>
        new SystemBuilder()
            .AddComponent(CreateRoute("shop"))
            .AddComponent(WithAvailability(CreateComponent("orders"), 99.5))
            .AddComponent(WithAvailability(CreateComponent("orders-db") with { Kind = ComponentKind.Database }, 99.9))
            .AddComponent(
                WithAvailability(
                    CreateComponent("host:pay.example.com") with
                    {
                        Name = "pay.example.com",
                        Kind = ComponentKind.ThirdParty,
                    },
                    99.95
                )
            )
            .AddDependency("shop", "orders")
            .AddDependency("orders", "orders-db")
            .AddDependency("orders", "host:pay.example.com", access: AccessModes.Write)
            .AddEntryPoint("shop", 0);
}
