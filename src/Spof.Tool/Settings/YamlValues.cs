using System.Collections.Immutable;
using System.Globalization;
using Spof.Manifests.Yaml;

namespace Spof.Tool.Settings;

/// <summary>Typed values of a settings file. What is not of the expected shape is an error with its place, never a default.</summary>
internal static class YamlValues
{
    /// <summary>The only document; null when the file says nothing.</summary>
    /// <exception cref="SettingsException">The text is no YAML, or holds several documents.</exception>
    public static YamlNode? ReadOne(string path, string text)
    {
        var file = YamlReader.Read(path, text);
        return file.Errors.Count > 0 ? throw new SettingsException(file.Errors[0].At, file.Errors[0].Message)
            : file.Documents.Count > 1
                ? throw new SettingsException(file.Documents[1].At, "the file must contain only one YAML document")
            : file.Documents.Count == 0 || file.Documents[0].IsNull ? null
            : file.Documents[0];
    }

    /// <summary>The mapping under a key, its own keys checked; null when the key is absent.</summary>
    /// <exception cref="SettingsException">The value is no mapping, or has a key that is not known.</exception>
    public static YamlNode? Mapping(YamlNode? parent, string key, params string[] known)
    {
        CheckKeys(parent?[key], $"'{key}'", known);
        return parent?[key];
    }

    /// <param name="node">What must be a mapping; null is fine.</param>
    /// <param name="name">What messages call it.</param>
    /// <param name="known">All keys that it may have.</param>
    /// <exception cref="SettingsException">The node is no mapping, or has a key that is not known.</exception>
    public static void CheckKeys(YamlNode? node, string name, params string[] known)
    {
        if (node is null or { IsNull: true })
        {
            return;
        }

        if (node is not YamlMapping)
        {
            throw new SettingsException(
                node.At,
                $"{name} must be a mapping with the {(known.Length == 1 ? "key" : "keys")} {string.Join(", ", known)}"
            );
        }

        foreach (var entry in node.Entries)
        {
            if (!known.Contains(entry.Key, StringComparer.Ordinal))
            {
                throw new SettingsException(
                    entry.KeyAt,
                    $"unknown key '{entry.Key}'{Suggestion(entry.Key, known) ?? $"; valid keys: {string.Join(", ", known)}"}"
                );
            }
        }
    }

    /// <summary>The entries of a mapping whose keys are names of the user.</summary>
    public static IReadOnlyList<YamlEntry> Entries(YamlNode? parent, string key) =>
        parent?[key] is var node && node is null or { IsNull: true } or YamlMapping
            ? node?.Entries ?? []
            : throw Wrong(node, key, "a mapping");

    /// <summary>Such as "; did you mean 'until'?"; null when nothing is near.</summary>
    public static string? Suggestion(string text, IEnumerable<string> known)
    {
        var near = known.MinBy(k => EditDistance.Between(k.ToLowerInvariant(), text.ToLowerInvariant()))!;
        return EditDistance.Between(near.ToLowerInvariant(), text.ToLowerInvariant()) <= 3 ? $"; did you mean '{near}'?" : null;
    }

    public static IReadOnlyList<YamlNode> Items(YamlNode? parent, string key) => ItemsOf(parent?[key], $"'{key}'");

    /// <param name="node">What must be a list; null is an empty one.</param>
    /// <param name="name">What messages call it.</param>
    public static IReadOnlyList<YamlNode> ItemsOf(YamlNode? node, string name) =>
        node is null or { IsNull: true } or YamlSequence
            ? node?.Items ?? []
            : throw new SettingsException(node.At, $"{name} must be a list");

    /// <summary>One text, or a list of them.</summary>
    public static ImmutableArray<string> Texts(YamlNode? parent, string key)
    {
        const string Expected = "a string or a list of strings";
        return parent?[key] switch
        {
            null or { IsNull: true } => [],
            { Text: { } one } => [one],
            YamlSequence list => [.. list.Items.Select(i => i.Text ?? throw Wrong(i, key, Expected))],
            var other => throw Wrong(other, key, Expected),
        };
    }

    public static string? OptionalText(YamlNode? parent, string key) =>
        parent?[key] is var node && node is null or YamlScalar ? node?.Text : throw Wrong(node, key, "a string");

    public static string Required(YamlNode node, string key) =>
        OptionalText(node, key) is { Length: > 0 } text
            ? text
            : throw new SettingsException(node[key]?.At ?? node.At, $"'{key}' is missing");

    public static double? Number(YamlNode? parent, string key, double min, double max) =>
        parent?[key] is not { } node ? null
        : double.TryParse(node.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
        && value >= min
        && value <= max
            ? value
        : throw Wrong(node, key, $"a number from {min} to {max}");

    /// <summary>A number with its unit: 90s, 30m, 4h or 2d.</summary>
    public static TimeSpan? Duration(YamlNode? parent, string key)
    {
        if (parent?[key] is not { } node)
        {
            return null;
        }

        var text = node.Text ?? "";
        var unit =
            text.Length < 2
                ? TimeSpan.Zero
                : text[^1] switch
                {
                    's' => TimeSpan.FromSeconds(1),
                    'm' => TimeSpan.FromMinutes(1),
                    'h' => TimeSpan.FromHours(1),
                    'd' => TimeSpan.FromDays(1),
                    _ => TimeSpan.Zero,
                };
        return
            unit > TimeSpan.Zero
            && double.TryParse(text[..^1], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
            && count is > 0 and < 10_000
            ? unit * count
            : throw Wrong(node, key, "a duration such as 90s, 30m, 4h or 2d");
    }

    public static int? Integer(YamlNode? parent, string key, int min, int max) =>
        parent?[key] is not { } node ? null
        : node.Integer is { } value && value >= min && value <= max ? value
        : throw Wrong(node, key, $"a whole number from {min} to {max}");

    public static bool? Boolean(YamlNode? parent, string key) =>
        parent?[key] is not { } node ? null : node.Boolean ?? throw Wrong(node, key, "true or false");

    public static T? OneOf<T>(YamlNode? parent, string key)
        where T : struct, Enum =>
        parent?[key] is not { } node ? null
        : Enum.TryParse<T>(node.Text, ignoreCase: true, out var value) && !char.IsDigit(node.Text![0]) && node.Text[0] != '-'
            ? value
        : throw Wrong(node, key, $"one of {string.Join(", ", Enum.GetNames<T>().Select(CamelCase))}");

    /// <summary>A value that is not what its key asks for.</summary>
    public static SettingsException Wrong(YamlNode node, string key, string expected) =>
        new(node.At, $"'{key}' must be {expected}");

    /// <summary>A text as a file that the tool writes holds it: on one line, and read back as a text whatever it says.</summary>
    public static string Quoted(string text) => $"'{SafeText.MakeSafe(text, 1000).Replace("'", "''", StringComparison.Ordinal)}'";

    private static string CamelCase(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
