namespace Spof.Text;

/// <summary>Who reads a connection string.</summary>
internal enum ConnectionDriver
{
    Other,
    SqlClient,

    /// <summary>System.Data.SqlClient, which knows one spelling of each keyword only.</summary>
    OldSqlClient,
    Npgsql,
    MySqlConnector,
    MySqlData,
    Redis,

    /// <summary>SQLite and LiteDB.</summary>
    Embedded,
}

/// <summary>What a rule says of a connection string. It holds keywords and hosts, never the text.</summary>
/// <param name="Fix">What to do.</param>
/// <param name="IsWarning">False for a note.</param>
/// <param name="Arguments">Arguments of the rule's message.</param>
internal sealed record ConnectionVerdict(string Fix, bool IsWarning, params string[] Arguments)
{
    /// <summary>The host that it is about; null where it is about none.</summary>
    public string? Host { get; init; }

    /// <summary>The change of the text that settles it; null where its owner has to decide.</summary>
    public (string Kind, string Value)? Edit { get; init; }
}

/// <summary>
/// What the code shows of a connection beside its text. The analyzers have the texts of literals and settings files judged by it, the tool also those of
/// variables, ConfigMaps and Secrets.
/// </summary>
/// <param name="Driver">Who reads the text.</param>
/// <param name="Name">What the connection is called in a message.</param>
/// <param name="Key">The setting that holds the text; null for a literal.</param>
/// <param name="Options">Failover settings that stand in the code.</param>
/// <param name="ExemptHosts">Hosts and suffixes that the user calls no single machine.</param>
internal sealed record ConnectionUse(
    ConnectionDriver Driver,
    string Name,
    string? Key,
    IReadOnlyCollection<string> Options,
    IReadOnlyList<string> ExemptHosts
)
{
    /// <summary>The option of a connection whose text may not say which role it wants.</summary>
    public const string RoleInCode = "roleInCode";

    /// <summary>The option of each connection of a program that writes.</summary>
    public const string Writes = "writes";

    /// <summary>The option of a connection beside which the program has no other.</summary>
    public const string Alone = "alone";

    /// <summary>Null where the rule has nothing to say.</summary>
    /// <param name="ruleId">The rule.</param>
    /// <param name="text">The whole connection string.</param>
    /// <param name="place">Where it stands, for the message; null for a literal.</param>
    public ConnectionVerdict? Judge(string ruleId, string text, string? place)
    {
        var where = place is null ? "" : " (" + place + ")";
        return ruleId switch
        {
            "SPOF2001" => SingleHost.OfRelational(text, where, this),
            "SPOF2002" => FailoverConflict.In(text, this) is { } conflict
                ? new(conflict.Fix, conflict.IsCertain, Name + where, conflict.Reason)
                {
                    Edit = conflict.Edit is { } edit ? (edit, conflict.EditValue!) : null,
                }
                : null,
            "SPOF2005" => DatabaseFile.In(text, isConfigured: place is not null, this),
            "SPOF2007" => SingleHost.OfMongo(text, where, this),
            "SPOF2008" => RedisConnection.MustAnswer(text, this),
            "SPOF2009" => RedisConnection.KnowsOne(text, where, this),
            _ => throw new ArgumentException($"{ruleId} does not analyze connection strings.", nameof(ruleId)),
        };
    }
}
