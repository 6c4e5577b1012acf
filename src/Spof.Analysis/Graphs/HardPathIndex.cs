using Spof.Shared;

namespace Spof.Analysis.Graphs;

/// <summary>A path along hard edges from a function to an entry point.</summary>
/// <param name="Function">The first function, whose failure takes down the entry point.</param>
/// <param name="Components">The components on the path.</param>
/// <param name="UncertainDependencies">
/// The indexes of the dependencies on the path that may not be required, starting at the entry point.
/// </param>
internal sealed record HardPath(int Function, FailurePath Components, ImmutableList<int> UncertainDependencies);

/// <summary>
/// Finds how failures that cannot reach a gate take down an entry point. One search from the entry point serves all such
/// failures, and finds the same paths as a <see cref="FailurePropagation"/> from each of them.
/// </summary>
internal sealed class HardPathIndex(FunctionGraph graph)
{
    private readonly Dictionary<int, Dictionary<int, HardPath>> _pathsByEntryFunction = [];

    /// <summary>Returns the shortest path from a failed function to an entry point; null if there is none.</summary>
    /// <param name="failed">The functions that fail directly. None of them must be able to reach a gate.</param>
    /// <param name="entryFunction">The function that the entry point requires.</param>
    public HardPath? FindPath(int[] failed, int entryFunction)
    {
        var paths = _pathsByEntryFunction.GetOrAdd(entryFunction, FindAllPaths);
        HardPath? shortest = null;
        foreach (var function in failed)
        {
            if (
                paths.TryGetValue(function, out var path)
                && (shortest is null || path.Components.Length < shortest.Components.Length)
            )
            {
                shortest = path;
            }
        }

        return shortest;
    }

    private Dictionary<int, HardPath> FindAllPaths(int entryFunction)
    {
        var root = new HardPath(entryFunction, FailurePath.Empty.Prepend(graph.GetComponentId(entryFunction)), []);
        var paths = new Dictionary<int, HardPath> { [entryFunction] = root };
        List<int> level = [entryFunction];
        while (level.Count > 0)
        {
            // Among paths of equal length, a propagation takes the one whose next function has the lowest index.
            level.Sort();
            var nextLevel = new List<int>();
            foreach (var function in level)
            {
                for (var edge = graph.HardEdgeOffsets[function]; edge < graph.HardEdgeOffsets[function + 1]; edge++)
                {
                    var required = graph.HardEdgeTargets[edge];
                    if (!graph.CanReachGate(required) && !paths.ContainsKey(required))
                    {
                        paths[required] = Extend(paths[function], edge);
                        nextLevel.Add(required);
                    }
                }
            }

            level = nextLevel;
        }

        return paths;
    }

    private HardPath Extend(HardPath path, int edge)
    {
        var function = graph.HardEdgeTargets[edge];
        var dependency = graph.DependencyByHardEdge[edge];
        var isUncertain =
            graph.Index.Target.Dependencies[dependency].Strength == DependencyStrength.Unknown
            || graph.DependsOnBackgroundWork(dependency);
        var uncertain = isUncertain ? path.UncertainDependencies.Add(dependency) : path.UncertainDependencies;
        return new(function, path.Components.Prepend(graph.GetComponentId(function)), uncertain);
    }
}
