namespace Spof.Analysis.FaultTrees;

/// <summary>Identifies equivalent gates by their threshold and sorted children.</summary>
internal readonly struct GateKey(int threshold, ImmutableArray<int> children) : IEquatable<GateKey>
{
    private readonly int _threshold = threshold;
    private readonly ImmutableArray<int> _children = children;

    public bool Equals(GateKey other) =>
        _threshold == other._threshold && _children.AsSpan().SequenceEqual(other._children.AsSpan());

    public override bool Equals(object? obj) => obj is GateKey other && Equals(other);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.Add(_threshold);
        foreach (var child in _children)
        {
            hash.Add(child);
        }

        return hash.ToHashCode();
    }
}
