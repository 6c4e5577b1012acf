using SpofAnalyzers.Code;

namespace Spof.Code.Facts;

/// <summary>Finds the SignalR and Blazor Server endpoints for which all requests of a client must reach one process.</summary>
/// <remarks>Source: "ASP.NET Core SignalR hosting and scaling", section "Sticky Sessions".</remarks>
internal static class AffinityEndpoints
{
    private static readonly string[] MapMethodNames = ["MapHub", "MapBlazorHub", "AddInteractiveServerRenderMode"];

    /// <summary>Azure SignalR Service holds the connections itself. A client that skips negotiation sends only one request.</summary>
    private static readonly string[] ExemptingNames =
    [
        "AddAzureSignalR",
        "AddNamedAzureSignalR",
        "SkipNegotiation",
        "HttpTransportType",
    ];

    /// <summary>Returns the location of the first such endpoint; null if there is none.</summary>
    public static Location? FindFirst(FactContext context, CancellationToken cancellationToken)
    {
        var call = MapMethodNames
            .SelectMany(name => CallSearch.FindCallsByName(name, context, cancellationToken))
            .FirstOrDefault(candidate => !DevelopmentOnlyCode.IsDevelopmentOnly(candidate));
        return call is null || CallSearch.ContainsAnyIdentifier(context, cancellationToken, ExemptingNames)
            ? null
            : call.GetNameLocation();
    }
}
