using System.Globalization;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Adds values to <c>appsettings.json</c> while preserving its comments and formatting.</summary>
internal static class AppSettingsEditor
{
    private const int MaxKeySuffix = 100;

    /// <summary>Returns the project's base <c>appsettings.json</c>, or null if it is not among the additional files.</summary>
    public static TextDocument? FindSettingsDocument(Project project) =>
        project
            .AdditionalDocuments.Where(d => d.Name.Equals("appsettings.json", StringComparison.OrdinalIgnoreCase))
            .OrderBy(d => d.FilePath?.Length ?? 0)
            .FirstOrDefault();

    /// <summary>
    /// Returns the keys that a new setting must avoid: all keys of other files, such as <c>appsettings.Production.json</c>, and the
    /// top-level names in <c>appsettings.json</c>, which can be full keys like <c>"Endpoints:Orders"</c>.
    /// </summary>
    public static async Task<List<string>> GetReservedKeysAsync(
        IEnumerable<Project> hosts,
        TextDocument? settingsFile,
        CancellationToken cancellationToken
    )
    {
        var keys = new List<string>();
        var files = hosts.SelectMany(host => host.AdditionalDocuments);
        foreach (var file in files.Where(d => d.Name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)))
        {
            var text = await file.GetTextAsync(cancellationToken).ConfigureAwait(false);
            if (JsonReader.Parse(text.ToString()).Root is { Kind: JsonKind.Object } root)
            {
                var isBase = file == settingsFile;
                keys.AddRange(
                    isBase
                        ? root.Members.Select(member => member.Name)
                        : JsonSettingsFlattener.Flatten(root).Select(setting => setting.Key)
                );
            }
        }

        return keys;
    }

    /// <summary>
    /// Returns true if the workspace can change additional files. Hosts such as <c>dotnet format</c> write only source files, so
    /// a value that was moved to <c>appsettings.json</c> would be lost.
    /// </summary>
    public static bool CanChangeSettings(Project project) =>
        project.Solution.Workspace.CanApplyChange(ApplyChangesKind.ChangeAdditionalDocument);

    /// <summary>
    /// Returns the file's text with the value added, and the key of the value. A number is appended to the name if another value
    /// already has it. Returns null if the file cannot be parsed.
    /// </summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="section">The section to add the value to.</param>
    /// <param name="name">The preferred name of the setting.</param>
    /// <param name="value">The value to add.</param>
    /// <param name="reservedKeys">
    /// The keys that are in use elsewhere, with their values. They are not reused for a different value.
    /// </param>
    public static (SourceText Text, string Key)? AddSetting(
        SourceText text,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> reservedKeys
    )
    {
        var source = text.ToString();
        if (
            JsonReader.Parse(source).Root is not { Kind: JsonKind.Object } root
            || FindSection(root, section) is { Kind: not JsonKind.Object }
            || FindAvailableName(FindSection(root, section), section, name, value, reservedKeys) is not var (key, exists)
        )
        {
            return null;
        }

        var fullKey = section + ":" + key;
        if (exists)
        {
            return (text, fullKey);
        }

        var quoted = JsonTextEditor.FormatStringLiteral(value);
        var insertion = FindSection(root, section) is { } existingSection
            ? JsonTextEditor.AppendProperty(source, existingSection, quoted, key)
            : JsonTextEditor.AppendProperty(source, root, quoted, section, key);
        return (text.WithChanges(insertion), fullKey);
    }

    /// <summary>
    /// Returns a key for a value that stays in the code as the default. No other source gives the key another value.
    /// </summary>
    /// <param name="text">The text of the file, or null if there is no file.</param>
    /// <param name="section">The section of the key.</param>
    /// <param name="name">The preferred name of the setting.</param>
    /// <param name="value">The default value.</param>
    /// <param name="reservedKeys">The keys that are in use elsewhere, with their values.</param>
    public static string FindAvailableKey(
        SourceText? text,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> reservedKeys
    )
    {
        var existingSection =
            text is not null && JsonReader.Parse(text.ToString()).Root is { Kind: JsonKind.Object } root
                ? FindSection(root, section)
                : null;
        return section + ":" + (FindAvailableName(existingSection, section, name, value, reservedKeys)?.Name ?? name);
    }

    private static JsonValue? FindSection(JsonValue root, string section) =>
        root.Members.LastOrDefault(m => m.Name.Equals(section, StringComparison.OrdinalIgnoreCase))?.Value;

    /// <summary>Returns the first name, numbered if necessary, that is unused or already has this value.</summary>
    private static (string Name, bool AlreadyExists)? FindAvailableName(
        JsonValue? existingSection,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> reservedKeys
    )
    {
        for (var number = 1; number < MaxKeySuffix; number++)
        {
            var key = number == 1 ? name : name + number.ToString(CultureInfo.InvariantCulture);
            if (reservedKeys.TryGetValue(section + ":" + key, out var other) && other != value)
            {
                continue;
            }

            var existing = existingSection?.Members.LastOrDefault(m => m.Name.Equals(key, StringComparison.OrdinalIgnoreCase));
            if (existing is null || (existing.Value.Kind == JsonKind.String && existing.Value.Text == value))
            {
                return (key, existing is not null);
            }
        }

        return null;
    }
}
