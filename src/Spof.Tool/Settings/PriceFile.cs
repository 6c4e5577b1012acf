using Spof.Analysis.Recommendations;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>
/// Reads the costs by which recommended fixes are compared. A price that the YAML file omits keeps its default.
/// </summary>
internal static class PriceFile
{
    private const double MaxPrice = 1e9;

    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static PriceList Read(string path, string text)
    {
        if (ParseSingleDocument(path, text) is not { } root)
        {
            return PriceList.Default;
        }

        ValidateKeys(root, "the file", "unit", "instance", "store", "provider", "change", "nodes");
        var defaults = PriceList.Default;
        return new PriceList
        {
            Unit = GetRequiredString(root, "unit"),
            InstancePrice = GetNumber(root, "instance", 0, MaxPrice) ?? defaults.InstancePrice,
            StoreReplicaPrice = GetNumber(root, "store", 0, MaxPrice) ?? defaults.StoreReplicaPrice,
            ProviderPrice = GetNumber(root, "provider", 0, MaxPrice) ?? defaults.ProviderPrice,
            ChangePrice = GetNumber(root, "change", 0, MaxPrice) ?? defaults.ChangePrice,
            InstancePricesByComponent = GetMappingEntries(root, "nodes")
                .ToDictionary(e => e.Key, e => GetNumber(root["nodes"], e.Key, 0, MaxPrice)!.Value, StringComparer.Ordinal),
        };
    }
}
