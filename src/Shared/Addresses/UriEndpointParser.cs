namespace Spof.Shared;

/// <summary>Parses URIs of any scheme, including multi-host URIs and lists of URIs. User information is skipped.</summary>
internal static class UriEndpointParser
{
    /// <summary>Schemes whose authority is not a host.</summary>
    private static readonly HashSet<string> HostlessSchemes = new(StringComparer.Ordinal)
    {
        "file",
        "s3",
        "gs",
        "unix",
        "npipe",
        "pack",
        "docker",
        "oci",
        "res",
        "urn",
        "vault",
        "abfs",
        "wasb",
        "ms-appx",
    };

    private static readonly HashSet<string> SchemesWithDatabasePath = new(StringComparer.Ordinal)
    {
        "mongodb",
        "mongodb+srv",
        "postgres",
        "postgresql",
        "mysql",
        "mariadb",
        "sqlserver",
        "mssql",
        "redis",
        "rediss",
        "oracle",
        "mysqlx",
    };

    /// <summary>
    /// Returns the host of a UNC path such as <c>\\files\reports</c>. Returns null for other text and local pipes or devices.
    /// </summary>
    public static string? GetUncHost(string text)
    {
        if (!text.StartsWith(@"\\", StringComparison.Ordinal))
        {
            return null;
        }

        var end = text.IndexOf('\\', 2);
        if (end <= 3 || end == text.Length - 1)
        {
            return null;
        }

        var host = text.Substring(2, end - 2);
        return HostPortParser.IsHost(host) ? host : null;
    }

    /// <summary>Returns the length of the <c>scheme://</c> prefix at <paramref name="start"/>, or 0 if there is none.</summary>
    public static int GetSchemePrefixLength(string text, int start)
    {
        var i = start;
        while (i < text.Length && (char.IsLetterOrDigit(text[i]) || (i > start && text[i] is '+' or '.' or '-')))
        {
            i++;
        }

        var isScheme = i > start && char.IsLetter(text[start]) && string.CompareOrdinal(text, i, "://", 0, 3) == 0;
        return isScheme ? i + 3 - start : 0;
    }

    /// <summary>Parses the value as one or more URIs. Returns null if it does not start with a scheme.</summary>
    public static ParsedAddress? Parse(string value)
    {
        var isJdbc = value.StartsWith("jdbc:", StringComparison.OrdinalIgnoreCase);
        var text = isJdbc ? value.Substring(5) : value;
        if (isJdbc && text.StartsWith("oracle:", StringComparison.OrdinalIgnoreCase))
        {
            return ParseOracleJdbcUrl(text);
        }

        if (GetSchemePrefixLength(text, 0) == 0)
        {
            return null;
        }

        var endpoints = new List<ParsedEndpoint>();
        var options = new List<string>();
        var provider = ConnectionProvider.Unknown;
        foreach (var piece in SplitUriList(text))
        {
            provider = ParseSingleUri(piece, endpoints, options);
        }

        return new ParsedAddress
        {
            Form = AddressForm.Uri,
            Provider = provider,
            Endpoints = endpoints,
            Options = options,
        };
    }

    /// <summary>
    /// Returns the index after the user information at <paramref name="start"/>, or <paramref name="start"/> if there is none.
    /// Allows for passwords that contain unescaped reserved characters.
    /// </summary>
    public static int SkipUserInfo(string text, int start, int end, bool isWeb)
    {
        var authorityEnd = HostPortParser.IndexOfAnyOutsidePlaceholders(text, start, end, '/', '?', '#');
        authorityEnd = authorityEnd < 0 ? end : authorityEnd;
        var atSign = FindLastAtSign(text, start, authorityEnd);
        if (!isWeb)
        {
            var query = text.IndexOf('?', start, end - start);
            atSign = Math.Max(atSign, FindLastAtSign(text, start, query < 0 ? end : query));
        }

        if (atSign < 0 && authorityEnd < end)
        {
            var authority = text.Substring(start, authorityEnd - start);
            var hasInvalidHost =
                authority.IndexOf(':') >= 0
                && HostPortParser.SplitOutsidePlaceholders(authority, ',').Any(p => HostPortParser.ParseHostAndPort(p) is null)
                && authority[0] != '[';
            atSign = hasInvalidHost ? FindLastAtSign(text, start, end) : -1;
        }

        return atSign < 0 ? start : atSign + 1;
    }

    private static int FindLastAtSign(string text, int start, int end) =>
        end > start ? text.LastIndexOf('@', end - 1, end - start) : -1;

    private static IEnumerable<string> SplitUriList(string text)
    {
        var start = 0;
        for (var i = 1; i < text.Length; i++)
        {
            if (text[i] is not (',' or ';' or ' ' or '\n' or '\t' or '|'))
            {
                continue;
            }

            var next = i + 1;
            while (next < text.Length && char.IsWhiteSpace(text[next]))
            {
                next++;
            }

            if (GetSchemePrefixLength(text, next) > 0)
            {
                yield return text.Substring(start, i - start).Trim();
                start = next;
                i = next;
            }
        }

        yield return text.Substring(start).Trim();
    }

    private static ConnectionProvider ParseSingleUri(string text, List<ParsedEndpoint> endpoints, List<string> options)
    {
        var schemeLength = GetSchemePrefixLength(text, 0);
        var scheme = text.Substring(0, schemeLength - 3).ToLowerInvariant();
        if (HostlessSchemes.Contains(scheme))
        {
            return ConnectionProvider.Unknown;
        }

        // A JDBC URL for SQL Server continues with keywords after a semicolon.
        var end = scheme == "sqlserver" && text.IndexOf(';') is var semicolon and >= 0 ? semicolon : text.Length;
        var isWeb = scheme.StartsWith("http", StringComparison.Ordinal) || scheme is "ws" or "wss" or "grpc" or "dns";
        var start = SkipUserInfo(text, schemeLength, end, isWeb);
        if (
            scheme == "dns"
            && HostPortParser.IndexOfAnyOutsidePlaceholders(text, start, end, '/', '?', '#') is >= 0 and var slash
            && text[slash] == '/'
            && slash + 1 < end
        )
        {
            // In a gRPC target, the authority is the DNS server and the path is the host to resolve.
            start = slash + 1;
        }

        var authorityEnd = HostPortParser.IndexOfAnyOutsidePlaceholders(text, start, end, '/', '?', '#');
        authorityEnd = authorityEnd < 0 ? end : authorityEnd;
        var queryStart = text.IndexOf('?', authorityEnd, end - authorityEnd);
        var pathEnd = queryStart >= 0 ? queryStart : text.IndexOf('#', authorityEnd, end - authorityEnd);
        if (pathEnd < 0)
        {
            pathEnd = end;
        }
        var path = text.Substring(authorityEnd, pathEnd - authorityEnd);
        var keywords = end < text.Length ? ConnectionKeywords.Parse(text.Substring(end + 1)) : null;
        var database = keywords?.GetFirstValue("databasename", "database")
            ?? (SchemesWithDatabasePath.Contains(scheme) ? GetDatabaseName(path) : null);
        var hasWebPath = path.Length > 1 && (isWeb || !SchemesWithDatabasePath.Contains(scheme));

        foreach (var piece in HostPortParser.SplitOutsidePlaceholders(text.Substring(start, authorityEnd - start), ','))
        {
            var backslash = piece.IndexOf('\\');
            if (HostPortParser.ParseHostAndPort(backslash < 0 ? piece : piece.Substring(0, backslash)) is var (host, port))
            {
                var redactedPath = hasWebPath ? UrlPathRedactor.RedactPath(path, host) : null;
                endpoints.Add(new ParsedEndpoint(host, port, scheme, redactedPath, database));
            }
        }

        if (scheme == "mongodb+srv")
        {
            options.Add("srv");
        }

        if (queryStart >= 0)
        {
            FailoverOptionParser.AddFromQuery(text.Substring(queryStart + 1, end - queryStart - 1), options);
        }

        if (keywords is not null)
        {
            FailoverOptionParser.AddFromKeywords(keywords, options);
        }

        return GetProviderForScheme(scheme);
    }

    /// <summary>Parses an Oracle JDBC URL such as <c>oracle:thin:user/password@//host:1521/service</c>.</summary>
    private static ParsedAddress ParseOracleJdbcUrl(string text)
    {
        var atSign = text.LastIndexOf('@');
        var rest = text.Substring(atSign + 1).TrimStart('/');
        var end = rest.IndexOf('/');
        var address = end < 0 ? rest : rest.Substring(0, end);
        var parts = address.Split(':');
        var hostAndPort = parts.Length > 1 ? parts[0] + ":" + parts[1] : address;
        return atSign >= 0 && HostPortParser.ParseHostAndPort(hostAndPort) is var (host, port)
            ? new ParsedAddress
            {
                Form = AddressForm.Uri,
                Provider = ConnectionProvider.Oracle,
                Endpoints = [new(host, port, "oracle")],
            }
            : ParsedAddress.Empty;
    }

    private static string? GetDatabaseName(string path)
    {
        var name = path.Trim('/');
        var slash = name.IndexOf('/');
        name = slash < 0 ? name : name.Substring(0, slash);
        return name.Length is 0 or > 128 || Redaction.IsLikelySecret(name) ? null : name;
    }

    private static ConnectionProvider GetProviderForScheme(string scheme) =>
        scheme switch
        {
            "postgres" or "postgresql" => ConnectionProvider.PostgreSql,
            "mysql" or "mariadb" or "mysqlx" => ConnectionProvider.MySql,
            "sqlserver" or "mssql" => ConnectionProvider.SqlServer,
            "redis" or "rediss" => ConnectionProvider.Redis,
            "amqp" or "amqps" or "rabbitmq" => ConnectionProvider.RabbitMq,
            "mongodb" or "mongodb+srv" => ConnectionProvider.MongoDb,
            "nats" => ConnectionProvider.Nats,
            "kafka" => ConnectionProvider.Kafka,
            "sb" => ConnectionProvider.ServiceBus,
            _ => ConnectionProvider.Unknown,
        };
}
