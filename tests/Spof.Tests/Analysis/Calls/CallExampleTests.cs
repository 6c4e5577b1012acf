using System.Text;
using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Tests the retries and timeouts of a whole system.</summary>
public sealed class CallExampleTests
{
    private static SystemBuilder CreateShop() =>
        CallSystems
            .CreateServices("shop", "orders", "catalogue", "database")
            .AddCall("shop", "orders", retries: 2, seconds: 5)
            .AddCall("shop", "catalogue", seconds: 5, strength: DependencyStrength.Soft)
            .AddCall("orders", "database", retries: 2, seconds: 4)
            .AddCall("catalogue", "database", retries: 1, seconds: 1)
            .AddEntryPoint("shop");

    [Fact]
    public void The_example_has_the_expected_results()
    {
        var index = new TargetIndex(CreateShop().Build().Targets[0]);
        var paths = new RequestPaths(new ComponentCallGraph(index), index.IndexOf("shop"));
        var (counts, worst) = (new RetryCallCounts(paths), new WorstRetryPaths(paths));
        var text = new StringBuilder();
        foreach (var name in new[] { "orders", "catalogue", "database" })
        {
            var component = index.IndexOf(name);
            var attempts = worst.GetMaxFactorPath(component).Select(h => h.Attempts).Where(a => a > 1).ToArray();
            var product = attempts.Length > 1 ? string.Join(" x ", attempts) + " = " : "";
            text.Append(
                $"{name, -9}  {counts[component]} {(counts[component] == 1 ? "call" : "calls")}, worst path {product}{worst.GetMaxFactor(component)}\n"
            );
        }

        foreach (
            var finding in CreateShop()
                .Analyze()
                .Findings.Where(f => f.RuleId.StartsWith("SPOF702", StringComparison.Ordinal))
                .OrderBy(f => f.RuleId, StringComparer.Ordinal)
        )
        {
            text.Append($"{finding.RuleId} {finding.Level.ToString().ToLowerInvariant()} {finding.Message}\n");
        }

        const string Expected = """
            orders     3 calls, worst path 3
            catalogue  1 call, worst path 1
            database   11 calls, worst path 3 x 3 = 9
            SPOF7020 warning Retries multiply (3 by 'shop' × 3 by 'orders'). If 'database' fails, one request to 'shop' can cause 9 calls to it. Retry in one layer only.
            SPOF7021 warning 'shop' times out on 'orders' after 5 s, but 'orders' can wait 12 s (3 attempts of 4 s) for 'database'. That work is wasted. Shorten the inner timeout.

            """;
        Assert.Equal(Expected, text.ToString());
    }
}
