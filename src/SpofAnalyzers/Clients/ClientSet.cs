using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>The clients of a compilation, indexed by their registration or construction and by their handlers.</summary>
internal sealed class ClientSet
{
    private readonly object _gate = new();
    private readonly Func<CancellationToken, ClientDefaults> _readDefaults;
    private readonly ILookup<Location, ClientFact> _byLocation;
    private readonly ILookup<SyntaxNode, ClientFact> _byHandler;
    private ClientDefaults? _defaults;

    public ClientSet(IReadOnlyList<ClientFact> all, Func<CancellationToken, ClientDefaults> readDefaults)
    {
        All = all;
        _readDefaults = readDefaults;
        _byLocation = all.ToLookup(c => c.Location);
        _byHandler = all.Where(c => !c.IsDevelopmentOnly)
            .SelectMany(c => c.Handlers.Select(h => (Client: c, h.Call.Syntax)))
            .ToLookup(p => p.Syntax, p => p.Client);
    }

    public IReadOnlyList<ClientFact> All { get; }

    public IEnumerable<ClientFact> GetClientsCreatedAt(Location location) => _byLocation[location];

    /// <summary>Returns the clients to which a call adds a handler, except development-only clients.</summary>
    public IEnumerable<ClientFact> GetClientsWithHandler(IOperation call) => _byHandler[call.Syntax];

    /// <summary>Returns the settings of <c>ConfigureHttpClientDefaults</c>, even if the compilation has no clients.</summary>
    public ClientDefaults GetDefaults(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return _defaults ??= _readDefaults(cancellationToken);
        }
    }
}
