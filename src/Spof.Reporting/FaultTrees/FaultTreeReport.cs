using System.Globalization;
using System.Numerics;
using Spof.Analysis.FaultTrees;

namespace Spof.Reporting;

/// <summary>Writes the solution of a fault tree as text.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="solution">The solved fault tree.</param>
/// <param name="maxOrder">The requested maximum order of the cut sets; null for no limit.</param>
/// <param name="limit">The maximum number of cut sets, and of events, to list.</param>
public sealed class FaultTreeReport(TextWriter output, FaultTreeSolution solution, int? maxOrder, int limit)
{
    private readonly FaultTree _tree = solution.Tree;

    public void Write()
    {
        output.WriteLine($"Fault tree {SafeText.MakeSafe(_tree.Name)}, top event {SafeText.MakeSafe(_tree.TopName)}");
        output.WriteLine(
            $"{Phrases.FormatCount(_tree.Gates.Length, "gate", "gates")}, {Phrases.FormatCount(_tree.Events.Length, "basic event", "basic events")}"
        );
        output.WriteLine();
        WriteCutSets();
        output.WriteLine();
        output.WriteLine(
            solution.Probability is { } p
                ? $"Probability of the top event  {FormatFullPrecision(p)}"
                : $"Probability of the top event: none, {SafeText.MakeSafe(solution.MissingProbabilityReason!)}"
        );
        if (!solution.Importances.IsEmpty && limit > 0)
        {
            output.WriteLine();
            WriteImportances();
        }
    }

    private void WriteCutSets()
    {
        var title = "Minimal cut sets" + (maxOrder is { } order ? $" up to order {order}" : "");
        if (solution.CutSets is not { } sets)
        {
            output.WriteLine($"{title}: none, {SafeText.MakeSafe(solution.MissingCutSetsReason!)}");
            return;
        }

        output.WriteLine($"{title}: {FormatCount(sets.TotalCount)}");
        for (var i = 0; i < sets.CountByOrder.Length; i++)
        {
            if (!sets.CountByOrder[i].IsZero)
            {
                output.WriteLine($"  order {i, -3} {FormatCount(sets.CountByOrder[i]), 20}");
            }
        }

        var listed = sets.EnumerateAll().Take(limit).ToArray();
        if (listed.Length == 0)
        {
            return;
        }

        output.WriteLine();
        output.WriteLine(listed.Length == sets.TotalCount ? "All of them" : $"The first {listed.Length}");
        foreach (var set in listed)
        {
            output.WriteLine($"  {set.Length, -3} {FormatCutSet(set)}");
        }
    }

    private string FormatCutSet(ImmutableArray<int> set) =>
        set.IsEmpty
            ? "(nothing: the top event always happens)"
            : string.Join(", ", set.Select(e => SafeText.MakeSafe(_tree.Events[e].Name)));

    private void WriteImportances()
    {
        var listed = solution
            .Importances.OrderByDescending(i => i.Criticality)
            .ThenByDescending(i => i.Birnbaum)
            .ThenBy(i => i.EventIndex)
            .Take(limit)
            .ToArray();
        var width = Math.Clamp(listed.Max(i => SafeText.MakeSafe(_tree.Events[i.EventIndex].Name).Length), 5, 40);
        output.WriteLine(
            listed.Length == solution.Importances.Length
                ? "Importance"
                : $"Importance, the first {listed.Length} of {solution.Importances.Length}"
        );
        output.WriteLine(
            $"  {"event".PadRight(width)}  probability   Birnbaum  criticality  Fussell-Vesely        RAW        RRW"
        );
        foreach (var i in listed)
        {
            var basicEvent = _tree.Events[i.EventIndex];
            output.WriteLine(
                $"  {SafeText.MakeSafe(basicEvent.Name).PadRight(width)}  {FormatRounded(basicEvent.Probability!.Value), 11} {FormatRounded(i.Birnbaum), 10} {FormatRounded(i.Criticality), 12} {FormatRounded(i.FussellVesely), 15} {FormatRounded(i.RiskAchievementWorth), 10} {FormatRounded(i.RiskReductionWorth), 10}"
            );
        }
    }

    private static string FormatCount(BigInteger count) => count.ToString("N0", CultureInfo.InvariantCulture);

    private static string FormatFullPrecision(double probability) => probability.ToString("G15", CultureInfo.InvariantCulture);

    private static string FormatRounded(double value) =>
        value switch
        {
            double.PositiveInfinity => "∞",
            double.NegativeInfinity or double.NaN => "-",
            _ => value.ToString("G4", CultureInfo.InvariantCulture),
        };
}
