using System.Runtime.InteropServices;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Minimal cut sets of order 1 and 2 of the asked functions, exactly: families are kept, bottom-up, for the asked functions and for
/// the children of gates only; between those, needs are plain unions and are collected by one walk. Cycles without gates fall out
/// of the walk; a cycle through a gate is repeated from nothing until it changes no more, which gives the least fixpoint of "down".
/// </summary>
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

    // Family of each vertex, as a row; row 0 is the empty one. A function whose family is not kept is walked through.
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

    /// <param name="graph">What is down because of what.</param>
    /// <param name="order">Order of the graph below the asked functions.</param>
    /// <param name="asked">Functions; -1 for none.</param>
    /// <param name="leaves">For each function, what brings it down by itself.</param>
    /// <param name="eventCount">Number of events.</param>
    /// <param name="pairedEvents">Events below this number take part in sets of two.</param>
    /// <param name="maxOrder">1 or 2.</param>
    /// <param name="cancellation">Ends the work early.</param>
    /// <returns>The families of <paramref name="asked"/>, in its order; empty for -1.</returns>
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

    /// <summary>The same for whoever has further questions: all functions that the order holds can be asked about.</summary>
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

    /// <summary>The family of a function; empty for -1.</summary>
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

            // Without a gate, one walk around the cycle finds everything.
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

    /// <summary>True when the family is surely so small that it is better kept than collected again for each user.</summary>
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

    /// <summary>Unites everything that the function reaches by plain needs, down to functions that are solved already.</summary>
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
                // What lies on the same cycle is not solved yet.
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

    /// <summary>Leaves the pairs that hold no single cut set, each once and in order.</summary>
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
