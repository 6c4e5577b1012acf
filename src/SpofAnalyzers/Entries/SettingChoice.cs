namespace SpofAnalyzers.Entries;

/// <summary>What a setting has to be for code to run.</summary>
/// <param name="Key">Configuration key with ':' separators.</param>
/// <param name="Text">The values, in order, separated by '|'; an empty one stands for a setting that nobody sets.</param>
/// <param name="IsOneOf">True where it is one of the values, false where it is none of them.</param>
internal sealed record SettingChoice(string Key, string Text, bool IsOneOf)
{
    /// <summary>Stands for ways on which several settings have a say.</summary>
    public static SettingChoice Several { get; } = new("", "several", IsOneOf: true);

    /// <summary>Never holds, whatever the settings are.</summary>
    public static SettingChoice Never { get; } = new("", "never", IsOneOf: true);

    public IReadOnlyList<string> Values => Text.Split('|');

    public SettingChoice Otherwise => this with { IsOneOf = !IsOneOf };

    public static SettingChoice OneOf(string key, IEnumerable<string> values) =>
        new(
            key,
            string.Join("|", values.Select(v => v.ToLowerInvariant()).Distinct().OrderBy(v => v, StringComparer.Ordinal)),
            IsOneOf: true
        );

    /// <summary>Both at once.</summary>
    public SettingChoice And(SettingChoice? other)
    {
        if (other is null || this == other || this == Never)
        {
            return this;
        }

        if (other == Never || !string.Equals(Key, other.Key, StringComparison.OrdinalIgnoreCase))
        {
            return other == Never ? Never : Several;
        }

        var both =
            IsOneOf ? Values.Where(v => other.Values.Contains(v) == other.IsOneOf)
            : other.IsOneOf ? other.Values.Except(Values)
            : Values.Union(other.Values);
        return both.Any() ? OneOf(Key, both) with { IsOneOf = IsOneOf || other.IsOneOf } : Never;
    }
}
