using System.Numerics;
using System.Text.Json;
using Spof.Analysis.FaultTrees;

namespace Spof.Reporting;

/// <summary>Writes the solution of a fault tree as JSON. The schema is documented in <c>docs/commands.md</c>.</summary>
public static class FaultTreeJson
{
    /// <summary>Writes the minimal cut sets, the probability of the top event and the importance measures.</summary>
    /// <param name="output">The stream to write to.</param>
    /// <param name="solution">The solved fault tree.</param>
    /// <param name="maxOrder">The requested maximum order of the cut sets; null for no limit.</param>
    /// <param name="limit">The maximum number of cut sets to list.</param>
    public static void Write(Stream output, FaultTreeSolution solution, int? maxOrder, int limit)
    {
        using var json = new Utf8JsonWriter(output, new JsonWriterOptions { Indented = true, NewLine = "\n" });
        var tree = solution.Tree;
        json.WriteStartObject();
        json.WriteString("schemaVersion", "1.0");
        json.WriteString("model", tree.Name);
        json.WriteString("top", tree.TopName);
        json.WriteNumber("gates", tree.Gates.Length);
        json.WriteNumber("events", tree.Events.Length);
        WriteCutSets(json, solution, maxOrder, limit);
        WriteNumber(json, "probability", solution.Probability);
        if (solution.MissingProbabilityReason is { } reason)
        {
            json.WriteString("noProbabilityBecause", reason);
        }

        WriteImportances(json, solution);
        json.WriteEndObject();
    }

    private static void WriteCutSets(Utf8JsonWriter json, FaultTreeSolution solution, int? maxOrder, int limit)
    {
        if (solution.CutSets is not { } sets)
        {
            json.WriteNull("minimalCutSets");
            json.WriteString("noMinimalCutSetsBecause", solution.MissingCutSetsReason);
            return;
        }

        json.WriteStartObject("minimalCutSets");
        WriteNumber(json, "maxOrder", maxOrder);
        WriteCount(json, "total", sets.TotalCount);
        json.WriteStartArray("byOrder");
        for (var order = 0; order < sets.CountByOrder.Length; order++)
        {
            if (!sets.CountByOrder[order].IsZero)
            {
                json.WriteStartObject();
                json.WriteNumber("order", order);
                WriteCount(json, "count", sets.CountByOrder[order]);
                json.WriteEndObject();
            }
        }

        json.WriteEndArray();
        json.WriteStartArray("listed");
        foreach (var set in sets.EnumerateAll().Take(limit))
        {
            json.WriteStartArray();
            foreach (var eventIndex in set)
            {
                json.WriteStringValue(solution.Tree.Events[eventIndex].Name);
            }

            json.WriteEndArray();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private static void WriteImportances(Utf8JsonWriter json, FaultTreeSolution solution)
    {
        json.WriteStartArray("importances");
        foreach (var importance in solution.Importances)
        {
            json.WriteStartObject();
            json.WriteString("event", solution.Tree.Events[importance.EventIndex].Name);
            WriteNumber(json, "probability", solution.Tree.Events[importance.EventIndex].Probability);
            WriteNumber(json, "birnbaum", importance.Birnbaum);
            WriteNumber(json, "criticality", importance.Criticality);
            WriteNumber(json, "fussellVesely", importance.FussellVesely);
            WriteNumber(json, "riskAchievementWorth", importance.RiskAchievementWorth);
            WriteNumber(json, "riskReductionWorth", importance.RiskReductionWorth);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    // Written as a string, because a count can exceed the precision of most JSON parsers.
    private static void WriteCount(Utf8JsonWriter json, string name, BigInteger count) =>
        json.WriteString(name, count.ToString(System.Globalization.CultureInfo.InvariantCulture));

    private static void WriteNumber(Utf8JsonWriter json, string name, double? value)
    {
        if (value is { } number && double.IsFinite(number))
        {
            json.WriteNumber(name, number);
        }
        else
        {
            json.WriteNull(name);
        }
    }
}
