namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>Extracts the minimal cut sets from the BDD of a top event.</summary>
/// <remarks>
/// A set that contains a variable is minimal only if it does not cause the top event without that variable. See A. Rauzy,
/// <em>New algorithms for fault trees analysis</em>, Reliability Engineering and System Safety 40 (1993).
/// </remarks>
internal sealed class MinimalSolutions(CutSetDiagrams sets, Diagram function)
{
    private const int NotSatisfying = 1;
    private readonly ComputedTable _computed = new();

    /// <returns>The root of the cut set ZDD, or <see cref="NodeStore.Full"/> if the node limit is reached.</returns>
    public int Build()
    {
        var solutions = new int[function.Count];
        solutions[1] = 1;
        for (var node = 2; node < function.Count; node++)
        {
            var low = solutions[function.Low[node]];
            var high = Without(solutions[function.High[node]], function.Low[node]);
            solutions[node] = sets.CutOff(sets.Node(function.Level[node], high, low));
            if (solutions[node] == NodeStore.Full)
            {
                return NodeStore.Full;
            }
        }

        return solutions[function.Root];
    }

    /// <summary>Returns the sets of a family that do not satisfy the function at a BDD node.</summary>
    private int Without(int family, int node)
    {
        if (family == 0 || node == 1)
        {
            return 0;
        }

        if (node == 0 || family == 1)
        {
            // The empty set satisfies a coherent function only if the function is constant.
            return family;
        }

        if (_computed.TryFind(NotSatisfying, family, node, out var known))
        {
            return known;
        }

        System.Runtime.CompilerServices.RuntimeHelpers.EnsureSufficientExecutionStack();
        int result;
        var level = sets.Nodes.Level(family);
        if (function.Level[node] < level)
        {
            result = Without(family, function.Low[node]);
        }
        else
        {
            var (high, low) = function.Level[node] == level ? (function.High[node], function.Low[node]) : (node, node);
            var without = Without(sets.Nodes.Low(family), low);
            var with = without == NodeStore.Full ? without : Without(sets.Nodes.High(family), high);
            result = with == NodeStore.Full ? with : sets.Node(level, with, without);
        }

        if (result != NodeStore.Full)
        {
            _computed.Fit(sets.Nodes.Count);
            _computed.Store(NotSatisfying, family, node, result);
        }

        return result;
    }
}
