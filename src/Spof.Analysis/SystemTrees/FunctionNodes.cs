using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Builds the fault tree node for "down" of each function in a graph, as the least fixed point. A cycle of hard edges becomes one
/// OR gate for all its members. A cycle through gates with alternatives is unrolled until it no longer changes.
/// </summary>
internal sealed class FunctionNodes
{
    /// <summary>The maximum total number of children of the unrolled gates of one cycle.</summary>
    private const long LargestCycle = 5_000_000;

    private readonly FunctionGraph _graph;
    private readonly GateTable _gates;
    private readonly EvaluationOrder _order;
    private readonly ComponentLoss _losses;
    private readonly int[] _nodes;

    public FunctionNodes(FunctionGraph graph, GateTable gates, EventScope scope, EvaluationOrder order)
    {
        _graph = graph;
        _gates = gates;
        _order = order;
        _losses = new ComponentLoss(graph, gates, scope);
        _nodes = new int[graph.FunctionCount + graph.GateCount];
        for (var group = 0; group < order.GroupCount; group++)
        {
            var members = order.Group(group);
            if (members.Length == 1 && members[0] >= graph.FunctionCount)
            {
                _nodes[members[0]] = Gate(members[0], child => _nodes[child]);
            }
            else if (members.ContainsAnyInRange(graph.FunctionCount, int.MaxValue))
            {
                Unroll(members.ToArray(), group);
            }
            else
            {
                var down = gates.Or(members.ToArray().SelectMany(f => Causes(f, group)));
                foreach (var function in members)
                {
                    _nodes[function] = down;
                }
            }

            NameGates(members);
        }
    }

    public int NodeOfFunction(int function) => _nodes[function];

    /// <summary>Names each gate after the component that it takes down. A cycle gets the name of its first member.</summary>
    private void NameGates(ReadOnlySpan<int> members)
    {
        foreach (var function in members)
        {
            if (function < _graph.FunctionCount)
            {
                _gates.Name(
                    _nodes[function],
                    _graph.Index.Components[_graph.ComponentOf[function]].Id + (_graph.IsPrimary(function) ? ": writing" : "")
                );
            }
        }
    }

    /// <summary>Returns the nodes outside the group that take down the function, including its direct failure.</summary>
    private IEnumerable<int> Causes(int function, int group) =>
        _graph
            .Needs(function)
            .ToArray()
            .Concat(GatesOf(function))
            .Where(v => _order.GroupOf[v] != group)
            .Select(v => _nodes[v])
            .Prepend(_losses.LossOfFunction(function));

    private IEnumerable<int> GatesOf(int function) =>
        Enumerable.Range(
            _graph.FunctionCount + _graph.GateStart[function],
            _graph.GateStart[function + 1] - _graph.GateStart[function]
        );

    private int Gate(int vertex, Func<int, int> nodeOf)
    {
        var gate = vertex - _graph.FunctionCount;
        return _gates.AtLeast(_graph.GateThreshold[gate], _graph.GateChildren(gate).ToArray().Select(nodeOf));
    }

    /// <summary>
    /// Unrolls a cycle. Each round evaluates all gates on the results of the previous round. A round either fails at least one
    /// more gate or changes nothing, so there are at most as many rounds as gates.
    /// </summary>
    private void Unroll(int[] members, int group)
    {
        int[] gates = [.. members.Where(v => v >= _graph.FunctionCount).Order()];
        int[] functions = [.. members.Where(v => v < _graph.FunctionCount)];
        var inner = functions.ToDictionary(f => f, f => Reached(f, group));
        var children = inner.Values.Sum(r => 1L + r.Gates.Length);
        if (children * gates.Length > LargestCycle)
        {
            throw new SystemTreeException(
                FormattableString.Invariant(
                    $"'{_graph.Index.Components[_graph.ComponentOf[functions[0]]].Name}' stands in a cycle of {functions.Length} components with {gates.Length} alternatives"
                )
            );
        }

        var down = gates.ToDictionary(g => g, _ => GateTable.Never);
        for (var round = 0; round < gates.Length; round++)
        {
            var next = gates.ToDictionary(g => g, g => Gate(g, NodeOf));
            var isSame = gates.All(g => next[g] == down[g]);
            down = next;
            if (isSame)
            {
                break;
            }
        }

        foreach (var function in functions)
        {
            _nodes[function] = NodeOf(function);
        }

        foreach (var gate in gates)
        {
            _nodes[gate] = down[gate];
        }

        int NodeOf(int child) =>
            inner.TryGetValue(child, out var reached)
                ? _gates.Or(reached.Gates.Select(g => down[g]).Prepend(reached.Causes))
                : _nodes[child];
    }

    /// <summary>
    /// Follows hard edges within the group and returns the external causes and the group's gates that it reaches.
    /// </summary>
    private (int Causes, int[] Gates) Reached(int start, int group)
    {
        var seen = new HashSet<int> { start };
        var open = new List<int> { start };
        for (var next = 0; next < open.Count; next++)
        {
            open.AddRange(_graph.Needs(open[next]).ToArray().Where(f => _order.GroupOf[f] == group && seen.Add(f)));
        }

        return (
            _gates.Or(open.SelectMany(f => Causes(f, group))),
            [.. open.SelectMany(GatesOf).Where(g => _order.GroupOf[g] == group).Distinct()]
        );
    }
}
