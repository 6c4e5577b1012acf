using Spof.Analysis.Advising;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Settings;

/// <summary>Reads the prices of fixes from a YAML file. An omitted price keeps its relative default.</summary>
internal static class PriceFile
{
    private const double Most = 1e9;

    /// <exception cref="SettingsException">The text is not valid YAML, or a key or value is invalid.</exception>
    public static PriceList Read(string path, string text)
    {
        if (ReadOne(path, text) is not { } root)
        {
            return PriceList.Default;
        }

        CheckKeys(root, "the file", "unit", "instance", "store", "provider", "change", "nodes");
        var known = PriceList.Default;
        return new PriceList
        {
            Unit = Required(root, "unit"),
            Instance = Number(root, "instance", 0, Most) ?? known.Instance,
            Store = Number(root, "store", 0, Most) ?? known.Store,
            Provider = Number(root, "provider", 0, Most) ?? known.Provider,
            Change = Number(root, "change", 0, Most) ?? known.Change,
            Nodes = Entries(root, "nodes")
                .ToDictionary(e => e.Key, e => Number(root["nodes"], e.Key, 0, Most)!.Value, StringComparer.Ordinal),
        };
    }
}
