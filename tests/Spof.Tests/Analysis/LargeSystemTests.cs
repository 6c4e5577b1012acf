using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Model;

namespace Spof.Analysis.Tests;

/// <summary>Counts the work for shapes of systems whose cost could grow faster than their size.</summary>
public sealed class LargeSystemTests
{
    private const int ChainLength = 100;
    private static readonly AnalysisOptions Options = new() { ShouldRecommendFixes = false, ShouldEstimateAvailability = false };

    private static Assessment AnalyzeChain()
    {
        var system = new SystemBuilder().AddComponent("s0").AddEntryPoint("s0");
        for (var i = 1; i < ChainLength; i++)
        {
            system.AddComponent($"s{i}").AddDependency($"s{i - 1}", $"s{i}");
        }

        return SystemAnalyzer.Analyze(system.Build(), Options, CancellationToken.None);
    }

    private static int CountSimulations(int serviceCount)
    {
        var system = new SystemBuilder();
        foreach (var id in Enumerable.Range(0, serviceCount).Select(i => $"s{i}"))
        {
            system.AddComponent(id).AddEntryPoint(id).AddUnresolvedCall(id, $"address of {id}");
        }

        var built = system.Build();
        var analysis = TargetAnalysis.AnalyzeTarget(built.Targets[0], Options, CancellationToken.None);
        var findings = new SystemFindings(built, [analysis], new([])).All;
        Assert.Equal(serviceCount, findings.Count(finding => finding.MayBeDown.Length > 0));
        return analysis.UnresolvedCallExposure.SimulationCount;
    }

    [Fact]
    public void The_witnesses_of_a_chain_store_each_component_once()
    {
        var cutSets = AnalyzeChain().Targets[0].EntryPoints.Single(e => e.Mode == OperationMode.Read).CutSets;
        var nodes = new HashSet<FailurePath>();
        foreach (var cutSet in cutSets)
        {
            for (var path = cutSet.Path; path.Length > 0; path = path.Rest)
            {
                nodes.Add(path);
            }
        }

        Assert.Equal(ChainLength, nodes.Count);
        Assert.Equal(["s2", "s1", "s0"], cutSets.Single(cutSet => cutSet.Events[0].NodeId == "s2").Witness);
    }

    [Fact]
    public void The_affected_services_are_listed_only_when_they_are_read()
    {
        var deepest = AnalyzeChain().Findings.Single(finding => finding.NodeId == $"s{ChainLength - 1}");

        Assert.Contains("and 96 more are down", deepest.Message, StringComparison.Ordinal);
        Assert.False(deepest.AffectedServices.IsListed);
        Assert.Equal(ChainLength, deepest.Services.Length);
    }

    [Fact]
    public void More_unresolved_calls_need_no_more_simulations() => Assert.Equal(CountSimulations(10), CountSimulations(40));
}
