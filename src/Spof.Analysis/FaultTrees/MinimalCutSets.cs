using System.Numerics;
using Spof.Analysis.FaultTrees.Solving;

namespace Spof.Analysis.FaultTrees;

/// <summary>The minimal cut sets of a top event. They are counted on the decision diagram and enumerated lazily.</summary>
public sealed class MinimalCutSets
{
    private readonly CutSetWalk _walk;

    internal MinimalCutSets(ImmutableArray<BigInteger> countByOrder, CutSetWalk walk)
    {
        _walk = walk;
        CountByOrder = countByOrder;
    }

    /// <summary>
    /// The number of sets of each order. Index 0 counts the empty set, which exists only if the top event is certain.
    /// </summary>
    public ImmutableArray<BigInteger> CountByOrder { get; }

    public BigInteger Total => CountByOrder.Aggregate(BigInteger.Zero, (sum, count) => sum + count);

    /// <summary>
    /// Enumerates the sets in a deterministic order, smallest first. Each set lists event indexes in ascending order.
    /// </summary>
    public IEnumerable<ImmutableArray<int>> List() => Enumerable.Range(0, CountByOrder.Length).SelectMany(OfOrder);

    public IEnumerable<ImmutableArray<int>> OfOrder(int order) =>
        order < 0 || order >= CountByOrder.Length || CountByOrder[order].IsZero ? [] : _walk.OfOrder(order);
}
