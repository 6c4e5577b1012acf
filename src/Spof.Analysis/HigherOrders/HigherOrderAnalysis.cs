using System.Numerics;
using Spof.Analysis.CutSets;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.HigherOrders;

/// <summary>
/// Computes minimal cut sets of more than two failures from decision diagrams of each entry point's fault tree. It assumes the
/// best case for unknown values, so every listed cut set is certain.
/// </summary>
internal static class HigherOrderAnalysis
{
    /// <summary>The maximum number of cut sets of order three or higher that are listed for one entry point and mode.</summary>
    public const int MaxListedCutSets = 100;

    /// <summary>The maximum number of diagram nodes (about 30 bytes each) before the analysis of an entry point stops.</summary>
    private const int NodeLimit = 1 << 21;

    /// <summary>Counts the cut sets of each entry point by size, and lists some of those with three or more failures.</summary>
    /// <param name="solutions">The solved modes of a target.</param>
    /// <param name="maxOrder">The maximum number of failures in a cut set. The result is empty for 2 or less.</param>
    /// <param name="cancellation">Cancels the analysis.</param>
    public static ImmutableArray<HigherOrderCutSets> CountCutSets(
        Dictionary<OperationMode, ModeSolutionPair> solutions,
        int maxOrder,
        CancellationToken cancellation
    ) => maxOrder <= 2 ? [] : [.. Modes.Serving.SelectMany(m => AnalyzeMode(solutions[m].Optimistic, m, maxOrder, cancellation))];

    private static IEnumerable<HigherOrderCutSets> AnalyzeMode(
        ModeSolution solution,
        OperationMode mode,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var entryPoints = solution.Graph.Index.Target.EntryPoints;
        SystemTree tree;
        try
        {
            tree = SystemTree.FromGraph(solution.Graph, EventScope.Instances).FilterEvents(e => e.Failure.Count <= maxOrder);
        }
        catch (SystemTreeException problem)
        {
            return entryPoints.Select(e => new HigherOrderCutSets
            {
                EntryPointId = e.Id,
                Mode = mode,
                NotComputedReason = problem.Message,
            });
        }

        // Entry points with the same top event share their cut sets, but each has its own path from the failures.
        var solvedByTopNode = new Dictionary<int, (FaultTreeSolution Solution, UnitFailureTree Tree)>();
        var tracer = new InstanceFailureTracer(solution);
        return entryPoints.Select(AnalyzeEntryPoint);

        HigherOrderCutSets AnalyzeEntryPoint(EntryPoint entryPoint, int entryPointIndex)
        {
            var topNode = tree.GetTopNode(entryPointIndex);
            if (!solvedByTopNode.TryGetValue(topNode, out var solved))
            {
                var unitTree = UnitFailureTree.FromEntryPoint(tree.GetEntryPointTree(entryPointIndex));
                var options = new FaultTreeOptions
                {
                    MaxOrder = maxOrder,
                    ShouldComputeProbability = false,
                    NodeLimit = NodeLimit,
                };
                solved = (FaultTreeSolution.Solve(unitTree.Tree, options, cancellation), unitTree);
                solvedByTopNode.Add(topNode, solved);
            }

            var result = new HigherOrderCutSets
            {
                EntryPointId = entryPoint.Id,
                Mode = mode,
                NotComputedReason = solved.Solution.MissingCutSetsReason,
                Counts = [],
                CutSets = [],
            };
            if (solved.Solution.CutSets is not { } sets)
            {
                return result;
            }

            var counts = Enumerable.Range(1, maxOrder).Select(order => new CutSetCount(order, CountCutSetsOfOrder(sets, order)));
            var higherOrders = Enumerable.Range(3, maxOrder - 2);
            var listedFailures = higherOrders
                .SelectMany(sets.EnumerateByOrder)
                .Take(MaxListedCutSets)
                .Select(solved.Tree.ToFailureEvents);
            var cutSets = listedFailures.Select(failures => new CutSet(
                failures,
                OutageCertainty.Certain,
                tracer.FindWitness(failures, entryPointIndex),
                []
            ));
            return result with { Counts = [.. counts], CutSets = [.. cutSets.Order(CutSetComparer.Instance)] };
        }
    }

    private static ulong CountCutSetsOfOrder(MinimalCutSets sets, int order) =>
        order < sets.CountByOrder.Length ? (ulong)BigInteger.Min(sets.CountByOrder[order], ulong.MaxValue) : 0;
}
