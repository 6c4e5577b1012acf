namespace Spof.Shared;

/// <summary>
/// Parses the endpoints in a configuration value or connection string. Never keeps user names, passwords or keys.
/// </summary>
internal static class EndpointParser
{
    private const int MaxLength = 16_000;

    /// <summary>Parses a value. Returns <see cref="ParsedAddress.Empty"/> if the value has no recognized form.</summary>
    /// <param name="value">The raw value.</param>
    /// <param name="provider">
    /// The provider, if known. A comma precedes the port for SQL Server, and the next host for most others.
    /// </param>
    public static ParsedAddress Parse(string value, ConnectionProvider provider = ConnectionProvider.Unknown)
    {
        // Trim quotes only if the text starts with one. A trailing quote alone closes a quoted value, such as a password.
        var text = value.Trim();
        text = text.StartsWith("\"", StringComparison.Ordinal) ? text.Trim('"').Trim() : text;
        if (text.Length is 0 or > MaxLength)
        {
            return ParsedAddress.Empty;
        }

        if (UriEndpointParser.GetUncHost(text) is { } machine)
        {
            return new ParsedAddress
            {
                Form = AddressForm.Uri,
                Provider = provider,
                Endpoints = [new(HostClassifier.Normalize(machine), Port: null, Scheme: "smb")],
            };
        }

        if (UriEndpointParser.Parse(text) is { } uri)
        {
            return uri;
        }

        if (
            provider == ConnectionProvider.Redis
            || (provider == ConnectionProvider.Unknown && RedisConfigurationParser.IsRedisConfiguration(text))
        )
        {
            return RedisConfigurationParser.Parse(text);
        }

        if (
            text.IndexOf('=') > 0
            && ConnectionKeywords.Parse(text) is { } keywords
            && (provider != ConnectionProvider.Unknown || ConnectionStringParser.HasEndpointKeyword(keywords))
        )
        {
            return ConnectionStringParser.Parse(keywords, provider);
        }

        return ConnectionStringParser.IsFileDataSource(text) ? ParsedAddress.Empty : ParseHostList(text, provider);
    }

    /// <summary>Parses one or more hosts, each with an optional port.</summary>
    private static ParsedAddress ParseHostList(string text, ConnectionProvider provider)
    {
        if (HostPortParser.SplitOutsidePlaceholders(text, ',', ';', '\n', '\r').Any(IsProse))
        {
            return ParsedAddress.Empty;
        }

        var endpoints = new List<ParsedEndpoint>();
        var hasPort = false;
        foreach (var piece in HostPortParser.SplitOutsidePlaceholders(text, ',', ';', ' ', '\n', '\t', '\r'))
        {
            var slash = HostPortParser.IndexOfAnyOutsidePlaceholders(piece, 0, piece.Length, '/');
            if (HostPortParser.ParseHostAndPort(slash > 0 ? piece.Substring(0, slash) : piece) is not var (host, port))
            {
                return ParsedAddress.Empty;
            }

            // "name/path" without a port is a path or an image name, and the number in "postgres:16" is a version.
            if ((slash >= 0 && port is null) || (port is { } number && !IsPlausiblePort(number)))
            {
                return ParsedAddress.Empty;
            }

            if (host.All(char.IsDigit))
            {
                continue;
            }

            hasPort |= port is not null;
            endpoints.Add(new ParsedEndpoint(host, port));
        }

        if (endpoints.Count == 0)
        {
            return ParsedAddress.Empty;
        }

        return new ParsedAddress
        {
            Form = hasPort ? AddressForm.HostAndPort : AddressForm.Word,
            Provider = provider,
            Endpoints = endpoints,
        };
    }

    /// <summary>Returns true for several words, unless each has a domain, a port or a number, or is a placeholder.</summary>
    private static bool IsProse(string text) =>
        HostPortParser.SplitOutsidePlaceholders(text, ' ', '\t').ToList() is [_, _, ..] words
        && words.Exists(word => word.All(char.IsLetter));

    private static bool IsPlausiblePort(int port) => port >= 80 || port is 21 or 22 or 25 or 53;
}
