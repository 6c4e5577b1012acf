namespace Spof.Text;

/// <summary>Settings of one connection string that do not work together, by the driver that reads it.</summary>
/// <param name="Reason">What happens, for the message; holds keywords only, no value.</param>
/// <param name="Fix">What to do.</param>
/// <param name="IsCertain">True when the driver throws, or takes standbys already or for writes.</param>
/// <param name="Edit">Which change of the text settles it; null when the owner has to decide.</param>
/// <param name="EditValue">What to remove, respell (<c>old=new</c>) or append.</param>
internal sealed record FailoverConflict(
    string Reason,
    string Fix,
    bool IsCertain = true,
    string? Edit = null,
    string? EditValue = null
)
{
    /// <summary>Properties that tell the fix what to change in the text or initializer that the first additional location shows.</summary>
    public const string RemoveKeyword = "removeKeyword";

    public const string RespellKeyword = "respellKeyword";

    public const string AppendText = "appendText";

    public const string RemoveSetting = "removeSetting";

    /// <summary>Spellings of failover keywords that System.Data.SqlClient rejects, with the one that it takes.</summary>
    private static readonly Dictionary<string, string> OldSpellings = new(StringComparer.OrdinalIgnoreCase)
    {
        ["FailoverPartner"] = "Failover Partner",
        ["Multi Subnet Failover"] = "MultiSubnetFailover",
        ["Application Intent"] = "ApplicationIntent",
        ["Connect Retry Count"] = "ConnectRetryCount",
        ["Connect Retry Interval"] = "ConnectRetryInterval",
    };

    /// <summary>How a data source of several hosts is asked for the primary where its text cannot say so.</summary>
    public const string RoleFromCode =
        "build the data source with 'BuildMultiHost()', and take 'WithTargetSession(TargetSessionAttributes.Primary)' of it";

    private const int SentinelPort = 26379;

    private static readonly string[] ReaderWords = ["read", "replica", "standby", "report", "secondary"];

    /// <summary>The first conflict in a complete connection string; null when there is none.</summary>
    public static FailoverConflict? In(string text, ConnectionUse use)
    {
        if (use.Driver == ConnectionDriver.Redis)
        {
            return OfSentinels(text, use);
        }

        // What a builder is given as its hosts has no keyword, and nothing can be appended to it.
        if (use.Driver == ConnectionDriver.Npgsql && text.IndexOf('=') < 0)
        {
            return In("Host=" + text, use) is { } ofHosts ? ofHosts with { Edit = null } : null;
        }

        if (ConnectionKeywords.Read(text) is not { } keywords)
        {
            return null;
        }

        return use.Driver switch
        {
            ConnectionDriver.SqlClient => OfMirroring(keywords),
            ConnectionDriver.OldSqlClient => OfSpelling(text) ?? OfMirroring(keywords),
            ConnectionDriver.Npgsql => OfHosts(keywords, use),
            ConnectionDriver.MySqlData when keywords.Has("loadbalance") => new(
                "MySql.Data does not know the keyword 'Load Balance' and throws when the connection string is read; a host list alone makes it fail over",
                "Remove 'Load Balance'.",
                Edit: RemoveKeyword,
                EditValue: "Load Balance"
            ),
            _ => null,
        };
    }

    /// <summary>Seen with StackExchange.Redis 3.4.35 and Redis 8.8.0. Who means the sentinels themselves turns the tie-breaker off.</summary>
    private static FailoverConflict? OfSentinels(string text, ConnectionUse use) =>
        EndpointParser.Parse(text, ConnectionProvider.Redis) is { Endpoints.Count: > 0 } parsed
        && parsed.Endpoints.All(e => e.Port == SentinelPort && !SingleHost.IsLocal(e.Host))
        && !parsed.Options.Concat(use.Options).Any(RedisConnection.IsSentinel)
        && text.IndexOf("tiebreaker", StringComparison.OrdinalIgnoreCase) < 0
            ? new(
                "it names the port of Sentinel and no 'serviceName', so that the client takes the sentinels for Redis, and every command fails",
                "Add 'serviceName' with the name that they monitor."
            )
            : null;

    private static FailoverConflict? OfMirroring(ConnectionKeywords keywords)
    {
        var isMultiSubnet = keywords.IsTrue("multisubnetfailover");
        if (string.IsNullOrEmpty(keywords["failoverpartner"]))
        {
            var server = keywords.First("server", "datasource", "address", "addr", "networkaddress") ?? "";
            var isOtherProtocol =
                server.StartsWith("np:", StringComparison.OrdinalIgnoreCase)
                || server.StartsWith("lpc:", StringComparison.OrdinalIgnoreCase);
            return isMultiSubnet && isOtherProtocol
                ? new(
                    "'MultiSubnetFailover=true' works over TCP only, and the connection throws when it is opened over another protocol",
                    "Connect over TCP: the listener's name without 'np:' or 'lpc:'."
                )
                : null;
        }

        if (isMultiSubnet)
        {
            return new(
                "'Failover Partner' and 'MultiSubnetFailover=true' exclude each other, and the connection throws when it is made",
                "Keep 'Failover Partner' for a mirrored database, or 'MultiSubnetFailover' for the listener of an availability group.",
                Edit: RemoveKeyword,
                EditValue: "MultiSubnetFailover"
            );
        }

        if (string.Equals(keywords["applicationintent"], "ReadOnly", StringComparison.OrdinalIgnoreCase))
        {
            return new(
                "'Failover Partner' and 'ApplicationIntent=ReadOnly' exclude each other, and the connection throws when it is made",
                "Remove 'ApplicationIntent': a mirrored database has no readable secondary.",
                Edit: RemoveKeyword,
                EditValue: "ApplicationIntent"
            );
        }

        return string.IsNullOrEmpty(keywords.First("database", "initialcatalog"))
            ? new(
                "'Failover Partner' needs a 'Database', and the connection throws when it is made without one",
                "Name the database."
            )
            : null;
    }

    private static FailoverConflict? OfSpelling(string text)
    {
        for (var at = 0; at < text.Length; )
        {
            if (ConnectionKeywords.Next(text, ref at) is var (key, _) && OldSpellings.TryGetValue(key, out var known))
            {
                return new(
                    "System.Data.SqlClient does not know the keyword '"
                        + key
                        + "' and throws when the connection is made; it is spelled '"
                        + known
                        + "'",
                    "Write '" + known + "'.",
                    Edit: RespellKeyword,
                    EditValue: key + "=" + known
                );
            }
        }

        return null;
    }

    private static FailoverConflict? OfHosts(ConnectionKeywords keywords, ConnectionUse use)
    {
        var hosts = keywords.First("host", "server");
        var role = keywords["targetsessionattributes"]?.ToLowerInvariant();
        var isRoleInCode = use.Options.Contains(ConnectionUse.RoleInCode);
        if (isRoleInCode && role is not null && hosts?.IndexOf(',') > 0)
        {
            return new(
                "before Npgsql 10 a data source of several hosts takes no 'Target Session Attributes' in its text, and throws when it is built",
                "Remove them, " + RoleFromCode + "."
            );
        }

        if (string.IsNullOrEmpty(hosts) || use.Options.Contains("multiHost"))
        {
            return null;
        }

        if (hosts!.IndexOf(',') < 0)
        {
            return role is "read-write" or "read-only" or "primary" or "standby" or "prefer-primary" or "prefer-standby"
                ? new(
                    "'Target Session Attributes' needs more than one 'Host', and the data source throws when it is built",
                    "List the standby as a second host, or remove the attributes.",
                    Edit: RemoveKeyword,
                    EditValue: "Target Session Attributes"
                )
                : null;
        }

        var parsed = EndpointParser.Parse("Host=" + hosts, ConnectionProvider.PostgreSql);
        var isReader = ReaderWords.Any(w => (use.Key + use.Name).IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0);

        // Poolers and databases with several writers listen on other ports.
        var writes =
            use.Options.Contains(ConnectionUse.Writes)
            && keywords["port"] is null or "5432"
            && parsed.Endpoints.All(e => e.Port is null or 5432);
        if (role is "standby" or "prefer-standby" or "read-only" && !isReader)
        {
            return new(
                "'Target Session Attributes' asks for a standby, on which every write fails",
                "Ask for the primary, unless this connection only reads.",
                IsCertain: writes && use.Options.Contains(ConnectionUse.Alone)
            );
        }

        return role is null && !isReader && parsed.Endpoints.Count > 1 && parsed.Endpoints.All(e => !SingleHost.IsLocal(e.Host))
            ? Roleless(isRoleInCode) with
            {
                IsCertain = writes || keywords.IsTrue("loadbalancehosts"),
            }
            : null;
    }

    private static FailoverConflict Roleless(bool isRoleInCode)
    {
        const string Reason =
            "several hosts without a wanted role let the driver take a standby once the primary is lost, and every write on it fails";
        return isRoleInCode
            ? new(Reason, char.ToUpperInvariant(RoleFromCode[0]) + RoleFromCode.Substring(1) + ".", IsCertain: false)
            : new(
                Reason,
                "Add 'Target Session Attributes=primary'.",
                IsCertain: false,
                Edit: AppendText,
                EditValue: ";Target Session Attributes=primary"
            );
    }
}
