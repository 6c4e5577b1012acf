namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Combines appsettings files as .NET configuration does.</summary>
internal static class SettingsMerger
{
    /// <summary>Merges objects by key, ignoring case, and lists by index. A later value replaces the earlier one.</summary>
    public static YamlNode Merge(YamlNode earlier, YamlNode later)
    {
        if (earlier is YamlSequence && later is YamlSequence)
        {
            var shared = earlier.Items.Zip(later.Items, Merge).ToList();
            var rest = earlier.Items.Skip(shared.Count).Concat(later.Items.Skip(shared.Count));
            return new YamlSequence(earlier.At, tag: null, [.. shared, .. rest]);
        }

        if (earlier is not YamlMapping || later is not YamlMapping)
        {
            return later;
        }

        var entries = earlier
            .Entries.Concat(later.Entries)
            .GroupBy(entry => entry.Key, StringComparer.OrdinalIgnoreCase)
            .Select(sameKey => sameKey.First() with { Value = sameKey.Select(entry => entry.Value).Aggregate(Merge) });
        return YamlMapping.FromEntries(earlier.At, [.. entries]);
    }
}
