namespace Spof.Analysis.Graphs;

/// <summary>Indexes the dependencies of a target in both directions, to find everything that a failure can affect.</summary>
internal sealed class DependencyAdjacency
{
    private readonly int[] _dependencyOffsets;
    private readonly int[] _dependencies;
    private readonly int[] _dependentOffsets;
    private readonly int[] _dependents;

    public DependencyAdjacency(TargetIndex index)
    {
        Index = index;
        var dependencyTable = index.Dependencies;
        var dependencyPairs = new List<(int Component, int Dependency)>();
        var dependentPairs = new List<(int Component, int User)>();
        for (var d = 0; d < index.Target.Dependencies.Length; d++)
        {
            if (dependencyTable.GetSource(d) is >= 0 and var from)
            {
                dependencyPairs.Add((from, d));
                foreach (var target in dependencyTable.GetTargets(d))
                {
                    dependentPairs.Add((target, from));
                }
            }
        }

        (_dependencyOffsets, _dependencies) = GroupByComponent(dependencyPairs, index.Components.Length);
        (_dependentOffsets, _dependents) = GroupByComponent(dependentPairs, index.Components.Length);
        EntryPointsByComponent = index
            .Target.EntryPoints.Select((e, i) => (Component: index.IndexOf(e.ComponentId), EntryPoint: i))
            .ToLookup(e => e.Component, e => e.EntryPoint);
    }

    public TargetIndex Index { get; }

    /// <summary>The indexes of the entry points of each component.</summary>
    public ILookup<int, int> EntryPointsByComponent { get; }

    /// <summary>Returns the indexes of a component's dependencies, in ascending order.</summary>
    public ReadOnlySpan<int> GetDependencies(int component) =>
        _dependencies.AsSpan(_dependencyOffsets[component].._dependencyOffsets[component + 1]);

    /// <summary>Returns the components that depend on this one with any strength. The result can contain duplicates.</summary>
    public ReadOnlySpan<int> GetDependents(int component) =>
        _dependents.AsSpan(_dependentOffsets[component].._dependentOffsets[component + 1]);

    private static (int[] Start, int[] Values) GroupByComponent(List<(int Component, int Value)> pairs, int componentCount)
    {
        var offsets = new int[componentCount + 1];
        foreach (var (component, _) in pairs)
        {
            offsets[component + 1]++;
        }

        for (var c = 0; c < componentCount; c++)
        {
            offsets[c + 1] += offsets[c];
        }

        var next = offsets.ToArray();
        var values = new int[pairs.Count];
        foreach (var (component, value) in pairs)
        {
            values[next[component]++] = value;
        }

        return (offsets, values);
    }
}
