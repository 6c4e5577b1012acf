using System.Collections.Concurrent;

namespace SpofAnalyzers.Failures;

/// <summary>Finds the failed remote calls that outlast an outage. Results are cached by file. The class is thread-safe.</summary>
internal sealed class FailureAnalysis
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<SyntaxTree, IReadOnlyList<TracedFailure>> _failuresByFile = new();

    private FailureAnalysis(FactContext context) => _context = context;

    public static FailureAnalysis Get(FactContext context) => context.GetOrCreate(c => new FailureAnalysis(c));

    /// <summary>Returns at most one outcome for each loop, callback, member, handler and consumer of a file.</summary>
    public IReadOnlyList<TracedFailure> AnalyzeFile(SyntaxTree tree, CancellationToken cancellationToken) =>
        _failuresByFile.GetOrAdd(tree, _ =>
            [
                .. FailureAnchors
                    .Find(tree, cancellationToken)
                    .Select(anchor => new AnchorAnalysis(_context, cancellationToken).Analyze(anchor))
                    .OfType<TracedFailure>()
                    .Concat(new AcknowledgedMessages(_context, cancellationToken).FindLost(tree))
                    .GroupBy(failure => failure.Location, (_, same) => same.First()),
            ]
        );
}
