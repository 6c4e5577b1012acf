using System.Numerics;
using Spof.Analysis.FaultTrees.Solving;

namespace Spof.Analysis.FaultTrees;

/// <summary>The minimal cut sets of a top event. They are counted on the decision diagram and enumerated lazily.</summary>
public sealed class MinimalCutSets
{
    private readonly CutSetEnumerator _enumerator;

    internal MinimalCutSets(ImmutableArray<BigInteger> countByOrder, CutSetEnumerator enumerator)
    {
        _enumerator = enumerator;
        CountByOrder = countByOrder;
    }

    /// <summary>
    /// The number of sets of each order. Index 0 counts the empty set, which exists only if the top event is certain.
    /// </summary>
    public ImmutableArray<BigInteger> CountByOrder { get; }

    public BigInteger TotalCount => CountByOrder.Aggregate(BigInteger.Zero, (sum, count) => sum + count);

    /// <summary>
    /// Enumerates the sets in a deterministic order, smallest first. Each set lists event indexes in ascending order.
    /// </summary>
    public IEnumerable<ImmutableArray<int>> EnumerateAll() =>
        Enumerable.Range(0, CountByOrder.Length).SelectMany(EnumerateByOrder);

    public IEnumerable<ImmutableArray<int>> EnumerateByOrder(int order)
    {
        var hasCutSets = order >= 0 && order < CountByOrder.Length && !CountByOrder[order].IsZero;
        return hasCutSets ? _enumerator.EnumerateByOrder(order) : [];
    }
}
