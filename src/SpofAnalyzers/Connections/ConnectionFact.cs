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

    /// <summary>True if <see cref="Name"/> is that of a <c>DbContext</c>.</summary>
    public bool IsContext { get; init; }

    /// <summary>The one of its <see cref="ClientIds"/> that findings use.</summary>
    public string Id => IsContext ? Name : ClientIds.FromLocation(ExternalRegistrationLocation ?? Location);

    public required AddressFact Address { get; init; }

    /// <summary>The location of the call that creates the connection, or that calls into the project that does.</summary>
    public required Location Location { get; init; }

    /// <summary>The location of the creating call if it is in another project; otherwise, null.</summary>
    public Location? ExternalRegistrationLocation { get; init; }

    /// <summary>True for an ADO.NET connection. The code that creates it uses it, and no library gets it later.</summary>
    public bool IsShortLived { get; init; }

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
