namespace SpofAnalyzers.Connections;

/// <summary>Finds the remote hosts that the values of a configuration file name.</summary>
internal static class ConfigurationFileHosts
{
    /// <summary>Words in the last key segment that indicate the program's own public address.</summary>
    private static readonly HashSet<string> OwnAddressKeyWords = new(StringComparer.Ordinal)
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
    private static readonly HashSet<string> InboundKeyWords = new(StringComparer.Ordinal)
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
    private static readonly string[] AlternativeHostKeyWords =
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
    public static IEnumerable<(string Key, ConfigurationValue Value, string Host)> FindSingleHosts(
        string path,
        FactContext context
    )
    {
        var values = context.Configuration.GetValuesInFile(path).ToArray();
        foreach (var (key, value) in values)
        {
            if (
                ParseSingleHost(key, value.Value) is { } host
                && !context.Options.IgnoredConnectionNames.Any(i => ConfigurationKey.AreEqual(i, GetConnectionName(key)))
                && !HasAlternative(key, values)
                && context.Configuration.GetValues(key).Any(v => v.Location.Equals(value.Location))
            )
            {
                yield return (key, value, host);
            }
        }
    }

    private static string? ParseSingleHost(string key, string value)
    {
        if (IsExcludedKey(key))
        {
            return null;
        }

        var parsed = EndpointParser.Parse(value);
        if (parsed.Endpoints is not [var endpoint])
        {
            return null;
        }

        if (HealthCheckAddresses.IsHealthCheckPath(endpoint.Path) || parsed.Options.Any(IsFailoverOption))
        {
            return null;
        }

        var isHostSetting = parsed.Form switch
        {
            AddressForm.ConnectionString or AddressForm.RedisConfiguration => true,
            AddressForm.Uri => ConfigurationKey.IsHostKey(key)
                || IsConnectionStringKey(key)
                || endpoint.Scheme is not ("http" or "https"),
            AddressForm.HostAndPort or AddressForm.Word => ConfigurationKey.IsHostKey(key) || IsConnectionStringKey(key),
            _ => false,
        };
        return isHostSetting ? endpoint.Host : null;
    }

    private static bool IsExcludedKey(string key) =>
        ConfigurationKey.IsNonEndpointKey(key)
        || ConfigurationKey.IsTelemetryKey(key)
        || HealthCheckAddresses.IsHealthCheckKey(key)
        || NameTokenizer.SplitIntoWords(ConfigurationKey.GetLeafName(key)).Any(OwnAddressKeyWords.Contains)
        || NameTokenizer.SplitIntoWords(key).Any(InboundKeyWords.Contains);

    /// <summary>
    /// Returns true if more than one host is configured: a sibling key differs only in a number, as list items do, or a key in
    /// the section contains one of the <see cref="AlternativeHostKeyWords"/>.
    /// </summary>
    private static bool HasAlternative(string key, IReadOnlyList<(string Key, ConfigurationValue Value)> values)
    {
        var parent = GetParentPrefix(key);
        var keyWithoutDigits = RemoveDigitsAndLowercase(key);
        return values
            .Select(v => v.Key)
            .Where(IsInSameSection)
            .Any(other => NamesAlternativeHost(other) || DiffersOnlyInNumber(other));

        bool IsInSameSection(string other) =>
            other.StartsWith(parent, StringComparison.OrdinalIgnoreCase) && other.IndexOf(':', parent.Length) < 0;

        bool NamesAlternativeHost(string other)
        {
            var words = NameTokenizer.SplitIntoWords(other.Substring(parent.Length));
            return words.Any(word => Array.IndexOf(AlternativeHostKeyWords, word) >= 0);
        }

        bool DiffersOnlyInNumber(string other) => other != key && RemoveDigitsAndLowercase(other) == keyWithoutDigits;
    }

    private static bool IsFailoverOption(string option) =>
        option is "failoverPartner" or "multiSubnetFailover" or "multiHost" or "failover" or "srv" or "haEvents"
        || option.StartsWith("replicaSet", StringComparison.Ordinal)
        || option.StartsWith("serviceName", StringComparison.Ordinal);

    private static bool IsConnectionStringKey(string key) =>
        key.StartsWith(ConfigurationKey.ConnectionStringsPrefix, StringComparison.OrdinalIgnoreCase);

    private static string GetConnectionName(string key) =>
        IsConnectionStringKey(key) ? key.Substring(ConfigurationKey.ConnectionStringsPrefix.Length) : key;

    private static string GetParentPrefix(string key) => key.Substring(0, key.LastIndexOf(':') + 1);

    private static string RemoveDigitsAndLowercase(string key) =>
        new([.. key.Where(c => !char.IsDigit(c)).Select(char.ToLowerInvariant)]);
}
