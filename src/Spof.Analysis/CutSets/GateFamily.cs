using System.Runtime.InteropServices;

namespace Spof.Analysis.CutSets;

/// <summary>
/// The family of a gate: it is down when at least <c>threshold</c> of its children are. A set of order k of the gate only ever needs
/// child sets of order k, so keeping two orders per child loses nothing. Events that bring down the same children form one class, and
/// classes are compared instead of events.
/// </summary>
/// <typeparam name="TSet">Holds as many children as the gates have.</typeparam>
/// <param name="eventCount">Number of events.</param>
/// <param name="pairedEvents">Events below this number take part in sets of two.</param>
internal sealed class GateFamily<TSet>(int eventCount, int pairedEvents)
    where TSet : struct, IChildSet<TSet>
{
    // Children that each event brings down.
    private readonly TSet[] _hits = new TSet[eventCount];
    private readonly List<int> _touched = [];
    private readonly List<EventClass> _classes = [];
    private readonly List<int> _next = [];
    private long[] _childPairs = new long[16];
    private int[] _childOfPair = new int[16];

    /// <param name="families">Holds the families of the children.</param>
    /// <param name="children">Row of each child.</param>
    /// <param name="threshold">Number of children that must be down.</param>
    /// <param name="maxOrder">1 or 2.</param>
    /// <param name="singles">Is given the sets of order 1, in no order.</param>
    /// <param name="pairs">Is given the sets of order 2, in no order, each once.</param>
    /// <param name="cancellation">Ends the work early.</param>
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

    /// <returns>The most children that an event which is no result by itself brings down.</returns>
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

    /// <summary>Pairs of events that each bring some children down.</summary>
    private void PairSingles(int threshold, List<long> pairs, CancellationToken cancellation)
    {
        // The members of a class are chained by their positions among the touched events.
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

    /// <summary>Pairs that some child has, and that are no result yet.</summary>
    private void PairsOfChildren(FamilyTable families, ReadOnlySpan<int> children, int threshold, int withPairs, List<long> pairs)
    {
        var count = 0;
        for (var i = 0; i < children.Length; i++)
        {
            foreach (var pair in families.Pairs(children[i]))
            {
                // Where the two do it one by one, the pair is found already, or one of them alone is enough.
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
