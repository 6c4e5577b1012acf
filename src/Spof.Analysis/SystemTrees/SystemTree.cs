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

    /// <summary>Converts a dependency graph to a fault tree.</summary>
    /// <param name="graph">The graph of one mode of the target, for the best or the worst case.</param>
    /// <param name="scope">The kinds of event to include.</param>
    /// <param name="canHappen">Returns false for events that are known to be impossible; null to include all.</param>
    /// <exception cref="SystemTreeException">A cycle of dependencies with alternatives is too large to be unrolled.</exception>
    public static SystemTree FromGraph(FunctionGraph graph, EventScope scope, Func<SystemEvent, bool>? canHappen = null)
    {
        var gates = new GateTable(canHappen);
        int[] entryFunctions = [.. graph.Index.Target.EntryPoints.Select(graph.GetEntryPointFunction)];
        var functions = new FunctionFailureNodes(
            graph,
            gates,
            scope,
            new EvaluationOrder(graph, entryFunctions.Where(f => f >= 0))
        );
        return new SystemTree(gates, [.. entryFunctions.Select(f => f < 0 ? GateTable.NeverFails : functions.GetNode(f))]);
    }

    /// <summary>Returns the top node of an entry point. Entry points that always fail together share one node.</summary>
    public int GetTopNode(int entryPoint) => _tops[entryPoint];

    /// <summary>Returns the tree in which only the events that match the predicate can occur.</summary>
    public SystemTree FilterEvents(Func<SystemEvent, bool> canHappen) =>
        Events.All(canHappen) ? this : FilterNodes(n => _gates[n].Event is not { } e || canHappen(e));

    /// <summary>Returns the tree without gates whose probability is negligible. See <see cref="NegligibleGateFinder"/>.</summary>
    /// <param name="getMaxProbability">Returns an upper bound for the probability of an event.</param>
    public SystemTree WithoutNegligibleGates(Func<SystemEvent, double> getMaxProbability)
    {
        var negligible = NegligibleGateFinder.FindNegligibleNodes(_gates, _tops, getMaxProbability);
        return negligible.Count == 0 ? this : FilterNodes(n => !negligible.Contains(n));
    }

    /// <summary>Copies the tree to another table, which can hold other modes of the same system.</summary>
    /// <returns>The top node of each entry point in the other table.</returns>
    public int[] CopyTo(GateTable other) => _gates.CopyTo(other, _tops, _ => true);

    /// <summary>
    /// Returns the tree of one entry point. Events that take it down alone are moved directly below the top and removed from the
    /// rest of the tree, which then mostly splits into small independent modules.
    /// </summary>
    public EntryPointTree GetEntryPointTree(int entryPoint)
    {
        var (gates, top) = (_gates, _tops[entryPoint]);
        var name = gates.GetName(top) ?? "down";
        var singleFailures = new List<SystemEvent>();
        while (FindEventsBelowOrGates(gates, top) is { Count: > 0 } found)
        {
            singleFailures.AddRange(found.Select(n => gates[n].Event!));
            var remainingGates = new GateTable();
            top = gates.CopyTo(remainingGates, [top], n => !found.Contains(n))[0];
            gates = remainingGates;
        }

        if (singleFailures.Count > 0)
        {
            top = gates.GetOrAddOrGate(singleFailures.Select(gates.GetOrAddEvent).Append(top));
        }

        return EntryPointTree.FromGates(gates, top, name);
    }

    private SystemTree FilterNodes(Func<int, bool> canHappen)
    {
        var gates = new GateTable();
        return new SystemTree(gates, _gates.CopyTo(gates, _tops, canHappen));
    }

    /// <summary>Returns the events that are connected to the top through OR gates only.</summary>
    private static HashSet<int> FindEventsBelowOrGates(GateTable gates, int top)
    {
        var found = new HashSet<int>();
        var seen = new HashSet<int> { top };
        var pending = new Stack<int>([top]);
        while (pending.TryPop(out var node))
        {
            if (gates[node].Event is not null)
            {
                found.Add(node);
            }
            else if (gates[node].Threshold == 1)
            {
                foreach (var child in gates[node].Children.Where(seen.Add))
                {
                    pending.Push(child);
                }
            }
        }

        return found;
    }
}

/// <summary>The exception that is thrown when a system cannot be converted to a fault tree.</summary>
internal sealed class SystemTreeException(string message) : Exception(message);
