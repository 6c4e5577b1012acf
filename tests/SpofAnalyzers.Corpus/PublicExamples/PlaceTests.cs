using Microsoft.CodeAnalysis;

namespace SpofAnalyzers.Corpus.PublicExamples;

public sealed class PlaceTests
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
            place.Now.SetEquals(found.Where(d => d.Severity == DiagnosticSeverity.Warning).Select(d => d.Id)),
            $"Should warn: {string.Join(' ', place.Now.Order())}\n{string.Join("\n", found)}"
        );
    }
}
