namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>A finished decision diagram. It contains only nodes reachable from its root, with children before parents.</summary>
internal sealed class DecisionDiagram
{
    private DecisionDiagram(int[] level, int[] high, int[] low, int root)
    {
        Levels = level;
        HighChildren = high;
        LowChildren = low;
        Root = root;
    }

    public int[] Levels { get; }

    public int[] HighChildren { get; }

    public int[] LowChildren { get; }

    public int Root { get; }

    /// <summary>The number of nodes, including the two terminals.</summary>
    public int NodeCount => Levels.Length;

    /// <summary>Copies the nodes that are reachable from a root out of a store.</summary>
    public static DecisionDiagram FromStore(DiagramNodeStore store, int root)
    {
        // Nodes 0 and 1 are the terminals. They are always kept and keep their numbers.
        var isKept = new bool[Math.Max(root, 1) + 1];
        isKept[0] = isKept[1] = isKept[root] = true;
        var count = 2;
        for (var node = root; node > 1; node--)
        {
            if (isKept[node])
            {
                count++;
                isKept[store.GetHighChild(node)] = true;
                isKept[store.GetLowChild(node)] = true;
            }
        }

        var (level, high, low) = (new int[count], new int[count], new int[count]);
        var newNodeNumbers = new int[isKept.Length];
        newNodeNumbers[1] = 1;
        level[0] = level[1] = DiagramNodeStore.TerminalLevel;
        var next = 2;
        for (var node = 2; node <= root; node++)
        {
            if (isKept[node])
            {
                newNodeNumbers[node] = next;
                level[next] = store.GetLevel(node);
                high[next] = newNodeNumbers[store.GetHighChild(node)];
                low[next] = newNodeNumbers[store.GetLowChild(node)];
                next++;
            }
        }

        return new DecisionDiagram(level, high, low, newNodeNumbers[root]);
    }
}
