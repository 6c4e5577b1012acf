using System.Collections.Immutable;
using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Tests.FaultTrees;

public sealed class AlgebraTests
{
    private const int Trees = 2000;

    [Fact]
    public void A_spare_for_an_event_adds_no_cut_set_and_no_probability()
    {
        for (var seed = 0; seed < Trees; seed++)
        {
            var model = RandomTrees.Create(seed);
            var before = FaultTreeTestHelpers.Solve(model, "g0");
            var after = FaultTreeTestHelpers.Solve(WithSpare(model, "e0"), "g0");
            var cuts = before
                .CutSets!.EnumerateAll()
                .Select(s => s.Select(e => before.Tree.Events[e].Name).ToHashSet())
                .ToArray();
            foreach (var set in after.CutSets!.EnumerateAll())
            {
                var names = set.Select(e => after.Tree.Events[e].Name).ToHashSet();
                Assert.True(cuts.Any(c => c.IsSubsetOf(names)), $"seed {seed}: {TruthTable.FormatCutSet(names)}");
            }

            Assert.True(after.Probability <= before.Probability * (1 + 1e-14), $"seed {seed}");
        }
    }

    [Fact]
    public void Renaming_and_reordering_do_not_change_the_result()
    {
        for (var seed = 0; seed < Trees; seed++)
        {
            var model = RandomTrees.Create(seed);
            var (before, after) = (
                FaultTreeTestHelpers.Solve(model, "g0"),
                FaultTreeTestHelpers.Solve(RenameAndShuffle(model, new Random(seed)), "Xg0")
            );
            Assert.Equal(
                FaultTreeTestHelpers.FormatCutSets(before),
                FaultTreeTestHelpers
                    .FormatCutSets(after)
                    .Select(s => s.Replace("X", "", StringComparison.Ordinal))
                    .Order(StringComparer.Ordinal)
            );
            Assert.Equal(before.Probability!.Value, after.Probability!.Value, 1e-13);
        }
    }

    private static FaultTreeModel WithSpare(FaultTreeModel model, string name)
    {
        var spared = GateFormula.CreateAnd(GateFormula.CreateReference(name), GateFormula.CreateReference("spare"));
        return model with
        {
            Gates =
            [
                .. model.Gates.Select(g =>
                    g with
                    {
                        Formula = RewriteFormula(g.Formula, n => n == name ? spared : GateFormula.CreateReference(n), a => a),
                    }
                ),
            ],
            Events = model.Events.Add(new BasicEventDefinition("spare", 0.5)),
        };
    }

    private static FaultTreeModel RenameAndShuffle(FaultTreeModel model, Random random) =>
        model with
        {
            Gates =
            [
                .. model
                    .Gates.OrderBy(_ => random.Next())
                    .Select(g => new GateDefinition(
                        "X" + g.Name,
                        RewriteFormula(
                            g.Formula,
                            n => GateFormula.CreateReference("X" + n),
                            a => [.. a.OrderBy(_ => random.Next())]
                        )
                    )),
            ],
            Events = [.. model.Events.OrderBy(_ => random.Next()).Select(e => e with { Name = "X" + e.Name })],
            HouseEvents = [.. model.HouseEvents.Select(h => h with { Name = "X" + h.Name })],
        };

    private static GateFormula RewriteFormula(
        GateFormula formula,
        Func<string, GateFormula> rename,
        Func<ImmutableArray<GateFormula>, ImmutableArray<GateFormula>> order
    ) =>
        formula switch
        {
            ReferenceFormula reference => rename(reference.Name),
            OperationFormula operation => operation with
            {
                Arguments = order([.. operation.Arguments.Select(a => RewriteFormula(a, rename, order))]),
            },
            _ => formula,
        };
}
