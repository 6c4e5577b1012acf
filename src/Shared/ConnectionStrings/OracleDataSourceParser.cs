namespace Spof.Shared;

/// <summary>Parses an Oracle data source: a connect descriptor, EZConnect (<c>//host:1521/service</c>) or a TNS alias.</summary>
internal static class OracleDataSourceParser
{
    public static void Parse(string source, List<ParsedEndpoint> endpoints, List<string> options)
    {
        if (source.IndexOf('(') >= 0)
        {
            ParseConnectDescriptor(source, endpoints, options);
            return;
        }

        var text = source.TrimStart('/');
        var slash = text.IndexOf('/');
        if (slash < 0 && text.IndexOf(':') < 0)
        {
            return; // A TNS alias: the hosts are in tnsnames.ora.
        }

        var service = slash < 0 ? null : text.Substring(slash + 1);
        var hostList = slash < 0 ? text : text.Substring(0, slash);
        foreach (var piece in hostList.Split(','))
        {
            if (HostPortParser.ParseHostAndPort(piece) is var (host, port))
            {
                endpoints.Add(new ParsedEndpoint(host, port, Database: service));
            }
        }
    }

    private static void ParseConnectDescriptor(string source, List<ParsedEndpoint> endpoints, List<string> options)
    {
        var service = GetParameterValue(source, "SERVICE_NAME", 0) ?? GetParameterValue(source, "SID", 0);
        for (
            var addressIndex = FindParameter(source, "ADDRESS", 0);
            addressIndex >= 0;
            addressIndex = FindParameter(source, "ADDRESS", addressIndex + 1)
        )
        {
            if (
                GetParameterValue(source, "HOST", addressIndex) is { } text
                && HostPortParser.ParseHostAndPort(text) is var (host, _)
            )
            {
                var port = HostPortParser.ParsePort(GetParameterValue(source, "PORT", addressIndex) ?? "");
                endpoints.Add(new ParsedEndpoint(host, port, Database: service));
            }
        }

        if (GetParameterValue(source, "FAILOVER", 0)?.ToLowerInvariant() is "on" or "true" or "yes")
        {
            options.Add("failover");
        }

        if (GetParameterValue(source, "LOAD_BALANCE", 0)?.ToLowerInvariant() is "on" or "true" or "yes")
        {
            options.Add("loadBalance");
        }
    }

    /// <summary>Returns the index of the name in the next <c>(name=</c> at or after <paramref name="start"/>, or -1.</summary>
    private static int FindParameter(string source, string name, int start)
    {
        for (
            var index = source.IndexOf(name, start, StringComparison.OrdinalIgnoreCase);
            index >= 0;
            index = source.IndexOf(name, index + 1, StringComparison.OrdinalIgnoreCase)
        )
        {
            var before = source.Substring(0, index).TrimEnd();
            var after = source.Substring(index + name.Length).TrimStart();
            if (before.EndsWith("(", StringComparison.Ordinal) && after.StartsWith("=", StringComparison.Ordinal))
            {
                return index;
            }
        }

        return -1;
    }

    private static string? GetParameterValue(string source, string name, int start)
    {
        var nameIndex = FindParameter(source, name, start);
        if (nameIndex < 0)
        {
            return null;
        }

        var equals = source.IndexOf('=', nameIndex);
        var close = source.IndexOf(')', equals);
        return close < 0 ? null : source.Substring(equals + 1, close - equals - 1).Trim();
    }
}
