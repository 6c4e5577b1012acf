using Microsoft.CodeAnalysis;

namespace SpofAnalyzers.Corpus.PublicExamples;

public sealed class PublicExampleTests
{
    public static TheoryData<string> Titles => [.. PublicExampleRunner.All.Select(p => p.Rule + ": " + p.Title)];

    [Fact]
    public void Every_warning_rule_has_ten_examples_from_public_code() =>
        Assert.Equal(
            "",
            string.Join(
                ' ',
                AllRules
                    .ById.Values.Where(r => r is { IsEnabledByDefault: true, DefaultSeverity: DiagnosticSeverity.Warning })
                    .Select(r => r.Id)
                    .Where(id => PublicExampleRunner.All.Count(p => p.Rule == id) < 10)
            )
        );

    [Theory, MemberData(nameof(Titles))]
    public async Task An_example_from_public_code_has_its_recorded_warnings(string title)
    {
        var place = PublicExampleRunner.All.Single(p => p.Rule + ": " + p.Title == title);
        var found = await PublicExampleRunner.RunAsync(place);
        Assert.True(
            place.Now.SetEquals(found.Where(IsWarning).Select(d => d.Id)),
            $"Should warn: {string.Join(' ', place.Now.Order())}\n{string.Join("\n", found)}"
        );
    }

    /// <summary>The examples of SPOF4002 describe the recommended mode.</summary>
    private static bool IsWarning(Diagnostic diagnostic) =>
        diagnostic.Severity == DiagnosticSeverity.Warning
        || (diagnostic.Id == "SPOF4002" && !diagnostic.Properties.ContainsKey("hasUnknownWriter"));
}
