using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Finds the entry points and components that are down, or may be down, after a failure.</summary>
internal sealed class OutageFinder(TargetAnalysis analysis)
{
    private readonly Dictionary<ModeSolution, FailurePropagation> _propagations = [];

    /// <summary>Finds the entry points that are down when all instances of the specified components fail.</summary>
    /// <param name="components">The indexes of the failed components.</param>
    /// <param name="certainty">Certain for the entry points that are down, possible for those that may be down.</param>
    /// <param name="modes">The modes to analyze.</param>
    /// <returns>The modes in which any entry point is down, and the indexes of those entry points in ascending order.</returns>
    public (ImmutableArray<OperationMode> Modes, ImmutableArray<int> EntryPoints) FindDownEntryPoints(
        IReadOnlyCollection<int> components,
        OutageCertainty certainty,
        params IEnumerable<OperationMode> modes
    )
    {
        var affectedModes = ImmutableArray.CreateBuilder<OperationMode>();
        var downEntryPoints = new SortedSet<int>();
        foreach (var mode in modes)
        {
            var solution = analysis.Solutions[mode].GetSolution(certainty);
            var downInMode = solution.EntryPointFinder.FindDownEntryPoints([
                .. components.SelectMany(solution.Graph.GetComponentFunctions),
            ]);
            if (downInMode.Length > 0)
            {
                affectedModes.Add(mode);
            }

            downEntryPoints.UnionWith(downInMode);
        }

        return (affectedModes.ToImmutable(), [.. downEntryPoints]);
    }

    /// <summary>
    /// Returns the indexes of all components that are down after a failure, whether or not they are entry points. An index may
    /// be returned twice.
    /// </summary>
    /// <param name="getFailedFunctions">Returns the nodes of a dependency graph that fail directly.</param>
    /// <param name="certainty">Certain for the components that are down, possible for those that may be down.</param>
    /// <param name="modes">The modes of the finding. Startup counts only when it is the only mode.</param>
    public List<int> FindDownComponents(
        Func<FunctionGraph, IEnumerable<int>> getFailedFunctions,
        OutageCertainty certainty,
        ImmutableArray<OperationMode> modes
    )
    {
        var down = new List<int>();
        IEnumerable<OperationMode> analyzedModes = modes is [OperationMode.Start] ? modes : Modes.Serving.AsEnumerable();

        // If writes share the solution of reads, they take down everything that reads do.
        foreach (var mode in analyzedModes.Reverse().DistinctBy(mode => analysis.Solutions[mode]))
        {
            var solution = analysis.Solutions[mode].GetSolution(certainty);
            var graph = solution.Graph;
            var propagation = _propagations.GetOrAdd(solution, _ => new FailurePropagation(graph));
            propagation.Run(getFailedFunctions(graph));
            down.EnsureCapacity(down.Count + propagation.DownFunctions.Count);
            foreach (var function in propagation.DownFunctionSpan)
            {
                if (mode != OperationMode.Read || !graph.IsPrimary(function))
                {
                    down.Add(graph.ComponentByFunction[function]);
                }
            }
        }

        return down;
    }
}
