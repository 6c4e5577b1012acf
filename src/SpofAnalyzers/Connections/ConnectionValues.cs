namespace SpofAnalyzers.Connections;

/// <summary>Looks up the values that an address has in code or configuration files, and classifies its hosts.</summary>
internal static class ConnectionValues
{
    /// <summary>
    /// Returns the known connection strings: the literal, the values of the key in the analyzed environments, or the default
    /// value if no file sets the key.
    /// </summary>
    public static IEnumerable<(string Text, ConfigurationValue? Source)> GetKnownConnectionStrings(
        AddressFact address,
        FactContext context
    ) =>
        address switch
        {
            { Source: AddressSource.Literal, Text: { } text, IsPartial: false } => [(text, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key, Text: { } fallback, IsPartial: false }
                when !context.Configuration.HasKey(other => ConfigurationKey.AreEqual(other, key)) => [(fallback, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key } => context
                .Configuration.GetValues(key)
                .Select(v => (v.Value, (ConfigurationValue?)v)),
            _ => [],
        };

    /// <summary>Returns the hosts and suffixes that the options exempt from being treated as a single machine.</summary>
    public static IReadOnlyList<string> GetExemptHosts(FactContext context) =>
        [
            .. context.Options.AllowedHosts,
            .. context.Options.Hosts.ManagedSuffixes,
            .. context.Options.Hosts.ThirdPartyHosts.Select(h => h.Key),
        ];

    /// <summary>Returns true if the options exempt the connection by key or by name.</summary>
    public static bool IsIgnored(string? key, FactContext context)
    {
        if (key is null)
        {
            return false;
        }

        var name = key.StartsWith(ConfigurationKey.ConnectionStringsPrefix, StringComparison.OrdinalIgnoreCase)
            ? key.Substring(ConfigurationKey.ConnectionStringsPrefix.Length)
            : key;
        return context.Options.IgnoredConnectionNames.Any(i =>
            ConfigurationKey.AreEqual(i, key) || ConfigurationKey.AreEqual(i, name)
        );
    }

    /// <summary>Returns the environment of the value, or else its file name, for use in a message.</summary>
    public static string DescribeSource(ConfigurationValue value) =>
        value.Environment ?? value.Path.Substring(value.Path.LastIndexOfAny(['/', '\\']) + 1);

    /// <summary>Returns true if the host is one cluster member: a machine, or a numbered container or pod.</summary>
    public static bool IsClusterMember(string host, FactContext context) =>
        SingleHostChecks.IsSingleClusterMember(host, GetExemptHosts(context));
}
