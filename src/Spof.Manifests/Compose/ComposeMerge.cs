namespace Spof.Manifests.Compose;

/// <summary>
/// Merges Compose documents as the Compose specification describes. Maps are merged by key, lists are concatenated, and commands
/// and scalars are replaced. The <c>!reset</c> tag removes a value and the <c>!override</c> tag replaces it.
/// </summary>
internal static class ComposeMerge
{
    /// <summary>The service attributes that can be written as a map or as a list of <c>KEY=value</c> items.</summary>
    private static readonly HashSet<string> KeyedByEquals = new(StringComparer.Ordinal)
    {
        "environment",
        "labels",
        "annotations",
        "sysctls",
        "args",
        "additional_contexts",
    };

    private static readonly HashSet<string> KeyedByName = new(StringComparer.Ordinal) { "depends_on", "networks" };

    private static readonly HashSet<string> Replaced = new(StringComparer.Ordinal) { "command", "entrypoint", "test" };

    private static readonly HashSet<string> OneOrMany = new(StringComparer.Ordinal)
    {
        "env_file",
        "dns",
        "dns_search",
        "tmpfs",
        "label_file",
    };

    /// <summary>Merges an overriding document into a base document.</summary>
    public static YamlNode Documents(YamlNode lower, YamlNode upper) => Maps(lower, upper, Level.Document) ?? lower;

    /// <summary>Merges a service into the service that it extends or that an earlier file defines.</summary>
    public static YamlNode Services(YamlNode lower, YamlNode upper) => Maps(lower, upper, Level.Service) ?? lower;

    /// <summary>Converts a list of <c>KEY=value</c> items to a map; a bare key maps to null. Other nodes are unchanged.</summary>
    public static YamlNode KeyedList(YamlNode node, char separator = '=')
    {
        if (node is not YamlSequence)
        {
            return node;
        }

        var entries = new List<YamlEntry>(node.Items.Count);
        var places = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var item in node.Items)
        {
            if (item.Text is not { } text)
            {
                continue;
            }

            var at = text.IndexOf(separator);
            var entry =
                at < 0
                    ? new YamlEntry(text, item.At, Null(item.At))
                    : new YamlEntry(text[..at], item.At, new YamlScalar(item.At, item.Tag, text[(at + 1)..], isPlain: false));
            if (places.TryAdd(entry.Key, entries.Count))
            {
                entries.Add(entry);
            }
            else
            {
                entries[places[entry.Key]] = entry;
            }
        }

        return Map(node.At, entries);
    }

    /// <summary>Converts a list of names to a map with null values. Other nodes are returned unchanged.</summary>
    public static YamlNode NamedList(YamlNode node) => node is YamlSequence ? KeyedList(node, '\0') : node;

    /// <summary>Converts the short syntax of <c>build</c>, which is only the context path, to a map.</summary>
    public static YamlNode Build(YamlNode node) =>
        node is YamlScalar { IsNull: false } ? Map(node.At, [new YamlEntry("context", node.At, node)]) : node;

    public static YamlMapping Map(SourcePosition at, IEnumerable<YamlEntry> entries) => YamlMapping.FromEntries(at, [.. entries]);

    private enum Level
    {
        Document,
        Section,
        Service,
        Inner,
    }

    private static YamlNode? Maps(YamlNode lower, YamlNode upper, Level level)
    {
        if (upper.Tag == "!reset")
        {
            return null;
        }

        if (upper.IsNull)
        {
            return lower;
        }

        if (upper.Tag == "!override" || lower is not YamlMapping || upper is not YamlMapping)
        {
            return Cleaned(upper);
        }

        var merged = new List<YamlEntry>(lower.Entries.Count + upper.Entries.Count);
        var places = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var entry in lower.Entries)
        {
            places[entry.Key] = merged.Count;
            merged.Add(entry);
        }

        var removed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var entry in upper.Entries)
        {
            if (!places.TryGetValue(entry.Key, out var place))
            {
                if (Cleaned(entry.Value) is { } value)
                {
                    merged.Add(entry with { Value = value });
                }

                continue;
            }

            var below = merged[place];
            if (Values(below.Value, entry.Value, entry.Key, level) is not { } joined)
            {
                removed.Add(entry.Key);
            }
            else
            {
                merged[place] = new YamlEntry(entry.Key, joined is YamlScalar ? entry.KeyAt : below.KeyAt, joined);
            }
        }

        return Map(lower.At, removed.Count == 0 ? merged : merged.Where(e => !removed.Contains(e.Key)));
    }

    private static YamlNode? Values(YamlNode lower, YamlNode upper, string key, Level level)
    {
        if (upper.Tag == "!reset")
        {
            return null;
        }

        if (upper.IsNull)
        {
            return lower;
        }

        if (upper.Tag == "!override")
        {
            return Cleaned(upper);
        }

        switch (level)
        {
            case Level.Document:
                return Maps(lower, upper, key == "services" ? Level.Section : Level.Inner);
            case Level.Section:
                return Maps(lower, upper, Level.Service);
        }

        if (Replaced.Contains(key))
        {
            return upper;
        }

        if (key == "extra_hosts")
        {
            return Maps(ExtraHosts(lower), ExtraHosts(upper), Level.Inner);
        }

        if (KeyedByEquals.Contains(key))
        {
            return Maps(KeyedList(lower), KeyedList(upper), Level.Inner);
        }

        if (level == Level.Service && KeyedByName.Contains(key))
        {
            return Maps(NamedList(lower), NamedList(upper), Level.Inner);
        }

        if (level == Level.Service && key == "build")
        {
            return Maps(Build(lower), Build(upper), Level.Inner);
        }

        if (OneOrMany.Contains(key) || (lower is YamlSequence && upper is YamlSequence))
        {
            return new YamlSequence(lower.At, null, [.. ComposeContext.Many(lower), .. ComposeContext.Many(upper)]);
        }

        return Maps(lower, upper, Level.Inner);
    }

    /// <summary>
    /// Converts <c>extra_hosts</c> to a map. In the list syntax, '=' or ':' separates the name from the address.
    /// </summary>
    public static YamlNode ExtraHosts(YamlNode node) =>
        node is YamlSequence && !node.Items.Any(i => i.Text?.Contains('=') == true) ? KeyedList(node, ':') : KeyedList(node);

    /// <summary>Returns the node without the entries tagged <c>!reset</c>, or null if the node itself has that tag.</summary>
    private static YamlNode? Cleaned(YamlNode node)
    {
        if (node.Tag == "!reset")
        {
            return null;
        }

        if (node is not YamlMapping || !HasReset(node))
        {
            return node;
        }

        return Map(node.At, node.Entries.Where(e => e.Value.Tag != "!reset").Select(e => e with { Value = Cleaned(e.Value)! }));
    }

    private static bool HasReset(YamlNode node) =>
        node.Entries.Any(e => e.Value.Tag == "!reset" || (e.Value is YamlMapping && HasReset(e.Value)));

    private static YamlScalar Null(SourcePosition at) => new(at, null, "", isPlain: true);
}
