using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Flow;

/// <summary>A server that the program calls, as the facts describe it or as the value flow has refined it.</summary>
/// <param name="Id">Identifies it within the scan.</param>
/// <param name="Server">The kind of server.</param>
/// <param name="CreatedAt">Where its client is created or registered.</param>
internal sealed record RemoteDependency(string Id, Server Server, Location CreatedAt)
{
    private const string ContextOptions = "DbContextOptionsBuilder";

    /// <summary>The simple names of the types whose members call it.</summary>
    public IReadOnlyCollection<string> TypeNames { get; init; } = [];

    /// <summary>The calls that the facts attribute to it.</summary>
    public IReadOnlyList<Location> Calls { get; init; } = [];

    /// <summary>The configuration key and the hosts of its address; empty if the facts show none.</summary>
    public IReadOnlyCollection<string> Addresses { get; init; } = [];

    /// <summary>The library of its client; null for HTTP and gRPC clients.</summary>
    public Library? Library { get; init; }

    /// <summary>The full names of the exceptions that its calls throw, if they differ from those of its library.</summary>
    public IReadOnlyList<string> Exceptions { get; init; } = [];

    /// <summary>True for the database of an Entity Framework Core context.</summary>
    public bool IsContext { get; init; }

    /// <summary>True if <see cref="TypeNames"/> are types of a library. A source type with such a name is another type.</summary>
    public bool HasLibraryTypes { get; init; }

    /// <summary>True if creating the client succeeds without the server.</summary>
    public bool ConnectsLater { get; init; }

    /// <summary>True if a client integration of Aspire registers it.</summary>
    public bool IsOfIntegration { get; init; }

    /// <summary>The dependency of the facts that this one refines; null for all others.</summary>
    public RemoteDependency? Template { get; init; }

    /// <summary>The address that the value flow has found; null for a dependency of the facts.</summary>
    public AddressFact? Address { get; init; }

    public bool IsBroker => Server.Kind == ServerKind.Broker;

    /// <summary>Describes an HTTP or gRPC client with those of its calls that go to one address.</summary>
    public static RemoteDependency FromClient(string id, ClientFact client, IReadOnlyList<CallSite> calls) =>
        new(id, client.IsGrpc ? Server.Grpc : Server.Http, client.Registration ?? client.Location)
        {
            TypeNames = client.TypeNames,
            Calls = [.. calls.Select(call => call.Location)],
            HasLibraryTypes = client.Kind == ClientKind.Library,
            Exceptions = calls.Any(call => call.Failure == Resilience.Failure.Wrapped) ? ["Refit.ApiRequestException"] : [],
        };

    /// <summary>Describes a connection to a database, cache or broker.</summary>
    public static RemoteDependency FromConnection(string id, ConnectionFact connection)
    {
        var place = connection.Registration ?? connection.Location;
        var token = place.SourceTree?.GetRoot().FindToken(place.SourceSpan.Start) ?? default;
        var member = token.IsKind(SyntaxKind.NewKeyword) ? token.GetNextToken().ValueText : token.ValueText;
        var isContext =
            member.EndsWith("DbContext", StringComparison.Ordinal)
            || connection
                .Models.MethodsNamed(member)
                .Any(api => api.Server == connection.Server && api.Receivers.Contains(ContextOptions));
        return new(id, connection.Server, place)
        {
            TypeNames = isContext ? [connection.Name] : connection.Models.AskedThrough(connection.Server, member),
            Library = connection.Library,
            IsContext = isContext,
            HasLibraryTypes = !isContext,
            ConnectsLater = connection.Options.Contains(ClientOptions.ConnectsLater),
            IsOfIntegration = connection.Options.Contains(ClientOptions.Aspire),
        };
    }

    public bool Equals(RemoteDependency? other) => other?.Id == Id;

    public override int GetHashCode() => Id.GetHashCode();
}
