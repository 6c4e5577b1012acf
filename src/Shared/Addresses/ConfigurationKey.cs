namespace Spof.Shared;

/// <summary>
/// Normalizes and classifies configuration keys. <c>ConnectionStrings:Main</c>, <c>ConnectionStrings__Main</c> and
/// <c>SQLCONNSTR_Main</c> are the same key.
/// </summary>
internal static class ConfigurationKey
{
    public const string ConnectionStringsPrefix = "ConnectionStrings:";

    /// <summary>The environment variable prefixes that Azure App Service uses for connection strings.</summary>
    private static readonly string[] AppServiceConnectionPrefixes =
    [
        "SQLCONNSTR_",
        "SQLAZURECONNSTR_",
        "CUSTOMCONNSTR_",
        "MYSQLCONNSTR_",
        "POSTGRESQLCONNSTR_",
    ];

    private static readonly string[] HostWords =
    [
        "host",
        "hosts",
        "hostname",
        "hostnames",
        "server",
        "servers",
        "endpoint",
        "endpoints",
        "address",
        "addresses",
        "baseaddress",
        "url",
        "urls",
        "uri",
        "uris",
        "baseurl",
        "baseuri",
        "serviceurl",
        "broker",
        "brokers",
        "bootstrapservers",
        "authority",
        "node",
        "nodes",
        "connectionstring",
        "connection",
        "pghost",
    ];

    private static readonly string[] TelemetryWords =
    [
        "apm",
        "datadog",
        "dynatrace",
        "instana",
        "jaeger",
        "loki",
        "metrics",
        "newrelic",
        "opentelemetry",
        "otel",
        "sentry",
        "seq",
        "serilog",
        "splunk",
        "statsd",
        "telemetry",
        "tracing",
        "zipkin",
    ];

    private static readonly string[] LinkOrCallbackWords =
    [
        "callback",
        "external",
        "frontend",
        "link",
        "public",
        "redirect",
        "return",
        "site",
        "webhook",
        "website",
    ];

    /// <summary>
    /// Key names whose values look like endpoints but are never called: listeners, origins, identifiers and links.
    /// </summary>
    private static readonly HashSet<string> NonEndpointKeyNames = new(StringComparer.Ordinal)
    {
        "allowedhosts",
        "allowedorigins",
        "origin",
        "origins",
        "audience",
        "validaudience",
        "validaudiences",
        "issuer",
        "issueruri",
        "issuerurl",
        "validissuer",
        "validissuers",
        "launchurl",
        "applicationurl",
        "urls",
        "aspnetcoreurls",
        "dotneturls",
        "redirecturi",
        "redirecturis",
        "redirecturl",
        "postlogoutredirecturi",
        "postlogoutredirecturis",
        "callbackurl",
    };

    /// <summary>
    /// Converts a key to the colon-separated form of .NET configuration. Compare the result case-insensitively.
    /// </summary>
    public static string Normalize(string name)
    {
        foreach (var prefix in AppServiceConnectionPrefixes)
        {
            if (name.Length > prefix.Length && name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
            {
                return ConnectionStringsPrefix + name.Substring(prefix.Length).Replace("__", ":");
            }
        }

        return name.Replace("__", ":");
    }

    public static bool AreEqual(string a, string b) =>
        string.Equals(a, b, StringComparison.OrdinalIgnoreCase)
        || string.Equals(Normalize(a), Normalize(b), StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the last segment of the key that is not an array index.</summary>
    public static string GetLeafName(string key)
    {
        var end = key.Length;
        while (true)
        {
            var colon = end == 0 ? -1 : key.LastIndexOf(':', end - 1);
            var leaf = key.Substring(colon + 1, end - colon - 1);
            if (colon < 0 || !leaf.All(char.IsDigit))
            {
                return leaf;
            }

            end = colon;
        }
    }

    /// <summary>
    /// Returns true if the key indicates that its value is a host, as in <c>DB_HOST</c> or <c>Redis:Endpoint</c>.
    /// </summary>
    public static bool IsHostKey(string key)
    {
        var leafWords = NameTokenizer.SplitIntoWords(GetLeafName(Normalize(key)));
        if (leafWords.Count == 0)
        {
            return false;
        }

        var lastWord = leafWords[leafWords.Count - 1];
        if (leafWords.Contains("region"))
        {
            return false; // "RegionEndpoint" of the AWS libraries is a region.
        }

        if (Array.IndexOf(HostWords, lastWord) >= 0 || lastWord is "addr" or "hosturl")
        {
            return true;
        }

        if (leafWords.Count == 1)
        {
            return false;
        }

        var previousWord = leafWords[leafWords.Count - 2];
        return Array.IndexOf(HostWords, previousWord + lastWord) >= 0 || (previousWord == "host" && lastWord == "name");
    }

    /// <summary>Returns true for a key whose value looks like an endpoint but is never called by the program.</summary>
    public static bool IsNonEndpointKey(string key)
    {
        var normalized = Normalize(key);
        var compactLeafName = NameTokenizer.ToLowerAlphanumeric(GetLeafName(normalized));
        if (
            NonEndpointKeyNames.Contains(compactLeafName)
            || compactLeafName.IndexOf("redirecturi", StringComparison.Ordinal) >= 0
            || compactLeafName.IndexOf("alloworigin", StringComparison.Ordinal) >= 0
            || compactLeafName.IndexOf("allowedorigin", StringComparison.Ordinal) >= 0
        )
        {
            return true;
        }

        return HasSegment(normalized, "Kestrel:Endpoints:")
            || HasSegment(normalized, "Cors:")
            || HasSegment(normalized, "CorsOptions:")
            || HasSegment(normalized + ":", "Csp:")
            || NameTokenizer.ToLowerAlphanumeric(normalized).IndexOf("contentsecuritypolicy", StringComparison.Ordinal) >= 0
            || HasSegment(normalized, "Contact:")
            || HasSegment(normalized, "License:")
            || (compactLeafName == "endpoint" && normalized.IndexOf("Rules:", StringComparison.OrdinalIgnoreCase) >= 0);
    }

    /// <summary>Returns true for the key of a telemetry collector's address. A collector's failure causes no outage.</summary>
    public static bool IsTelemetryKey(string key)
    {
        var compactKey = NameTokenizer.ToLowerAlphanumeric(key);
        return compactKey.IndexOf("otlp", StringComparison.Ordinal) >= 0
            || compactKey.IndexOf("otelexporter", StringComparison.Ordinal) >= 0
            || compactKey.IndexOf("applicationinsights", StringComparison.Ordinal) >= 0
            || NameTokenizer.SplitIntoWords(key).Any(word => Array.IndexOf(TelemetryWords, word) >= 0);
    }

    /// <summary>Returns true for a key whose address a program usually gives to others, and does not call itself.</summary>
    public static bool IsLinkOrCallbackKey(string key) =>
        NameTokenizer.SplitIntoWords(key).Any(word => Array.IndexOf(LinkOrCallbackWords, word) >= 0);

    private static bool HasSegment(string key, string segment)
    {
        var index = key.IndexOf(segment, StringComparison.OrdinalIgnoreCase);
        return index == 0 || (index > 0 && key[index - 1] == ':');
    }
}
