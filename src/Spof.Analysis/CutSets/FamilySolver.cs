using System.Runtime.InteropServices;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>Computes the exact minimal cut sets of order 1 and 2 of the requested functions.</summary>
/// <remarks>
/// The cut sets of a function are called its family. Families are computed bottom-up and stored for the requested functions and
/// the children of gates. Between those, hard dependencies are plain unions that one traversal collects, which also handles
/// cycles without gates. A cycle through a gate is iterated from empty families to the least fixpoint.
/// </remarks>
internal sealed class FamilySolver
{
    private const int NotKept = -1;
    private const int SmallFamily = 16;
    private readonly MonotoneGraph _graph;
    private readonly EvaluationOrder _order;
    private readonly FamilyTable _leaves;
    private readonly int _maxOrder;
    private readonly CancellationToken _cancellation;
    private readonly GateFamily<SmallChildSet> _gate;
    private readonly Lazy<GateFamily<LargeChildSet>> _largeGate;

    // The family of each vertex is a row of this table, and row 0 is empty. Functions without a row are traversed instead.
    private readonly FamilyTable _families = new();
    private readonly int[] _row;
    private readonly int[] _seenFunction;
    private readonly int[] _seenEvent;
    private readonly List<int> _queue = [];
    private readonly List<int> _singles = [];
    private readonly List<long> _pairs = [];
    private int _walk;

    private enum Place
    {
        Alone,
        OnCycle,
        OnCycleWithGate,
    }

    private FamilySolver(
        MonotoneGraph graph,
        EvaluationOrder order,
        FamilyTable leaves,
        int eventCount,
        int pairedEvents,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        _graph = graph;
        _order = order;
        _leaves = leaves;
        _maxOrder = maxOrder;
        _cancellation = cancellation;
        _gate = new(eventCount, pairedEvents);
        _largeGate = new(() => new(eventCount, pairedEvents));
        _families.AddFamily([], []);
        _row = new int[graph.FunctionCount + graph.GateCount];
        _row.AsSpan(0, graph.FunctionCount).Fill(NotKept);
        _seenFunction = new int[graph.FunctionCount];
        _seenEvent = new int[eventCount];
    }

    /// <summary>Returns the minimal cut sets of the requested functions.</summary>
    /// <param name="graph">The dependency graph.</param>
    /// <param name="order">The evaluation order of the graph below the requested functions.</param>
    /// <param name="asked">The requested functions. An element may be -1 for no function.</param>
    /// <param name="leaves">For each function, the cut sets that take it down regardless of its dependencies.</param>
    /// <param name="eventCount">The number of events.</param>
    /// <param name="pairedEvents">The number of leading events that can be part of a double failure.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    /// <returns>One family for each element of <paramref name="asked"/>, in the same order. The family for -1 is empty.</returns>
    public static CutFamily[] Solve(
        MonotoneGraph graph,
        EvaluationOrder order,
        int[] asked,
        FamilyTable leaves,
        int eventCount,
        int pairedEvents,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var solver = Keep(graph, order, asked, leaves, eventCount, pairedEvents, maxOrder, cancellation);
        return Array.ConvertAll(asked, solver.FamilyOfFunction);
    }

    /// <summary>
    /// Solves the graph and returns the solver, which can then be queried for any function in the evaluation order.
    /// </summary>
    public static FamilySolver Keep(
        MonotoneGraph graph,
        EvaluationOrder order,
        int[] asked,
        FamilyTable leaves,
        int eventCount,
        int pairedEvents,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var solver = new FamilySolver(graph, order, leaves, eventCount, pairedEvents, maxOrder, cancellation);
        if (eventCount > 0)
        {
            solver.Run(asked);
        }

        return solver;
    }

    /// <summary>Returns the minimal cut sets of a function, or an empty family for -1.</summary>
    public CutFamily FamilyOfFunction(int function)
    {
        if (function < 0 || _row[function] == 0)
        {
            return CutFamily.Empty;
        }

        int[] singles;
        long[] pairs;
        if (_row[function] == NotKept)
        {
            _singles.Clear();
            _pairs.Clear();
            Walk(function, isOnCycle: false);
            (singles, pairs) = ([.. _singles], [.. _pairs]);
        }
        else
        {
            (singles, pairs) = (_families.Singles(_row[function]).ToArray(), _families.Pairs(_row[function]).ToArray());
        }

        Array.Sort(singles);
        return new CutFamily(singles, pairs);
    }

    private void Run(int[] asked)
    {
        foreach (var function in asked)
        {
            if (function >= 0)
            {
                _row[function] = 0;
            }
        }

        for (var g = 0; g < _graph.GateCount; g++)
        {
            if (_order.GroupOf[_graph.FunctionCount + g] < 0)
            {
                continue;
            }

            foreach (var child in _graph.GateChildren(g))
            {
                _row[child] = 0;
            }
        }

        for (var group = 0; group < _order.GroupCount; group++)
        {
            _cancellation.ThrowIfCancellationRequested();
            var members = _order.Group(group);
            if (members.Length == 1)
            {
                Update(members[0], Place.Alone);
                continue;
            }

            // Without a gate, one traversal of the cycle finds all cut sets.
            var place = members.ContainsAnyInRange(_graph.FunctionCount, int.MaxValue) ? Place.OnCycleWithGate : Place.OnCycle;
            while (UpdateAll(members, place)) { }
        }
    }

    /// <returns>True when another round is needed.</returns>
    private bool UpdateAll(ReadOnlySpan<int> members, Place place)
    {
        var changed = false;
        foreach (var vertex in members)
        {
            changed |= Update(vertex, place);
        }

        return changed;
    }

    /// <returns>True when the family has changed and others on the cycle may change with it.</returns>
    private bool Update(int vertex, Place place)
    {
        _singles.Clear();
        _pairs.Clear();
        if (vertex >= _graph.FunctionCount)
        {
            Combine(vertex - _graph.FunctionCount);
        }
        else if (_row[vertex] != NotKept || (place == Place.Alone && IsSmall(vertex)))
        {
            Walk(vertex, place != Place.Alone);
        }
        else
        {
            return false;
        }

        var isRepeated = place == Place.OnCycleWithGate;
        if (isRepeated)
        {
            _singles.Sort();
            _pairs.Sort();
        }

        var newSingles = CollectionsMarshal.AsSpan(_singles);
        var newPairs = CollectionsMarshal.AsSpan(_pairs);
        if (
            isRepeated
            && _families.Singles(_row[vertex]).SequenceEqual(newSingles)
            && _families.Pairs(_row[vertex]).SequenceEqual(newPairs)
        )
        {
            return false;
        }

        _row[vertex] = newSingles.IsEmpty && newPairs.IsEmpty ? 0 : _families.AddFamily(newSingles, newPairs);
        return isRepeated;
    }

    /// <summary>
    /// Returns true when the family is small enough that storing it is cheaper than collecting it for each dependent.
    /// </summary>
    private bool IsSmall(int function)
    {
        var size = 0;
        foreach (var child in _graph.Needs(function))
        {
            if (_row[child] == NotKept)
            {
                return false;
            }

            size += _families.Size(_row[child]);
        }

        for (var g = _graph.GateStart[function]; g < _graph.GateStart[function + 1]; g++)
        {
            size += _families.Size(_row[_graph.FunctionCount + g]);
        }

        return size <= SmallFamily;
    }

    private void Combine(int gate)
    {
        var children = _graph.GateChildren(gate);
        var isSmall = children.Length <= SmallChildSet.Capacity;
        Span<int> rows = isSmall ? stackalloc int[children.Length] : new int[children.Length];
        for (var i = 0; i < rows.Length; i++)
        {
            rows[i] = _row[children[i]];
        }

        var threshold = _graph.GateThreshold[gate];
        if (isSmall)
        {
            _gate.Combine(_families, rows, threshold, _maxOrder, _singles, _pairs, _cancellation);
        }
        else
        {
            _largeGate.Value.Combine(_families, rows, threshold, _maxOrder, _singles, _pairs, _cancellation);
        }
    }

    /// <summary>Collects the cut sets of everything reachable through hard dependencies, stopping at solved functions.</summary>
    private void Walk(int start, bool isOnCycle)
    {
        _walk++;
        _queue.Clear();
        _queue.Add(start);
        _seenFunction[start] = _walk;
        for (var next = 0; next < _queue.Count; next++)
        {
            var function = _queue[next];
            Unite(_leaves, function);
            for (var g = _graph.GateStart[function]; g < _graph.GateStart[function + 1]; g++)
            {
                Unite(_families, _row[_graph.FunctionCount + g]);
            }

            foreach (var child in _graph.Needs(function))
            {
                // Functions on the same cycle are not solved yet.
                if (_row[child] != NotKept && !(isOnCycle && _order.GroupOf[child] == _order.GroupOf[start]))
                {
                    Unite(_families, _row[child]);
                }
                else if (_seenFunction[child] != _walk)
                {
                    _seenFunction[child] = _walk;
                    _queue.Add(child);
                }
            }
        }

        if (_pairs.Count > 0)
        {
            Minimise();
        }
    }

    private void Unite(FamilyTable table, int row)
    {
        foreach (var e in table.Singles(row))
        {
            if (_seenEvent[e] != _walk)
            {
                _seenEvent[e] = _walk;
                _singles.Add(e);
            }
        }

        _pairs.AddRange(table.Pairs(row));
    }

    /// <summary>Removes pairs that contain a single-event cut set, then sorts the rest and removes duplicates.</summary>
    private void Minimise()
    {
        var kept = 0;
        foreach (var pair in CollectionsMarshal.AsSpan(_pairs))
        {
            if (_seenEvent[CutFamily.First(pair)] != _walk && _seenEvent[CutFamily.Second(pair)] != _walk)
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
