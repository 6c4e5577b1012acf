using System.Runtime.InteropServices;

namespace Spof.Analysis.CutSets;

/// <summary>Computes the cut sets of a gate that fails when at least a threshold number of its children fail.</summary>
/// <remarks>
/// A cut set of order k of the gate uses only child cut sets up to order k, so limiting children to order 2 is exact. Events that
/// fail the same children form an equivalence class, and classes are compared instead of individual events.
/// </remarks>
/// <typeparam name="TSet">A set type that is large enough for the children of the gates.</typeparam>
/// <param name="eventCount">The number of events.</param>
/// <param name="pairedEvents">The number of leading events that can be part of a double failure.</param>
internal sealed class GateFamily<TSet>(int eventCount, int pairedEvents)
    where TSet : struct, IChildSet<TSet>
{
    // For each event, the children that it fails.
    private readonly TSet[] _hits = new TSet[eventCount];
    private readonly List<int> _touched = [];
    private readonly List<EventClass> _classes = [];
    private readonly List<int> _next = [];
    private long[] _childPairs = new long[16];
    private int[] _childOfPair = new int[16];

    /// <summary>Combines the cut sets of the children into the cut sets of the gate.</summary>
    /// <param name="families">The table that contains the cut sets of the children.</param>
    /// <param name="children">The table row of each child.</param>
    /// <param name="threshold">The number of children that must fail.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="singles">Receives the cut sets of order 1, unsorted.</param>
    /// <param name="pairs">Receives the distinct cut sets of order 2, unsorted.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public void Combine(
        FamilyTable families,
        ReadOnlySpan<int> children,
        int threshold,
        int maxOrder,
        List<int> singles,
        List<long> pairs,
        CancellationToken cancellation
    )
    {
        var (withSingles, withPairs) = (0, 0);
        foreach (var child in children)
        {
            withSingles += families.Singles(child).IsEmpty ? 0 : 1;
            withPairs += families.Pairs(child).IsEmpty ? 0 : 1;
        }

        if (withSingles + withPairs < threshold)
        {
            return;
        }

        var most = Collect(families, children, threshold, singles);
        if (maxOrder > 1)
        {
            if (2 * most >= threshold)
            {
                PairSingles(threshold, pairs, cancellation);
            }

            if (withPairs > 0)
            {
                PairsOfChildren(families, children, threshold, withPairs, pairs);
            }
        }

        foreach (var e in _touched)
        {
            _hits[e] = default;
        }

        _touched.Clear();
    }

    /// <returns>The largest number of children that fail from one event that is not itself a cut set of the gate.</returns>
    private int Collect(FamilyTable families, ReadOnlySpan<int> children, int threshold, List<int> singles)
    {
        for (var i = 0; i < children.Length; i++)
        {
            foreach (var e in families.Singles(children[i]))
            {
                if (_hits[e].IsSameAs(default))
                {
                    _touched.Add(e);
                }

                _hits[e].Add(i);
            }
        }

        var most = 0;
        foreach (var e in _touched)
        {
            var count = _hits[e].Count;
            if (count >= threshold)
            {
                singles.Add(e);
            }
            else
            {
                most = Math.Max(most, count);
            }
        }

        return most;
    }

    /// <summary>Adds the pairs of events that each fail some children and together reach the threshold.</summary>
    private void PairSingles(int threshold, List<long> pairs, CancellationToken cancellation)
    {
        // The members of a class form a linked list of indexes into the relevant events.
        _classes.Clear();
        CollectionsMarshal.SetCount(_next, _touched.Count);
        for (var i = 0; i < _touched.Count; i++)
        {
            if (_touched[i] < pairedEvents && _hits[_touched[i]].Count < threshold)
            {
                AddToClass(i);
            }
        }

        var classes = CollectionsMarshal.AsSpan(_classes);
        for (var i = 0; i < classes.Length; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            for (var j = i + 1; j < classes.Length; j++)
            {
                if (classes[i].Hits.Union(classes[j].Hits).Count >= threshold)
                {
                    PairAll(classes[i].First, classes[j].First, pairs);
                }
            }
        }
    }

    private void AddToClass(int position)
    {
        var hits = _hits[_touched[position]];
        foreach (ref var known in CollectionsMarshal.AsSpan(_classes))
        {
            if (known.Hits.IsSameAs(hits))
            {
                (_next[position], known.First) = (known.First, position);
                return;
            }
        }

        _next[position] = -1;
        _classes.Add(new EventClass { Hits = hits, First = position });
    }

    private void PairAll(int first, int otherFirst, List<long> pairs)
    {
        for (var a = first; a >= 0; a = _next[a])
        {
            for (var b = otherFirst; b >= 0; b = _next[b])
            {
                pairs.Add(CutFamily.Pair(_touched[a], _touched[b]));
            }
        }
    }

    /// <summary>Adds the order-2 cut sets of children that also fail the gate and have not been found yet.</summary>
    private void PairsOfChildren(FamilyTable families, ReadOnlySpan<int> children, int threshold, int withPairs, List<long> pairs)
    {
        var count = 0;
        for (var i = 0; i < children.Length; i++)
        {
            foreach (var pair in families.Pairs(children[i]))
            {
                // If the two events reach the threshold through single-event cut sets, the pair is already found or not minimal.
                var single = _hits[CutFamily.First(pair)].Union(_hits[CutFamily.Second(pair)]).Count;
                if (single >= threshold || single + withPairs < threshold)
                {
                    continue;
                }

                if (count == _childPairs.Length)
                {
                    Array.Resize(ref _childPairs, 2 * count);
                    Array.Resize(ref _childOfPair, 2 * count);
                }

                (_childPairs[count], _childOfPair[count++]) = (pair, i);
            }
        }

        Array.Sort(_childPairs, _childOfPair, 0, count);
        for (var at = 0; at < count; )
        {
            var pair = _childPairs[at];
            var hits = _hits[CutFamily.First(pair)].Union(_hits[CutFamily.Second(pair)]);
            for (; at < count && _childPairs[at] == pair; at++)
            {
                hits.Add(_childOfPair[at]);
            }

            if (hits.Count >= threshold)
            {
                pairs.Add(pair);
            }
        }
    }

    private struct EventClass
    {
        public TSet Hits;
        public int First;
    }
}
