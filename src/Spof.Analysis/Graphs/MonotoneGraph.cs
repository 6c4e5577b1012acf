namespace Spof.Analysis.Graphs;

/// <summary>
/// Represents how failures propagate, as flat arrays of indexes. A function is down if it fails itself, if the target of one of
/// its hard edges is down, or if enough children of one of its gates are down. The graph can contain cycles.
/// </summary>
internal class MonotoneGraph
{
    public required int FunctionCount { get; init; }

    /// <summary>The offsets into <see cref="NeedChild"/>. The edges of function f range from entry f to entry f + 1.</summary>
    public required int[] NeedStart { get; init; }

    public required int[] NeedChild { get; init; }

    /// <summary>The index of each function's first gate. The gates of function f range from entry f to entry f + 1.</summary>
    public required int[] GateStart { get; init; }

    /// <summary>The number of children that must be down for each gate to fail.</summary>
    public required int[] GateThreshold { get; init; }

    public required int[] GateChildStart { get; init; }

    public required int[] GateChild { get; init; }

    public int GateCount => GateThreshold.Length;

    public ReadOnlySpan<int> Needs(int function) => NeedChild.AsSpan(NeedStart[function]..NeedStart[function + 1]);

    public ReadOnlySpan<int> GateChildren(int gate) => GateChild.AsSpan(GateChildStart[gate]..GateChildStart[gate + 1]);

    /// <summary>Returns true if the other graph has the same edges and gates, so that both can share one result.</summary>
    public bool HasSameStructureAs(MonotoneGraph other) =>
        NeedChild.AsSpan().SequenceEqual(other.NeedChild)
        && NeedStart.AsSpan().SequenceEqual(other.NeedStart)
        && GateStart.AsSpan().SequenceEqual(other.GateStart)
        && GateThreshold.AsSpan().SequenceEqual(other.GateThreshold)
        && GateChildStart.AsSpan().SequenceEqual(other.GateChildStart)
        && GateChild.AsSpan().SequenceEqual(other.GateChild);
}
