using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace SpofAnalyzers.EntryPoints;

/// <summary>Converts client and connection facts to call-graph dependencies.</summary>
internal static class DeclaredDependencies
{
    private const string ContextOptions = "DbContextOptionsBuilder";

    /// <summary>Creates the dependency for an HTTP or gRPC client and its calls to one address.</summary>
    public static RemoteDependency FromClient(string id, ClientFact client, IReadOnlyList<CallSite> calls)
    {
        var server = client.IsGrpc ? Server.Grpc : Server.Http;
        return new(id, server, client.Registration ?? client.Location)
        {
            TypeNames = client.TypeNames,
            Calls = [.. calls.Select(call => call.Location)],
            HasLibraryTypes = client.Kind == ClientKind.Library,
            Exceptions = calls.Any(call => call.Failure == Resilience.Failure.Wrapped) ? ["Refit.ApiRequestException"] : [],
        };
    }

    /// <summary>Creates the dependency for a connection to a database, cache or broker.</summary>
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
