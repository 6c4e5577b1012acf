using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Docs;

/// <summary>The examples on the pages of the code rules compile and behave as their headings say.</summary>
/// <remarks>
/// In a template, a <c>.json</c> file is an additional file, and <c>.globalconfig</c> holds analyzer options.
/// A <c>.library</c> file declares the API of the assembly that it is named after.
/// </remarks>
public sealed class CodeRuleExampleTests
{
    public static TheoryData<string> Rules => [.. RuleCatalog.All.Select(rule => rule.Descriptor.Id).Distinct()];

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task The_bad_example_raises_its_rule_for_each_mark_at_the_documented_severity(string rule)
    {
        var example = ReadExample(rule, RuleExample.Bad);

        var diagnostics = await AnalyzeAsync(example);

        Assert.InRange(diagnostics.Count(d => d.Id == rule), Math.Max(1, example.MarkCount), int.MaxValue);

        // The harness enables an opt-in rule as Info.
        Assert.Equal(
            RuleExample.ReadDefaultSeverity(GetPagePath(rule)).Replace("None", "Info"),
            diagnostics.Where(d => d.Id == rule).Max(d => d.Severity).ToString()
        );
    }

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task The_good_example_passes_its_rule(string rule)
    {
        var diagnostics = await AnalyzeAsync(ReadExample(rule, RuleExample.Good));

        Assert.DoesNotContain(diagnostics, d => d.Id == rule);
    }

    private static string GetPagePath(string rule) => Checkout.GetPath("docs", "rules", rule + ".md");

    private static RuleExample ReadExample(string rule, string section) =>
        RuleExample.Read(GetPagePath(rule), Checkout.GetPath("tests", "SpofAnalyzers.Tests", "Docs", "Examples"), section);

    private static Task<ImmutableArray<Diagnostic>> AnalyzeAsync(RuleExample example)
    {
        var files = example.Files.ToLookup(file => Path.GetExtension(file.Key));
        var test = new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Others = [new FactRulesAnalyzer(), new OptInRulesAnalyzer()],
            AdditionalFiles = [.. files[".json"].Select(file => (file.Key, file.Value))],
            Libraries = [.. files[".library"].Select(file => (Path.GetFileNameWithoutExtension(file.Key), file.Value))],
            Options =
            [
                .. files[".globalconfig"].SelectMany(file => file.Value.Split('\n', StringSplitOptions.RemoveEmptyEntries)),
            ],
        };
        return test.RunAsync([.. files[".cs"].Select(file => file.Value)]);
    }
}
