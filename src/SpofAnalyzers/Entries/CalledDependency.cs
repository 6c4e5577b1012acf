using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Entries;

/// <summary>A dependency, and how code asks it.</summary>
/// <param name="Id">What tells it from all others.</param>
/// <param name="TypeNames">Simple names of the types whose members ask it.</param>
/// <param name="Calls">Calls that are known to ask it, whatever their type.</param>
/// <param name="MadeAt">Where its client is made or registered.</param>
/// <param name="IsNeededAtStart">True when the program does not come up without it.</param>
internal sealed record CalledDependency(
    string Id,
    IReadOnlyCollection<string> TypeNames,
    IReadOnlyList<Location> Calls,
    Location MadeAt,
    bool IsNeededAtStart
)
{
    /// <summary>What it is, by its name in <see cref="Spof.Libraries.Server"/>.</summary>
    public string Server { get; init; } = "";

    /// <summary>The configuration key or the hosts of its address; empty where the code shows none.</summary>
    public IReadOnlyCollection<string> Addresses { get; init; } = [];

    /// <summary>True where the types are those of a library; a type of ours that has the name of one is another.</summary>
    public bool AreTypesOfLibrary { get; init; }

    /// <summary>True where <see cref="MadeAt"/> gives the client itself; false for a line that registers it or sets it up.</summary>
    public bool IsMadeThere { get; init; }

    /// <summary>True when making the client succeeds without the server.</summary>
    public bool ConnectsLater { get; init; }

    /// <summary>True for what keeps messages until they are fetched.</summary>
    public bool IsBroker { get; init; }

    /// <summary>The routes of another program that its calls ask for, where those do not look like calls of HTTP.</summary>
    public IReadOnlyDictionary<SyntaxNode, string> Routes { get; init; } = ImmutableDictionary<SyntaxNode, string>.Empty;

    /// <summary>True where a client integration of Aspire registers it.</summary>
    public bool IsOfIntegration { get; init; }

    /// <summary>Try statements whose handlers do not take what its calls throw.</summary>
    public IReadOnlyList<TryUse> Passes { get; init; } = [];

    /// <summary>An HTTP or gRPC client with those of its calls that go to one address.</summary>
    public static CalledDependency FromClient(string id, ClientFact client, IEnumerable<CallSite> calls) =>
        new(id, client.TypeNames, [.. calls.Select(c => c.Location)], client.Location, IsNeededAtStart: false)
        {
            IsMadeThere = client.Kind == ClientKind.AdHoc,
            Passes = [.. calls.SelectMany(c => c.Passes)],
            Server = (client.IsGrpc ? Spof.Libraries.Server.Grpc : Spof.Libraries.Server.Http).Name,
        };

    public static CalledDependency FromConnection(string id, ConnectionFact connection) =>
        new(
            id,
            ConnectionClients.TypesOf(connection),
            [],
            connection.Registration ?? connection.Location,
            connection.Library?.IsNeededAtStart == true
        )
        {
            Server = connection.Server.Name,
            AreTypesOfLibrary = !ConnectionClients.SetsUpContext(connection),
            IsMadeThere = ConnectionClients.IsMadeThere(connection),
            ConnectsLater = ConnectionClients.ConnectsLater(connection),
            IsOfIntegration = connection.Options.Contains(ClientOptions.Aspire),
            IsBroker = connection.Server.Kind == ServerKind.Broker,
        };
}
