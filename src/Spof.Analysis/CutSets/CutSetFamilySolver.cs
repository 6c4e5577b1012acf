using System.Runtime.InteropServices;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Computes the exact minimal cut sets of order 1 and 2 for nodes of a dependency graph. Each node, called a function, is a
/// condition such as "the database accepts writes".
/// </summary>
/// <remarks>
/// The cut sets of a function are called its family. Families are computed bottom-up and stored for the requested functions and
/// the children of gates. Between those, hard dependencies are plain unions that one traversal collects, which also handles
/// cycles without gates. A cycle through a gate is iterated from empty families to the least fixpoint.
/// </remarks>
internal sealed class CutSetFamilySolver
{
    private const int NotStored = -1;
    private const int EmptyFamilyRow = 0;
    private const int MaxSmallFamilySize = 16;
    private readonly MonotoneGraph _graph;
    private readonly EvaluationOrder _order;
    private readonly CutSetFamilyTable _leafFamilies;
    private readonly int _maxOrder;
    private readonly CancellationToken _cancellation;
    private readonly GateCutSetCombiner<SmallChildSet> _smallGateCombiner;
    private readonly Lazy<GateCutSetCombiner<LargeChildSet>> _largeGateCombiner;

    // Each vertex (a function or a gate) refers to a row of this table. The cut sets of a function without a row are collected
    // from its dependencies whenever they are needed.
    private readonly CutSetFamilyTable _families = new();
    private readonly int[] _rowByVertex;
    private readonly int[] _functionVisitStamps;
    private readonly int[] _eventVisitStamps;
    private readonly List<int> _queue = [];
    private readonly List<int> _singles = [];
    private readonly List<long> _pairs = [];
    private int _currentVisitStamp;

    private enum CycleMembership
    {
        NotOnCycle,
        OnCycle,
        OnCycleWithGate,
    }

    private CutSetFamilySolver(
        MonotoneGraph graph,
        EvaluationOrder order,
        CutSetFamilyTable leaves,
        int eventCount,
        int pairableEventCount,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        _graph = graph;
        _order = order;
        _leafFamilies = leaves;
        _maxOrder = maxOrder;
        _cancellation = cancellation;
        _smallGateCombiner = new(eventCount, pairableEventCount);
        _largeGateCombiner = new(() => new(eventCount, pairableEventCount));
        _families.AddFamily([], []);
        _rowByVertex = new int[graph.FunctionCount + graph.GateCount];
        _rowByVertex.AsSpan(0, graph.FunctionCount).Fill(NotStored);
        _functionVisitStamps = new int[graph.FunctionCount];
        _eventVisitStamps = new int[eventCount];
    }

    /// <summary>Returns the minimal cut sets of the requested functions.</summary>
    /// <param name="graph">The dependency graph.</param>
    /// <param name="order">The evaluation order of the graph below the requested functions.</param>
    /// <param name="requestedFunctions">The requested functions. An element may be -1 for no function.</param>
    /// <param name="leaves">For each function, the cut sets that take it down regardless of its dependencies.</param>
    /// <param name="eventCount">The number of events.</param>
    /// <param name="pairableEventCount">The number of leading events that can be part of a double failure.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    /// <returns>One family for each element of <paramref name="requestedFunctions"/>, in the same order. The family for -1 is empty.</returns>
    public static CutSetFamily[] Solve(
        MonotoneGraph graph,
        EvaluationOrder order,
        int[] requestedFunctions,
        CutSetFamilyTable leaves,
        int eventCount,
        int pairableEventCount,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var solver = CreateSolved(
            graph,
            order,
            requestedFunctions,
            leaves,
            eventCount,
            pairableEventCount,
            maxOrder,
            cancellation
        );
        return Array.ConvertAll(requestedFunctions, solver.GetFamily);
    }

    /// <summary>
    /// Solves the graph and returns the solver, which can then be queried for any function in the evaluation order.
    /// </summary>
    public static CutSetFamilySolver CreateSolved(
        MonotoneGraph graph,
        EvaluationOrder order,
        int[] requestedFunctions,
        CutSetFamilyTable leaves,
        int eventCount,
        int pairableEventCount,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var solver = new CutSetFamilySolver(graph, order, leaves, eventCount, pairableEventCount, maxOrder, cancellation);
        if (eventCount > 0)
        {
            solver.SolveBottomUp(requestedFunctions);
        }

        return solver;
    }

    /// <summary>Returns the minimal cut sets of a function, or an empty family for -1.</summary>
    public CutSetFamily GetFamily(int function)
    {
        if (function < 0 || _rowByVertex[function] == EmptyFamilyRow)
        {
            return CutSetFamily.Empty;
        }

        int[] singles;
        long[] pairs;
        if (_rowByVertex[function] == NotStored)
        {
            _singles.Clear();
            _pairs.Clear();
            CollectCutSets(function, isOnCycle: false);
            (singles, pairs) = ([.. _singles], [.. _pairs]);
        }
        else
        {
            (singles, pairs) = (
                _families.GetSingles(_rowByVertex[function]).ToArray(),
                _families.GetPairs(_rowByVertex[function]).ToArray()
            );
        }

        Array.Sort(singles);
        return new CutSetFamily(singles, pairs);
    }

    private void SolveBottomUp(int[] requestedFunctions)
    {
        foreach (var function in requestedFunctions)
        {
            if (function >= 0)
            {
                _rowByVertex[function] = EmptyFamilyRow;
            }
        }

        for (var g = 0; g < _graph.GateCount; g++)
        {
            if (_order.GroupByVertex[_graph.FunctionCount + g] < 0)
            {
                continue;
            }

            foreach (var child in _graph.GetGateChildren(g))
            {
                _rowByVertex[child] = EmptyFamilyRow;
            }
        }

        for (var group = 0; group < _order.GroupCount; group++)
        {
            _cancellation.ThrowIfCancellationRequested();
            var members = _order.GetGroupMembers(group);
            if (members.Length == 1)
            {
                UpdateFamily(members[0], CycleMembership.NotOnCycle);
                continue;
            }

            // Without a gate, one traversal of the cycle finds all cut sets.
            var membership = members.ContainsAnyInRange(_graph.FunctionCount, int.MaxValue)
                ? CycleMembership.OnCycleWithGate
                : CycleMembership.OnCycle;
            while (UpdateFamilies(members, membership)) { }
        }
    }

    /// <summary>Recomputes the cut sets of every vertex on a cycle once.</summary>
    /// <returns>True when another round is needed.</returns>
    private bool UpdateFamilies(ReadOnlySpan<int> members, CycleMembership membership)
    {
        var changed = false;
        foreach (var vertex in members)
        {
            changed |= UpdateFamily(vertex, membership);
        }

        return changed;
    }

    /// <summary>Recomputes and stores the cut sets of one function or gate, unless they are not worth storing.</summary>
    /// <returns>True when the family has changed and others on the cycle may change with it.</returns>
    private bool UpdateFamily(int vertex, CycleMembership membership)
    {
        _singles.Clear();
        _pairs.Clear();
        if (vertex >= _graph.FunctionCount)
        {
            CombineGateChildren(vertex - _graph.FunctionCount);
        }
        else if (_rowByVertex[vertex] != NotStored || (membership == CycleMembership.NotOnCycle && HasSmallFamily(vertex)))
        {
            CollectCutSets(vertex, membership != CycleMembership.NotOnCycle);
        }
        else
        {
            return false;
        }

        var isIterated = membership == CycleMembership.OnCycleWithGate;
        if (isIterated)
        {
            _singles.Sort();
            _pairs.Sort();
        }

        var newSingles = CollectionsMarshal.AsSpan(_singles);
        var newPairs = CollectionsMarshal.AsSpan(_pairs);
        if (
            isIterated
            && _families.GetSingles(_rowByVertex[vertex]).SequenceEqual(newSingles)
            && _families.GetPairs(_rowByVertex[vertex]).SequenceEqual(newPairs)
        )
        {
            return false;
        }

        _rowByVertex[vertex] =
            newSingles.IsEmpty && newPairs.IsEmpty ? EmptyFamilyRow : _families.AddFamily(newSingles, newPairs);
        return isIterated;
    }

    /// <summary>
    /// Returns true when the family is small enough that storing it is cheaper than collecting it for each dependent.
    /// </summary>
    private bool HasSmallFamily(int function)
    {
        var size = 0;
        foreach (var child in _graph.GetRequiredFunctions(function))
        {
            if (_rowByVertex[child] == NotStored)
            {
                return false;
            }

            size += _families.CountCutSets(_rowByVertex[child]);
        }

        for (var g = _graph.GateOffsets[function]; g < _graph.GateOffsets[function + 1]; g++)
        {
            size += _families.CountCutSets(_rowByVertex[_graph.FunctionCount + g]);
        }

        return size <= MaxSmallFamilySize;
    }

    private void CombineGateChildren(int gate)
    {
        var children = _graph.GetGateChildren(gate);
        var isSmall = children.Length <= SmallChildSet.Capacity;
        Span<int> rows = isSmall ? stackalloc int[children.Length] : new int[children.Length];
        for (var i = 0; i < rows.Length; i++)
        {
            rows[i] = _rowByVertex[children[i]];
        }

        var threshold = _graph.GateThresholds[gate];
        if (isSmall)
        {
            _smallGateCombiner.Combine(_families, rows, threshold, _maxOrder, _singles, _pairs, _cancellation);
        }
        else
        {
            _largeGateCombiner.Value.Combine(_families, rows, threshold, _maxOrder, _singles, _pairs, _cancellation);
        }
    }

    /// <summary>Collects the cut sets of everything reachable through hard dependencies, stopping at solved functions.</summary>
    private void CollectCutSets(int start, bool isOnCycle)
    {
        _currentVisitStamp++;
        _queue.Clear();
        _queue.Add(start);
        _functionVisitStamps[start] = _currentVisitStamp;
        for (var next = 0; next < _queue.Count; next++)
        {
            var function = _queue[next];
            AddCutSetsFromRow(_leafFamilies, function);
            for (var g = _graph.GateOffsets[function]; g < _graph.GateOffsets[function + 1]; g++)
            {
                AddCutSetsFromRow(_families, _rowByVertex[_graph.FunctionCount + g]);
            }

            foreach (var child in _graph.GetRequiredFunctions(function))
            {
                // Functions on the same cycle are not solved yet.
                if (
                    _rowByVertex[child] != NotStored
                    && !(isOnCycle && _order.GroupByVertex[child] == _order.GroupByVertex[start])
                )
                {
                    AddCutSetsFromRow(_families, _rowByVertex[child]);
                }
                else if (_functionVisitStamps[child] != _currentVisitStamp)
                {
                    _functionVisitStamps[child] = _currentVisitStamp;
                    _queue.Add(child);
                }
            }
        }

        if (_pairs.Count > 0)
        {
            RemoveNonMinimalPairs();
        }
    }

    private void AddCutSetsFromRow(CutSetFamilyTable table, int row)
    {
        foreach (var e in table.GetSingles(row))
        {
            if (_eventVisitStamps[e] != _currentVisitStamp)
            {
                _eventVisitStamps[e] = _currentVisitStamp;
                _singles.Add(e);
            }
        }

        _pairs.AddRange(table.GetPairs(row));
    }

    /// <summary>Removes pairs that contain a single-event cut set, then sorts the rest and removes duplicates.</summary>
    private void RemoveNonMinimalPairs()
    {
        var kept = 0;
        foreach (var pair in CollectionsMarshal.AsSpan(_pairs))
        {
            if (
                _eventVisitStamps[CutSetFamily.GetFirstEvent(pair)] != _currentVisitStamp
                && _eventVisitStamps[CutSetFamily.GetSecondEvent(pair)] != _currentVisitStamp
            )
            {
                _pairs[kept++] = pair;
            }
        }

        CollectionsMarshal.SetCount(_pairs, kept);
        _pairs.Sort();
        kept = 0;
        for (var i = 0; i < _pairs.Count; i++)
        {
            if (i == 0 || _pairs[i] != _pairs[i - 1])
            {
                _pairs[kept++] = _pairs[i];
            }
        }

        CollectionsMarshal.SetCount(_pairs, kept);
    }
}
