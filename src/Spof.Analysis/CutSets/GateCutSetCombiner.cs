using System.Runtime.InteropServices;

namespace Spof.Analysis.CutSets;

/// <summary>Computes the cut sets of a gate that fails when at least a threshold number of its children fail.</summary>
/// <remarks>
/// A cut set of order k of the gate uses only child cut sets up to order k, so limiting children to order 2 is exact. Events that
/// fail the same children form an equivalence class, and classes are compared instead of individual events.
/// </remarks>
/// <typeparam name="TSet">A set type that is large enough for the children of the gates.</typeparam>
/// <param name="eventCount">The number of events.</param>
/// <param name="pairableEventCount">The number of leading events that can be part of a double failure.</param>
internal sealed class GateCutSetCombiner<TSet>(int eventCount, int pairableEventCount)
    where TSet : struct, IChildSet<TSet>
{
    // For each event, the children that it fails.
    private readonly TSet[] _failedChildrenByEvent = new TSet[eventCount];
    private readonly List<int> _relevantEvents = [];
    private readonly List<EventEquivalenceClass> _eventClasses = [];
    private readonly List<int> _nextInClass = [];
    private long[] _childPairs = new long[16];
    private int[] _childIndexByPair = new int[16];

    /// <summary>Combines the cut sets of the children into the cut sets of the gate.</summary>
    /// <param name="families">The table that contains the cut sets of the children.</param>
    /// <param name="children">The table row of each child.</param>
    /// <param name="threshold">The number of children that must fail.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="singles">Receives the cut sets of order 1, unsorted.</param>
    /// <param name="pairs">Receives the distinct cut sets of order 2, unsorted.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public void Combine(
        CutSetFamilyTable families,
        ReadOnlySpan<int> children,
        int threshold,
        int maxOrder,
        List<int> singles,
        List<long> pairs,
        CancellationToken cancellation
    )
    {
        var (childrenWithSingles, childrenWithPairs) = (0, 0);
        foreach (var child in children)
        {
            childrenWithSingles += families.GetSingles(child).IsEmpty ? 0 : 1;
            childrenWithPairs += families.GetPairs(child).IsEmpty ? 0 : 1;
        }

        if (childrenWithSingles + childrenWithPairs < threshold)
        {
            return;
        }

        var maxFailedChildren = CollectSingleEventCutSets(families, children, threshold, singles);
        if (maxOrder > 1)
        {
            if (2 * maxFailedChildren >= threshold)
            {
                AddPairsOfSingleEvents(threshold, pairs, cancellation);
            }

            if (childrenWithPairs > 0)
            {
                AddPairsFromChildren(families, children, threshold, childrenWithPairs, pairs);
            }
        }

        foreach (var e in _relevantEvents)
        {
            _failedChildrenByEvent[e] = default;
        }

        _relevantEvents.Clear();
    }

    /// <summary>Records which children each event fails, and collects the events that fail the gate on their own.</summary>
    /// <returns>The largest number of children that fail from one event that is not itself a cut set of the gate.</returns>
    private int CollectSingleEventCutSets(
        CutSetFamilyTable families,
        ReadOnlySpan<int> children,
        int threshold,
        List<int> singles
    )
    {
        for (var i = 0; i < children.Length; i++)
        {
            foreach (var e in families.GetSingles(children[i]))
            {
                if (_failedChildrenByEvent[e].IsSameAs(default))
                {
                    _relevantEvents.Add(e);
                }

                _failedChildrenByEvent[e].Add(i);
            }
        }

        var maxFailedChildren = 0;
        foreach (var e in _relevantEvents)
        {
            var count = _failedChildrenByEvent[e].Count;
            if (count >= threshold)
            {
                singles.Add(e);
            }
            else
            {
                maxFailedChildren = Math.Max(maxFailedChildren, count);
            }
        }

        return maxFailedChildren;
    }

    /// <summary>Adds the pairs of events that each fail some children and together reach the threshold.</summary>
    private void AddPairsOfSingleEvents(int threshold, List<long> pairs, CancellationToken cancellation)
    {
        // The members of a class form a linked list of indexes into the relevant events.
        _eventClasses.Clear();
        CollectionsMarshal.SetCount(_nextInClass, _relevantEvents.Count);
        for (var i = 0; i < _relevantEvents.Count; i++)
        {
            if (_relevantEvents[i] < pairableEventCount && _failedChildrenByEvent[_relevantEvents[i]].Count < threshold)
            {
                AddToClass(i);
            }
        }

        var classes = CollectionsMarshal.AsSpan(_eventClasses);
        for (var i = 0; i < classes.Length; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            for (var j = i + 1; j < classes.Length; j++)
            {
                if (classes[i].FailedChildren.Union(classes[j].FailedChildren).Count >= threshold)
                {
                    AddPairsBetweenClasses(classes[i].FirstMemberIndex, classes[j].FirstMemberIndex, pairs);
                }
            }
        }
    }

    private void AddToClass(int position)
    {
        var failedChildren = _failedChildrenByEvent[_relevantEvents[position]];
        foreach (ref var eventClass in CollectionsMarshal.AsSpan(_eventClasses))
        {
            if (eventClass.FailedChildren.IsSameAs(failedChildren))
            {
                (_nextInClass[position], eventClass.FirstMemberIndex) = (eventClass.FirstMemberIndex, position);
                return;
            }
        }

        _nextInClass[position] = -1;
        _eventClasses.Add(new EventEquivalenceClass { FailedChildren = failedChildren, FirstMemberIndex = position });
    }

    private void AddPairsBetweenClasses(int first, int otherFirst, List<long> pairs)
    {
        for (var a = first; a >= 0; a = _nextInClass[a])
        {
            for (var b = otherFirst; b >= 0; b = _nextInClass[b])
            {
                pairs.Add(CutSetFamily.PackPair(_relevantEvents[a], _relevantEvents[b]));
            }
        }
    }

    /// <summary>Adds the order-2 cut sets of children that also fail the gate and have not been found yet.</summary>
    private void AddPairsFromChildren(
        CutSetFamilyTable families,
        ReadOnlySpan<int> children,
        int threshold,
        int childrenWithPairs,
        List<long> pairs
    )
    {
        var count = 0;
        for (var i = 0; i < children.Length; i++)
        {
            foreach (var pair in families.GetPairs(children[i]))
            {
                // If the two events reach the threshold through single-event cut sets, the pair is already found or not minimal.
                var failedBySingleEvents = _failedChildrenByEvent[CutSetFamily.GetFirstEvent(pair)]
                    .Union(_failedChildrenByEvent[CutSetFamily.GetSecondEvent(pair)])
                    .Count;
                if (failedBySingleEvents >= threshold || failedBySingleEvents + childrenWithPairs < threshold)
                {
                    continue;
                }

                if (count == _childPairs.Length)
                {
                    Array.Resize(ref _childPairs, 2 * count);
                    Array.Resize(ref _childIndexByPair, 2 * count);
                }

                _childPairs[count] = pair;
                _childIndexByPair[count] = i;
                count++;
            }
        }

        Array.Sort(_childPairs, _childIndexByPair, 0, count);
        for (var position = 0; position < count; )
        {
            var pair = _childPairs[position];
            var hits = _failedChildrenByEvent[CutSetFamily.GetFirstEvent(pair)]
                .Union(_failedChildrenByEvent[CutSetFamily.GetSecondEvent(pair)]);
            for (; position < count && _childPairs[position] == pair; position++)
            {
                hits.Add(_childIndexByPair[position]);
            }

            if (hits.Count >= threshold)
            {
                pairs.Add(pair);
            }
        }
    }

    private struct EventEquivalenceClass
    {
        public TSet FailedChildren;
        public int FirstMemberIndex;
    }
}
