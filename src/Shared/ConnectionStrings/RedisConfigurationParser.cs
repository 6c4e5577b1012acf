using System.Globalization;

namespace Spof.Shared;

/// <summary>Parses StackExchange.Redis configuration strings, which are comma-separated endpoints and options.</summary>
internal static class RedisConfigurationParser
{
    private const int DefaultPort = 6379;
    private const int MaxRelatedPortDistance = 20;

    private static readonly HashSet<string> OptionNames = new(StringComparer.Ordinal)
    {
        "abortconnect",
        "allowadmin",
        "asyncrtimeout",
        "asynctimeout",
        "channelprefix",
        "checkcertificaterevocation",
        "configchannel",
        "configcheckseconds",
        "connectretry",
        "connecttimeout",
        "defaultdatabase",
        "heartbeatinterval",
        "highintegrity",
        "keepalive",
        "name",
        "password",
        "protocol",
        "proxy",
        "resolvedns",
        "responsetimeout",
        "servicename",
        "setlib",
        "ssl",
        "sslhost",
        "sslprotocols",
        "synctimeout",
        "tiebreaker",
        "tunnel",
        "user",
        "version",
        "writebuffer",
    };

    /// <summary>Returns true if the text starts with an endpoint and contains a Redis option.</summary>
    public static bool IsRedisConfiguration(string text)
    {
        var comma = text.IndexOf(',');
        if (comma <= 0 || text.IndexOf(';') >= 0 || text.IndexOf('=') < comma)
        {
            return false;
        }

        return HostPortParser.SplitOutsidePlaceholders(text, ',').Any(IsRedisOption);
    }

    private static bool IsRedisOption(string entry)
    {
        var equals = entry.IndexOf('=');
        return equals > 0 && OptionNames.Contains(NameTokenizer.ToLowerAlphanumeric(entry.Substring(0, equals)));
    }

    public static ParsedAddress Parse(string text)
    {
        var hosts = new List<(string Host, int? Port)>();
        var options = new List<string>();
        string? database = null;
        double? timeoutSeconds = null;
        var followsPassword = false;
        foreach (var piece in HostPortParser.SplitOutsidePlaceholders(text, ','))
        {
            var equals = piece.IndexOf('=');
            if (equals > 0)
            {
                var name = NameTokenizer.ToLowerAlphanumeric(piece.Substring(0, equals));
                var value = piece.Substring(equals + 1);
                followsPassword = OptionNames.Contains(name) ? name == "password" : followsPassword;
                FailoverOptionParser.AddOption(name, value, options);
                if (name == "defaultdatabase" && int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out _))
                {
                    database = value;
                }
                else if (
                    name is "synctimeout" or "asynctimeout"
                    && int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var milliseconds)
                )
                {
                    timeoutSeconds = Math.Max(timeoutSeconds ?? 0, milliseconds / 1000d);
                }
            }
            else if (
                HostPortParser.ParseHostAndPort(piece) is { } endpoint
                && (!followsPassword || hosts.Exists(h => IsRelatedEndpoint(h, endpoint)))
            )
            {
                hosts.Add(endpoint);
            }
        }

        return hosts.Count == 0
            ? ParsedAddress.Empty
            : new ParsedAddress
            {
                Form = AddressForm.RedisConfiguration,
                Provider = ConnectionProvider.Redis,
                Endpoints = [.. hosts.Select(h => new ParsedEndpoint(h.Host, h.Port, Database: database))],
                Options = options,
                CommandTimeoutSeconds = timeoutSeconds,
            };
    }

    /// <summary>
    /// Returns the end of an option's value. A password with a comma, though invalid, extends to the next known option.
    /// </summary>
    /// <param name="text">A line that contains the configuration.</param>
    /// <param name="comma">The index of the first comma after the start of the value.</param>
    public static int FindValueEnd(string text, int comma)
    {
        var end = comma;
        while (end < text.Length && text[end] == ',')
        {
            var next = text.IndexOfAny([',', '"', '\n', ' '], end + 1);
            next = next < 0 ? text.Length : next;
            var equals = text.IndexOf('=', end, next - end);
            var isEmptyEntry = next == end + 1;
            var isKnownOption =
                equals > 0 && OptionNames.Contains(NameTokenizer.ToLowerAlphanumeric(text.Substring(end + 1, equals - end - 1)));
            if (isEmptyEntry || isKnownOption)
            {
                break;
            }

            end = next;
        }

        return end;
    }

    /// <summary>
    /// Returns true if two endpoints have similar ports or the same domain. This distinguishes an endpoint listed after the
    /// password from the rest of a password that contains a comma.
    /// </summary>
    private static bool IsRelatedEndpoint((string Host, int? Port) accepted, (string Host, int? Port) candidate)
    {
        var dot = accepted.Host.IndexOf('.');
        return (candidate.Port is { } port && Math.Abs(port - (accepted.Port ?? DefaultPort)) <= MaxRelatedPortDistance)
            || (dot > 0 && candidate.Host.EndsWith(accepted.Host.Substring(dot), StringComparison.OrdinalIgnoreCase));
    }
}
