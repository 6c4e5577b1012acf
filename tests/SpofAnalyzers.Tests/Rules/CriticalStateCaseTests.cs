using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class CriticalStateCaseTests
{
    public static TheoryData<CriticalStateCase> Critical => [.. CriticalStateCriticalCases.All];

    public static TheoryData<CriticalStateCase> Benign => [.. CriticalStateBenignCases.All];

    [Theory, MemberData(nameof(Critical))]
    public Task Critical_state_is_reported_unless_another_rule_covers_it_or_it_is_a_known_miss(CriticalStateCase row) =>
        Verify(row);

    [Theory, MemberData(nameof(Benign))]
    public Task Benign_state_is_not_reported(CriticalStateCase row) => Verify(row);

    [Fact]
    public void Both_example_lists_are_complete()
    {
        Assert.Equal(32, CriticalStateCriticalCases.All.Select(c => c.Number.TrimEnd('b')).Distinct().Count());
        Assert.Equal(35, CriticalStateBenignCases.All.Select(c => c.Number.TrimEnd('b')).Distinct().Count());
    }

    private static async Task Verify(CriticalStateCase row)
    {
        DiagnosticSeverity? severity = row.Expected switch
        {
            "SPOF4001 warning" => DiagnosticSeverity.Warning,
            "SPOF4001 info" => DiagnosticSeverity.Info,
            _ => null,
        };
        var marks = MarkedSource.Parse(row.Source).Spans.Select(s => s.Span);
        Assert.Equal(severity is null ? 0 : 1, marks.Count());
        var found = await new RuleTest
        {
            Analyzer = new CriticalStateAnalyzer(),
            Others = [new DefaultRulesAnalyzer()],
            Rule = "SPOF4001",
        }.RunAsync(row.Source);
        Assert.Equal(marks.Select(m => (severity!.Value, m)), found.Select(d => (d.Severity, d.Location.SourceSpan)));
        if (row.Expected.Split(':')[0] is var owner and ("SPOF4002" or "SPOF4008"))
        {
            Assert.Single(
                await new RuleTest
                {
                    Analyzer = new DefaultRulesAnalyzer(),
                    Others = [new FactRulesAnalyzer()],
                    Rule = owner,
                }.RunAsync(row.Source)
            );
        }
    }
}
