using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>Compares the searches that many failures share with a separate propagation of each failure.</summary>
public sealed class SharedSearchTests
{
    private static IEnumerable<TargetIndex> CreateSystems() =>
        Enumerable.Range(0, RandomCases.GetCount(400)).Select(seed => new TargetIndex(RandomCallGraphs.Create(seed)));

    private static IEnumerable<(FunctionGraph Graph, int[] Failed, FailurePropagation Propagation)> PropagateFailures()
    {
        var random = new Random(1);
        foreach (var index in CreateSystems())
        {
            var graph = FunctionGraphBuilder.Build(index, OperationMode.Write, AnalysisCase.WorstCase);
            var propagation = new FailurePropagation(graph);
            for (var function = 0; function < graph.FunctionCount; function++)
            {
                int[] failed = random.Next(2) == 0 ? [function] : [function, random.Next(graph.FunctionCount)];
                propagation.Run(failed);
                yield return (graph, failed, propagation);
            }
        }
    }

    [Fact]
    public void A_hard_path_is_the_path_of_the_propagation()
    {
        foreach (var (graph, failed, propagation) in PropagateFailures().Where(f => !f.Failed.Any(f.Graph.CanReachGate)))
        {
            var paths = new HardPathIndex(graph);
            foreach (var entryFunction in graph.Index.Target.EntryPoints.Select(graph.GetEntryPointFunction))
            {
                var expected = propagation.IsDown(entryFunction) ? propagation.GetPathTo(entryFunction) : [];
                var actual = paths.FindPath(failed, entryFunction)?.Components ?? FailurePath.Empty;
                Assert.Equal(expected.Select(graph.GetComponentId), actual.ToIds());
            }
        }
    }

    [Fact]
    public void The_down_entry_points_are_those_of_the_propagation()
    {
        foreach (var (graph, failed, propagation) in PropagateFailures())
        {
            var entryPoints = graph.Index.Target.EntryPoints.Index();
            var expected = entryPoints.Where(e => propagation.IsDown(graph.GetEntryPointFunction(e.Item))).Select(e => e.Index);
            Assert.Equal(expected, new DownEntryPointFinder(graph).FindDownEntryPoints(failed).Order());
        }
    }

    [Fact]
    public void The_entry_points_of_unknown_state_are_those_of_the_simulation()
    {
        const int MaxListed = 3;
        int[] possiblyDown = [1];
        foreach (var index in CreateSystems())
        {
            var simulator = new UnresolvedCallSimulator(index);
            var exposure = new UnresolvedCallExposure(index, simulator);
            foreach (var (position, component) in index.Components.Index())
            {
                var simulated = simulator.Simulate(graph => graph.GetComponentFunctions(position));
                int[] unknown = [.. simulated.EntryPoints.Except(possiblyDown)];
                var survivors = Enumerable.Range(0, index.Target.EntryPoints.Length).Except(possiblyDown).Except(unknown);

                var actual = exposure.ClassifyEntryPoints([component.Id], possiblyDown, MaxListed);

                Assert.Equal(unknown.Length, actual.UnknownCount);
                Assert.Equal(unknown.Take(MaxListed), actual.FirstUnknown);
                Assert.Equal(survivors.Take(MaxListed), actual.FirstSurvivors);
            }
        }
    }
}
