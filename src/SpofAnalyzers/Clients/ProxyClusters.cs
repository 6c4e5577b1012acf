namespace SpofAnalyzers.Clients;

/// <summary>The destinations that one configuration file defines for a YARP cluster.</summary>
/// <param name="Name">The ID of the cluster.</param>
/// <param name="Key">The configuration key of the cluster, such as <c>ReverseProxy:Clusters:orders</c>.</param>
/// <param name="Destinations">The destination addresses and their locations in the file.</param>
internal sealed record ProxyCluster(string Name, string Key, IReadOnlyList<ConfigurationValue> Destinations);

/// <summary>Reads YARP clusters from any section: <c>{section}:Clusters:{cluster}:Destinations:{name}:Address</c>.</summary>
internal static class ProxyClusters
{
    public static bool IsDestinationKey(string key) => GetClusterKey(key) is not null;

    public static IEnumerable<ProxyCluster> ReadClusters(string path, FactContext context) =>
        from setting in context.Configuration.GetValuesInFile(path)
        let cluster = GetClusterKey(setting.Key)
        where cluster is not null
        group setting.Value by cluster into destinations
        select new ProxyCluster(
            destinations.Key.Substring(destinations.Key.LastIndexOf(':') + 1),
            destinations.Key,
            [.. destinations]
        );

    /// <summary>
    /// Returns the <c>{section}:Clusters:{cluster}</c> prefix of a destination address key; null for other keys.
    /// </summary>
    private static string? GetClusterKey(string key)
    {
        var parts = key.Split(':');
        var at = parts.Length - 5;
        if (at < 0)
        {
            return null;
        }

        var isDestinationAddress =
            EqualsIgnoreCase(parts[at], "Clusters")
            && EqualsIgnoreCase(parts[at + 2], "Destinations")
            && EqualsIgnoreCase(parts[at + 4], "Address");
        return isDestinationAddress ? string.Join(":", parts, 0, at + 2) : null;

        static bool EqualsIgnoreCase(string part, string name) => part.Equals(name, StringComparison.OrdinalIgnoreCase);
    }
}
