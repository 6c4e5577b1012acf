using System.Numerics;
using Spof.Analysis.CutSets;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.HigherOrders;

/// <summary>
/// Minimal cut sets of more than two losses, from decision diagrams over the fault tree of each entry point. Unknowns are read favourably:
/// what is listed is certain.
/// </summary>
internal static class HigherOrderAnalysis
{
    /// <summary>Sets of three or more that are listed for one entry point and mode; more of them say nothing new to a reader.</summary>
    public const int Listed = 100;

    /// <summary>Nodes of a diagram, of about 30 bytes, before an entry point is given up.</summary>
    private const int NodeLimit = 1 << 21;

    /// <param name="solutions">The solved modes of a target.</param>
    /// <param name="maxOrder">Largest number of losses; up to 2 there is nothing to add to the solved families.</param>
    /// <param name="cancellation">Ends the work early.</param>
    public static ImmutableArray<HigherOrderCutSets> CountCutSets(
        Dictionary<Mode, SolvedMode> solutions,
        int maxOrder,
        CancellationToken cancellation
    ) => maxOrder <= 2 ? [] : [.. Modes.Serving.SelectMany(m => OfMode(solutions[m].Favourable, m, maxOrder, cancellation))];

    private static IEnumerable<HigherOrderCutSets> OfMode(
        ModeSolution solution,
        Mode mode,
        int maxOrder,
        CancellationToken cancellation
    )
    {
        var entryPoints = solution.Graph.Index.Target.EntryPoints;
        SystemTree tree;
        try
        {
            tree = SystemTree.FromGraph(solution.Graph, EventScope.Instances).Where(e => e.Failure.Count <= maxOrder);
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

        // Entry points that go down together have the same sets, with a way of their own.
        var solved = new Dictionary<int, (FaultTreeSolution Solution, UnitTree Tree)>();
        var witnesses = new InstanceWitnesses(solution);
        return entryPoints.Select(
            (entryPoint, e) =>
            {
                if (!solved.TryGetValue(tree.TopOf(e), out var answer))
                {
                    var units = UnitTree.FromEntryPoint(tree.Below(e));
                    var options = new FaultTreeOptions
                    {
                        MaxOrder = maxOrder,
                        Probability = false,
                        NodeLimit = NodeLimit,
                    };
                    solved.Add(tree.TopOf(e), answer = (FaultTreeSolution.Solve(units.Tree, options, cancellation), units));
                }

                var sets = answer.Solution.CutSets;
                return new HigherOrderCutSets
                {
                    EntryPointId = entryPoint.Id,
                    Mode = mode,
                    WhyNotComputed = answer.Solution.WhyNoCutSets,
                    Counts = sets is null
                        ? []
                        : [.. Enumerable.Range(1, maxOrder).Select(o => new CutSetCount(o, CountOf(sets, o)))],
                    CutSets = sets is null
                        ? []
                        :
                        [
                            .. Enumerable
                                .Range(3, maxOrder - 2)
                                .SelectMany(sets.OfOrder)
                                .Take(Listed)
                                .Select(s => answer.Tree.Failures(s))
                                .Select(lost => new CutSet(lost, Verdict.Certain, witnesses.WitnessesOfLoss(lost, e), []))
                                .Order(CutSetOrder.Instance),
                        ],
                };
            }
        );
    }

    private static ulong CountOf(MinimalCutSets sets, int order) =>
        order < sets.CountByOrder.Length ? (ulong)BigInteger.Min(sets.CountByOrder[order], ulong.MaxValue) : 0;
}
