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
                WhyNotComputed = problem.Message,
            });
        }

        // Entry points with the same top event share their cut sets, but each has its own witnesses.
        var solved = new Dictionary<int, (FaultTreeSolution Solution, UnitFailureTree Tree)>();
        var witnesses = new InstanceFailureTracer(solution);
        return entryPoints.Select(
            (entryPoint, e) =>
            {
                if (!solved.TryGetValue(tree.GetTopNode(e), out var answer))
                {
                    var units = UnitFailureTree.FromEntryPoint(tree.GetEntryPointTree(e));
                    var options = new FaultTreeOptions
                    {
                        MaxOrder = maxOrder,
                        ShouldComputeProbability = false,
                        NodeLimit = NodeLimit,
                    };
                    solved.Add(tree.GetTopNode(e), answer = (FaultTreeSolution.Solve(units.Tree, options, cancellation), units));
                }

                var result = new HigherOrderCutSets
                {
                    EntryPointId = entryPoint.Id,
                    Mode = mode,
                    WhyNotComputed = answer.Solution.MissingCutSetsReason,
                    Counts = [],
                    CutSets = [],
                };
                if (answer.Solution.CutSets is not { } sets)
                {
                    return result;
                }

                return result with
                {
                    Counts = [.. Enumerable.Range(1, maxOrder).Select(o => new CutSetCount(o, CountCutSetsOfOrder(sets, o)))],
                    CutSets =
                    [
                        .. Enumerable
                            .Range(3, maxOrder - 2)
                            .SelectMany(sets.EnumerateByOrder)
                            .Take(MaxListedCutSets)
                            .Select(s => answer.Tree.ToFailureEvents(s))
                            .Select(failures => new CutSet(
                                failures,
                                OutageCertainty.Certain,
                                witnesses.FindWitness(failures, e),
                                []
                            ))
                            .Order(CutSetComparer.Instance),
                    ],
                };
            }
        );
    }

    private static ulong CountCutSetsOfOrder(MinimalCutSets sets, int order) =>
        order < sets.CountByOrder.Length ? (ulong)BigInteger.Min(sets.CountByOrder[order], ulong.MaxValue) : 0;
}
