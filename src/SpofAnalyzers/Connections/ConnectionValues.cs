namespace SpofAnalyzers.Connections;

/// <summary>What is known of the value of an address, and what its hosts are.</summary>
internal static class ConnectionValues
{
    /// <summary>The connection strings that are known: the literal, the values of the key in the analyzed environments, or the default of a key that no file sets.</summary>
    public static IEnumerable<(string Text, ConfigurationValue? Source)> KnownConnectionStrings(
        AddressFact address,
        FactContext context
    ) =>
        address switch
        {
            { Source: AddressSource.Literal, Text: { } text, IsPartial: false } => [(text, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key, Text: { } fallback, IsPartial: false }
                when !context.Configuration.HasKey(other => ConfigurationKey.AreEqual(other, key)) => [(fallback, null)],
            { Source: AddressSource.ConfigurationKey, Key: { } key } => context
                .Configuration.Lookup(key)
                .Select(v => (v.Value, (ConfigurationValue?)v)),
            _ => [],
        };

    /// <summary>True for a host that is one machine as far as its text and the options tell.</summary>
    public static bool IsMachine(string host, FactContext context) => SingleHost.IsMachine(host, ExemptHosts(context));

    /// <summary>Hosts and suffixes that the options call no single machine.</summary>
    public static IReadOnlyList<string> ExemptHosts(FactContext context) =>
        [
            .. context.Options.AllowedHosts,
            .. context.Options.Hosts.ManagedSuffixes,
            .. context.Options.Hosts.ThirdPartyHosts.Select(h => h.Key),
        ];

    /// <summary>True for connections that the options exempt, by key or by name.</summary>
    public static bool IsIgnored(string? key, FactContext context)
    {
        if (key is null)
        {
            return false;
        }

        var name = key.StartsWith(ConfigurationKey.ConnectionStrings, StringComparison.OrdinalIgnoreCase)
            ? key.Substring(ConfigurationKey.ConnectionStrings.Length)
            : key;
        return context.Options.ConnectionNamesIgnored.Any(i =>
            ConfigurationKey.AreEqual(i, key) || ConfigurationKey.AreEqual(i, name)
        );
    }

    /// <summary>The environment that a value holds in, or the file, for a message.</summary>
    public static string PlaceOf(ConfigurationValue value) =>
        value.Environment ?? value.Path.Substring(value.Path.LastIndexOfAny(['/', '\\']) + 1);

    /// <summary>True for one member of a cluster: a machine, or a container or pod with the number of an instance.</summary>
    public static bool IsMember(string host, FactContext context) => SingleHost.IsMember(host, ExemptHosts(context));
}
