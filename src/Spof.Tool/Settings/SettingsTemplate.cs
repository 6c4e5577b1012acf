using Spof.Tool.Baselines;
using Spof.Tool.Output;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Generates an initial <c>spof.yml</c> with commented-out settings for what a scan has found.</summary>
internal static class SettingsTemplate
{
    private const int MaxRowsPerSection = 12;

    public static string Generate(Assessment assessment)
    {
        var entryPointRows = assessment
            .System.AnalyzedTargets.SelectMany(t => t.EntryPoints)
            .DistinctBy(e => e.Id)
            .OrderBy(e => e.Tier)
            .Take(MaxRowsPerSection)
            .Select(e =>
                $"#   - {{ name: {QuoteYamlString(e.Name)}, match: {{ node: {QuoteYamlString(e.Id)} }}, tier: {e.Tier} }}\n"
            );
        var unresolvedAddressRows = assessment
            .System.AnalyzedTargets.SelectMany(t => t.Unlinked)
            .Where(u => !u.IsProject)
            .DistinctBy(u => (u.From, u.Text))
            .Take(MaxRowsPerSection)
            .Select(u =>
                $"#   - {{ from: {QuoteYamlString(u.From)}, to: {QuoteYamlString(u.Candidates.FirstOrDefault() ?? NodeId.FormatHost(u.Text))}, strength: hard }}\n"
            );
        return $"# yaml-language-server: $schema={RuleBook.RepositoryUrl}/raw/HEAD/schema/spof.schema.json\nversion: 1\n"
            + FormatCommentedSection(
                "Entry points found by the scan. Tier 0 is critical. Tiers 2 and 3 never cause errors.",
                "entryPoints",
                entryPointRows
            )
            + FormatCommentedSection(
                "Unresolved addresses. Check each 'to' before you uncomment it.",
                "links",
                unresolvedAddressRows
            )
            + "\ngate:\n  failOn: error\n";
    }

    /// <summary>Adds the default <c>gate.baseline</c> setting to the text of a configuration file that has none.</summary>
    /// <exception cref="UserError">The <c>gate</c> key is not a block mapping, so no line can be added to it.</exception>
    public static string AddBaselineSetting(string text)
    {
        const string Entry = "baseline: " + BaselineLoader.DefaultBaselineFile;
        var settings = ParseSingleDocument("spof.yml", text.TrimStart('\uFEFF'));
        var gate = settings?.Entries.FirstOrDefault(e => e.Key == "gate");
        if (gate is { Value.Entries: [var first, ..] } block && first.KeyPosition.Line > block.KeyPosition.Line)
        {
            return LineEdits.Insert(text, first.KeyPosition.Line, Entry);
        }

        if (gate is { Key: "gate" })
        {
            throw new UserError($"Add '{Entry}' under 'gate' in spof.yml, then run 'spof baseline create'.");
        }

        return LineEdits.Append(text, $"gate:\n  {Entry}\n");
    }

    private static string FormatCommentedSection(string description, string key, IEnumerable<string> rows) =>
        string.Concat(rows) is { Length: > 0 } text ? $"\n# {description}\n# {key}:\n{text}" : "";
}
