using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.Tests.FaultTrees;

internal static class FaultTreeTestHelpers
{
    public static FaultTreeSolution Solve(FaultTreeModel model, string? top = null, FaultTreeOptions? options = null) =>
        FaultTreeSolution.Solve(FaultTreeCompiler.Compile(model, top), options, TestContext.Current.CancellationToken);

    /// <summary>Creates a model in which every name that is not a gate is a basic event with the given probability.</summary>
    public static FaultTreeModel CreateModel(double? probability, params (string Name, GateFormula Formula)[] gates)
    {
        var names = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (_, formula) in gates)
        {
            CollectNames(formula, names);
        }

        return new FaultTreeModel(
            "test",
            [.. gates.Select(g => new GateDefinition(g.Name, g.Formula))],
            [.. names.Except(gates.Select(g => g.Name)).Select(n => new BasicEventDefinition(n, probability))],
            []
        );
    }

    public static GateFormula[] CreateEvents(string prefix, int count) =>
        [.. Enumerable.Range(1, count).Select(i => GateFormula.CreateReference($"{prefix}{i}"))];

    /// <summary>Returns the event names of each cut set, sorted.</summary>
    public static List<string> FormatCutSets(FaultTreeSolution solution) =>
        [
            .. solution
                .CutSets!.EnumerateAll()
                .Select(s => TruthTable.FormatCutSet(s.Select(e => solution.Tree.Events[e].Name)))
                .Order(StringComparer.Ordinal),
        ];

    private static void CollectNames(GateFormula formula, SortedSet<string> names)
    {
        if (formula is ReferenceFormula reference)
        {
            names.Add(reference.Name);
        }

        foreach (var argument in formula is OperationFormula operation ? operation.Arguments : [])
        {
            CollectNames(argument, names);
        }
    }
}
