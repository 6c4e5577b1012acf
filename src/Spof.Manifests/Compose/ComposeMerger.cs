namespace Spof.Manifests.Compose;

/// <summary>
/// Merges Compose documents as the Compose specification describes. Maps are merged by key, lists are concatenated, and commands
/// and scalars are replaced. The <c>!reset</c> tag removes a value and the <c>!override</c> tag replaces it.
/// </summary>
internal static class ComposeMerger
{
    /// <summary>The service attributes that can be written as a map or as a list of <c>KEY=value</c> items.</summary>
    private static readonly HashSet<string> KeyValueListAttributes = new(StringComparer.Ordinal)
    {
        "environment",
        "labels",
        "annotations",
        "sysctls",
        "args",
        "additional_contexts",
    };

    private static readonly HashSet<string> NameListAttributes = new(StringComparer.Ordinal) { "depends_on", "networks" };

    private static readonly HashSet<string> ReplacedAttributes = new(StringComparer.Ordinal) { "command", "entrypoint", "test" };

    private static readonly HashSet<string> ScalarOrListAttributes = new(StringComparer.Ordinal)
    {
        "env_file",
        "dns",
        "dns_search",
        "tmpfs",
        "label_file",
    };

    /// <summary>Merges an overriding document into a base document.</summary>
    public static YamlNode MergeDocuments(YamlNode baseNode, YamlNode overrideNode) =>
        MergeMappings(baseNode, overrideNode, MergeLevel.Document) ?? baseNode;

    /// <summary>Merges a service into the service that it extends or that an earlier file defines.</summary>
    public static YamlNode MergeServices(YamlNode baseNode, YamlNode overrideNode) =>
        MergeMappings(baseNode, overrideNode, MergeLevel.Service) ?? baseNode;

    /// <summary>Converts a list of <c>KEY=value</c> items to a map; a bare key maps to null. Other nodes are unchanged.</summary>
    public static YamlNode NormalizeKeyValueList(YamlNode node, char separator = '=')
    {
        if (node is not YamlSequence)
        {
            return node;
        }

        var entries = new List<YamlEntry>(node.Items.Count);
        var indexByKey = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var item in node.Items)
        {
            if (item.Text is not { } text)
            {
                continue;
            }

            var separatorIndex = text.IndexOf(separator);
            var entry =
                separatorIndex < 0
                    ? new YamlEntry(text, item.At, CreateNullScalar(item.At))
                    : new YamlEntry(
                        text[..separatorIndex],
                        item.At,
                        new YamlScalar(item.At, item.Tag, text[(separatorIndex + 1)..], isPlain: false)
                    );
            if (indexByKey.TryAdd(entry.Key, entries.Count))
            {
                entries.Add(entry);
            }
            else
            {
                entries[indexByKey[entry.Key]] = entry;
            }
        }

        return CreateMapping(node.At, entries);
    }

    /// <summary>Converts a list of names to a map with null values. Other nodes are returned unchanged.</summary>
    public static YamlNode NormalizeNameList(YamlNode node) =>
        // No name contains the separator '\0', so each item becomes a key without a value.
        node is YamlSequence
            ? NormalizeKeyValueList(node, separator: '\0')
            : node;

    /// <summary>Converts the short syntax of <c>build</c>, which is only the context path, to a map.</summary>
    public static YamlNode NormalizeBuild(YamlNode node) =>
        node is YamlScalar { IsNull: false } ? CreateMapping(node.At, [new YamlEntry("context", node.At, node)]) : node;

    public static YamlMapping CreateMapping(SourcePosition at, IEnumerable<YamlEntry> entries) =>
        YamlMapping.FromEntries(at, [.. entries]);

    private enum MergeLevel
    {
        Document,
        ServicesSection,
        Service,
        NestedMapping,
    }

    private static YamlNode? MergeMappings(YamlNode baseNode, YamlNode overrideNode, MergeLevel level)
    {
        if (overrideNode.Tag == "!reset")
        {
            return null;
        }

        if (overrideNode.IsNull)
        {
            return baseNode;
        }

        if (overrideNode.Tag == "!override" || baseNode is not YamlMapping || overrideNode is not YamlMapping)
        {
            return RemoveResetEntries(overrideNode);
        }

        var merged = new List<YamlEntry>(baseNode.Entries.Count + overrideNode.Entries.Count);
        var indexByKey = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var entry in baseNode.Entries)
        {
            indexByKey[entry.Key] = merged.Count;
            merged.Add(entry);
        }

        var removed = new HashSet<string>(StringComparer.Ordinal);
        foreach (var entry in overrideNode.Entries)
        {
            if (!indexByKey.TryGetValue(entry.Key, out var index))
            {
                if (RemoveResetEntries(entry.Value) is { } value)
                {
                    merged.Add(entry with { Value = value });
                }

                continue;
            }

            var baseEntry = merged[index];
            if (MergeValues(baseEntry.Value, entry.Value, entry.Key, level) is not { } mergedValue)
            {
                removed.Add(entry.Key);
            }
            else
            {
                merged[index] = new YamlEntry(
                    entry.Key,
                    mergedValue is YamlScalar ? entry.KeyPosition : baseEntry.KeyPosition,
                    mergedValue
                );
            }
        }

        return CreateMapping(baseNode.At, removed.Count == 0 ? merged : merged.Where(e => !removed.Contains(e.Key)));
    }

    private static YamlNode? MergeValues(YamlNode baseNode, YamlNode overrideNode, string key, MergeLevel level)
    {
        if (overrideNode.Tag == "!reset")
        {
            return null;
        }

        if (overrideNode.IsNull)
        {
            return baseNode;
        }

        if (overrideNode.Tag == "!override")
        {
            return RemoveResetEntries(overrideNode);
        }

        switch (level)
        {
            case MergeLevel.Document:
                return MergeMappings(
                    baseNode,
                    overrideNode,
                    key == "services" ? MergeLevel.ServicesSection : MergeLevel.NestedMapping
                );
            case MergeLevel.ServicesSection:
                return MergeMappings(baseNode, overrideNode, MergeLevel.Service);
        }

        if (ReplacedAttributes.Contains(key))
        {
            return overrideNode;
        }

        if (key == "extra_hosts")
        {
            return MergeMappings(NormalizeExtraHosts(baseNode), NormalizeExtraHosts(overrideNode), MergeLevel.NestedMapping);
        }

        if (KeyValueListAttributes.Contains(key))
        {
            return MergeMappings(NormalizeKeyValueList(baseNode), NormalizeKeyValueList(overrideNode), MergeLevel.NestedMapping);
        }

        if (level == MergeLevel.Service && NameListAttributes.Contains(key))
        {
            return MergeMappings(NormalizeNameList(baseNode), NormalizeNameList(overrideNode), MergeLevel.NestedMapping);
        }

        if (level == MergeLevel.Service && key == "build")
        {
            return MergeMappings(NormalizeBuild(baseNode), NormalizeBuild(overrideNode), MergeLevel.NestedMapping);
        }

        if (ScalarOrListAttributes.Contains(key) || (baseNode is YamlSequence && overrideNode is YamlSequence))
        {
            return new YamlSequence(
                baseNode.At,
                null,
                [.. ComposeContext.GetItemsOrSelf(baseNode), .. ComposeContext.GetItemsOrSelf(overrideNode)]
            );
        }

        return MergeMappings(baseNode, overrideNode, MergeLevel.NestedMapping);
    }

    /// <summary>
    /// Converts <c>extra_hosts</c> to a map. In the list syntax, '=' or ':' separates the name from the address.
    /// </summary>
    public static YamlNode NormalizeExtraHosts(YamlNode node) =>
        node is YamlSequence && !node.Items.Any(i => i.Text?.Contains('=') == true)
            ? NormalizeKeyValueList(node, ':')
            : NormalizeKeyValueList(node);

    /// <summary>Returns the node without the entries tagged <c>!reset</c>, or null if the node itself has that tag.</summary>
    private static YamlNode? RemoveResetEntries(YamlNode node)
    {
        if (node.Tag == "!reset")
        {
            return null;
        }

        if (node is not YamlMapping || !ContainsResetTag(node))
        {
            return node;
        }

        return CreateMapping(
            node.At,
            node.Entries.Where(e => e.Value.Tag != "!reset").Select(e => e with { Value = RemoveResetEntries(e.Value)! })
        );
    }

    private static bool ContainsResetTag(YamlNode node) =>
        node.Entries.Any(e => e.Value.Tag == "!reset" || (e.Value is YamlMapping && ContainsResetTag(e.Value)));

    private static YamlScalar CreateNullScalar(SourcePosition at) => new(at, null, "", isPlain: true);
}
