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
        var segments = key.Split(':');
        var clustersIndex = segments.Length - 5;
        if (clustersIndex < 0)
        {
            return null;
        }

        var isDestinationAddress =
            EqualsIgnoreCase(segments[clustersIndex], "Clusters")
            && EqualsIgnoreCase(segments[clustersIndex + 2], "Destinations")
            && EqualsIgnoreCase(segments[clustersIndex + 4], "Address");
        return isDestinationAddress ? string.Join(":", segments, 0, clustersIndex + 2) : null;

        static bool EqualsIgnoreCase(string part, string name) => part.Equals(name, StringComparison.OrdinalIgnoreCase);
    }
}
