using Microsoft.CodeAnalysis;

namespace SpofAnalyzers.Corpus.Places;

public sealed class PlaceTests
{
    public static TheoryData<string> Titles => [.. PlaceRun.All.Select(p => p.Rule + ": " + p.Title)];

    [Fact]
    public void Every_rule_that_warns_was_looked_up_in_ten_places() =>
        Assert.Equal(
            "",
            string.Join(
                ' ',
                AllRules
                    .ById.Values.Where(r => r is { IsEnabledByDefault: true, DefaultSeverity: DiagnosticSeverity.Warning })
                    .Select(r => r.Id)
                    .Where(id => PlaceRun.All.Count(p => p.Rule == id) < 10)
            )
        );

    [Theory, MemberData(nameof(Titles))]
    public async Task A_place_is_warned_of_as_its_verdict_says(string title)
    {
        var place = PlaceRun.All.Single(p => p.Rule + ": " + p.Title == title);
        var found = await PlaceRun.RunAsync(place);
        Assert.True(
            place.Now.SetEquals(found.Where(d => d.Severity == DiagnosticSeverity.Warning).Select(d => d.Id)),
            $"Should warn: {string.Join(' ', place.Now.Order())}\n{string.Join("\n", found)}"
        );
    }
}
