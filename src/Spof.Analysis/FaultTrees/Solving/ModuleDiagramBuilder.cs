using Spof.Analysis.FaultTrees.Diagrams;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Builds the BDD or ZDD of a module bottom-up.</summary>
internal sealed class ModuleDiagramBuilder(FaultTree tree, IGateAlgebra algebra)
{
    private readonly int[] _diagramByNode = new int[tree.Events.Length + tree.Gates.Length];

    /// <summary>Builds the diagram of one module with a given variable order.</summary>
    /// <param name="module">The module to build.</param>
    /// <param name="order">The variables of the module, by level.</param>
    /// <returns>The root node of the diagram, or <see cref="DiagramNodeStore.NodeLimitReached"/> if the node limit is reached.</returns>
    public int Build(FaultTreeModule module, int[] order)
    {
        for (var level = 0; level < order.Length; level++)
        {
            _diagramByNode[order[level]] = algebra.GetVariableNode(level);
        }

        foreach (var node in module.Gates)
        {
            var gate = tree.GetGate(node);
            var terminalNode = gate.IsAlwaysFailed ? 1 : 0;
            _diagramByNode[node] = gate.Children.Length == 0 ? terminalNode : CombineChildren(gate);
            if (_diagramByNode[node] == DiagramNodeStore.NodeLimitReached)
            {
                return DiagramNodeStore.NodeLimitReached;
            }
        }

        return _diagramByNode[module.Root];
    }

    private int CombineChildren(FaultTreeGate gate)
    {
        // Start with the deepest child. Each later child then lies above the partial result, so little of it is traversed again.
        ImmutableArray<int> children =
        [
            .. gate.Children.Select(c => _diagramByNode[c]).OrderByDescending(n => n < 0 ? -1 : algebra.Nodes.GetLevel(n)),
        ];
        if (!gate.IsOr && !gate.IsAnd)
        {
            return BuildAtLeast(gate.Threshold, children);
        }

        var result = children[0];
        foreach (var child in children.AsSpan()[1..])
        {
            result = gate.IsOr ? algebra.Or(result, child) : algebra.And(result, child);
        }

        return result;
    }

    /// <summary>
    /// Builds a k-of-n gate by dynamic programming in k(n - k + 1) steps. After adding a child, "at least j" is "this child and
    /// at least j - 1 of the previous ones, or at least j of the previous ones".
    /// </summary>
    private int BuildAtLeast(int threshold, ImmutableArray<int> children)
    {
        var count = children.Length;
        var atLeast = new int[threshold + 1];
        atLeast[0] = 1;
        for (var done = 1; done <= count; done++)
        {
            var child = children[done - 1];
            var smallest = Math.Max(1, threshold - (count - done));
            for (var j = Math.Min(threshold, done); j >= smallest; j--)
            {
                atLeast[j] = algebra.Or(algebra.And(child, atLeast[j - 1]), atLeast[j]);
                if (atLeast[j] == DiagramNodeStore.NodeLimitReached)
                {
                    return DiagramNodeStore.NodeLimitReached;
                }
            }
        }

        return atLeast[threshold];
    }
}
