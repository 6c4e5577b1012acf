using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.EntryPoints;

/// <summary>Converts the clients and connections of the facts to the dependencies of the call graph.</summary>
internal static class DeclaredDependencies
{
    private const string ContextOptions = "DbContextOptionsBuilder";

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
}
