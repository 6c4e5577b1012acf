namespace Spof.Shared;

/// <summary>Describes failover settings in a connection string that the driver rejects or that do not work together.</summary>
/// <param name="Reason">The problem, as shown in the message. Contains only keywords, never values.</param>
/// <param name="Fix">The recommended fix.</param>
/// <param name="IsCertain">
/// True if the conflict is serious enough for a warning: the driver throws, already balances load across standbys, or may send
/// writes to a standby.
/// </param>
internal sealed record FailoverConflict(string Reason, string Fix, bool IsCertain = true)
{
    /// <summary>Maps keyword spellings that System.Data.SqlClient rejects to the spellings that it accepts.</summary>
    private static readonly Dictionary<string, string> LegacySqlClientSpellings = new(StringComparer.OrdinalIgnoreCase)
    {
        ["FailoverPartner"] = "Failover Partner",
        ["Multi Subnet Failover"] = "MultiSubnetFailover",
        ["Application Intent"] = "ApplicationIntent",
        ["Connect Retry Count"] = "ConnectRetryCount",
        ["Connect Retry Interval"] = "ConnectRetryInterval",
    };

    /// <summary>The advice for selecting the primary in code when the connection string cannot specify the role.</summary>
    private const string SelectPrimaryInCodeAdvice =
        "Build the data source with 'BuildMultiHost()' and use 'WithTargetSession(TargetSessionAttributes.Primary)'.";

    private const int SentinelPort = 26379;

    private static readonly string[] ReadOnlyConnectionWords = ["read", "replica", "standby", "report", "secondary"];

    private static readonly string[] ListenerWords = ["listener", "lsnr", "lstnr"];

    /// <summary>Returns the first conflict in a complete connection string, or null if there is none.</summary>
    public static FailoverConflict? Find(string connectionString, ConnectionUse use)
    {
        if (use.Driver == ConnectionDriver.Redis)
        {
            return FindRedisSentinelConflict(connectionString, use);
        }

        // A host list assigned to a connection string builder has no keyword.
        if (use.Driver == ConnectionDriver.Npgsql && connectionString.IndexOf('=') < 0)
        {
            return Find("Host=" + connectionString, use);
        }

        if (ConnectionKeywords.Parse(connectionString) is not { } keywords)
        {
            return null;
        }

        return use.Driver switch
        {
            ConnectionDriver.SqlClient when use.Options.Contains(ConnectionUse.MultiSubnetByDefaultOption) =>
                FindSqlServerConflict(keywords),
            ConnectionDriver.SqlClient => FindSqlServerConflict(keywords) ?? FindListenerConflict(connectionString, keywords),
            ConnectionDriver.OldSqlClient => FindUnsupportedSpelling(connectionString) ?? FindSqlServerConflict(keywords),
            ConnectionDriver.Npgsql => FindNpgsqlMultiHostConflict(keywords, use),
            ConnectionDriver.MySqlData when keywords.Has("loadbalance") => new(
                "MySql.Data does not support 'Load Balance'.\nParsing the connection string throws.\nRemove the keyword; a host list alone enables failover",
                "Remove 'Load Balance'."
            ),
            _ => null,
        };
    }

    /// <summary>
    /// Detects Sentinel ports without <c>serviceName</c>. A client that is meant to talk to the sentinels themselves disables the
    /// tie-breaker and is not reported. Observed with StackExchange.Redis 3.4.35 and Redis 8.8.0.
    /// </summary>
    private static FailoverConflict? FindRedisSentinelConflict(string text, ConnectionUse use)
    {
        var parsed = EndpointParser.Parse(text, ConnectionProvider.Redis);
        var listsOnlySentinels =
            parsed.Endpoints.Count > 0
            && parsed.Endpoints.All(e => e.Port == SentinelPort && !SingleHostChecks.IsLocalOrPlaceholder(e.Host));
        if (
            !listsOnlySentinels
            || parsed.Options.Concat(use.Options).Any(RedisConfigurationChecks.IsSentinelOption)
            || text.IndexOf("tiebreaker", StringComparison.OrdinalIgnoreCase) >= 0
        )
        {
            return null;
        }

        return new(
            "the Sentinel port is used without 'serviceName'.\nThe client treats the sentinels as Redis servers, so every command fails.\nAdd 'serviceName'",
            "Add 'serviceName' with the name of the primary that the sentinels monitor."
        );
    }

    private static FailoverConflict? FindSqlServerConflict(ConnectionKeywords keywords)
    {
        var isMultiSubnet = keywords.IsTrue("multisubnetfailover");
        if (string.IsNullOrEmpty(keywords["failoverpartner"]))
        {
            var server = keywords.GetFirstValue("server", "datasource", "address", "addr", "networkaddress") ?? "";
            var isOtherProtocol =
                server.StartsWith("np:", StringComparison.OrdinalIgnoreCase)
                || server.StartsWith("lpc:", StringComparison.OrdinalIgnoreCase);
            return isMultiSubnet && isOtherProtocol
                ? new(
                    "'MultiSubnetFailover=true' requires TCP.\nOpening the connection throws.\nRemove 'np:' or 'lpc:' from the server name",
                    "Connect over TCP. Use the listener's name without 'np:' or 'lpc:'."
                )
                : null;
        }

        if (isMultiSubnet)
        {
            return new(
                "'Failover Partner' conflicts with 'MultiSubnetFailover=true'.\nCreating the connection throws.\nRemove one of them",
                "Remove one of the two keywords. Keep 'Failover Partner' for a mirrored database, or 'MultiSubnetFailover' for an availability group listener."
            );
        }

        if (string.Equals(keywords["applicationintent"], "ReadOnly", StringComparison.OrdinalIgnoreCase))
        {
            return new(
                "'Failover Partner' conflicts with 'ApplicationIntent=ReadOnly'.\nCreating the connection throws.\nRemove 'ApplicationIntent'",
                "Remove 'ApplicationIntent'. A mirrored database has no readable secondary."
            );
        }

        return string.IsNullOrEmpty(keywords.GetFirstValue("database", "initialcatalog"))
            ? new(
                "'Failover Partner' is set without 'Database'.\nCreating the connection throws.\nAdd the database name",
                "Add the 'Database' keyword."
            )
            : null;
    }

    /// <summary>
    /// Detects a host that is named like an availability group listener and is used without <c>MultiSubnetFailover</c>. On .NET,
    /// the driver then tries the addresses of the listener one at a time (dotnet/SqlClient issue 1097).
    /// </summary>
    private static FailoverConflict? FindListenerConflict(string text, ConnectionKeywords keywords)
    {
        if (keywords.Has("multisubnetfailover") || keywords.Has("failoverpartner"))
        {
            return null;
        }

        var parsed = EndpointParser.Parse(text, ConnectionProvider.SqlServer);
        var isListener =
            parsed.Endpoints is [{ Host: var host }]
            && !SingleHostChecks.IsLocalOrPlaceholder(host)
            && ListenerWords.Any(word => host.IndexOf(word, StringComparison.OrdinalIgnoreCase) >= 0);
        if (!isListener)
        {
            return null;
        }

        return new(
            "the listener is used without 'MultiSubnetFailover'.\nIf it spans subnets, connecting can time out after a failover.\nAdd 'MultiSubnetFailover=True'",
            "Add 'MultiSubnetFailover=True'.",
            IsCertain: false
        );
    }

    private static FailoverConflict? FindUnsupportedSpelling(string text)
    {
        for (var position = 0; position < text.Length; )
        {
            if (
                ConnectionKeywords.ReadNextPair(text, ref position) is var (key, _)
                && LegacySqlClientSpellings.TryGetValue(key, out var acceptedSpelling)
            )
            {
                return new(
                    "System.Data.SqlClient does not support the keyword '"
                        + key
                        + "'.\nCreating the connection throws.\nSpell it '"
                        + acceptedSpelling
                        + "'",
                    "Spell the keyword '" + acceptedSpelling + "'."
                );
            }
        }

        return null;
    }

    private static FailoverConflict? FindNpgsqlMultiHostConflict(ConnectionKeywords keywords, ConnectionUse use)
    {
        var hosts = keywords.GetFirstValue("host", "server");
        var role = keywords["targetsessionattributes"]?.ToLowerInvariant();
        var isRoleInCode = use.Options.Contains(ConnectionUse.RoleInCodeOption);
        if (isRoleInCode && role is not null && hosts?.IndexOf(',') > 0)
        {
            return new(
                "before Npgsql 10, a multi-host data source rejects 'Target Session Attributes'.\nBuilding it throws.\nUse BuildMultiHost and WithTargetSession instead",
                "Remove 'Target Session Attributes'. " + SelectPrimaryInCodeAdvice
            );
        }

        if (string.IsNullOrEmpty(hosts) || use.Options.Contains("multiHost"))
        {
            return null;
        }

        if (hosts!.IndexOf(',') < 0)
        {
            var requiresSeveralHosts =
                role is "read-write" or "read-only" or "primary" or "standby" or "prefer-primary" or "prefer-standby";
            if (!requiresSeveralHosts)
            {
                return null;
            }

            return new(
                "'Target Session Attributes' requires more than one 'Host'.\nBuilding the data source throws.\nAdd the standby host or remove the keyword",
                "Add the standby as a second host, or remove 'Target Session Attributes'."
            );
        }

        var parsed = EndpointParser.Parse("Host=" + hosts, ConnectionProvider.PostgreSql);
        var hasReadOnlyName = ReadOnlyConnectionWords.Any(w =>
            (use.Key + use.Name).IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0
        );

        // Connection poolers and multi-writer databases listen on other ports.
        var writesToPostgreSqlDirectly =
            use.Options.Contains(ConnectionUse.WritesDataOption)
            && keywords["port"] is null or "5432"
            && parsed.Endpoints.All(e => e.Port is null or 5432);
        if (role is "standby" or "prefer-standby" or "read-only" && !hasReadOnlyName)
        {
            return new(
                "'Target Session Attributes' selects a standby.\nEvery write fails there.\nSelect the primary unless the connection only reads",
                "Set 'Target Session Attributes=primary', unless this connection only reads.",
                IsCertain: writesToPostgreSqlDirectly && use.Options.Contains(ConnectionUse.OnlyConnectionOption)
            );
        }

        if (role is not null || hasReadOnlyName)
        {
            return null;
        }

        if (parsed.Endpoints.Count <= 1 || parsed.Endpoints.Any(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host)))
        {
            return null;
        }

        return CreateMissingRoleConflict(isRoleInCode) with
        {
            IsCertain = writesToPostgreSqlDirectly || keywords.IsTrue("loadbalancehosts"),
        };
    }

    private static FailoverConflict CreateMissingRoleConflict(bool isRoleInCode)
    {
        const string Reason =
            "several hosts are listed without a target role.\nAfter a failover, the driver can pick a standby, where writes fail.\n";
        return isRoleInCode
            ? new(Reason + "Use BuildMultiHost with WithTargetSession", SelectPrimaryInCodeAdvice, IsCertain: false)
            : new(
                Reason + "Add 'Target Session Attributes=primary'",
                "Add 'Target Session Attributes=primary'.",
                IsCertain: false
            );
    }
}
