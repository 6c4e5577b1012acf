using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Converts each node ("function") of a dependency graph to a fault tree node that is true when that function is down. A fault
/// tree has no cycles, so a cycle of hard edges becomes one OR gate for all its members, and a cycle through gates with
/// alternatives is unrolled until it no longer changes.
/// </summary>
internal sealed class FunctionFailureNodes
{
    /// <summary>The maximum total number of children of the unrolled gates of one cycle.</summary>
    private const long MaxUnrolledChildren = 5_000_000;

    private readonly FunctionGraph _graph;
    private readonly GateTable _gates;
    private readonly EvaluationOrder _order;
    private readonly ComponentFailureNodes _directFailures;
    private readonly int[] _nodes;

    public FunctionFailureNodes(FunctionGraph graph, GateTable gates, EventScope scope, EvaluationOrder order)
    {
        _graph = graph;
        _gates = gates;
        _order = order;
        _directFailures = new ComponentFailureNodes(graph, gates, scope);
        _nodes = new int[graph.FunctionCount + graph.GateCount];
        for (var group = 0; group < order.GroupCount; group++)
        {
            var members = order.GetGroupMembers(group);
            if (members.Length == 1 && members[0] >= graph.FunctionCount)
            {
                _nodes[members[0]] = CreateGateNode(members[0], child => _nodes[child]);
            }
            else if (members.ContainsAnyInRange(graph.FunctionCount, int.MaxValue))
            {
                UnrollCycle(members.ToArray(), group);
            }
            else
            {
                var down = gates.GetOrAddOrGate(members.ToArray().SelectMany(f => GetExternalCauses(f, group)));
                foreach (var function in members)
                {
                    _nodes[function] = down;
                }
            }

            NameGates(members);
        }
    }

    public int GetNode(int function) => _nodes[function];

    /// <summary>Names each gate after the component that it takes down. A cycle gets the name of its first member.</summary>
    private void NameGates(ReadOnlySpan<int> members)
    {
        foreach (var function in members)
        {
            if (function < _graph.FunctionCount)
            {
                var componentId = _graph.Index.Components[_graph.ComponentByFunction[function]].Id;
                var suffix = _graph.IsPrimary(function) ? ": writing" : "";
                _gates.SetName(_nodes[function], componentId + suffix);
            }
        }
    }

    /// <summary>Returns the nodes outside the group that take down the function, including its direct failure.</summary>
    private IEnumerable<int> GetExternalCauses(int function, int group) =>
        _graph
            .GetRequiredFunctions(function)
            .ToArray()
            .Concat(GetGateVertices(function))
            .Where(v => _order.GroupByVertex[v] != group)
            .Select(v => _nodes[v])
            .Prepend(_directFailures.GetFunctionFailureNode(function));

    private IEnumerable<int> GetGateVertices(int function) =>
        Enumerable.Range(
            _graph.FunctionCount + _graph.GateOffsets[function],
            _graph.GateOffsets[function + 1] - _graph.GateOffsets[function]
        );

    private int CreateGateNode(int vertex, Func<int, int> getNode)
    {
        var gate = vertex - _graph.FunctionCount;
        return _gates.GetOrAddThresholdGate(_graph.GateThresholds[gate], _graph.GetGateChildren(gate).ToArray().Select(getNode));
    }

    /// <summary>
    /// Unrolls a cycle. Each round evaluates all gates on the results of the previous round. A round either fails at least one
    /// more gate or changes nothing, so there are at most as many rounds as gates.
    /// </summary>
    private void UnrollCycle(int[] members, int group)
    {
        int[] gates = [.. members.Where(v => v >= _graph.FunctionCount).Order()];
        int[] functions = [.. members.Where(v => v < _graph.FunctionCount)];
        var causesByFunction = functions.ToDictionary(f => f, f => FindReachableCauses(f, group));
        var childCount = causesByFunction.Values.Sum(r => 1L + r.Gates.Length);
        if (childCount * gates.Length > MaxUnrolledChildren)
        {
            throw new SystemTreeException(
                FormattableString.Invariant(
                    $"'{_graph.Index.Components[_graph.ComponentByFunction[functions[0]]].Name}' stands in a cycle of {functions.Length} components with {gates.Length} alternatives"
                )
            );
        }

        var nodeByGate = gates.ToDictionary(g => g, _ => GateTable.NeverFails);
        for (var round = 0; round < gates.Length; round++)
        {
            var next = gates.ToDictionary(g => g, g => CreateGateNode(g, GetCurrentNode));
            var isSame = gates.All(g => next[g] == nodeByGate[g]);
            nodeByGate = next;
            if (isSame)
            {
                break;
            }
        }

        foreach (var function in functions)
        {
            _nodes[function] = GetCurrentNode(function);
        }

        foreach (var gate in gates)
        {
            _nodes[gate] = nodeByGate[gate];
        }

        int GetCurrentNode(int child) =>
            causesByFunction.TryGetValue(child, out var reached)
                ? _gates.GetOrAddOrGate(reached.Gates.Select(g => nodeByGate[g]).Prepend(reached.Causes))
                : _nodes[child];
    }

    /// <summary>
    /// Follows hard edges within the group and returns the external causes and the group's gates that it reaches.
    /// </summary>
    private (int Causes, int[] Gates) FindReachableCauses(int start, int group)
    {
        var seen = new HashSet<int> { start };
        var queue = new List<int> { start };
        for (var next = 0; next < queue.Count; next++)
        {
            queue.AddRange(
                _graph.GetRequiredFunctions(queue[next]).ToArray().Where(f => _order.GroupByVertex[f] == group && seen.Add(f))
            );
        }

        return (
            _gates.GetOrAddOrGate(queue.SelectMany(f => GetExternalCauses(f, group))),
            [.. queue.SelectMany(GetGateVertices).Where(g => _order.GroupByVertex[g] == group).Distinct()]
        );
    }
}
