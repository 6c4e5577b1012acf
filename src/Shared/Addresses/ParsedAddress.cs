namespace Spof.Shared;

/// <summary>The database or service that a connection string is for.</summary>
internal enum ConnectionProvider
{
    Unknown,
    SqlServer,
    PostgreSql,
    MySql,
    Oracle,
    Redis,
    RabbitMq,
    MongoDb,
    Nats,
    Kafka,
    Cosmos,
    ServiceBus,
    Storage,
    Sqlite,
    LiteDb,
}

/// <summary>The syntax of a value that specifies endpoints.</summary>
internal enum AddressForm
{
    /// <summary>The value contains no recognizable endpoint.</summary>
    None,

    /// <summary>One or more URIs.</summary>
    Uri,

    /// <summary>Keyword-value pairs, separated by semicolons.</summary>
    ConnectionString,

    /// <summary>Comma-separated endpoints and options, in StackExchange.Redis format.</summary>
    RedisConfiguration,

    /// <summary>One or more <c>host:port</c> entries.</summary>
    HostAndPort,

    /// <summary>A name without a port. Only its configuration key shows whether it is a host.</summary>
    Word,
}

/// <summary>Represents one endpoint of a parsed value. Never contains a user name, password or key.</summary>
/// <param name="Host">The host in lowercase, without brackets or a trailing dot.</param>
/// <param name="Port">The port, or null if none is specified.</param>
/// <param name="Scheme">The URI scheme in lowercase, or null if none is specified.</param>
/// <param name="Path">The URI path with possible secrets masked, or null if it is empty or "/".</param>
/// <param name="Database">The database name, or null if none is specified.</param>
internal sealed record ParsedEndpoint(
    string Host,
    int? Port = null,
    string? Scheme = null,
    string? Path = null,
    string? Database = null
);

/// <summary>Holds the endpoints and options that were parsed from a URI, connection string or host list.</summary>
internal sealed record ParsedAddress
{
    public static ParsedAddress Empty { get; } = new();

    public AddressForm Form { get; init; }

    public ConnectionProvider Provider { get; init; }

    public IReadOnlyList<ParsedEndpoint> Endpoints { get; init; } = [];

    /// <summary>
    /// The options that affect failover, in normalized spelling. Examples: <c>failoverPartner</c>, <c>multiSubnetFailover</c>,
    /// <c>applicationIntent=readOnly</c>, <c>targetSessionAttributes=primary</c>, <c>loadBalance=failover</c>,
    /// <c>abortConnect=false</c>, <c>serviceName=mymaster</c>, <c>replicaSet=rs0</c>, <c>directConnection</c>, <c>srv</c>.
    /// </summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    /// <summary>The command timeout in seconds. Null if it is not specified, and 0 if there is no limit.</summary>
    public double? CommandTimeoutSeconds { get; init; }
}
