using System.Numerics;

namespace Spof.Analysis.CutSets;

/// <summary>A set of children of one gate; the default value is the empty set.</summary>
internal interface IChildSet<TSelf>
    where TSelf : struct, IChildSet<TSelf>
{
    int Count { get; }

    /// <summary>Adds a child to this set. Do not modify a set after it has been copied.</summary>
    void Add(int child);

    TSelf Union(TSelf other);

    bool IsSameAs(TSelf other);
}

/// <summary>A child set for gates with up to 64 children.</summary>
internal struct SmallChildSet : IChildSet<SmallChildSet>
{
    public const int Capacity = 64;
    private ulong _bits;

    public readonly int Count => BitOperations.PopCount(_bits);

    public void Add(int child) => _bits |= 1UL << child;

    public readonly SmallChildSet Union(SmallChildSet other) => new() { _bits = _bits | other._bits };

    public readonly bool IsSameAs(SmallChildSet other) => _bits == other._bits;
}

/// <summary>A child set for gates with any number of children.</summary>
internal struct LargeChildSet : IChildSet<LargeChildSet>
{
    private BigInteger _bits;

    public readonly int Count => (int)BigInteger.PopCount(_bits);

    public void Add(int child) => _bits |= BigInteger.One << child;

    public readonly LargeChildSet Union(LargeChildSet other) => new() { _bits = _bits | other._bits };

    public readonly bool IsSameAs(LargeChildSet other) => _bits == other._bits;
}
