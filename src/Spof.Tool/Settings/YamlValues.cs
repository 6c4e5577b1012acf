using System.Collections.Immutable;
using System.Globalization;
using Spof.Manifests.Yaml;

namespace Spof.Tool.Settings;

/// <summary>Reads typed values from a YAML settings file.</summary>
/// <remarks>A value of the wrong shape is never replaced by a default. It causes an error with its location.</remarks>
internal static class YamlValues
{
    /// <summary>Parses the only document of a file. Returns null if the file is empty.</summary>
    /// <exception cref="SettingsException">The text is not valid YAML or has several documents.</exception>
    public static YamlNode? ParseSingleDocument(string path, string text)
    {
        var file = YamlReader.Read(path, text);
        if (file.Errors is [var error, ..])
        {
            const string DuplicateKey = "this is a duplicate key. Move its entries to the earlier one";
            throw new SettingsException(error.At, error.Message == YamlError.DuplicateKeyMessage ? DuplicateKey : error.Message);
        }

        if (file.Documents.Count > 1)
        {
            throw new SettingsException(file.Documents[1].At, "the file must contain only one YAML document");
        }

        return file.Documents.Count == 0 || file.Documents[0].IsNull ? null : file.Documents[0];
    }

    /// <summary>Returns the mapping under a key after validating its keys, or null if the key is absent.</summary>
    /// <exception cref="SettingsException">The value is not a mapping or has an unknown key.</exception>
    public static YamlNode? GetMapping(YamlNode? parent, string key, params string[] allowedKeys)
    {
        ValidateKeys(parent?[key], $"'{key}'", allowedKeys);
        return parent?[key];
    }

    /// <summary>Validates that a node is a mapping with only allowed keys.</summary>
    /// <param name="node">The node to validate; null is valid.</param>
    /// <param name="name">The name of the node in error messages.</param>
    /// <param name="allowedKeys">The allowed keys.</param>
    /// <exception cref="SettingsException">The node is not a mapping or has an unknown key.</exception>
    public static void ValidateKeys(YamlNode? node, string name, params string[] allowedKeys)
    {
        if (node is null or { IsNull: true })
        {
            return;
        }

        if (node is not YamlMapping)
        {
            var noun = allowedKeys.Length == 1 ? "key" : "keys";
            throw new SettingsException(node.At, $"{name} must be a mapping with the {noun} {string.Join(", ", allowedKeys)}");
        }

        foreach (var entry in node.Entries)
        {
            if (!allowedKeys.Contains(entry.Key, StringComparer.Ordinal))
            {
                var hint = FormatSpellingSuggestion(entry.Key, allowedKeys) ?? $"; valid keys: {string.Join(", ", allowedKeys)}";
                throw new SettingsException(entry.KeyPosition, $"unknown key '{entry.Key}'{hint}");
            }
        }
    }

    /// <summary>Returns the entries of a mapping whose keys are chosen by the user; empty if the key is absent.</summary>
    public static IReadOnlyList<YamlEntry> GetMappingEntries(YamlNode? parent, string key)
    {
        var node = parent?[key];
        return node is null or { IsNull: true } or YamlMapping
            ? node?.Entries ?? []
            : throw CreateInvalidValueError(node, key, "a mapping");
    }

    /// <summary>Returns a message suffix such as "; did you mean 'until'?", or null if no candidate is similar.</summary>
    public static string? FormatSpellingSuggestion(string text, IEnumerable<string> candidates)
    {
        var closest = candidates.MinBy(k => EditDistance.Compute(k.ToLowerInvariant(), text.ToLowerInvariant()))!;
        return EditDistance.Compute(closest.ToLowerInvariant(), text.ToLowerInvariant()) <= 3
            ? $"; did you mean '{closest}'?"
            : null;
    }

    public static IReadOnlyList<YamlNode> GetListItems(YamlNode? parent, string key) => RequireList(parent?[key], $"'{key}'");

    /// <summary>Returns the items of a node that must be a list.</summary>
    /// <param name="node">The list; null counts as an empty list.</param>
    /// <param name="name">The name of the node in error messages.</param>
    public static IReadOnlyList<YamlNode> RequireList(YamlNode? node, string name) =>
        node is null or { IsNull: true } or YamlSequence
            ? node?.Items ?? []
            : throw new SettingsException(node.At, $"{name} must be a list");

    /// <summary>Returns the strings under a key, whose value may be one string or a list of strings.</summary>
    public static ImmutableArray<string> GetStrings(YamlNode? parent, string key)
    {
        const string Expected = "a string or a list of strings";
        return parent?[key] switch
        {
            null or { IsNull: true } => [],
            { Text: { } one } => [one],
            YamlSequence list => [.. list.Items.Select(i => i.Text ?? throw CreateInvalidValueError(i, key, Expected))],
            var other => throw CreateInvalidValueError(other, key, Expected),
        };
    }

    public static string? GetOptionalString(YamlNode? parent, string key)
    {
        var node = parent?[key];
        return node is null or YamlScalar ? node?.Text : throw CreateInvalidValueError(node, key, "a string");
    }

    public static string GetRequiredString(YamlNode node, string key) =>
        GetOptionalString(node, key) is { Length: > 0 } text
            ? text
            : throw new SettingsException(node[key]?.At ?? node.At, $"'{key}' is missing");

    public static double? GetNumber(YamlNode? parent, string key, double min, double max)
    {
        if (parent?[key] is not { } node)
        {
            return null;
        }

        var isNumber = double.TryParse(node.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        if (isNumber && value >= min && value <= max)
        {
            return value;
        }

        throw CreateInvalidValueError(node, key, $"a number from {min} to {max}");
    }

    /// <summary>Returns a duration such as 90s, 30m, 4h or 2d, or null if the key is absent.</summary>
    public static TimeSpan? GetDuration(YamlNode? parent, string key)
    {
        if (parent?[key] is not { } node)
        {
            return null;
        }

        return ParseDuration(node.Text ?? "")
            ?? throw CreateInvalidValueError(node, key, "a duration such as 90s, 30m, 4h or 2d");
    }

    private static TimeSpan? ParseDuration(string text)
    {
        if (
            text.Length < 2
            || !double.TryParse(text[..^1], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var count)
        )
        {
            return null;
        }

        TimeSpan? unit = text[^1] switch
        {
            's' => TimeSpan.FromSeconds(1),
            'm' => TimeSpan.FromMinutes(1),
            'h' => TimeSpan.FromHours(1),
            'd' => TimeSpan.FromDays(1),
            _ => null,
        };
        return count is > 0 and < 10_000 ? unit * count : null;
    }

    public static int? GetInteger(YamlNode? parent, string key, int min, int max)
    {
        if (parent?[key] is not { } node)
        {
            return null;
        }

        if (node.IntegerValue is not { } value || value < min || value > max)
        {
            throw CreateInvalidValueError(node, key, $"a whole number from {min} to {max}");
        }

        return value;
    }

    public static bool? GetBoolean(YamlNode? parent, string key) =>
        parent?[key] is not { } node ? null : node.BooleanValue ?? throw CreateInvalidValueError(node, key, "true or false");

    public static T? GetEnum<T>(YamlNode? parent, string key)
        where T : struct, Enum
    {
        if (parent?[key] is not { } node)
        {
            return null;
        }

        // Enum.TryParse also accepts numbers, which are not valid here.
        var isNumeric = node.Text is [var first, ..] && (char.IsDigit(first) || first == '-');
        if (isNumeric || !Enum.TryParse<T>(node.Text, ignoreCase: true, out var value))
        {
            var names = string.Join(", ", Enum.GetNames<T>().Select(ToCamelCase));
            throw CreateInvalidValueError(node, key, $"one of {names}");
        }

        return value;
    }

    /// <summary>Creates the exception for a value that is not of the form that its key requires.</summary>
    public static SettingsException CreateInvalidValueError(YamlNode node, string key, string expected) =>
        new(node.At, $"'{key}' must be {expected}");

    private static string ToCamelCase(string name) => char.ToLowerInvariant(name[0]) + name[1..];
}
