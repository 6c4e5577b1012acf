namespace Spof.Manifests.Yaml;

/// <summary>Represents a YAML mapping with string keys. Merge keys (<c>&lt;&lt;</c>) are already applied.</summary>
public abstract class YamlMapping : YamlNode
{
    private protected YamlMapping(YamlPosition at, string? tag)
        : base(at, tag) { }

    /// <summary>True if entries with non-scalar keys were omitted, as happens for an unrendered <c>{{ x }}</c>.</summary>
    public bool HasComplexKeys { get; init; }

    /// <summary>Creates a mapping from existing entries instead of parsing it.</summary>
    /// <param name="at">The position to report for the mapping.</param>
    /// <param name="entries">The entries, which must have unique keys.</param>
    internal static YamlMapping FromEntries(SourcePosition at, YamlEntry[] entries) => new ArrayBackedMapping(at, entries);

    private sealed class ArrayBackedMapping(YamlPosition at, YamlEntry[] entries) : YamlMapping(at, null)
    {
        private const int LinearSearchLimit = 8;

        private Dictionary<string, YamlNode>? _index;

        public override IReadOnlyList<YamlEntry> Entries => entries;

        public override YamlNode? this[string key]
        {
            get
            {
                if (entries.Length > LinearSearchLimit)
                {
                    _index ??= entries.ToDictionary(e => e.Key, e => e.Value, StringComparer.Ordinal);
                    return _index.GetValueOrDefault(key);
                }

                foreach (var entry in entries)
                {
                    if (string.Equals(entry.Key, key, StringComparison.Ordinal))
                    {
                        return entry.Value;
                    }
                }

                return null;
            }
        }
    }
}
