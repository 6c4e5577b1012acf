namespace Spof.Manifests.Yaml;

/// <summary>A mapping with text keys, merge keys (<c>&lt;&lt;</c>) applied.</summary>
public abstract class YamlMapping : YamlNode
{
    private protected YamlMapping(YamlPlace at, string? tag)
        : base(at, tag) { }

    /// <summary>True when keys that are no text were left out, as an un-rendered <c>{{ x }}</c> has them.</summary>
    public bool HasOtherKeys { get; init; }

    /// <summary>A mapping that is put together, not read.</summary>
    /// <param name="at">Where it is said to stand.</param>
    /// <param name="entries">Its entries, each key once.</param>
    internal static YamlMapping FromEntries(SourcePosition at, YamlEntry[] entries) => new Listed(at, entries);

    private sealed class Listed(YamlPlace at, YamlEntry[] entries) : YamlMapping(at, null)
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
                    return (_index ??= entries.ToDictionary(e => e.Key, e => e.Value, StringComparer.Ordinal)).GetValueOrDefault(
                        key
                    );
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
