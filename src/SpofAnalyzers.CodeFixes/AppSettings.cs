using System.Globalization;
using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Adds a value to <c>appsettings.json</c>; comments and the layout of the file stay as they are.</summary>
internal static class AppSettings
{
    private const int MaxSameNames = 100;

    /// <summary>The base file of the project, where it is one of the additional files.</summary>
    public static TextDocument? SettingsOfProject(Project project) =>
        project
            .AdditionalDocuments.Where(d => d.Name.Equals("appsettings.json", StringComparison.OrdinalIgnoreCase))
            .OrderBy(d => d.FilePath?.Length ?? 0)
            .FirstOrDefault();

    /// <summary>Returns the keys of the environment files, and the keys that the base file spells with a colon.</summary>
    public static async Task<List<string>> GetReservedKeysAsync(Project project, CancellationToken cancellationToken)
    {
        var keys = new List<string>();
        foreach (var file in project.AdditionalDocuments.Where(d => d.Name.EndsWith(".json", StringComparison.OrdinalIgnoreCase)))
        {
            var text = await file.GetTextAsync(cancellationToken).ConfigureAwait(false);
            if (JsonReader.Parse(text.ToString()).Root is { Kind: JsonKind.Object } root)
            {
                var isBase = file == SettingsOfProject(project);
                keys.AddRange(
                    isBase
                        ? root.Members.Select(member => member.Name)
                        : JsonSettings.Flatten(root).Select(setting => setting.Key)
                );
            }
        }

        return keys;
    }

    /// <summary>False for hosts that write source files only, as <c>dotnet format</c> does: a value that moved to the file would be lost.</summary>
    public static bool CanChange(Project project) =>
        project.Solution.Workspace.CanApplyChange(ApplyChangesKind.ChangeAdditionalDocument);

    /// <summary>
    /// The text with the value, and the key that it has there: the wanted one, or one with a number when that is taken by another value. Null when
    /// the file cannot be read.
    /// </summary>
    /// <param name="text">The file.</param>
    /// <param name="section">Section to put it in.</param>
    /// <param name="name">Wanted name.</param>
    /// <param name="value">The value.</param>
    /// <param name="others">Keys that code gives a default to, with that default; none of them may be taken.</param>
    public static (SourceText Text, string Key)? With(
        SourceText text,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> others
    )
    {
        var source = text.ToString();
        if (
            JsonReader.Parse(source).Root is not { Kind: JsonKind.Object } root
            || Members(root, section) is { Kind: not JsonKind.Object }
            || KeyFor(Members(root, section), section, name, value, others) is not var (key, isThere)
        )
        {
            return null;
        }

        var quoted = JsonInsertion.Quoted(value);
        return (
            isThere
                ? text
                : text.WithChanges(
                    Members(root, section) is { } known
                        ? JsonInsertion.Member(source, known, quoted, key)
                        : JsonInsertion.Member(source, root, quoted, section, key)
                ),
            section + ":" + key
        );
    }

    /// <summary>The key for a value that stays in the code as the default: one that nothing gives another value.</summary>
    /// <param name="text">The file; null where there is none.</param>
    /// <param name="section">Section of the key.</param>
    /// <param name="name">Wanted name.</param>
    /// <param name="value">The value.</param>
    /// <param name="others">Keys that code gives a default to, with that default.</param>
    public static string FreeKey(
        SourceText? text,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> others
    )
    {
        var known =
            text is not null && JsonReader.Parse(text.ToString()).Root is { Kind: JsonKind.Object } root
                ? Members(root, section)
                : null;
        return section + ":" + (KeyFor(known, section, name, value, others)?.Name ?? name);
    }

    private static JsonValue? Members(JsonValue root, string section) =>
        root.Members.LastOrDefault(m => m.Name.Equals(section, StringComparison.OrdinalIgnoreCase))?.Value;

    /// <summary>The first name, with a number where needed, that no other value has.</summary>
    private static (string Name, bool IsThere)? KeyFor(
        JsonValue? known,
        string section,
        string name,
        string value,
        IReadOnlyDictionary<string, string> others
    )
    {
        for (var number = 1; number < MaxSameNames; number++)
        {
            var key = number == 1 ? name : name + number.ToString(CultureInfo.InvariantCulture);
            if (others.TryGetValue(section + ":" + key, out var other) && other != value)
            {
                continue;
            }

            var same = known?.Members.LastOrDefault(m => m.Name.Equals(key, StringComparison.OrdinalIgnoreCase));
            if (same is null || (same.Value.Kind == JsonKind.String && same.Value.Text == value))
            {
                return (key, same is not null);
            }
        }

        return null;
    }
}
