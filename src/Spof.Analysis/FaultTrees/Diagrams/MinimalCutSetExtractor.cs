namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>Extracts the minimal cut sets from the BDD of a top event.</summary>
/// <remarks>
/// A set that contains a variable is minimal only if it does not cause the top event without that variable. See A. Rauzy,
/// <em>New algorithms for fault trees analysis</em>, Reliability Engineering and System Safety 40 (1993).
/// </remarks>
internal sealed class MinimalCutSetExtractor(CutSetZddBuilder sets, DecisionDiagram bdd)
{
    private const int RemoveSatisfyingOperation = 1;
    private readonly DiagramOperationCache _operationCache = new();

    /// <summary>Returns the root of the cut set ZDD, or <see cref="DiagramNodeStore.NodeLimitReached"/>.</summary>
    public int Build()
    {
        var solutions = new int[bdd.NodeCount];
        solutions[1] = 1;
        for (var node = 2; node < bdd.NodeCount; node++)
        {
            var low = solutions[bdd.LowChildren[node]];
            var high = RemoveSatisfyingSets(solutions[bdd.HighChildren[node]], bdd.LowChildren[node]);
            solutions[node] = sets.TruncateToOrder(sets.GetOrAddNode(bdd.Levels[node], high, low));
            if (solutions[node] == DiagramNodeStore.NodeLimitReached)
            {
                return DiagramNodeStore.NodeLimitReached;
            }
        }

        return solutions[bdd.Root];
    }

    /// <summary>Returns the sets of a family that do not satisfy the function at a BDD node.</summary>
    private int RemoveSatisfyingSets(int family, int node)
    {
        // In the ZDD, node 0 has no sets and node 1 has only the empty set. In the BDD, node 0 is false and node 1 is true.
        if (family == 0 || node == 1)
        {
            return 0;
        }

        if (node == 0 || family == 1)
        {
            // The empty set satisfies a coherent function only if the function is constant.
            return family;
        }

        if (_operationCache.TryFind(RemoveSatisfyingOperation, family, node, out var cached))
        {
            return cached;
        }

        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        int result;
        var level = sets.Nodes.GetLevel(family);
        if (bdd.Levels[node] < level)
        {
            result = RemoveSatisfyingSets(family, bdd.LowChildren[node]);
        }
        else
        {
            var (high, low) = bdd.Levels[node] == level ? (bdd.HighChildren[node], bdd.LowChildren[node]) : (node, node);
            var setsWithoutVariable = RemoveSatisfyingSets(sets.Nodes.GetLowChild(family), low);
            var setsWithVariable =
                setsWithoutVariable == DiagramNodeStore.NodeLimitReached
                    ? setsWithoutVariable
                    : RemoveSatisfyingSets(sets.Nodes.GetHighChild(family), high);
            result =
                setsWithVariable == DiagramNodeStore.NodeLimitReached
                    ? setsWithVariable
                    : sets.GetOrAddNode(level, setsWithVariable, setsWithoutVariable);
        }

        if (result != DiagramNodeStore.NodeLimitReached)
        {
            _operationCache.EnsureCapacity(sets.Nodes.Count);
            _operationCache.Store(RemoveSatisfyingOperation, family, node, result);
        }

        return result;
    }
}
