using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The subgraph of a target that a change can affect: the changed components, those whose dependencies changed, and all their
/// dependents. Their other direct dependencies are included as boundary components, whose cut sets are already known.
/// </summary>
internal sealed class AffectedSubgraph
{
    private readonly Dictionary<OperationMode, FunctionGraph> _graphs = [];

    private AffectedSubgraph(TargetIndex index, int[] originalBoundaryIndexes, int[] entryPoints)
    {
        Index = index;
        OriginalBoundaryIndexes = originalBoundaryIndexes;
        OriginalEntryPointIndexes = entryPoints;
        EventTables = FailureEventTable.CreateAll(index);
    }

    /// <summary>The subgraph as a target of its own. Domains keep their original indexes.</summary>
    public TargetIndex Index { get; }

    /// <summary>For each component, its index in the original target if it is a boundary component; otherwise, -1.</summary>
    public int[] OriginalBoundaryIndexes { get; }

    /// <summary>For each entry point of the subgraph, its index in the original target.</summary>
    public int[] OriginalEntryPointIndexes { get; }

    /// <summary>The event table for each <see cref="FailureScope"/>.</summary>
    public FailureEventTable[] EventTables { get; }

    /// <summary>Returns the function graph of the subgraph for one mode, with optimistic assumptions about unknowns.</summary>
    public FunctionGraph GetGraph(OperationMode mode) =>
        _graphs.GetOrAdd(mode, _ => FunctionGraphBuilder.Build(Index, mode, AnalysisCase.BestCase));

    /// <summary>Determines the subgraph that a change affects.</summary>
    /// <param name="before">The original target.</param>
    /// <param name="changed">The changed target. Components and dependencies are compared by reference.</param>
    /// <returns>
    /// Null when the change may affect everything, because the components, IDs, domains or entry points differ.
    /// </returns>
    public static AffectedSubgraph? FromChange(DependencyAdjacency before, DeploymentTarget changed)
    {
        var index = before.Index;
        if (
            changed.Domains != index.Target.Domains
            || changed.EntryPoints != index.Target.EntryPoints
            || FindChangedComponents(index, changed) is not { } changedComponents
        )
        {
            return null;
        }

        var changedDependencyIndexes = FindDifferingIndexes(index.Target.Dependencies, changed.Dependencies);
        var oldCallers = changedDependencyIndexes
            .Where(d => d < index.Target.Dependencies.Length)
            .Select(index.Dependencies.GetSource);
        var newCallers = changedDependencyIndexes
            .Where(d => d < changed.Dependencies.Length)
            .Select(d => index.IndexOf(changed.Dependencies[d].From));
        var affected = FindAffectedComponents(before, changedComponents.Keys.Concat(oldCallers).Concat(newCallers));

        ImmutableArray<Dependency> affectedDependencies =
        [
            .. affected
                .SelectMany(c => before.GetDependencies(c).ToArray())
                .Union(changedDependencyIndexes)
                .Where(d => d < changed.Dependencies.Length)
                .Order()
                .Select(d => changed.Dependencies[d]),
        ];
        var boundary = affectedDependencies
            .SelectMany(d => d.Targets)
            .Select(index.IndexOf)
            .Where(c => c >= 0)
            .Except(affected)
            .ToHashSet();
        int[] entryPoints = [.. affected.SelectMany(c => before.EntryPointsByComponent[c]).Order()];
        var subgraph = new TargetIndex(
            changed with
            {
                Components =
                [
                    .. affected.Concat(boundary).Select(c => changedComponents.GetValueOrDefault(c) ?? index.Components[c]),
                ],
                Dependencies = affectedDependencies,
                EntryPoints = [.. entryPoints.Select(e => changed.EntryPoints[e])],
            },
            index.Domains
        );
        int[] boundaryIndexes =
        [
            .. subgraph.Components.Select(c => index.IndexOf(c.Id)).Select(c => boundary.Contains(c) ? c : -1),
        ];
        return new AffectedSubgraph(subgraph, boundaryIndexes, entryPoints);
    }

    /// <summary>
    /// Returns the changed components by index, or null if IDs changed or a component is placed in a new domain.
    /// </summary>
    private static Dictionary<int, Component>? FindChangedComponents(TargetIndex index, DeploymentTarget changed)
    {
        var before = index.Target.Components;
        if (changed.Components.Length != before.Length)
        {
            return null;
        }

        var components = new Dictionary<int, Component>();
        foreach (var c in FindDifferingIndexes(before, changed.Components))
        {
            var component = changed.Components[c];
            if (
                component.Id != before[c].Id
                || !component.Aliases.AsSpan().SequenceEqual(before[c].Aliases.AsSpan())
                || component.Placements.Any(p => p.Shares.Any(s => index.Domains.IndexOf(s.DomainId) < 0))
            )
            {
                return null;
            }

            components.Add(index.IndexOf(component.Id), component);
        }

        return components;
    }

    /// <summary>Returns the indexes at which the arrays do not contain the same object.</summary>
    private static List<int> FindDifferingIndexes<T>(ImmutableArray<T> before, ImmutableArray<T> after)
        where T : class
    {
        var differences = new List<int>();
        for (var i = 0; before != after && i < Math.Max(before.Length, after.Length); i++)
        {
            if (i >= before.Length || i >= after.Length || !ReferenceEquals(before[i], after[i]))
            {
                differences.Add(i);
            }
        }

        return differences;
    }

    /// <summary>
    /// Returns the changed components and all their transitive dependents. The original graph is sufficient, because a component
    /// with a new dependency is already among the changed ones.
    /// </summary>
    private static HashSet<int> FindAffectedComponents(DependencyAdjacency before, IEnumerable<int> changed)
    {
        var affected = changed.Where(c => c >= 0).ToHashSet();
        var pending = new Stack<int>(affected);
        while (pending.TryPop(out var component))
        {
            foreach (var dependent in before.GetDependents(component))
            {
                if (affected.Add(dependent))
                {
                    pending.Push(dependent);
                }
            }
        }

        return affected;
    }
}
