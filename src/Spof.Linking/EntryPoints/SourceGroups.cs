namespace Spof.Linking;

/// <summary>
/// Finds the groups of components that nothing else depends on. A group is a single component, or a cycle of components that
/// depend on each other. In graph terms, these are the strongly connected components without incoming edges (the sources).
/// </summary>
/// <remarks>
/// Uses a shortened Kosaraju-Sharir algorithm. In reverse DFS post-order, a node that no earlier source reaches starts a source
/// group, whose members are the nodes that reach it.
/// </remarks>
internal static class SourceGroups
{
    /// <summary>Returns each source group with its members in graph order. Ignores startup-only dependencies.</summary>
    public static IReadOnlyList<IReadOnlyList<Component>> FindGroupsWithoutCallers(TargetGraph graph)
    {
        var components = graph.Components.ToArray();
        var indexById = components.Select((c, i) => (c.Id, i)).ToDictionary(c => c.Id, c => c.i, StringComparer.Ordinal);
        var successors = components.Select(_ => new List<int>()).ToArray();
        var predecessors = components.Select(_ => new List<int>()).ToArray();
        foreach (var dependency in graph.Dependencies.Where(d => d.Phase != UsagePhases.Startup && indexById.ContainsKey(d.From)))
        {
            foreach (var target in dependency.Targets.Select(graph.FindComponent).OfType<Component>())
            {
                successors[indexById[dependency.From]].Add(indexById[target.Id]);
                predecessors[indexById[target.Id]].Add(indexById[dependency.From]);
            }
        }

        var groups = new List<IReadOnlyList<Component>>();
        var seen = new bool[components.Length];
        // The filter is evaluated lazily, so it skips the nodes that an earlier iteration has marked.
        var unseenNodes = GetPostOrder(successors).AsEnumerable().Reverse().Where(c => !seen[c]);
        foreach (var start in unseenNodes)
        {
            MarkReachable(successors, start, seen);
            groups.Add([.. GetNodesThatReach(predecessors, start).Select(i => components[i])]);
        }

        return groups;
    }

    /// <summary>Returns the node indexes in depth-first post-order.</summary>
    private static List<int> GetPostOrder(List<int>[] successors)
    {
        var order = new List<int>(successors.Length);
        var seen = new bool[successors.Length];
        var pending = new Stack<(int Component, int Next)>();
        for (var root = 0; root < successors.Length; root++)
        {
            if (seen[root])
            {
                continue;
            }

            seen[root] = true;
            pending.Push((root, 0));
            while (pending.TryPop(out var frame))
            {
                if (frame.Next == successors[frame.Component].Count)
                {
                    order.Add(frame.Component);
                    continue;
                }

                pending.Push((frame.Component, frame.Next + 1));
                var next = successors[frame.Component][frame.Next];
                if (!seen[next])
                {
                    seen[next] = true;
                    pending.Push((next, 0));
                }
            }
        }

        return order;
    }

    private static void MarkReachable(List<int>[] successors, int start, bool[] seen)
    {
        var pending = new Stack<int>([start]);
        seen[start] = true;
        while (pending.TryPop(out var node))
        {
            foreach (var next in successors[node].Where(n => !seen[n]))
            {
                seen[next] = true;
                pending.Push(next);
            }
        }
    }

    private static SortedSet<int> GetNodesThatReach(List<int>[] predecessors, int start)
    {
        var members = new SortedSet<int> { start };
        var pending = new Stack<int>(members);
        while (pending.TryPop(out var node))
        {
            foreach (var predecessor in predecessors[node].Where(members.Add))
            {
                pending.Push(predecessor);
            }
        }

        return members;
    }
}
