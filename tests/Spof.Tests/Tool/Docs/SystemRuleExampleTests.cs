using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Reporting;
using Spof.Tool.Settings;
using Spof.Tool.Tests.Joins;
using SpofAnalyzers.Tests.Docs;

namespace Spof.Tool.Tests.Docs;

/// <summary>The examples on the pages of the system and cloud rules behave in a scan as their headings say.</summary>
public sealed class SystemRuleExampleTests
{
    private const string SettingsFile = "spof.yml";

    /// <summary>The folder that holds the baseline of an example about a change.</summary>
    private const string Before = "before/";

    /// <summary>The rules from SPOF6000 on. <c>CodeRuleExampleTests</c> covers the others, which all have an analyzer.</summary>
    public static TheoryData<string> Rules => [.. RuleBook.All.Select(page => page.Id).Where(id => id[4] >= '6')];

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task The_bad_example_raises_its_rule(string rule)
    {
        var assessment = await ScanAsync(rule, RuleExample.Bad);

        Assert.Contains(rule, assessment.Findings.Select(finding => finding.RuleId));
    }

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task The_good_example_passes_its_rule(string rule)
    {
        var assessment = await ScanAsync(rule, RuleExample.Good);

        Assert.NotEmpty(assessment.System.Targets);
        Assert.Empty(assessment.Findings.Where(finding => finding.RuleId == rule).Select(finding => finding.Message));
    }

    private static async Task<Assessment> ScanAsync(string rule, string section)
    {
        var example = RuleExample.Read(
            Checkout.GetPath("docs", "rules", rule + ".md"),
            Checkout.GetPath("tests", "Spof.Tests", "Tool", "Docs", "Examples"),
            section
        );
        var (system, earlier) = (new SmallSystem(), new SmallSystem());
        foreach (var (path, text) in example.Files)
        {
            if (path.StartsWith(Before, StringComparison.Ordinal))
            {
                earlier.AddFile(path[Before.Length..], text);
            }
            else
            {
                system.AddFile(path, text);
            }
        }

        var settings = example.Files.TryGetValue(SettingsFile, out var yaml)
            ? SettingsReader.Read(SettingsFile, yaml)
            : SpofSettings.Default;
        var assessment = await system.ScanAsync(settings);
        return rule.StartsWith("SPOF707", StringComparison.Ordinal)
            ? BaselineComparison.Compare(assessment, BaselineBuilder.Build(await earlier.ScanAsync(settings)))
            : assessment;
    }
}
