namespace Spof.Analysis.Graphs;

/// <summary>
/// Computes the strongly connected components (groups) of a <see cref="MonotoneGraph"/> that are reachable from the roots, with
/// dependencies first (Tarjan 1972, iterative). Vertices below <c>FunctionCount</c> are functions; the others are gates.
/// </summary>
internal sealed class EvaluationOrder
{
    private readonly MonotoneGraph _graph;
    private readonly int[] _low;
    private readonly int[] _number;

    // Holds the vertices of completed groups from the start, and Tarjan's stack from the end.
    private readonly int[] _members;
    private readonly List<int> _ends = [];
    private readonly int[] _path;
    private readonly int[] _next;
    private int _closed;
    private int _open;
    private int _last;

    public EvaluationOrder(MonotoneGraph graph, IEnumerable<int> roots)
    {
        _graph = graph;
        var vertices = graph.FunctionCount + graph.GateCount;
        GroupOf = new int[vertices];
        Array.Fill(GroupOf, -1);
        _low = new int[vertices];
        _number = new int[vertices];
        _members = new int[vertices];
        _open = vertices;
        _path = new int[vertices];
        _next = new int[vertices];
        foreach (var root in roots)
        {
            if (_number[root] == 0)
            {
                Visit(root);
            }
        }
    }

    /// <summary>The group of each vertex, or -1 if no root reaches it.</summary>
    public int[] GroupOf { get; }

    public int GroupCount => _ends.Count;

    public ReadOnlySpan<int> Group(int group) => _members.AsSpan((group == 0 ? 0 : _ends[group - 1]).._ends[group]);

    private void Visit(int root)
    {
        var depth = 0;
        _path[0] = root;
        Enter(root);
        while (depth >= 0)
        {
            var vertex = _path[depth];
            var successor = Successor(vertex, _next[vertex]++);
            if (successor < 0)
            {
                if (_low[vertex] == _number[vertex])
                {
                    Close(vertex);
                }

                depth--;
                if (depth >= 0)
                {
                    _low[_path[depth]] = Math.Min(_low[_path[depth]], _low[vertex]);
                }
            }
            else if (_number[successor] == 0)
            {
                _path[++depth] = successor;
                Enter(successor);
            }
            else if (GroupOf[successor] < 0)
            {
                _low[vertex] = Math.Min(_low[vertex], _number[successor]);
            }
        }
    }

    private void Enter(int vertex)
    {
        _number[vertex] = _low[vertex] = ++_last;
        _members[--_open] = vertex;
    }

    private void Close(int vertex)
    {
        int member;
        do
        {
            member = _members[_open++];
            GroupOf[member] = _ends.Count;
            _members[_closed++] = member;
        } while (member != vertex);
        _ends.Add(_closed);
    }

    private int Successor(int vertex, int at)
    {
        if (vertex >= _graph.FunctionCount)
        {
            var gate = vertex - _graph.FunctionCount;
            at += _graph.GateChildStart[gate];
            return at < _graph.GateChildStart[gate + 1] ? _graph.GateChild[at] : -1;
        }

        var need = _graph.NeedStart[vertex] + at;
        if (need < _graph.NeedStart[vertex + 1])
        {
            return _graph.NeedChild[need];
        }

        var next = _graph.GateStart[vertex] + need - _graph.NeedStart[vertex + 1];
        return next < _graph.GateStart[vertex + 1] ? _graph.FunctionCount + next : -1;
    }
}
