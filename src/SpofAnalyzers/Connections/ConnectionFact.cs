namespace SpofAnalyzers.Connections;

/// <summary>Represents one connection to a database, cache or broker.</summary>
internal sealed record ConnectionFact
{
    public required Server Server { get; init; }

    /// <summary>The client library that opens the connection.</summary>
    public Library? Library { get; init; }

    /// <summary>The library models of the project that creates the connection.</summary>
    public LibraryModels Models { get; init; } = LibraryModels.BuiltIn;

    /// <summary>The display name, taken from the <c>DbContext</c>, data source, multiplexer or containing type.</summary>
    public required string Name { get; init; }

    public required AddressFact Address { get; init; }

    /// <summary>The location of the call that creates the connection, or that calls into the project that does.</summary>
    public required Location Location { get; init; }

    /// <summary>The location of the creating call if it is in another project; otherwise, null.</summary>
    public Location? ExternalRegistrationLocation { get; init; }

    /// <summary>
    /// The phases that need the connection. Includes startup if the connection is opened while the host is built: in top-level
    /// statements, <c>ConfigureServices</c> or a static initializer.
    /// </summary>
    public UsePhase Phase { get; init; } = UsePhase.Request;

    /// <summary>
    /// True if an outage fails the calling code, false if every use has a handler with a fallback, and null if unknown.
    /// </summary>
    public bool? IsCallerFailedByOutage { get; init; }

    /// <summary>True if the connection is opened during startup and no handler catches its failure.</summary>
    public bool IsStartupFailedByOutage { get; init; }

    /// <summary>Indicates whether any code uses the client that is created or registered here.</summary>
    public ClientUse Use { get; init; }

    /// <summary>
    /// The simple names of the types through which another project could obtain a client that this project does not use. Empty
    /// if this project uses the client, or if no other code can obtain it.
    /// </summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>True if a gateway needs the connection only for its own endpoints, not for forwarded requests.</summary>
    public bool IsUsedOnlyByGatewayEndpoints { get; init; }

    /// <summary>The name of the containing class if nothing constructs, registers or references it; otherwise, null.</summary>
    public string? UnusedType { get; init; }

    /// <summary>Failover features set in code next to the address (host lists, retry on failure, abortConnect).</summary>
    public IReadOnlyCollection<string> Options { get; init; } = [];

    /// <summary>The configuration sections that an Aspire integration reads, highest precedence first.</summary>
    public IReadOnlyList<string> ConfigurationSections { get; init; } = [];

    public ConnectionLimits Limits { get; init; } = ConnectionLimits.None;

    public bool IsDevelopmentOnly { get; init; }

    /// <summary>True if the connection is created only when none is configured: <c>if (!options.IsConfigured)</c>.</summary>
    public bool IsUsedOnlyWhenUnconfigured { get; init; }

    /// <summary>
    /// True if the call does not bind to a symbol and was recognized by its name, its arguments and the file's using directives.
    /// Rules do not analyze such connections.
    /// </summary>
    public bool IsMatchedByName { get; init; }
}

/// <summary>Specifies whether code obtains a registered client: by injection, by name or from the container.</summary>
internal enum ClientUse
{
    Used,

    /// <summary>This compilation does not use the client, but another one may.</summary>
    UnusedInThisCompilation,

    /// <summary>This compilation does not use the client, and no other compilation can reference it.</summary>
    Unused,
}
