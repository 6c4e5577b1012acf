namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Generates BDD variable orders for a module by depth-first traversal, so that variables that are close in the tree are close in
/// the diagram. The order of the children strongly affects the diagram size, and no heuristic is best for all trees.
/// </summary>
internal sealed class VariableOrders
{
    private readonly FaultTree _tree;
    private readonly ModuleDecomposition _modules;
    private readonly double[] _leafCounts;
    private readonly int[] _parentCounts;

    public VariableOrders(FaultTree tree, ModuleDecomposition modules)
    {
        _tree = tree;
        _modules = modules;
        _leafCounts = new double[tree.Events.Length + tree.Gates.Length];
        _parentCounts = new int[_leafCounts.Length];
        for (var node = 0; node < _leafCounts.Length; node++)
        {
            _leafCounts[node] = tree.IsEvent(node) ? 1 : tree.GetGate(node).Children.Sum(CountLeaves);
            foreach (var child in tree.IsEvent(node) ? [] : tree.GetGate(node).Children)
            {
                _parentCounts[child]++;
            }
        }

        double CountLeaves(int child) => modules.IsModule[child] ? 1 : _leafCounts[child];
    }

    /// <summary>Returns the distinct candidate orders, the most promising first.</summary>
    public IEnumerable<int[]> GetCandidateOrders(FaultTreeModule module)
    {
        if (module.Gates.Length == 1)
        {
            return
            [
                [.. _tree.GetGate(module.Root).Children.Distinct()],
            ];
        }

        // The heuristics: smallest subtree first, declaration order, most shared first, largest subtree first.
        Comparison<int>?[] rules =
        [
            (a, b) => _leafCounts[a].CompareTo(_leafCounts[b]),
            null,
            (a, b) => _parentCounts[b].CompareTo(_parentCounts[a]),
            (a, b) => _leafCounts[b].CompareTo(_leafCounts[a]),
        ];
        return rules.Select(r => OrderDepthFirst(module.Root, r)).DistinctBy(o => string.Join(',', o));
    }

    private int[] OrderDepthFirst(int root, Comparison<int>? childComparison)
    {
        var order = new List<int>();
        var seen = new HashSet<int>();
        var pending = new Stack<int>([root]);
        while (pending.TryPop(out var node))
        {
            if (!seen.Add(node))
            {
                continue;
            }

            if (node != root && !_modules.IsInnerGate(node))
            {
                order.Add(node);
                continue;
            }

            var children = _tree.GetGate(node).Children;
            IEnumerable<int> sorted = childComparison is null ? children : children.Order(Comparer<int>.Create(childComparison));
            foreach (var child in sorted.Reverse())
            {
                pending.Push(child);
            }
        }

        return [.. order];
    }
}
