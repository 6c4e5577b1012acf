using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Facts;

/// <summary>
/// Extracts the facts of a compilation on demand. It searches the syntax by name and binds only the matches. The analyzers use
/// the same components from operation actions.
/// </summary>
internal static class FactExtractor
{
    /// <param name="context">The compilation context.</param>
    /// <param name="trees">The syntax trees to search. The caller excludes generated files.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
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
