using SpofAnalyzers.Code;

namespace Spof.Code.Facts;

/// <summary>Finds the SignalR and Blazor Server endpoints for which all requests of a client must reach one process.</summary>
/// <remarks>Source: "ASP.NET Core SignalR hosting and scaling", section "Sticky Sessions".</remarks>
internal static class AffinityEndpoints
{
    private static readonly string[] MapMethodNames = ["MapHub", "MapBlazorHub", "AddInteractiveServerRenderMode"];

    /// <summary>Azure SignalR Service holds the connections itself. A client that skips negotiation sends only one request.</summary>
    private static readonly string[] ExemptingNames = ["AddAzureSignalR", "AddNamedAzureSignalR", "SkipNegotiation"];

    /// <summary>Returns the location of the first such endpoint; null if there is none.</summary>
    public static Location? FindFirst(FactContext context, CancellationToken cancellationToken)
    {
        var call = MapMethodNames
            .SelectMany(name => CallSearch.FindCallsByName(name, context, cancellationToken))
            .FirstOrDefault(candidate => !DevelopmentOnlyCode.IsDevelopmentOnly(candidate));
        return call is null || Contains(ExemptingNames) || AllowsOnlyWebSockets() ? null : call.GetNameLocation();

        bool AllowsOnlyWebSockets() => Contains("HttpTransportType") && !Contains("LongPolling", "ServerSentEvents");

        bool Contains(params string[] names) => CallSearch.ContainsAnyIdentifier(context, cancellationToken, names);
    }
}
