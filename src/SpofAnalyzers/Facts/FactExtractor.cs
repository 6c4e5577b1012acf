using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Facts;

/// <summary>
/// Finds the facts of a compilation on demand: names in the syntax first, then symbols and operations only where a name fits.
/// The analyzers reach the same pieces from operation actions.
/// </summary>
internal static class FactExtractor
{
    /// <param name="context">The compilation and what is known about it.</param>
    /// <param name="trees">Trees to look at; generated files are left out by the caller.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public static CompilationFacts Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var (clients, namesAsked) = HttpFacts.Extract(context, trees, cancellationToken);
        var connections = ConnectionFacts.Extract(context, trees, cancellationToken);
        var state = StateFacts.Extract(context, trees, cancellationToken);
        return new CompilationFacts
        {
            Clients = clients.Facts,
            NamesAsked = namesAsked,
            Connections = connections.Facts,
            State = state,
            Sinks = EndpointSinks.Extract(context, trees, cancellationToken),
            OwnEndpoint = GatewayEndpoints.First(context, trees, cancellationToken),
            HasOwnDeadlines = OwnDeadlines.In(trees, cancellationToken),
            HasGrpcDeadlines = clients.Facts.Any(c => c.IsGrpc) && OwnDeadlines.OfGrpcIn(trees, cancellationToken),
            Candidates = clients.Candidates + connections.Candidates,
            Bound = clients.Bound + connections.Bound,
            MatchedByName = clients.MatchedByName + connections.MatchedByName,
        };
    }
}
