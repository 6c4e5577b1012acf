using System.Text;
using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Recomputes the example about retries and timeouts of <c>docs/analysis.md</c>.</summary>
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
    public void The_documented_example_matches_the_analysis()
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

        Assert.Contains(
            "```text\n" + text + "```\n",
            File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n")
        );
    }
}
