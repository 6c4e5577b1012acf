namespace Spof.Analysis.Graphs;

/// <summary>
/// Represents the dependencies of a target in one mode, for the best or the worst case. A node is a <em>function</em> of a
/// component: the service that any instance provides or, if the component has a distinct primary, the service that only the
/// primary provides. A gate is a dependency with alternatives, which fails when too few of them are up.
/// </summary>
internal sealed class FunctionGraph : MonotoneGraph
{
    public required TargetIndex Index { get; init; }

    public required OperationMode Mode { get; init; }

    public required AnalysisCase Case { get; init; }

    /// <summary>The component index of each function.</summary>
    public required int[] ComponentByFunction { get; init; }

    /// <summary>The primary function of each component, or its general function if it has no distinct primary.</summary>
    public required int[] PrimaryFunctionByComponent { get; init; }

    public required Redundancy[] Redundancy { get; init; }

    /// <summary>The index of the dependency that each hard edge represents.</summary>
    public required int[] DependencyByHardEdge { get; init; }

    public required int[] DependencyByGate { get; init; }

    /// <summary>Returns true if the other graph has the same structure, redundancy and entry point functions.</summary>
    public bool IsEquivalentTo(FunctionGraph other) =>
        HasSameStructureAs(other)
        && Redundancy.AsSpan().SequenceEqual(other.Redundancy)
        && DependencyByHardEdge.AsSpan().SequenceEqual(other.DependencyByHardEdge)
        && DependencyByGate.AsSpan().SequenceEqual(other.DependencyByGate)
        && Index.Target.EntryPoints.All(e => GetEntryPointFunction(e) == other.GetEntryPointFunction(e));

    public bool IsPrimary(int function) => function >= Index.Components.Length;

    /// <summary>Returns the function that an entry point requires in this mode, or -1 if its component does not exist.</summary>
    public int GetEntryPointFunction(EntryPoint entryPoint)
    {
        var component = Index.IndexOf(entryPoint.ComponentId);
        return component < 0 || Mode == OperationMode.Read ? component : PrimaryFunctionByComponent[component];
    }
}
