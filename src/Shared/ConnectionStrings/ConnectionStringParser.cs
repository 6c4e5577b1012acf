using System.Globalization;

namespace Spof.Shared;

/// <summary>Infers the provider of a connection string from its keywords, and parses the hosts as that provider does.</summary>
internal static class ConnectionStringParser
{
    /// <summary>The keywords that name the server, in lower case and without separators.</summary>
    public static readonly string[] ServerKeys =
    [
        "server",
        "datasource",
        "host",
        "hostname",
        "address",
        "addr",
        "networkaddress",
        "servers",
        "hosts",
        "contactpoints",
        "bootstrapservers",
    ];

    private static readonly string[] SqlServerKeywords =
    [
        "initialcatalog",
        "trustedconnection",
        "integratedsecurity",
        "multipleactiveresultsets",
        "trustservercertificate",
        "encrypt",
        "failoverpartner",
        "multisubnetfailover",
        "applicationintent",
        "attachdbfilename",
    ];

    private static readonly string[] PostgresKeywords =
    [
        "targetsessionattributes",
        "searchpath",
        "loadbalancehosts",
        "includeerrordetail",
        "maxautoprepare",
        "hostrecheckseconds",
    ];

    private static readonly string[] MySqlKeywords =
    [
        "allowuservariables",
        "sslmode",
        "charset",
        "characterset",
        "allowpublickeyretrieval",
        "serverredirectionmode",
        "convertzerodatetime",
        "treattinyasboolean",
        "guidformat",
        "dnssrv",
    ];

    private static readonly string[] RabbitMqKeywords =
    [
        "virtualhost",
        "prefetchcount",
        "requestedheartbeat",
        "publisherconfirms",
        "persistentmessages",
    ];

    private static readonly string[] DatabaseFileExtensions = [".db", ".sqlite", ".sqlite3", ".db3", ".sdf", ".litedb"];

    /// <summary>
    /// Returns true if a keyword specifies a host, file or endpoint, which identifies the text as a connection string.
    /// </summary>
    public static bool HasEndpointKeyword(ConnectionKeywords keywords) =>
        keywords.HasAny(ServerKeys)
        || keywords.HasAny("filename", "usedevelopmentstorage", "defaultendpointsprotocol", "accountendpoint")
        || keywords.Pairs.Any(p => IsEndpointKey(p.Key));

    public static ParsedAddress Parse(ConnectionKeywords keywords, ConnectionProvider knownProvider)
    {
        var provider = knownProvider == ConnectionProvider.Unknown ? InferProvider(keywords) : knownProvider;
        var options = new List<string>();
        FailoverOptionParser.AddFromKeywords(keywords, options);
        var endpoints = new List<ParsedEndpoint>();
        switch (provider)
        {
            case ConnectionProvider.Sqlite or ConnectionProvider.LiteDb:
                break;
            case ConnectionProvider.Storage:
                AddStorageEndpoint(keywords, endpoints);
                break;
            case ConnectionProvider.Oracle:
                OracleDataSourceParser.Parse(keywords.GetFirstValue(ServerKeys) ?? "", endpoints, options);
                break;
            default:
                AddServers(keywords, provider, endpoints);
                break;
        }

        AddEndpointUris(keywords, endpoints);
        return new ParsedAddress
        {
            Form = AddressForm.ConnectionString,
            Provider = provider,
            Endpoints = endpoints,
            Options = options,
            CommandTimeoutSeconds = ReadCommandTimeoutSeconds(keywords),
        };
    }

    private static int? ReadCommandTimeoutSeconds(ConnectionKeywords keywords)
    {
        var text = keywords.GetFirstValue("commandtimeout", "defaultcommandtimeout");
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) ? seconds : null;
    }

    private static ConnectionProvider InferProvider(ConnectionKeywords keywords)
    {
        if (keywords.Has("accountendpoint"))
        {
            return ConnectionProvider.Cosmos;
        }

        if (keywords["endpoint"]?.StartsWith("sb://", StringComparison.OrdinalIgnoreCase) == true)
        {
            return ConnectionProvider.ServiceBus;
        }

        if (
            keywords.HasAny("defaultendpointsprotocol", "usedevelopmentstorage", "blobendpoint", "queueendpoint", "tableendpoint")
        )
        {
            return ConnectionProvider.Storage;
        }

        var source = keywords.GetFirstValue(ServerKeys) ?? "";
        if (keywords.Has("filename"))
        {
            return ConnectionProvider.LiteDb;
        }

        // "Data Source" without other keywords names a file, because a server would also need a database or a login.
        var hasOnlyDataSource =
            keywords.Count == 1 && keywords.Has("datasource") && source.IndexOfAny(['.', ',', '\\', ':', '(']) < 0;
        if (
            hasOnlyDataSource
            || IsFileDataSource(keywords["datasource"] ?? "")
            || keywords["mode"]?.ToLowerInvariant() is "memory" or "readwritecreate" or "readwrite"
        )
        {
            return ConnectionProvider.Sqlite;
        }

        if (source.StartsWith("(", StringComparison.Ordinal) && source.IndexOf("HOST", StringComparison.OrdinalIgnoreCase) > 0)
        {
            return ConnectionProvider.Oracle;
        }

        return keywords.Has("bootstrapservers") ? ConnectionProvider.Kafka : InferServerProvider(keywords, source);
    }

    private static ConnectionProvider InferServerProvider(ConnectionKeywords keywords, string source)
    {
        var port = keywords["port"];
        if (keywords.HasAny(RabbitMqKeywords) || port is "5672" or "5671")
        {
            return ConnectionProvider.RabbitMq;
        }

        var hasMySqlHint = port == "3306" || keywords.HasAny("uid", "pwd") || keywords.HasAny(MySqlKeywords);
        if (keywords.HasAny("host", "hosts"))
        {
            // SqlClient rejects "Host". "SslMode" does not identify the provider, because Npgsql and MySqlConnector both accept
            // it.
            var hasPostgresHint = keywords.Has("username") || port == "5432";
            var prefersMySql = port == "3306" || (hasMySqlHint && !hasPostgresHint);
            return prefersMySql ? ConnectionProvider.MySql : ConnectionProvider.PostgreSql;
        }

        if (keywords.HasAny(PostgresKeywords) || port == "5432")
        {
            return ConnectionProvider.PostgreSql;
        }

        if (keywords.HasAny(SqlServerKeywords) || HasSqlServerSourceSyntax(source))
        {
            return ConnectionProvider.SqlServer;
        }

        if (hasMySqlHint)
        {
            return ConnectionProvider.MySql;
        }

        if (keywords.Has("username") && keywords.Has("server"))
        {
            return ConnectionProvider.PostgreSql;
        }

        var comma = source.IndexOf(',');
        var hasPortAfterComma = comma > 0 && HostPortParser.ParsePort(source.Substring(comma + 1).Trim()) is not null;
        return hasPortAfterComma ? ConnectionProvider.SqlServer : ConnectionProvider.Unknown;
    }

    private static bool HasSqlServerSourceSyntax(string source) =>
        source.IndexOf('\\') >= 0
        || source.StartsWith("(local", StringComparison.OrdinalIgnoreCase)
        || source.StartsWith("tcp:", StringComparison.OrdinalIgnoreCase)
        || source == ".";

    private static void AddServers(ConnectionKeywords keywords, ConnectionProvider provider, List<ParsedEndpoint> endpoints)
    {
        var database = keywords.GetFirstValue("database", "initialcatalog", "db", "databasename");
        if (keywords.GetFirstValue(ServerKeys) is { } servers)
        {
            if (provider == ConnectionProvider.SqlServer)
            {
                AddSqlServerEndpoint(servers, database, endpoints);
            }
            else
            {
                AddHostListEndpoints(servers, HostPortParser.ParsePort(keywords["port"] ?? ""), database, endpoints);
            }
        }

        if (keywords["failoverpartner"] is { } partner)
        {
            AddSqlServerEndpoint(partner, database, endpoints);
        }
    }

    /// <summary>
    /// Adds the endpoint of a SQL Server data source such as <c>tcp:host\instance,1433</c>. A comma precedes the port.
    /// </summary>
    private static void AddSqlServerEndpoint(string source, string? database, List<ParsedEndpoint> endpoints)
    {
        var text = source.Trim();
        var colon = text.IndexOf(':');
        if (colon > 0 && text.Substring(0, colon).ToLowerInvariant() is "tcp" or "np" or "lpc" or "admin")
        {
            text = text.Substring(colon + 1).TrimStart('\\');
        }

        var comma = text.LastIndexOf(',');
        var port = comma < 0 ? null : HostPortParser.ParsePort(text.Substring(comma + 1).Trim());
        text = comma < 0 ? text : text.Substring(0, comma);
        var backslash = text.IndexOf('\\');
        text = backslash < 0 ? text : text.Substring(0, backslash);
        if (HostPortParser.ParseHostAndPort(text) is var (host, colonPort))
        {
            endpoints.Add(new ParsedEndpoint(host, port ?? colonPort, Database: database));
        }
    }

    /// <summary>
    /// Adds the endpoints of a comma-separated host list, such as <c>a,b:5433</c> or MySql.Data's
    /// <c>(address=a:3306,priority=1),(address=b)</c>.
    /// </summary>
    private static void AddHostListEndpoints(string servers, int? port, string? database, List<ParsedEndpoint> endpoints)
    {
        // A password before the hosts may contain separators, and no part of it must become a host.
        var hosts = servers.Substring(servers.LastIndexOf('@') + 1);
        foreach (var piece in hosts.Split([',', '(', ')'], StringSplitOptions.RemoveEmptyEntries))
        {
            var text = piece.Trim();

            // A number is no host. It is the port of a SQL Server whose other keywords do not show the provider.
            if (endpoints.Count > 0 && ushort.TryParse(text, out var trailingPort))
            {
                endpoints[endpoints.Count - 1] = endpoints[endpoints.Count - 1] with { Port = trailingPort };
                continue;
            }

            var equals = text.IndexOf('=');
            if (equals > 0)
            {
                if (!string.Equals(text.Substring(0, equals).Trim(), "address", StringComparison.OrdinalIgnoreCase))
                {
                    continue;
                }

                text = text.Substring(equals + 1);
            }

            // A path is the directory of a Unix socket.
            if (!text.StartsWith("/", StringComparison.Ordinal) && HostPortParser.ParseHostAndPort(text) is var (host, hostPort))
            {
                endpoints.Add(new ParsedEndpoint(host, hostPort ?? port, Database: database));
            }
        }
    }

    private static void AddStorageEndpoint(ConnectionKeywords keywords, List<ParsedEndpoint> endpoints)
    {
        if (keywords.IsTrue("usedevelopmentstorage"))
        {
            endpoints.Add(new ParsedEndpoint("localhost"));
        }
        else if (keywords.StorageAccount is { Length: > 0 } account && !keywords.Has("blobendpoint"))
        {
            var host = account + ".blob." + (keywords["endpointsuffix"] ?? "core.windows.net");
            if (HostPortParser.IsHost(host))
            {
                var scheme = keywords["defaultendpointsprotocol"]?.ToLowerInvariant();
                endpoints.Add(new ParsedEndpoint(HostClassifier.Normalize(host), Port: null, scheme));
            }
        }
    }

    private static void AddEndpointUris(ConnectionKeywords keywords, List<ParsedEndpoint> endpoints)
    {
        var database = keywords["database"] ?? keywords["entitypath"];
        foreach (var pair in keywords.Pairs.OrderBy(p => p.Key, StringComparer.Ordinal))
        {
            if (IsEndpointKey(pair.Key) && UriEndpointParser.Parse(pair.Value) is { } uri)
            {
                endpoints.AddRange(uri.Endpoints.Select(e => e with { Database = e.Database ?? database }));
            }
        }
    }

    private static bool IsEndpointKey(string compactName) =>
        compactName.EndsWith("endpoint", StringComparison.Ordinal) || compactName is "url" or "uri" or "baseurl" or "serviceurl";

    /// <summary>Returns true if the data source is a database file or an in-memory database.</summary>
    public static bool IsFileDataSource(string source) =>
        source == ":memory:"
        || source.StartsWith("file:", StringComparison.OrdinalIgnoreCase)
        || source.IndexOf("|DataDirectory|", StringComparison.OrdinalIgnoreCase) >= 0
        || source.StartsWith("/", StringComparison.Ordinal)
        || DatabaseFileExtensions.Any(e => source.EndsWith(e, StringComparison.OrdinalIgnoreCase));
}
