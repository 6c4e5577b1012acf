using Spof.Tool.Baselines;
using Spof.Tool.Output;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Generates an initial <c>spof.yml</c> with commented-out settings for what a scan has found.</summary>
internal static class SettingsTemplate
{
    private const int MostRows = 12;

    public static string Text(Assessment assessment)
    {
        var entryPoints = assessment
            .System.JudgedTargets.SelectMany(t => t.EntryPoints)
            .DistinctBy(e => e.Id)
            .OrderBy(e => e.Tier)
            .Take(MostRows)
            .Select(e => $"#   - {{ name: {Quoted(e.Name)}, match: {{ node: {Quoted(e.Id)} }}, tier: {e.Tier} }}\n");
        var unlinked = assessment
            .System.JudgedTargets.SelectMany(t => t.Unlinked)
            .Where(u => !u.IsProject)
            .DistinctBy(u => (u.From, u.Text))
            .Take(MostRows)
            .Select(u =>
                $"#   - {{ from: {Quoted(u.From)}, to: {Quoted(u.Candidates.FirstOrDefault() ?? "host:" + u.Text)}, strength: hard }}\n"
            );
        return $"# yaml-language-server: $schema={RuleBook.Home}/raw/HEAD/schema/spof.schema.json\nversion: 1\n"
            + Section(
                "Entry points found by the scan. Tier 0 is critical. Tiers 2 and 3 never cause errors.",
                "entryPoints",
                entryPoints
            )
            + Section("Unresolved addresses. Check each 'to' before you uncomment it.", "links", unlinked)
            + "\ngate:\n  failOn: error\n";
    }

    /// <summary>Adds the default <c>gate.baseline</c> setting to the text of a configuration file that has none.</summary>
    /// <exception cref="UserError">The <c>gate</c> key is not a block mapping, so no line can be added to it.</exception>
    public static string WithBaseline(string text)
    {
        const string Entry = "baseline: " + EarlierState.UsualFile;
        var settings = ReadOne("spof.yml", text.TrimStart('\uFEFF'));
        return settings?.Entries.FirstOrDefault(e => e.Key == "gate") switch
        {
            { Value.Entries: [var first, ..] } gate when first.KeyAt.Line > gate.KeyAt.Line => LineEdits.Insert(
                text,
                first.KeyAt.Line,
                Entry
            ),
            { Key: "gate" } => throw new UserError($"Add '{Entry}' under 'gate' in spof.yml, then run 'spof baseline create'."),
            _ => LineEdits.Append(text, $"gate:\n  {Entry}\n"),
        };
    }

    private static string Section(string about, string key, IEnumerable<string> rows) =>
        string.Concat(rows) is { Length: > 0 } text ? $"\n# {about}\n# {key}:\n{text}" : "";
}
