using Spof.Manifests.Yaml;
using Spof.Tool.Baselines;
using Spof.Tool.Output;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Adds settings to the text of <c>spof.yml</c>. Existing lines and comments stay as they are.</summary>
internal static class SettingsEditor
{
    /// <summary>The text of a new file.</summary>
    public static string InitialText =>
        $"# yaml-language-server: $schema={RuleBook.RepositoryUrl}/raw/HEAD/schema/spof.schema.json\nversion: 1\n";

    /// <summary>Adds an item to a top-level list, which is created if needed.</summary>
    /// <exception cref="UserError">The layout of the file has no place for the item.</exception>
    public static string Add(string text, SettingEntry setting)
    {
        try
        {
            var section = FindSection(text, setting.Section);
            var edited = Insert(text, section, setting);
            if (FindSection(edited, setting.Section)?.Value.Items.Count == (section?.Value.Items.Count ?? 0) + 1)
            {
                return edited;
            }
        }
        catch (SettingsException)
        {
            // The edit is invalid in this layout, as in a file that is one flow mapping.
        }

        throw new UserError($"spof.yml cannot be edited automatically. Add this under '{setting.Section}': {setting.Entry}");
    }

    /// <summary>Adds the default <c>gate.baseline</c> setting to the text of a configuration file that has none.</summary>
    /// <exception cref="UserError">The <c>gate</c> key is empty or is not a mapping.</exception>
    public static string AddBaselineSetting(string text)
    {
        const string Entry = "baseline: " + BaselineLoader.DefaultBaselineFile;
        var settings = ParseSingleDocument("spof.yml", text);
        var gate = settings?.Entries.FirstOrDefault(e => e.Key == "gate");
        if (gate is { Value.Entries: [var first, ..] } block && first.KeyPosition.Line > block.KeyPosition.Line)
        {
            return LineEdits.Insert(text, first.KeyPosition.Line, Entry);
        }

        if (gate is { Value.Entries: [var inline, ..] })
        {
            var lines = text.Split('\n');
            var line = lines[inline.KeyPosition.Line - 1];
            lines[inline.KeyPosition.Line - 1] = line.Insert(
                line.Length - line.TrimStart('\uFEFF').Length + inline.KeyPosition.Column - 1,
                Entry + ", "
            );
            return string.Join('\n', lines);
        }

        if (gate is { Key: "gate" })
        {
            throw new UserError($"Add '{Entry}' under 'gate' in spof.yml, then run 'spof baseline create'.");
        }

        return LineEdits.Append(text, $"gate:\n  {Entry}\n");
    }

    private static YamlEntry? FindSection(string text, string key) =>
        ParseSingleDocument("spof.yml", text)?.Entries.Where(e => e.Key == key).ToList() is [var entry] ? entry : null;

    private static string Insert(string text, YamlEntry? section, SettingEntry setting)
    {
        if (section is not { Value: var list, KeyPosition.Line: var keyLine })
        {
            return LineEdits.Append(text, $"{setting.Section}:\n  - {setting.Entry}\n");
        }

        var lines = text.Split('\n');
        var firstLine = lines[list.Line - 1];
        if (!list.IsNull && firstLine.TrimStart('\uFEFF')[list.Column - 1] == '[')
        {
            var separator = list.Items.Count > 0 ? ", " : "";
            lines[list.Line - 1] = firstLine.Insert(firstLine.IndexOf('[') + 1, setting.Entry + separator);
            return string.Join('\n', lines);
        }

        // Directly below the key, the item cannot separate a comment from what it describes.
        var indentation = list.IsNull ? "  " : firstLine[..^firstLine.TrimStart().Length];
        var head = string.Concat(lines.Take(keyLine).Select(line => line + "\n"));
        return LineEdits.Append(head, $"{indentation}- {setting.Entry}\n") + string.Join('\n', lines.Skip(keyLine));
    }
}
