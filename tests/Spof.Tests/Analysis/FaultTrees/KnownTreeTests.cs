using System.Numerics;
using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Tests.FaultTrees;

/// <summary>Tests fault trees that have a closed-form solution.</summary>
public sealed class KnownTreeTests
{
    [Fact]
    public void A_bridge_of_five_components_has_four_minimal_cut_sets()
    {
        // The textbook bridge: a and b leave the source, d and e reach the sink, and c joins them. Its reliability is 0.97848 if
        // each component has 0.9.
        var model = FaultTreeTestHelpers.CreateModel(
            0.1,
            ("top", GateFormula.CreateAnd(Path("a", "d"), Path("b", "e"), Path("a", "c", "e"), Path("b", "c", "d")))
        );
        var solution = FaultTreeTestHelpers.Solve(model);
        Assert.Equal(["a+b", "a+c+e", "b+c+d", "d+e"], FaultTreeTestHelpers.FormatCutSets(solution));
        Assert.Equal(1 - 0.97848, solution.Probability!.Value, 1e-15);

        static GateFormula Path(params string[] parts) => GateFormula.CreateOr([.. parts.Select(GateFormula.CreateReference)]);
    }

    [Theory]
    [InlineData(3, 2)]
    [InlineData(20, 7)]
    [InlineData(60, 31)]
    public void At_least_k_of_n_is_the_binomial_distribution(int n, int k)
    {
        var solution = FaultTreeTestHelpers.Solve(
            FaultTreeTestHelpers.CreateModel(
                0.25,
                ("top", GateFormula.CreateAtLeast(k, FaultTreeTestHelpers.CreateEvents("e", n)))
            )
        );
        var expected = Enumerable
            .Range(k, n - k + 1)
            .Sum(i => (double)ComputeBinomial(n, i) * Math.Pow(0.25, i) * Math.Pow(0.75, n - i));
        Assert.Equal(1, solution.Probability!.Value / expected, 1e-12);
        Assert.Equal(ComputeBinomial(n, k), solution.CutSets!.TotalCount);
        Assert.Equal(ComputeBinomial(n, k), solution.CutSets.CountByOrder[k]);
        Assert.Equal(k, solution.CutSets.EnumerateAll().First().Length);
    }

    [Fact]
    public void A_cut_set_count_beyond_64_bits_is_exact_and_the_first_sets_are_listed()
    {
        var groups = Enumerable
            .Range(0, 40)
            .Select(g => GateFormula.CreateOr(FaultTreeTestHelpers.CreateEvents($"g{g}e", 30)))
            .ToArray();
        var solution = FaultTreeTestHelpers.Solve(FaultTreeTestHelpers.CreateModel(0.5, ("top", GateFormula.CreateAnd(groups))));
        Assert.Equal(BigInteger.Pow(30, 40), solution.CutSets!.TotalCount);
        Assert.Equal(100, solution.CutSets.EnumerateAll().Take(100).Distinct().Count());
        Assert.All(solution.CutSets.EnumerateAll().Take(100), s => Assert.Equal(40, s.Length));
    }

    [Fact]
    public void A_set_with_more_events_than_a_word_has_bits_is_listed()
    {
        var solution = FaultTreeTestHelpers.Solve(
            FaultTreeTestHelpers.CreateModel(
                0.5,
                (
                    "top",
                    GateFormula.CreateOr(
                        GateFormula.CreateAnd(FaultTreeTestHelpers.CreateEvents("a", 70)),
                        GateFormula.CreateAnd(FaultTreeTestHelpers.CreateEvents("b", 90)),
                        GateFormula.CreateReference("c")
                    )
                )
            )
        );
        Assert.Equal([1, 70, 90], solution.CutSets!.EnumerateAll().Select(s => s.Length));
    }

    [Fact]
    public void An_order_limit_omits_only_larger_cut_sets_even_across_modules()
    {
        var pair = GateFormula.CreateAnd(GateFormula.CreateReference("a"), GateFormula.CreateReference("b"));
        var model = FaultTreeTestHelpers.CreateModel(
            0.5,
            (
                "top",
                GateFormula.CreateOr(
                    GateFormula.CreateAnd(GateFormula.CreateReference("m"), GateFormula.CreateReference("c")),
                    GateFormula.CreateReference("d")
                )
            ),
            ("m", GateFormula.CreateOr(pair, GateFormula.CreateReference("x")))
        );
        var two = FaultTreeTestHelpers.Solve(model, options: new FaultTreeOptions { MaxOrder = 2 });
        Assert.Equal(["c+x", "d"], FaultTreeTestHelpers.FormatCutSets(two));
        Assert.Equal(["a+b+c", "c+x", "d"], FaultTreeTestHelpers.FormatCutSets(FaultTreeTestHelpers.Solve(model)));
    }

    [Theory]
    [InlineData(true, "", 1)]
    [InlineData(false, null, 0)]
    public void A_constant_top_event_has_the_empty_cut_set_or_no_cut_set(bool value, string? sets, double probability)
    {
        var model = new FaultTreeModel(
            "m",
            [new GateDefinition("top", GateFormula.CreateOr(GateFormula.CreateReference("h"), new ConstantFormula(false)))],
            [],
            [new HouseEventDefinition("h", value)]
        );
        var solution = FaultTreeTestHelpers.Solve(model);
        Assert.Equal(sets is null ? [] : [sets], FaultTreeTestHelpers.FormatCutSets(solution));
        Assert.Equal(probability, solution.Probability);
    }

    [Fact]
    public void Cut_sets_are_found_even_if_an_event_has_no_probability()
    {
        var solution = FaultTreeTestHelpers.Solve(
            FaultTreeTestHelpers.CreateModel(
                null,
                ("top", GateFormula.CreateOr(GateFormula.CreateReference("a"), GateFormula.CreateReference("b")))
            )
        );
        Assert.Equal(["a", "b"], FaultTreeTestHelpers.FormatCutSets(solution));
        Assert.Null(solution.Probability);
        Assert.Equal("'a' has no probability", solution.MissingProbabilityReason);
    }

    [Fact]
    public void A_BDD_that_grows_too_large_is_abandoned_with_a_reason()
    {
        // The pairs overlap, so no variable order keeps all of them adjacent.
        var pairs = Enumerable
            .Range(0, 12)
            .SelectMany(i =>
                Enumerable
                    .Range(i + 1, 11)
                    .Select(j =>
                        GateFormula.CreateAnd(GateFormula.CreateReference($"e{i}"), GateFormula.CreateReference($"e{j}"))
                    )
            )
            .ToArray();
        var model = FaultTreeTestHelpers.CreateModel(0.5, ("top", GateFormula.CreateAtLeast(9, pairs)));
        var solution = FaultTreeTestHelpers.Solve(model, options: new FaultTreeOptions { NodeLimit = 100 });
        Assert.Null(solution.CutSets);
        Assert.Null(solution.Probability);
        Assert.Equal("a diagram of its minimal cut sets of 'top' has more than 100 nodes", solution.MissingCutSetsReason);
        Assert.NotNull(FaultTreeTestHelpers.Solve(model).Probability);
    }

    [Fact]
    public void A_chain_of_100000_gates_and_a_BDD_of_100000_levels_are_solved()
    {
        const int Length = 100_000;
        var gates = Enumerable
            .Range(0, Length)
            .Select(i => new GateDefinition(
                $"g{i}",
                i + 1 == Length ? GateFormula.CreateReference("shared")
                    : i % 2 == 0
                        ? GateFormula.CreateOr(GateFormula.CreateReference($"e{i}"), GateFormula.CreateReference($"g{i + 1}"))
                    : GateFormula.CreateAnd(
                        GateFormula.CreateOr(GateFormula.CreateReference("shared"), GateFormula.CreateReference($"e{i}")),
                        GateFormula.CreateReference($"g{i + 1}")
                    )
            ));
        var model = new FaultTreeModel(
            "chain",
            [.. gates],
            [
                new BasicEventDefinition("shared", 0.001),
                .. Enumerable.Range(0, Length - 1).Select(i => new BasicEventDefinition($"e{i}", 1e-9)),
            ],
            []
        );
        var solution = FaultTreeTestHelpers.Solve(model, options: new FaultTreeOptions { MaxOrder = 2 });
        Assert.Contains("e0", FaultTreeTestHelpers.FormatCutSets(solution));
        Assert.InRange(solution.Probability!.Value, 0.001, 0.0011);
    }

    private static BigInteger ComputeBinomial(int n, int k) =>
        Enumerable.Range(1, k).Aggregate(BigInteger.One, (c, i) => c * (n - k + i) / i);
}
