using SpofAnalyzers.Tests.Harness;
using SpofAnalyzers.Tests.Rules;

namespace SpofAnalyzers.Corpus.State;

/// <summary>
/// Runs all rules on the examples of critical and benign state, and evaluates only the rules for in-memory state.
/// </summary>
internal static class StateExampleResults
{
    private static readonly HashSet<string> Analyzed = ["SPOF4001", "SPOF4002", "SPOF4008"];

    public static IEnumerable<CriticalStateCase> Cases => [.. CriticalStateCriticalCases.All, .. CriticalStateBenignCases.All];

    /// <summary>A critical example that no rule reports, with the reason.</summary>
    public static IEnumerable<CriticalStateCase> KnownMisses =>
        Cases.Where(c => c.Expected.StartsWith("known miss:", StringComparison.Ordinal));

    /// <summary>A benign example that is reported anyway.</summary>
    public static IEnumerable<CriticalStateCase> KnownFalseAlarms =>
        CriticalStateBenignCases.All.Where(c => GetExpectedRule(c) is not null);

    public static async Task<IReadOnlyList<ProgramResult>> RunAsync()
    {
        var verdicts = new List<ProgramResult>();
        foreach (var row in Cases)
        {
            var test = new RuleTest { Analyzer = AllRules.Analyzers[0], Others = AllRules.Analyzers.RemoveAt(0) };
            var found = (await test.RunAsync(row.Source)).Select(d => d.Id).ToHashSet();
            var isCritical = row.Number.StartsWith('P');
            verdicts.Add(
                new ProgramResult(
                    row.Number,
                    Analyzed,
                    isCritical ? [GetExpectedRule(row) ?? "SPOF4001"] : new HashSet<string>(),
                    found
                )
            );
        }

        return verdicts;
    }

    /// <summary>Returns the rule that the row expects, or null for known misses and benign rows.</summary>
    private static string? GetExpectedRule(CriticalStateCase row) =>
        row.Expected[..8] is var rule && Analyzed.Contains(rule) ? rule : null;
}
