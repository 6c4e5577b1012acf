using Spof.Tool.Baselines;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>A first <c>spof.yml</c>: what a scan has found stands in comments, ready to be said.</summary>
internal static class SettingsTemplate
{
    private const int MostRows = 12;

    public static string Text(Assessment assessment, bool hasBaseline)
    {
        var entryPoints = assessment.System.JudgedTargets.SelectMany(t => t.EntryPoints).DistinctBy(e => e.Id).OrderBy(e => e.Tier).Take(MostRows)
            .Select(e => $"#   - {{ name: {Quoted(e.Name)}, match: {{ node: {Quoted(e.Id)} }}, tier: {e.Tier} }}\n");
        var unlinked = assessment.System.JudgedTargets.SelectMany(t => t.Unlinked).Where(u => !u.IsProject).DistinctBy(u => (u.From, u.Text)).Take(MostRows)
            .Select(u => $"#   - {{ from: {Quoted(u.From)}, to: {Quoted(u.Candidates.FirstOrDefault() ?? "host:" + u.Text)}, strength: hard }}\n");
        return $"# yaml-language-server: $schema={RuleBook.Home}/raw/HEAD/schema/spof.schema.json\nversion: 1\n"
            + Section("What must not stop. Tier 0 is critical, and below tier 1 nothing is an error.", "entryPoints", entryPoints)
            + Section("Addresses that lead to nothing that was read.", "links", unlinked)
            + $"\ngate:\n  failOn: error\n{(hasBaseline ? $"  baseline: {EarlierState.UsualFile}\n" : "")}";
    }

    private static string Section(string about, string key, IEnumerable<string> rows) => string.Concat(rows) is { Length: > 0 } text ? $"\n# {about}\n# {key}:\n{text}" : "";
}
