namespace Spof.Manifests.Proxies.Yarp;

/// <summary>Combines appsettings files as .NET configuration does.</summary>
internal static class SettingsMerger
{
    /// <summary>Returns the keys of both nodes, ignoring case. A value or a list of the later node replaces the earlier one.</summary>
    public static YamlNode Merge(YamlNode earlier, YamlNode later)
    {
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
