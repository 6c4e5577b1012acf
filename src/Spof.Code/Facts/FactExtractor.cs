using Spof.Libraries;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;

namespace Spof.Code.Facts;

/// <summary>
/// Extracts the facts of a compilation on demand. It searches the syntax by name and binds only the matches. The analyzers use
/// the same components from operation actions.
/// </summary>
internal static class FactExtractor
{
    /// <summary>Finds the clients, connections and addresses in the specified files.</summary>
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
        var clients = HttpFacts.Extract(context, trees, cancellationToken);
        var connections = ConnectionExtractor.Extract(context, trees, cancellationToken);

        var grpcLibraries = clients.Facts.Any(c => c.IsGrpc)
            ? context.Options.Models.Libraries.Where(l => l.Server == Server.Grpc)
            : [];
        var libraries = connections.Facts.Select(c => c.Library).OfType<Library>().Union(grpcLibraries);
        return new CompilationFacts
        {
            Clients = clients.Facts,
            Connections = connections.Facts,

            Sinks = EndpointSinks.Extract(context, trees, cancellationToken),
            FirstAffinityEndpoint = AffinityEndpoints.FindFirst(context, cancellationToken),
            FilesWithDeadlines = CustomDeadlines.FindFiles(trees, cancellationToken),
            HasGrpcDeadlines = clients.Facts.Any(c => c.IsGrpc) && CustomDeadlines.MayExistForGrpcIn(trees, cancellationToken),
            OutageBehaviors = libraries.ToDictionary(
                library => library,
                library => new OutageBehaviorFinder(library, context, cancellationToken).Find()
            ),
            CandidateCallCount = clients.CandidateCount + connections.CandidateCount,
            BoundCallCount = clients.BoundCount + connections.BoundCount,
            NameMatchedCallCount = clients.MatchedByNameCount + connections.MatchedByNameCount,
        };
    }
}
