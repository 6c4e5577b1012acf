namespace SpofAnalyzers.Search;

/// <summary>A lazy depth-first search that visits each node once and stops at a limit of <see cref="FlowLimits"/>.</summary>
/// <param name="starts">The first nodes.</param>
/// <param name="getNext">Returns the successors of a node, in the order in which they are visited.</param>
/// <param name="maxNodes">The number of nodes after which the search is cut short.</param>
internal sealed class FlowSearch<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> getNext, int maxNodes = FlowLimits.MaxSteps)
{
    /// <summary>True if an enumeration stopped at the limit. The nodes beyond it are unknown.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>Enumerates the nodes, each before its successors.</summary>
    public IEnumerable<T> GetNodes() => Enumerate(leavesOnly: false);

    /// <summary>Enumerates the nodes that have no successor.</summary>
    public IEnumerable<T> GetLeaves() => Enumerate(leavesOnly: true);

    /// <summary>Returns true if a node matches, false if none does, and null if the search is cut short before a match.</summary>
    public bool? Any(Func<T, bool> predicate)
    {
        if (GetNodes().Any(predicate))
        {
            return true;
        }

        return IsCutShort ? null : false;
    }

    private IEnumerable<T> Enumerate(bool leavesOnly)
    {
        var visited = new HashSet<T>();
        var pending = new Stack<T>(starts.Reverse());
        while (pending.Count > 0)
        {
            var node = pending.Pop();
            if (!visited.Add(node))
            {
                continue;
            }

            if (visited.Count > maxNodes)
            {
                IsCutShort = true;
                yield break;
            }

            if (!leavesOnly)
            {
                yield return node;
            }

            var countBeforeSuccessors = pending.Count;
            foreach (var next in getNext(node).Reverse())
            {
                pending.Push(next);
            }

            if (leavesOnly && pending.Count == countBeforeSuccessors)
            {
                yield return node;
            }
        }
    }
}

internal static class FlowSearch
{
    /// <summary>Creates a search with a lower limit, because each of its steps may bind another method.</summary>
    public static FlowSearch<T> CreateAcrossMethods<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> getNext) =>
        new(starts, getNext, FlowLimits.MaxBodies);
}
