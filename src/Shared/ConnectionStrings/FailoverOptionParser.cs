namespace Spof.Shared;

/// <summary>
/// Extracts failover options from connection string keywords and query parameters, and normalizes their spelling.
/// </summary>
internal static class FailoverOptionParser
{
    /// <summary>The option that makes the client connect only to the named cluster member.</summary>
    public const string DirectConnection = "directConnection";

    /// <summary>The option that makes each write wait for a majority of the cluster.</summary>
    public const string MajorityWrites = "w=majority";

    private static readonly Dictionary<string, string> CanonicalOptionNames = new(StringComparer.Ordinal)
    {
        ["multisubnetfailover"] = "multiSubnetFailover",
        ["applicationintent"] = "applicationIntent",
        ["targetsessionattributes"] = "targetSessionAttributes",
        ["targetsessionattrs"] = "targetSessionAttributes",
        ["targetservertype"] = "targetSessionAttributes",
        ["loadbalancehosts"] = "loadBalanceHosts",
        ["loadbalance"] = "loadBalance",
        ["loadbalancing"] = "loadBalance",
        ["serverredirectionmode"] = "serverRedirectionMode",
        ["dnscheckinterval"] = "dnsCheckInterval",
        ["dnssrv"] = "srv",
        ["connectretrycount"] = "connectRetryCount",
        ["haevents"] = "haEvents",
        ["attachdbfilename"] = "attachDbFilename",
        ["abortconnect"] = "abortConnect",
        ["servicename"] = "serviceName",
        ["replicaset"] = "replicaSet",
        ["directconnection"] = DirectConnection,
        ["readpreference"] = "readPreference",
        ["w"] = "w",
        ["keepalive"] = "keepAlive",
        ["tcpkeepalive"] = "tcpKeepAlive",
        ["connectionlifetime"] = "connectionLifetime",
        ["retrywrites"] = "retryWrites",
    };

    public static void AddFromKeywords(ConnectionKeywords keywords, List<string> options)
    {
        if (keywords.Has("failoverpartner"))
        {
            options.Add("failoverPartner");
        }

        foreach (var pair in keywords.Pairs.OrderBy(p => p.Key, StringComparer.Ordinal))
        {
            AddOption(pair.Key, pair.Value, options);
        }
    }

    public static void AddFromQuery(string query, List<string> options)
    {
        foreach (var pair in query.Split('&'))
        {
            var equals = pair.IndexOf('=');
            if (equals > 0)
            {
                AddOption(NameTokenizer.ToLowerAlphanumeric(pair.Substring(0, equals)), pair.Substring(equals + 1), options);
            }
        }
    }

    /// <summary>Returns the number in a write concern such as <c>w=2</c>; null for any other option.</summary>
    public static int? ParseAcknowledgmentCount(string option) =>
        option.Split('=') is ["w", var value] && int.TryParse(value, out var count) ? count : null;

    /// <summary>
    /// Adds the option if it is a known failover option and its value is safe to show. An enabled Boolean option is added by name
    /// only.
    /// </summary>
    public static void AddOption(string compactName, string value, List<string> options)
    {
        if (!CanonicalOptionNames.TryGetValue(compactName, out var name))
        {
            return;
        }

        if (compactName == "attachdbfilename")
        {
            options.Add(name);
            return;
        }

        var setting = value.Trim().ToLowerInvariant() switch
        {
            "true" or "yes" or "on" => name,
            "no" or "off" => name + "=false",
            "readonly" => name + "=readOnly",
            _ when compactName is "servicename" or "replicaset" => name + "=" + value.Trim(),
            var lowercaseValue => name + "=" + lowercaseValue,
        };
        if (setting.Length <= 80 && setting.All(c => char.IsLetterOrDigit(c) || c is '=' or '-' or '_' or '.'))
        {
            options.Add(setting);
        }
    }
}
