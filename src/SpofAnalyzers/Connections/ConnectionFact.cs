namespace SpofAnalyzers.Connections;

/// <summary>One connection to a database, cache or broker.</summary>
internal sealed record ConnectionFact
{
    public required Server Server { get; init; }

    /// <summary>The library that connects.</summary>
    public Library? Library { get; init; }

    /// <summary>The library models of the project that creates the connection.</summary>
    public LibraryModels Models { get; init; } = LibraryModels.BuiltIn;

    /// <summary>Context type, data source, multiplexer, or the type that opens it.</summary>
    public required string Name { get; init; }

    public required AddressFact Address { get; init; }

    /// <summary>The call or construction that creates it; the call that leads to one in another project.</summary>
    public required Location Location { get; init; }

    /// <summary>The call or construction in another project; null where <see cref="Location"/> is it.</summary>
    public Location? Registration { get; init; }

    /// <summary>Start-up when the connection is opened while the host is built (top-level statements, ConfigureServices, a static initializer).</summary>
    public UsePhase Phase { get; init; } = UsePhase.Request;

    /// <summary>Null when the code does not show it: false when every use has a handler that goes on with a substitute.</summary>
    public bool? FailsCaller { get; init; }

    /// <summary>True when the start of the host opens the connection and nothing catches its failure.</summary>
    public bool FailsStart { get; init; }

    /// <summary>Whether code gets hold of what is made or registered here.</summary>
    public ClientUse Use { get; init; }

    /// <summary>Simple names of the types by which other code can ask for it; empty where it is used, or where no other code can.</summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>True when a gateway needs it for requests that it answers itself, and for none that it forwards.</summary>
    public bool IsOfOwnEndpoints { get; init; }

    /// <summary>The class that makes it when nothing in the program constructs, registers or names that class; null for all others.</summary>
    public string? UnusedType { get; init; }

    /// <summary>Failover features set in code next to the address (host lists, retry on failure, abortConnect).</summary>
    public IReadOnlyCollection<string> Options { get; init; } = [];

    /// <summary>The configuration sections from which an integration of Aspire takes its settings, the one that wins first.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    public ConnectionLimits Limits { get; init; } = ConnectionLimits.None;

    public bool IsDevelopmentOnly { get; init; }

    /// <summary>True when it is made only where nobody else has configured one: <c>if (!options.IsConfigured)</c>.</summary>
    public bool IsDefault { get; init; }

    /// <summary>True when the call is not bound to a symbol: its name, its arguments and what the file imports stand for it. No rule judges it.</summary>
    public bool IsMatchedByName { get; init; }
}

/// <summary>Whether code gets hold of a registered client or connection: by injection, by its name, or by asking the container for its type.</summary>
internal enum ClientUse
{
    Used,

    /// <summary>Not in this compilation; another one may.</summary>
    NotHere,

    /// <summary>Nowhere: no other compilation can name it.</summary>
    Nowhere,
}
