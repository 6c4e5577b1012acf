namespace Spof.Manifests.Yaml;

/// <summary>A mapping with text keys, merge keys (<c>&lt;&lt;</c>) applied.</summary>
public sealed class YamlMapping : YamlNode
{
    private const int LinearSearchLimit = 8;

    private readonly YamlEntry[] _entries;
    private Dictionary<string, YamlNode>? _index;

    /// <param name="at">Where it stands.</param>
    /// <param name="tag">Its tag, or null.</param>
    /// <param name="own">The entries that are written in it.</param>
    /// <param name="merged">The mappings that its merge keys name, in their order.</param>
    internal YamlMapping(YamlPlace at, string? tag, YamlEntry[] own, IReadOnlyList<YamlNode> merged)
        : base(at, tag) => _entries = merged.Count == 0 ? own : Merge(own, merged);

    /// <summary>True when keys that are no text were left out, as an un-rendered <c>{{ x }}</c> has them.</summary>
    public bool HasOtherKeys { get; init; }

    public override IReadOnlyList<YamlEntry> Entries => _entries;

    public override YamlNode? this[string key]
    {
        get
        {
            if (_entries.Length > LinearSearchLimit)
            {
                return (_index ??= _entries.ToDictionary(e => e.Key, e => e.Value, StringComparer.Ordinal)).GetValueOrDefault(key);
            }

            foreach (var entry in _entries)
            {
                if (string.Equals(entry.Key, key, StringComparison.Ordinal))
                {
                    return entry.Value;
                }
            }

            return null;
        }
    }

    internal override YamlNode AliasAt(YamlPlace at) =>
        new YamlMapping(at, Tag, _entries, []) { HasOtherKeys = HasOtherKeys };

    // Own keys win over merged ones, and an earlier merge source over a later one (YAML merge key language-independent type).
    private static YamlEntry[] Merge(YamlEntry[] own, IReadOnlyList<YamlNode> merged) =>
        [.. own.Concat(merged.SelectMany(source => source.Entries)).DistinctBy(e => e.Key, StringComparer.Ordinal)];
}
