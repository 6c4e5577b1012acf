using System.Numerics;
using Spof.Analysis.Availability;
using Spof.Analysis.CutSets;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.OpenPsa;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Tests.FaultTrees;

public sealed class TreeOracleTests
{
    private static readonly int Trees = RandomCases.GetCount(500);

    [Fact]
    public void All_engines_match_the_truth_table_cut_sets_on_random_trees()
    {
        var (sets, large) = (0, 0);
        for (var seed = 0; seed < Trees; seed++)
        {
            var model = RandomTrees.Create(seed);
            var tree = FaultTreeCompiler.Compile(model, "g0");
            var expected = new TruthTable(model, "g0").FindMinimalCutSets();
            sets += expected.Count;
            large += expected.Count(s => GetOrder(s) > 2);
            foreach (var engine in Enum.GetValues<FaultTreeEngine>())
            {
                AssertSameCutSets(
                    seed,
                    engine,
                    expected,
                    Solve(tree, new FaultTreeOptions { Engine = engine, ShouldComputeProbability = false }),
                    int.MaxValue
                );
                var order = 1 + (seed % 3);
                AssertSameCutSets(
                    seed,
                    engine,
                    expected,
                    Solve(
                        tree,
                        new FaultTreeOptions
                        {
                            Engine = engine,
                            ShouldComputeProbability = false,
                            MaxOrder = order,
                        }
                    ),
                    order
                );
            }

            Assert.Equal(FilterByMaxOrder(expected, 2).Where(s => s.Length > 0), SolveWithCutFamilies(tree));
        }

        // Verify that the random trees cover the interesting cases.
        Assert.True(sets > 3 * Trees / 2 && large > Trees / 3, $"{sets} sets, {large} of more than two events");
    }

    [Fact]
    public void Probability_and_derivatives_equal_exact_rational_arithmetic_on_random_trees()
    {
        for (var seed = 0; seed < Trees; seed++)
        {
            var model = RandomTrees.Create(seed);
            var solution = Solve(FaultTreeCompiler.Compile(model, "g0"), new FaultTreeOptions { ShouldFindCutSets = false });
            var oracle = new TruthTable(model, "g0");
            var p = oracle.ComputeProbabilityNumerator();
            AssertNear(seed, p * oracle.Unit, solution.Probability!.Value);
            var events = solution.Tree.Events;
            var (_, derivatives) = solution.ProbabilityFunction!.Differentiate([.. events.Select(e => e.Probability!.Value)]);
            foreach (var (basicEvent, derivative) in events.Zip(derivatives))
            {
                var e = Array.FindIndex([.. model.Events], d => d.Name == basicEvent.Name);
                var (with, without) = (oracle.ComputeProbabilityNumerator(e, true), oracle.ComputeProbabilityNumerator(e, false));
                AssertNear(seed, (with - without) * oracle.Unit, derivative);
            }
        }
    }

    [Fact]
    public void The_probability_bounds_enclose_the_truth_table_value_on_random_trees()
    {
        const double Tolerance = 1e-12;
        var tight = 0;
        for (var seed = 0; seed < Trees; seed++)
        {
            var model = RandomTrees.Create(seed);
            var tree = FaultTreeCompiler.Compile(model, "g0");
            var table = new TruthTable(model, "g0");

            var (lower, upper) = new ProbabilityBounds(tree).ComputeBounds([.. tree.Events.Select(e => e.Probability!.Value)]);

            Assert.InRange(table.ComputeProbabilityNumerator() * table.Unit, lower - Tolerance, upper + Tolerance);
            tight += lower > 0 && upper < 1 && upper - lower < Tolerance ? 1 : 0;
        }

        // The bounds of a plain OR gate are equal. This rules out the trivial bounds 0 and 1.
        Assert.NotEqual(0, tight);
    }

    [Fact]
    public void A_tree_written_and_read_again_is_the_same_tree()
    {
        for (var seed = 0; seed < Trees; seed += 2)
        {
            var tree = FaultTreeCompiler.Compile(RandomTrees.Create(seed), "g0");
            using var stream = new MemoryStream();
            OpenPsaWriter.Write(tree, stream);
            stream.Position = 0;
            var again = FaultTreeCompiler.Compile(OpenPsaReader.Read(stream));
            Assert.Equal(tree.Events, again.Events);
            var (before, after) = (Solve(tree, new FaultTreeOptions()), Solve(again, new FaultTreeOptions()));
            Assert.Equal(FaultTreeTestHelpers.FormatCutSets(before), FaultTreeTestHelpers.FormatCutSets(after));
            AssertNear(seed, before.Probability!.Value, after.Probability!.Value);
        }
    }

    private static FaultTreeSolution Solve(FaultTree tree, FaultTreeOptions options) =>
        FaultTreeSolution.Solve(tree, options, TestContext.Current.CancellationToken);

    private static void AssertSameCutSets(
        int seed,
        FaultTreeEngine engine,
        List<string> all,
        FaultTreeSolution solution,
        int maxOrder
    )
    {
        var expected = FilterByMaxOrder(all, maxOrder);
        var actual = FaultTreeTestHelpers.FormatCutSets(solution);
        if (!expected.SequenceEqual(actual))
        {
            Assert.Fail(
                $"seed {seed}, {engine}, up to {maxOrder}: missing [{string.Join("; ", expected.Except(actual))}], too many [{string.Join("; ", actual.Except(expected))}]"
            );
        }

        var counts = solution.CutSets!.CountByOrder;
        for (var order = 0; order < counts.Length; order++)
        {
            Assert.Equal(expected.Count(s => GetOrder(s) == order), counts[order]);
        }

        Assert.Equal(expected.Count, solution.CutSets.TotalCount);
    }

    private static List<string> FilterByMaxOrder(List<string> sets, int order) => [.. sets.Where(s => GetOrder(s) <= order)];

    private static int GetOrder(string set) => set.Length == 0 ? 0 : set.Count(c => c == '+') + 1;

    /// <summary>Solves the same tree with the order-2 cut set families that the system analysis uses.</summary>
    private static List<string> SolveWithCutFamilies(FaultTree tree)
    {
        if (tree.Events.IsEmpty)
        {
            return [];
        }

        // Each node is a function of its own event or of one gate.
        var nodes = tree.Events.Length + tree.Gates.Length;
        var leaves = new CutSetFamilyTable();
        for (var node = 0; node < nodes; node++)
        {
            leaves.AddFamily(tree.IsEvent(node) ? [node] : [], []);
        }

        var graph = new MonotoneGraph
        {
            FunctionCount = nodes,
            HardEdgeOffsets = new int[nodes + 1],
            HardEdgeTargets = [],
            GateOffsets = [.. Enumerable.Range(0, nodes + 1).Select(n => Math.Max(0, n - tree.Events.Length))],
            GateThresholds = [.. tree.Gates.Select(g => g.Threshold)],
            GateChildOffsets = [0, .. tree.Gates.Select((_, i) => tree.Gates.Take(i + 1).Sum(g => g.Children.Length))],
            GateChildFunctions = [.. tree.Gates.SelectMany(g => g.Children)],
        };
        var top = CutSetFamilySolver.Solve(
            graph,
            new EvaluationOrder(graph, [tree.TopNode]),
            [tree.TopNode],
            leaves,
            tree.Events.Length,
            tree.Events.Length,
            2,
            CancellationToken.None
        )[0];
        var pairs = top.Pairs.Select(p =>
            TruthTable.FormatCutSet([
                tree.Events[CutSetFamily.GetFirstEvent(p)].Name,
                tree.Events[CutSetFamily.GetSecondEvent(p)].Name,
            ])
        );
        return [.. top.Singles.Select(e => tree.Events[e].Name).Concat(pairs).Order(StringComparer.Ordinal)];
    }

    private static void AssertNear(int seed, double expected, double actual)
    {
        if (!(expected == actual || Math.Abs(expected - actual) <= 1e-13 * Math.Max(1, Math.Abs(expected))))
        {
            Assert.Fail(FormattableString.Invariant($"seed {seed}: {expected:R} expected, {actual:R} computed"));
        }
    }
}
