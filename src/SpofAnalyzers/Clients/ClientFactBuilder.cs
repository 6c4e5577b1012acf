using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Accumulates the registrations and calls of one client, and then builds its <see cref="ClientFact"/>.</summary>
internal sealed class ClientFactBuilder(string name, ClientKind kind, Location location)
{
    public string Name { get; } = name;

    public ClientKind Kind { get; set; } = kind;

    public Location Location { get; set; } = location;

    public bool IsGrpc { get; set; }

    /// <summary>
    /// Whether <c>IHttpClientFactory</c> creates the client, so that <c>ConfigureHttpClientDefaults</c> applies.
    /// </summary>
    public bool IsFromFactory { get; set; }

    /// <summary>False for a client that is requested by name but not registered in this project.</summary>
    public bool IsRegistered { get; set; } = true;

    /// <summary>True if no other project registers the client either, so that it has only the factory's defaults.</summary>
    public bool IsUnconfigured { get; init; }

    /// <inheritdoc cref="ClientFact.UnregisteredName"/>
    public string? UnregisteredName { get; init; }

    /// <summary>
    /// Whether all uses can be found. False for an ad hoc client, or one that may be resolved in untracked ways.
    /// </summary>
    public bool CanTrackUsage { get; set; }

    /// <summary>The typed client and its implementation; for Refit, the interface.</summary>
    public List<INamedTypeSymbol> Types { get; } = [];

    /// <summary>The simple names of the generated gRPC clients that use this registration or channel.</summary>
    public HashSet<string> GeneratedClients { get; } = [];

    public List<AddressFact> Addresses { get; } = [];

    public List<ClientCallSite> Calls { get; } = [];

    public ResilienceFact Resilience { get; set; } = ResilienceFact.None;

    public HedgingRoutes? HedgingRoutes { get; set; }

    /// <summary>The message handlers that the client's registrations add, outermost first.</summary>
    public List<HandlerStep> Handlers { get; } = [];

    /// <summary>The assignments to the client's <c>Timeout</c> property.</summary>
    public List<SyntaxNode> TimeoutAssignments { get; } = [];

    public bool IsDefaultResilienceRemoved { get; set; }

    public double? TimeoutSeconds { get; set; }

    public bool IsDevelopmentOnly { get; set; }

    /// <summary>
    /// The location of the registration if it is in another project; null if <see cref="Location"/> is the registration.
    /// </summary>
    public Location? ExternalRegistration { get; init; }

    /// <inheritdoc cref="ClientFact.Registrations"/>
    public List<Location> Registrations { get; } = [];

    /// <summary>
    /// Whether the client is registered in a setup method that other projects call, so that those projects report it. This
    /// project tracks it only so that its calls are not attributed to another client.
    /// </summary>
    public bool IsOwnedByCallingProject { get; set; }

    /// <inheritdoc cref="ClientFact.IsMatchedByName"/>
    public bool IsMatchedByName { get; set; }

    /// <summary>The simple names of the client's types. A generated gRPC client may be known only by its name.</summary>
    public IReadOnlyCollection<string> TypeNames =>
        [.. Types.Select(t => t.Name).Concat(IsGrpc ? [Name] : []).Where(n => n.Length > 0).Distinct()];

    /// <inheritdoc cref="ClientFact.Vendor"/>
    public VendorSdkUse? Vendor { get; init; }

    public ClientFact Build(ClientDefaults defaults, ClientUse use, ClientCallAnalyzer callAnalyzer)
    {
        var resilience =
            IsFromFactory && !IsDefaultResilienceRemoved ? defaults.Resilience.CombineNested(Resilience) : Resilience;
        if (!IsRegistered && !IsUnconfigured)
        {
            resilience = resilience.CombineNested(ResilienceCombination.CreateUnknown(Location));
        }

        var appliedDefaults = IsFromFactory ? defaults : ClientDefaults.None;
        return new ClientFact
        {
            Name = Redaction.RedactText(Name),
            Kind = Kind,
            IsGrpc = IsGrpc,
            Address = GetEffectiveAddress(),
            HasBaseAddress = Addresses.Exists(a => a.Source != AddressSource.Unknown),
            Resilience = resilience,
            Location = Location,
            ExternalRegistration = ExternalRegistration,
            Registrations = Registrations,
            IsRegistered = IsRegistered,
            UnregisteredName = UnregisteredName,
            IsUsingFactoryDefaults = IsFromFactory && !IsDefaultResilienceRemoved,
            Calls = Calls.ConvertAll(call => call with { Outcome = CallOutcome.Unknown }),
            PendingCallAnalysis = token => callAnalyzer.GetAnalyzedCalls(this, token),
            HedgingRoutes = HedgingRoutes,
            Handlers = Handlers,
            Defaults = IsFromFactory && IsDefaultResilienceRemoved ? defaults.WithoutResilience() : appliedDefaults,
            TimeoutAssignments = TimeoutAssignments,
            TimeoutSeconds = TimeoutSeconds,
            IsDevelopmentOnly = IsDevelopmentOnly,
            IsMatchedByName = IsMatchedByName,
            Use = use,
            TypeNames = TypeNames,
            Vendor = Vendor,
        };
    }

    /// <summary>
    /// Returns the last base address that could be resolved, because later configuration delegates overwrite earlier ones.
    /// Without one, returns the first absolute address of a call, or else an unknown address.
    /// </summary>
    private AddressFact GetEffectiveAddress() =>
        Addresses.FindLast(a => a.Source != AddressSource.Unknown)
        ?? Calls.Find(c => c.Address is not null)?.Address
        ?? Addresses.FirstOrDefault()
        ?? AddressFact.CreateUnknown("no address is set where the client is registered or used", Location);
}
