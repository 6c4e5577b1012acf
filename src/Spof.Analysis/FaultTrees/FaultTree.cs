namespace Spof.Analysis.FaultTrees;

/// <summary>
/// A compiled coherent fault tree without constants, negations or duplicate gates. Node <c>i</c> is event <c>i</c> if
/// <c>i &lt; Events.Length</c>; otherwise it is gate <c>i - Events.Length</c>. Children have lower numbers than their gate.
/// </summary>
public sealed class FaultTree
{
    internal FaultTree(
        string name,
        string topName,
        ImmutableArray<BasicEvent> events,
        ImmutableArray<FaultTreeGate> gates,
        int top
    )
    {
        Name = name;
        TopName = topName;
        Events = events;
        Gates = gates;
        TopNode = top;
    }

    public string Name { get; }

    public string TopName { get; }

    /// <summary>The basic events that the top event depends on, in the order of their definition.</summary>
    public ImmutableArray<BasicEvent> Events { get; }

    public ImmutableArray<FaultTreeGate> Gates { get; }

    /// <summary>The node of the top event. A top event that always or never occurs is a gate without children.</summary>
    public int TopNode { get; }

    internal bool IsEvent(int node) => node < Events.Length;

    internal FaultTreeGate GetGate(int node) => Gates[node - Events.Length];
}

public sealed record BasicEvent(string Name, double? Probability);

/// <summary>A gate that fails when at least <see cref="Threshold"/> of its children fail. It generalizes OR and AND.</summary>
/// <param name="Name">The name of the gate definition. Several compiled gates may share a name.</param>
/// <param name="Threshold">
/// A value from 1 to the number of children. Without children, 0 is always true and 1 is always false.
/// </param>
/// <param name="Children">The child nodes, all with lower numbers than this gate.</param>
public sealed record FaultTreeGate(string Name, int Threshold, ImmutableArray<int> Children)
{
    public bool IsOr => Threshold == 1;

    public bool IsAnd => Threshold == Children.Length && Threshold > 1;

    /// <summary>True for the gate without children that always fails.</summary>
    internal bool IsAlwaysFailed => Threshold == 0;
}
