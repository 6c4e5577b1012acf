namespace Spof.Analysis.Graphs;

/// <summary>
/// Computes the strongly connected components (groups) of a <see cref="MonotoneGraph"/> that are reachable from the roots, with
/// dependencies first (Tarjan 1972, iterative). Vertices below <c>FunctionCount</c> are functions; the others are gates.
/// </summary>
internal sealed class EvaluationOrder
{
    private readonly MonotoneGraph _graph;
    private readonly int[] _lowLinks;
    private readonly int[] _visitNumbers;

    // Holds the vertices of completed groups from the start, and Tarjan's stack from the end.
    private readonly int[] _members;
    private readonly List<int> _groupEnds = [];
    private readonly int[] _path;
    private readonly int[] _nextSuccessor;
    private int _completedCount;
    private int _stackTop;
    private int _lastVisitNumber;

    public EvaluationOrder(MonotoneGraph graph, IEnumerable<int> roots)
    {
        _graph = graph;
        var vertices = graph.FunctionCount + graph.GateCount;
        GroupByVertex = new int[vertices];
        Array.Fill(GroupByVertex, -1);
        _lowLinks = new int[vertices];
        _visitNumbers = new int[vertices];
        _members = new int[vertices];
        _stackTop = vertices;
        _path = new int[vertices];
        _nextSuccessor = new int[vertices];
        foreach (var root in roots)
        {
            if (_visitNumbers[root] == 0)
            {
                Visit(root);
            }
        }
    }

    /// <summary>The group of each vertex, or -1 if no root reaches it.</summary>
    public int[] GroupByVertex { get; }

    public int GroupCount => _groupEnds.Count;

    public ReadOnlySpan<int> GetGroupMembers(int group) =>
        _members.AsSpan((group == 0 ? 0 : _groupEnds[group - 1]).._groupEnds[group]);

    private void Visit(int root)
    {
        var depth = 0;
        _path[0] = root;
        PushVertex(root);
        while (depth >= 0)
        {
            var vertex = _path[depth];
            var successor = GetSuccessor(vertex, _nextSuccessor[vertex]++);
            if (successor < 0)
            {
                if (_lowLinks[vertex] == _visitNumbers[vertex])
                {
                    PopGroup(vertex);
                }

                depth--;
                if (depth >= 0)
                {
                    _lowLinks[_path[depth]] = Math.Min(_lowLinks[_path[depth]], _lowLinks[vertex]);
                }
            }
            else if (_visitNumbers[successor] == 0)
            {
                _path[++depth] = successor;
                PushVertex(successor);
            }
            else if (GroupByVertex[successor] < 0)
            {
                _lowLinks[vertex] = Math.Min(_lowLinks[vertex], _visitNumbers[successor]);
            }
        }
    }

    private void PushVertex(int vertex)
    {
        _visitNumbers[vertex] = _lowLinks[vertex] = ++_lastVisitNumber;
        _members[--_stackTop] = vertex;
    }

    private void PopGroup(int vertex)
    {
        int member;
        do
        {
            member = _members[_stackTop++];
            GroupByVertex[member] = _groupEnds.Count;
            _members[_completedCount++] = member;
        } while (member != vertex);
        _groupEnds.Add(_completedCount);
    }

    private int GetSuccessor(int vertex, int position)
    {
        if (vertex >= _graph.FunctionCount)
        {
            var gate = vertex - _graph.FunctionCount;
            position += _graph.GateChildOffsets[gate];
            return position < _graph.GateChildOffsets[gate + 1] ? _graph.GateChildFunctions[position] : -1;
        }

        var edge = _graph.HardEdgeOffsets[vertex] + position;
        if (edge < _graph.HardEdgeOffsets[vertex + 1])
        {
            return _graph.HardEdgeTargets[edge];
        }

        var next = _graph.GateOffsets[vertex] + edge - _graph.HardEdgeOffsets[vertex + 1];
        return next < _graph.GateOffsets[vertex + 1] ? _graph.FunctionCount + next : -1;
    }
}
