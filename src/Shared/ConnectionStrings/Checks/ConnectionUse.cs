namespace Spof.Shared;

/// <summary>The client library that parses a connection string.</summary>
internal enum ConnectionDriver
{
    Other,
    SqlClient,

    /// <summary>System.Data.SqlClient, which accepts only one spelling of each keyword.</summary>
    OldSqlClient,
    Npgsql,
    MySqlConnector,
    MySqlData,
    Redis,

    /// <summary>SQLite and LiteDB.</summary>
    Embedded,
}

/// <summary>Specifies what a rule looks for in a connection string.</summary>
internal enum ConnectionCheck
{
    SingleRelationalHost,
    FailoverConflict,
    LocalFile,
    SingleMongoHost,
    AbortOnConnect,
    SingleRedisHost,
}

/// <summary>
/// Represents a rule's result for a connection string. Contains keywords and hosts, but never the whole string.
/// </summary>
/// <param name="Fix">The recommended fix.</param>
/// <param name="Caveat">What makes the result uncertain or limits its harm, as a clause; null if nothing does.</param>
/// <param name="Arguments">The format arguments of the rule's message.</param>
internal sealed record ConnectionStringIssue(string Fix, string? Caveat, params string[] Arguments)
{
    /// <summary>The affected host, or null if the issue does not concern a specific host.</summary>
    public string? Host { get; init; }
}

/// <summary>
/// Describes how the code uses a connection string, and analyzes the string in that context. The analyzers pass strings from
/// literals and settings files. The <c>spof</c> tool also passes those from environment variables, ConfigMaps and Secrets.
/// </summary>
/// <param name="Check">What the rule looks for.</param>
/// <param name="Driver">The client library that parses the connection string.</param>
/// <param name="Name">The name of the connection in messages.</param>
/// <param name="Key">The configuration key of the connection string, or null for a literal.</param>
/// <param name="Options">The failover options that are set in code.</param>
/// <param name="ExemptHosts">The hosts and suffixes that the user has declared not to be single machines.</param>
internal sealed record ConnectionUse(
    ConnectionCheck Check,
    ConnectionDriver Driver,
    string Name,
    string? Key,
    IReadOnlyCollection<string> Options,
    IReadOnlyList<string> ExemptHosts
)
{
    /// <summary>
    /// The option for an Npgsql connection that must choose between primary and standby in code, because its data source rejects
    /// <c>Target Session Attributes</c> in the connection string.
    /// </summary>
    public const string RoleInCodeOption = "roleInCode";

    /// <summary>The option for SqlClient 8 and later, where <c>MultiSubnetFailover</c> is on unless the string turns it off.</summary>
    public const string MultiSubnetByDefaultOption = "multiSubnetByDefault";

    /// <summary>The option for StackExchange.Redis 3.3 and later, which has other defaults for the hosts of Redis Cloud.</summary>
    public const string RedisCloudDefaultsOption = "redisCloudDefaults";

    /// <summary>The option that is set on every connection of a program that writes data.</summary>
    public const string WritesDataOption = "writes";

    /// <summary>The option that is set if this is the program's only connection.</summary>
    public const string OnlyConnectionOption = "alone";

    /// <summary>Checks a connection string. Returns null if it has no issue.</summary>
    /// <param name="connectionString">The complete connection string.</param>
    /// <param name="location">The location of the connection string as shown in the message, or null for a literal.</param>
    public ConnectionStringIssue? Analyze(string connectionString, string? location)
    {
        var locationSuffix = location is null ? "" : " (" + location + ")";
        return Check switch
        {
            ConnectionCheck.SingleRelationalHost => SingleHostChecks.AnalyzeRelationalConnection(
                connectionString,
                locationSuffix,
                this
            ),
            ConnectionCheck.FailoverConflict => AnalyzeFailoverConflicts(connectionString, locationSuffix),
            ConnectionCheck.LocalFile => LocalDatabaseFileCheck.Analyze(
                connectionString,
                isFromConfiguration: location is not null,
                this
            ),
            ConnectionCheck.SingleMongoHost => SingleHostChecks.AnalyzeMongoConnection(connectionString, locationSuffix, this),
            ConnectionCheck.AbortOnConnect => RedisConfigurationChecks.AnalyzeAbortOnConnect(connectionString, this),
            _ => RedisConfigurationChecks.AnalyzeSingleEndpoint(connectionString, locationSuffix, this),
        };
    }

    private ConnectionStringIssue? AnalyzeFailoverConflicts(string connectionString, string locationSuffix)
    {
        if (FailoverConflict.Find(connectionString, this) is not { } conflict)
        {
            return null;
        }

        var caveat = conflict.IsCertain ? null : "the conflict depends on how the connection or its host is used";
        return new(conflict.Fix, caveat, Name + locationSuffix, conflict.Reason);
    }
}
