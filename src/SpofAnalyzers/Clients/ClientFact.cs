using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

internal enum ClientKind
{
    /// <summary>A client that is created where it is used, such as <c>new HttpClient()</c>.</summary>
    AdHoc,
    Named,
    Typed,
    Refit,

    /// <summary>A client of a vendor SDK that has a built-in endpoint.</summary>
    Library,
}

/// <summary>Represents one HTTP or gRPC client, merged from all registrations and call sites that refer to it.</summary>
internal sealed record ClientFact
{
    /// <summary>The client name, typed client, Refit interface, or the type that constructs an ad hoc client.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// The one of its <see cref="ClientIds"/> that findings use. A program can see the calls of an ad hoc client in its library
    /// without the creation, so the first call identifies such a client.
    /// </summary>
    public string Id =>
        Kind == ClientKind.AdHoc
            ? ClientIds.FromLocation(Calls.FirstOrDefault()?.Location ?? ExternalRegistration ?? Location)
            : Name;

    public required ClientKind Kind { get; init; }

    public required AddressFact Address { get; init; }

    /// <summary>
    /// Whether the registration or construction specifies the address. Otherwise only the calls may specify it.
    /// </summary>
    public bool HasBaseAddress { get; init; }

    public required ResilienceFact Resilience { get; init; }

    /// <summary>The location of the registration or construction, or of the call that leads to one in another project.</summary>
    public required Location Location { get; init; }

    /// <summary>The registration in another project; null where <see cref="Location"/> is the registration.</summary>
    public Location? ExternalRegistration { get; init; }

    /// <summary>All calls that register the client, in any project or branch.</summary>
    public IReadOnlyList<Location> Registrations { get; init; } = [];

    /// <summary>False for a client that is requested by name but not registered in this project.</summary>
    public bool IsRegistered { get; init; } = true;

    /// <summary>The constant name of a factory client without a registration, "" for the default client; otherwise null.</summary>
    public string? UnregisteredName { get; init; }

    /// <summary>Whether the resilience settings of <c>ConfigureHttpClientDefaults</c> apply to this client.</summary>
    public bool IsUsingFactoryDefaults { get; init; }

    /// <summary>The requests. A rule that reads their failure handling must first call <see cref="WithAnalyzedCalls"/>.</summary>
    public IReadOnlyList<ClientCallSite> Calls { get; init; } = [];

    /// <summary>Returns the calls with their failure handling; null if <see cref="Calls"/> already has it, as in a scan.</summary>
    public Func<CancellationToken, IReadOnlyList<ClientCallSite>>? PendingCallAnalysis { private get; init; }

    /// <summary>The hedging routes, whose hosts replace the client's address; null if there are none.</summary>
    public HedgingRoutes? HedgingRoutes { get; init; }

    /// <summary>
    /// The message handlers that the client's registrations add, outermost first. Default handlers run before them.
    /// </summary>
    public IReadOnlyList<HandlerStep> Handlers { get; init; } = [];

    /// <summary>The settings of <c>ConfigureHttpClientDefaults</c> that this client has not removed.</summary>
    public ClientDefaults Defaults { get; init; } = ClientDefaults.None;

    /// <summary>The assignments to the client's <c>Timeout</c> property.</summary>
    public IReadOnlyList<SyntaxNode> TimeoutAssignments { get; init; } = [];

    /// <summary>True for a gRPC client or channel.</summary>
    public bool IsGrpc { get; init; }

    /// <summary><c>HttpClient.Timeout</c> in seconds when the code sets it to a constant.</summary>
    public double? TimeoutSeconds { get; init; }

    /// <summary>Whether the client is created only in development (<c>IsDevelopment()</c>, <c>#if DEBUG</c>).</summary>
    public bool IsDevelopmentOnly { get; init; }

    /// <summary>Whether any code requests or injects the registered client.</summary>
    public ClientUse Use { get; init; } = ClientUse.Used;

    /// <summary>Whether a call that creates the client or sets its address did not bind and was recognized by name.</summary>
    public bool IsMatchedByName { get; init; }

    /// <summary>False for clients that rules skip: vendor SDK clients, and name-matched clients whose setup is unknown.</summary>
    public bool IsAnalyzedByRules => Kind != ClientKind.Library && !(IsMatchedByName && Resilience.IsPresentOrUnknown);

    /// <summary>The simple names of the types through which a typed client is injected; empty for other clients.</summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>The vendor SDK that provides the client; null for other clients.</summary>
    public VendorSdkUse? Vendor { get; init; }

    /// <summary>Returns the client with the outcomes, pipelines, timeouts and fallbacks that its callers give its calls.</summary>
    public ClientFact WithAnalyzedCalls(CancellationToken cancellationToken) =>
        PendingCallAnalysis is { } analyze ? this with { Calls = analyze(cancellationToken), PendingCallAnalysis = null } : this;
}

/// <summary>Describes how a project uses a vendor SDK.</summary>
/// <param name="Library">The model of the SDK.</param>
/// <param name="Defaults">Its retries and timeouts; null if they are unknown.</param>
/// <param name="AdapterCalls">The calls that convert its clients to the interface of an <see cref="AbstractionModel"/>.</param>
internal sealed record VendorSdkUse(Library Library, SdkDefaults? Defaults, IReadOnlyList<Location> AdapterCalls);

/// <summary>Represents one call that sends a request through a client.</summary>
/// <param name="Method">The name of the called method, such as <c>GetAsync</c>.</param>
/// <param name="IsUnsafeHttpMethod">True for POST, PUT, PATCH, DELETE, or a request whose HTTP method is unknown.</param>
/// <param name="Outcome">The result when the call throws.</param>
/// <param name="IsInResiliencePipeline">
/// True if a resilience pipeline or policy executes the call, or an enclosing loop retries it.
/// </param>
/// <param name="Address">The absolute address of the call; null if it is relative to the client's base address.</param>
/// <param name="Location">The location of the call.</param>
internal sealed record ClientCallSite(
    string Method,
    bool IsUnsafeHttpMethod,
    CallOutcome Outcome,
    bool IsInResiliencePipeline,
    AddressFact? Address,
    Location Location
)
{
    /// <summary>Whether a pipeline that executes the call has or may have a timeout.</summary>
    public bool HasTimeout { get; init; }

    /// <summary>Whether the call is made only after another call has failed, so it is not a dependency of its own.</summary>
    public bool IsFallback { get; init; }

    /// <summary>The calls for which this call is the fallback; empty if they are unknown.</summary>
    public IReadOnlyList<Location> PrimaryCallLocations { get; init; } = [];

    /// <summary>
    /// The name of the containing class if the program never constructs, registers or mentions it; otherwise, null.
    /// </summary>
    public string? UnusedContainingTypeName { get; init; }

    /// <summary>The pipelines, policies and retry loops that enclose the call; null if there are none.</summary>
    public ResilienceFact? OuterResilience { get; init; }

    /// <summary>Whether a failure of the call is known to propagate to the caller, and the containing class is in use.</summary>
    public bool IsFailurePropagated =>
        Outcome is CallOutcome.Propagates or CallOutcome.Rethrows && UnusedContainingTypeName is null;

    /// <summary>Returns the call's own address, else the client's base address. Addresses of other calls are not used.</summary>
    public AddressFact GetEffectiveAddress(ClientFact client) =>
        Address
        ?? (
            client.HasBaseAddress
                ? client.Address
                : AddressFact.CreateUnknown("neither the call nor its client specifies an address", Location)
        );

    /// <summary>The exception that the call throws when the server rejects the request.</summary>
    public CallFailureMode Failure { get; init; } = CallFailureMode.HttpClientErrors;

    /// <summary>The enclosing try statements that look like a fallback but do not catch the exception of this call.</summary>
    public IReadOnlyList<EnclosingTryStatement> BypassedTryStatements { get; init; } = [];
}
