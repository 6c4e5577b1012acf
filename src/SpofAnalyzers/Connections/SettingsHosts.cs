namespace SpofAnalyzers.Connections;

/// <summary>Finds the hosts that a configuration file directs the program to call.</summary>
internal static class SettingsHosts
{
    /// <summary>Words in the last key segment that indicate the program's own public address.</summary>
    private static readonly HashSet<string> OwnAddress = new(StringComparer.Ordinal)
    {
        "self",
        "own",
        "public",
        "external",
        "client",
        "frontend",
        "spa",
        "website",
        "return",
        "logout",
        "root",
        "advertised",
        "callback",
        "redirect",
    };

    /// <summary>Words in keys that list allowed callers or the addresses that the program listens on.</summary>
    private static readonly HashSet<string> NotCalled = new(StringComparer.Ordinal)
    {
        "allowed",
        "trusted",
        "known",
        "blocked",
        "whitelist",
        "blacklist",
        "allowlist",
        "denylist",
        "listen",
        "listener",
        "bind",
        "swagger",
    };

    /// <summary>Words that indicate an alternative host in the same key or a sibling key.</summary>
    private static readonly string[] AlternativeWords =
    [
        "secondary",
        "fallback",
        "backup",
        "standby",
        "replica",
        "failover",
        "partner",
        "mirror",
        "alternate",
        "alternative",
    ];

    /// <summary>Returns the values that name one host without an alternative and apply in an analyzed environment.</summary>
    /// <param name="path">The path of the configuration file.</param>
    /// <param name="context">The context that provides the configuration and options.</param>
    public static IEnumerable<(string Key, ConfigurationValue Value, string Host)> Single(string path, FactContext context)
    {
        var values = context.Configuration.ValuesOf(path).ToArray();
        foreach (var (key, value) in values)
        {
            if (
                OneHost(key, value.Value) is { } host
                && !context.Options.ConnectionNamesIgnored.Any(i => ConfigurationKey.AreEqual(i, NameOf(key)))
                && !HasAlternative(key, values)
                && context.Configuration.Lookup(key).Any(v => v.Location.Equals(value.Location))
            )
            {
                yield return (key, value, host);
            }
        }
    }

    private static string? OneHost(string key, string value)
    {
        if (
            ConfigurationKey.IsNeverEndpoint(key)
            || ConfigurationKey.IsTelemetry(key)
            || HealthProbe.IsKey(key)
            || KeyWords.SplitIntoWords(ConfigurationKey.Leaf(key)).Any(OwnAddress.Contains)
            || KeyWords.SplitIntoWords(key).Any(NotCalled.Contains)
        )
        {
            return null;
        }

        var parsed = EndpointParser.Parse(value);
        if (parsed.Endpoints is not [var endpoint] || HealthProbe.IsPath(endpoint.Path) || parsed.Options.Any(SettlesFailover))
        {
            return null;
        }

        var saysHost = parsed.Form switch
        {
            AddressForm.ConnectionString or AddressForm.RedisConfiguration => true,
            AddressForm.Uri => ConfigurationKey.SaysHost(key) || IsConnection(key) || endpoint.Scheme is not ("http" or "https"),
            AddressForm.HostAndPort or AddressForm.Word => ConfigurationKey.SaysHost(key) || IsConnection(key),
            _ => false,
        };
        return saysHost ? endpoint.Host : null;
    }

    /// <summary>
    /// Returns true if more than one host is configured: a sibling key differs only in a number, as list items do, or a key in
    /// the section contains one of the <see cref="AlternativeWords"/>.
    /// </summary>
    private static bool HasAlternative(string key, IReadOnlyList<(string Key, ConfigurationValue Value)> values)
    {
        var parent = Parent(key);
        var shape = Shape(key);
        return values
            .Select(v => v.Key)
            .Any(other =>
                other.StartsWith(parent, StringComparison.OrdinalIgnoreCase)
                && other.IndexOf(':', parent.Length) < 0
                && (
                    KeyWords.SplitIntoWords(other.Substring(parent.Length)).Any(w => Array.IndexOf(AlternativeWords, w) >= 0)
                    || (other != key && Shape(other) == shape)
                )
            );
    }

    private static bool SettlesFailover(string option) =>
        option is "failoverPartner" or "multiSubnetFailover" or "multiHost" or "failover" or "srv" or "haEvents"
        || option.StartsWith("replicaSet", StringComparison.Ordinal)
        || option.StartsWith("serviceName", StringComparison.Ordinal);

    private static bool IsConnection(string key) =>
        key.StartsWith(ConfigurationKey.ConnectionStrings, StringComparison.OrdinalIgnoreCase);

    private static string NameOf(string key) =>
        IsConnection(key) ? key.Substring(ConfigurationKey.ConnectionStrings.Length) : key;

    private static string Parent(string key) => key.Substring(0, key.LastIndexOf(':') + 1);

    private static string Shape(string key) => new([.. key.Where(c => !char.IsDigit(c)).Select(char.ToLowerInvariant)]);
}
