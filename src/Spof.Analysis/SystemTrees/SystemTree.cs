using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Represents a <see cref="FunctionGraph"/> as a coherent fault tree with one top event for each entry point. Cycles are
/// unrolled, so that any fault tree solver can analyze the system.
/// </summary>
internal sealed class SystemTree
{
    private readonly GateTable _gates;
    private readonly int[] _tops;

    private SystemTree(GateTable gates, int[] tops)
    {
        _gates = gates;
        _tops = tops;
    }

    /// <summary>All basic events of the tree.</summary>
    public IEnumerable<SystemEvent> Events => _gates.Events;

    /// <param name="graph">The graph of one mode of the target, for the best or the worst case.</param>
    /// <param name="scope">The kinds of event to include.</param>
    /// <param name="canHappen">Returns false for events that are known to be impossible; null to include all.</param>
    /// <exception cref="SystemTreeException">A cycle of dependencies with alternatives is too large to be unrolled.</exception>
    public static SystemTree FromGraph(FunctionGraph graph, EventScope scope, Func<SystemEvent, bool>? canHappen = null)
    {
        var gates = new GateTable(canHappen);
        int[] asked = [.. graph.Index.Target.EntryPoints.Select(graph.EntryFunction)];
        var functions = new FunctionNodes(graph, gates, scope, new EvaluationOrder(graph, asked.Where(f => f >= 0)));
        return new SystemTree(gates, [.. asked.Select(f => f < 0 ? GateTable.Never : functions.NodeOfFunction(f))]);
    }

    /// <summary>Returns the top node of an entry point. Entry points that always fail together share one node.</summary>
    public int TopOf(int entryPoint) => _tops[entryPoint];

    /// <summary>Returns the tree in which only the events that match the predicate can occur.</summary>
    public SystemTree Where(Func<SystemEvent, bool> canHappen) =>
        Events.All(canHappen) ? this : WhereNode(n => _gates[n].Event is not { } e || canHappen(e));

    /// <summary>Returns the tree without gates whose probability is negligible. See <see cref="UnseenGates"/>.</summary>
    /// <param name="most">Returns an upper bound for the probability of an event.</param>
    public SystemTree WithoutUnseen(Func<SystemEvent, double> most)
    {
        var unseen = UnseenGates.GatesNotSeen(_gates, _tops, most);
        return unseen.Count == 0 ? this : WhereNode(n => !unseen.Contains(n));
    }

    /// <summary>Copies the tree to another table, which can hold other modes of the same system.</summary>
    /// <returns>The top node of each entry point in the other table.</returns>
    public int[] CopyTo(GateTable other) => _gates.CopyTo(other, _tops, _ => true);

    /// <summary>
    /// Returns the tree of one entry point. Events that take it down alone are moved directly below the top and removed from the
    /// rest of the tree, which then mostly splits into small independent modules.
    /// </summary>
    public EntryPointTree Below(int entryPoint)
    {
        var (gates, top) = (_gates, _tops[entryPoint]);
        var name = gates.NameOf(top) ?? "down";
        var alone = new List<SystemEvent>();
        while (EventsOfOrs(gates, top) is { Count: > 0 } found)
        {
            alone.AddRange(found.Select(n => gates[n].Event!));
            var rest = new GateTable();
            (top, gates) = (gates.CopyTo(rest, [top], n => !found.Contains(n))[0], rest);
        }

        if (alone.Count > 0)
        {
            top = gates.Or(alone.Select(gates.Event).Append(top));
        }

        return EntryPointTree.FromGates(gates, top, name);
    }

    private SystemTree WhereNode(Func<int, bool> canHappen)
    {
        var gates = new GateTable();
        return new SystemTree(gates, _gates.CopyTo(gates, _tops, canHappen));
    }

    /// <summary>Returns the events that are connected to the top through OR gates only.</summary>
    private static HashSet<int> EventsOfOrs(GateTable gates, int top)
    {
        var found = new HashSet<int>();
        var seen = new HashSet<int> { top };
        var open = new Stack<int>([top]);
        while (open.TryPop(out var node))
        {
            if (gates[node].Event is not null)
            {
                found.Add(node);
            }
            else if (gates[node].Threshold == 1)
            {
                foreach (var child in gates[node].Children.Where(seen.Add))
                {
                    open.Push(child);
                }
            }
        }

        return found;
    }
}

/// <summary>The exception that is thrown when a system cannot be converted to a fault tree.</summary>
internal sealed class SystemTreeException(string message) : Exception(message);
