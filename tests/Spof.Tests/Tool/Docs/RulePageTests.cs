using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;
using Spof.Reporting;
using Spof.Tool.Risks;
using Spof.Tool.Settings;
using SpofAnalyzers.Rules;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that the rules, their pages and the rule list are consistent.</summary>
public sealed partial class RulePageTests
{
    private const string OptionalHeading = "Options";

    private static readonly string[] Headings =
    [
        "Bad",
        "Good",
        "Impact",
        "How to fix",
        "When to accept",
        OptionalHeading,
        "Conditions",
    ];

    private static readonly DiagnosticAnalyzer[] Analyzers =
    [
        .. typeof(DefaultRulesAnalyzer)
            .Assembly.GetTypes()
            .Where(t => typeof(DiagnosticAnalyzer).IsAssignableFrom(t) && !t.IsAbstract && t != typeof(InvalidCatalogAnalyzer))
            .Select(t => (DiagnosticAnalyzer)Activator.CreateInstance(t)!),
    ];

    private static readonly DiagnosticDescriptor[] Descriptors =
    [
        .. Analyzers.SelectMany(a => a.SupportedDiagnostics).Distinct(),
    ];

    public static TheoryData<string> Rules => [.. RuleBook.All.Select(p => p.Id)];

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_page_has_every_section_in_order(string rule)
    {
        var page = RuleBook.Find(rule)!;
        var headings = page.Markdown.ReplaceLineEndings("\n").Split("\n## ").Skip(1).Select(section => section.Split('\n')[0]);

        Assert.Equal(Headings.Where(h => h != OptionalHeading || page.Sections.ContainsKey(h)), headings);
        Assert.All(page.Sections.Values, Assert.NotEmpty);
    }

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_page_starts_with_its_title_summary_and_properties(string rule)
    {
        var page = RuleBook.Find(rule)!;
        var blocks = page.Markdown.ReplaceLineEndings("\n").Split("\n\n");

        Assert.StartsWith($"# {rule}: ", blocks[0], StringComparison.Ordinal);
        Assert.EndsWith(".", blocks[1], StringComparison.Ordinal);
        Assert.Contains("| Default severity |", blocks[2], StringComparison.Ordinal);
    }

    [Fact]
    public void Every_analyzer_has_its_page_with_the_same_title_and_link()
    {
        Assert.Equal(
            RuleBook.All.Select(p => p.Id).Where(id => id[4] < '6').Order(StringComparer.Ordinal),
            Descriptors.Select(d => d.Id).Order(StringComparer.Ordinal)
        );
        Assert.All(Descriptors, d =>
        {
            Assert.Equal(d.Title.ToString(System.Globalization.CultureInfo.InvariantCulture), RuleBook.Find(d.Id)?.Title);
            Assert.Equal(RuleBook.GetHelpLink(d.Id), d.HelpLinkUri);
            Assert.Equal("Reliability", d.Category);
        });
    }

    /// <summary>
    /// The severity on the page must start with the severity that the compiler reports without any configuration.
    /// </summary>
    [Fact]
    public void A_page_states_the_default_severity_of_its_analyzer()
    {
        Assert.All(Descriptors, d =>
            Assert.StartsWith(
                d.IsEnabledByDefault ? d.DefaultSeverity.ToString() : "None",
                RuleTable.GetCell(RuleBook.Find(d.Id)!, "Default severity"),
                StringComparison.Ordinal
            )
        );
    }

    /// <summary>An editor does not show compilation-end diagnostics while the user types.</summary>
    [Fact]
    public async Task A_page_states_whether_an_editor_shows_the_rule_while_typing()
    {
        // Without a manifest, the analyzers behave as in an editor. LayeredEditorTests covers projects with libraries.
        var token = TestContext.Current.CancellationToken;
        var allEnabled = Descriptors.ToDictionary(d => d.Id, _ => ReportDiagnostic.Warn);
        var options = new CSharpCompilationOptions(OutputKind.ConsoleApplication, specificDiagnosticOptions: allEnabled);
        var analysis = CSharpCompilation.Create("Web", options: options).WithAnalyzers([.. Analyzers]);
        foreach (var analyzer in Analyzers)
        {
            var actions = await analysis.GetAnalyzerTelemetryInfoAsync(analyzer, token);
            var isLive =
                actions is { CompilationStartActionsCount: > 0, CompilationEndActionsCount: 0, CompilationActionsCount: 0 };

            Assert.All(analyzer.SupportedDiagnostics, d =>
                Assert.Equal(isLive ? "yes" : "only in a build", RuleTable.GetCell(RuleBook.Find(d.Id)!, "Live in the IDE"))
            );
        }
    }

    /// <summary>Set SPOF_UPDATE=1 to regenerate the tables.</summary>
    [Fact]
    public void The_rule_list_matches_the_rule_pages()
    {
        var path = Checkout.GetPath("docs", "rules", "README.md");
        var wanted = RuleTable.InsertTables(File.ReadAllText(path), [.. RuleBook.All]);
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            File.WriteAllText(path, wanted);
        }

        Assert.Equal(wanted, File.ReadAllText(path));
    }

    [Fact]
    public void Every_rule_that_a_page_or_a_message_names_exists()
    {
        var pages = DocumentationPages.All.Select(f => (File: f, Text: File.ReadAllText(f)));
        var messages = Directory
            .EnumerateFiles(Checkout.GetPath("src"), "*.cs", SearchOption.AllDirectories)
            .Select(f =>
                (
                    File: f,
                    Text: string.Join(
                        '\n',
                        File.ReadLines(f).Where(l => !l.TrimStart().StartsWith("//", StringComparison.Ordinal) && l.Contains('"'))
                    )
                )
            );
        Assert.All(pages.Concat(messages), source =>
            Assert.All(GetRuleIdRegex().Matches(source.Text).Where(id => !IsStoredId(id.Value, source.File)), id =>
                Assert.True(RuleBook.Find(id.Value) is not null, $"{Path.GetFileName(source.File)} names {id.Value}")
            )
        );

        static bool IsStoredId(string id, string file) =>
            id == "SPOF7060" && Path.GetFileName(file) is "CHANGELOG.md" or "RuleIds.cs";
    }

    [Fact]
    public void The_settings_that_the_pages_show_are_read()
    {
        var blocks = new[] { "commands.md", "spof-yml.md" }
            .SelectMany(page => File.ReadAllText(Checkout.GetPath("docs", page)).Split("```yaml\n").Skip(1))
            .Select(b => b[..b.IndexOf("```", StringComparison.Ordinal)])
            .ToArray();
        Assert.Equal(3, blocks.Length);
        Assert.NotEmpty(PriceFile.Read("prices.yml", blocks[0]).InstancePricesByComponent);
        Assert.NotEmpty(SettingsReader.Read("spof.yml", blocks[1]).Nodes);
        var risks = RisksReader.Read("risks.yml", blocks[2], new DateOnly(2026, 11, 24));
        Assert.Equal((2, 0), (risks.Entries.Length, risks.Remarks.Length));
    }

    [GeneratedRegex(@"SPOF\d{4}")]
    private static partial Regex GetRuleIdRegex();
}
