namespace Spof.Analysis.Graphs;

/// <summary>
/// Represents the dependencies of a target in one mode, for the best or the worst case. A node is a <em>function</em> of a
/// component: the service that any instance provides or, if the component has a distinct primary, the service that only the
/// primary provides. A gate is a dependency with alternatives, which fails when too few of them are up.
/// </summary>
internal sealed class FunctionGraph : MonotoneGraph
{
    public required TargetIndex Index { get; init; }

    public required Mode Mode { get; init; }

    public required Reading Reading { get; init; }

    /// <summary>The component index of each function.</summary>
    public required int[] ComponentOf { get; init; }

    /// <summary>The primary function of each component, or its general function if it has no distinct primary.</summary>
    public required int[] PrimaryOf { get; init; }

    public required Redundancy[] Redundancy { get; init; }

    /// <summary>The index of the dependency that each hard edge represents.</summary>
    public required int[] NeedDependency { get; init; }

    public required int[] GateDependency { get; init; }

    /// <summary>Returns true if the other graph has the same structure, redundancy and entry point functions.</summary>
    public bool AsksTheSameAs(FunctionGraph other) =>
        HasSameStructureAs(other)
        && Redundancy.AsSpan().SequenceEqual(other.Redundancy)
        && NeedDependency.AsSpan().SequenceEqual(other.NeedDependency)
        && GateDependency.AsSpan().SequenceEqual(other.GateDependency)
        && Index.Target.EntryPoints.All(e => EntryFunction(e) == other.EntryFunction(e));

    public bool IsPrimary(int function) => function >= Index.Components.Length;

    /// <summary>Returns the function that an entry point requires in this mode, or -1 if its component does not exist.</summary>
    public int EntryFunction(EntryPoint entryPoint)
    {
        var component = Index.IndexOf(entryPoint.ComponentId);
        return component < 0 || Mode == Mode.Read ? component : PrimaryOf[component];
    }
}
