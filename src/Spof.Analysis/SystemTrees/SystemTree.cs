using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// One mode of a deployment target under one reading as a coherent fault tree with a top event for each entry point: "down" as
/// <see cref="FunctionGraph"/> defines it, cycles unrolled, so that whatever solves fault trees answers questions about the system.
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

    /// <summary>Everything that can happen in it.</summary>
    public IEnumerable<SystemEvent> Events => _gates.Events;

    /// <param name="graph">The mode of the target under one reading.</param>
    /// <param name="scope">What can be lost.</param>
    /// <param name="canHappen">Of that, what is known beforehand to happen at times; null for all.</param>
    /// <exception cref="SystemTreeException">A cycle of dependencies with alternatives is too large to be unrolled.</exception>
    public static SystemTree FromGraph(FunctionGraph graph, EventScope scope, Func<SystemEvent, bool>? canHappen = null)
    {
        var gates = new GateTable(canHappen);
        int[] asked = [.. graph.Index.Target.EntryPoints.Select(graph.EntryFunction)];
        var functions = new FunctionNodes(graph, gates, scope, new EvaluationOrder(graph, asked.Where(f => f >= 0)));
        return new SystemTree(gates, [.. asked.Select(f => f < 0 ? GateTable.Never : functions.NodeOfFunction(f))]);
    }

    /// <summary>The same number for entry points that go down together.</summary>
    public int TopOf(int entryPoint) => _tops[entryPoint];

    /// <summary>The same system where some events cannot happen.</summary>
    public SystemTree Where(Func<SystemEvent, bool> canHappen) =>
        Events.All(canHappen) ? this : WhereNode(n => _gates[n].Event is not { } e || canHappen(e));

    /// <summary>The same system without redundancy that is too good to be seen in a probability, see <see cref="UnseenGates"/>.</summary>
    /// <param name="most">The greatest probability that an event may be given.</param>
    public SystemTree WithoutUnseen(Func<SystemEvent, double> most)
    {
        var unseen = UnseenGates.GatesNotSeen(_gates, _tops, most);
        return unseen.Count == 0 ? this : WhereNode(n => !unseen.Contains(n));
    }

    /// <summary>Adds everything to another table, which may hold other modes of the same system.</summary>
    /// <returns>The node of each entry point there.</returns>
    public int[] CopyTo(GateTable other) => _gates.CopyTo(other, _tops, _ => true);

    /// <summary>
    /// The tree below one entry point. Events that bring it down alone stand at the top, and the rest need not know of them any more:
    /// what is left there is redundancy, mostly in small parts that share nothing.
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

    /// <summary>Events from which only "one of" gates lead up to the top.</summary>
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

/// <summary>Why a system has no fault tree.</summary>
internal sealed class SystemTreeException(string message) : Exception(message);
