using System.Reflection;
using System.Text.RegularExpressions;
using SpofAnalyzers.Rules;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that the documented options match the supported options.</summary>
public sealed partial class OptionPageTests
{
    private static readonly string Page = File.ReadAllText(Checkout.GetPath("docs", "analyzer-package.md"));

    /// <summary>The <c>.editorconfig</c> and global configuration keys that the rules read.</summary>
    internal static readonly string[] Keys =
    [
        .. typeof(DefaultRulesAnalyzer)
            .Assembly.GetType("SpofAnalyzers.Rules.OptionKeys", throwOnError: true)!
            .GetFields(BindingFlags.Static | BindingFlags.Public)
            .Select(f => (string)f.GetRawConstantValue()!),
    ];

    [Fact]
    public void Every_option_is_listed_in_the_table_on_the_package_page()
    {
        Assert.True(Keys.Length > 10);
        Assert.All(Keys, key =>
            Assert.True(Page.Split('\n').Any(l => l.StartsWith('|') && l.Contains($"`{key}`", StringComparison.Ordinal)), key)
        );
    }

    [Fact]
    public void Every_option_that_a_page_names_is_read()
    {
        var named = DocumentationPages
            .All.SelectMany(page => GetKeyRegex().Matches(File.ReadAllText(page)).Select(m => (Page: page, Key: m.Value)))
            .ToArray();
        Assert.Contains(named, n => n.Key == "SPOF4001.types_ignored");
        Assert.All(named, n => Assert.True(Keys.Contains(n.Key), $"{DocumentationPages.GetName(n.Page)} names {n.Key}"));
    }

    [Fact]
    public void Every_build_property_that_a_page_names_is_read_by_the_package()
    {
        var build = string.Concat(
            Directory.GetFiles(Checkout.GetPath("src", "SpofAnalyzers.Package", "build")).Select(File.ReadAllText)
        );
        var named = DocumentationPages
            .All.SelectMany(page =>
                GetPropertyRegex().Matches(File.ReadAllText(page)).Select(m => (Page: page, Name: m.Groups["name"].Value))
            )
            .ToArray();
        Assert.Superset(
            new HashSet<string> { "SpofAnalysisMode", "SpofIncludeCatalogs", "SpofIncludeConfigurationFiles" },
            named.Select(n => n.Name).ToHashSet()
        );
        Assert.All(named, n =>
            Assert.True(
                build.Contains($"$({n.Name}", StringComparison.Ordinal),
                $"{DocumentationPages.GetName(n.Page)} names {n.Name}"
            )
        );
    }

    /// <summary>Every mode that a page sets is a preset of the package.</summary>
    [Fact]
    public void Every_mode_that_a_page_sets_is_a_preset()
    {
        var modes = DocumentationPages
            .All.SelectMany(page => GetModeRegex().Matches(File.ReadAllText(page)).Select(m => m.Groups["mode"].Value))
            .ToArray();
        Assert.NotEmpty(modes);
        var presets = File.ReadAllText(Checkout.GetPath("src", "SpofAnalyzers", "SpofAnalyzers.csproj"));
        Assert.All(modes, m => Assert.Contains($"<_Preset Include=\"{m}\"", presets, StringComparison.Ordinal));
    }

    // Excludes file names such as spof.yml, spof.json and SPOF1001.md, the VS Code setting and the language server command.
    [GeneratedRegex(
        @"(?<![\w./-])(spof|SPOF\d{4})\.(?!(yml|yaml|json|sarif|txt|md|dll|catalog(ue)?|path|createReport)\b)[a-z]\w*"
    )]
    internal static partial Regex GetKeyRegex();

    [GeneratedRegex(@"[<`](?<name>Spof(Include|Analysis)\w+)[>` ]")]
    private static partial Regex GetPropertyRegex();

    [GeneratedRegex(@"<SpofAnalysisMode[^>]*>(?<mode>[\w-]+)<")]
    private static partial Regex GetModeRegex();
}
