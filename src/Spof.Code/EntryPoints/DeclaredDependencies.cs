using Microsoft.CodeAnalysis.CSharp;
using Spof.Libraries;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Converts client and connection facts to call-graph dependencies.</summary>
internal static class DeclaredDependencies
{
    private const string DbContextOptionsBuilderName = "DbContextOptionsBuilder";

    /// <summary>Creates the dependency for an HTTP or gRPC client and its calls to one address.</summary>
    public static RemoteDependency FromClient(string id, ClientFact client, IReadOnlyList<ClientCallSite> calls)
    {
        var server = client.IsGrpc ? Server.Grpc : Server.Http;
        return new(id, server, client.ExternalRegistration ?? client.Location)
        {
            TypeNames = client.TypeNames,
            Calls = [.. calls.Select(call => call.Location), .. client.Vendor?.AdapterCalls ?? []],
            HasLibraryTypes = client.Kind == ClientKind.Library,
            ExceptionTypeNames = calls.Any(call => call.Failure == SpofAnalyzers.Resilience.CallFailureMode.RefitWrapped)
                ? ["Refit.ApiRequestException"]
                : GetVendorExceptions(client),
        };
    }

    /// <summary>Returns the exceptions of a vendor SDK, unless it lets those of its <c>HttpClient</c> pass.</summary>
    private static string[] GetVendorExceptions(ClientFact client) =>
        client.Vendor?.Library.Exceptions is { } names and not ["System.Net.Http.HttpRequestException"] ? names : [];

    /// <summary>Creates the dependency for a connection to a database, cache or broker.</summary>
    public static RemoteDependency FromConnection(string id, ConnectionFact connection)
    {
        var location = connection.ExternalRegistrationLocation ?? connection.Location;
        var token = location.SourceTree?.GetRoot().FindToken(location.SourceSpan.Start) ?? default;
        var memberName = token.IsKind(SyntaxKind.NewKeyword) ? token.GetNextToken().ValueText : token.ValueText;
        var isDbContext =
            memberName.EndsWith("DbContext", StringComparison.Ordinal)
            || connection
                .Models.GetMethodModels(memberName)
                .Any(api => api.Server == connection.Server && api.ReceiverTypeNames.Contains(DbContextOptionsBuilderName));
        return new(id, connection.Server, location)
        {
            TypeNames = isDbContext ? [connection.Name] : connection.Models.GetClientTypeNames(connection.Server, memberName),
            Library = connection.Library,
            IsDbContext = isDbContext,
            HasLibraryTypes = !isDbContext,
            IsConnectedLazily = connection.Options.Contains(ClientOptions.ConnectsLater),
            IsAspireIntegration = connection.Options.Contains(ClientOptions.Aspire),
        };
    }
}
