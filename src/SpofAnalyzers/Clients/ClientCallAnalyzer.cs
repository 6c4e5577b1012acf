using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Clients;

/// <summary>Determines on demand how the program handles the failures of each client's calls. This type is thread-safe.</summary>
/// <remarks>This binds all callers of the calls. The rules need it for few clients, such as those without retries.</remarks>
/// <param name="context">The analysis context.</param>
/// <param name="trees">The files that may use a class.</param>
/// <param name="calls">The calls of all clients.</param>
internal sealed class ClientCallAnalyzer(FactContext context, IReadOnlyList<SyntaxTree> trees, List<CollectedCall> calls)
{
    private readonly Dictionary<(ClientFactBuilder Client, int Index), ClientCallSite> _results = [];

    /// <summary>Returns the call sites of a client with their failure handling. Sites without an operation are unchanged.</summary>
    public IReadOnlyList<ClientCallSite> GetAnalyzedCalls(ClientFactBuilder client, CancellationToken cancellationToken)
    {
        lock (_results)
        {
            Analyze(
                calls.FindAll(call => call.Client == client && !_results.ContainsKey((client, call.Index))),
                cancellationToken
            );
            return
            [
                .. client.Calls.Select((site, index) => _results.TryGetValue((client, index), out var result) ? result : site),
            ];
        }
    }

    /// <summary>Analyzes the calls of all clients together, which is faster than analyzing each client in turn.</summary>
    public void AnalyzeAll(CancellationToken cancellationToken)
    {
        lock (_results)
        {
            Analyze(calls, cancellationToken);
        }
    }

    private void Analyze(List<CollectedCall> selected, CancellationToken cancellationToken)
    {
        var analysis = new CallFailureAnalysis(context, cancellationToken);
        selected.ForEach(call => analysis.AddCall(call.Operation, call.Site));
        if (analysis.HasPossibleFallback && selected.Count < calls.Count)
        {
            Analyze(calls, cancellationToken);
            return;
        }

        var unusedClassFinder = new UnusedClassFinder(context, trees, cancellationToken);
        foreach (var call in selected)
        {
            _results[(call.Client, call.Index)] = analysis.AnalyzeCallSite(call.Site, call.Operation) with
            {
                UnusedContainingTypeName = unusedClassFinder.FindUnusedContainingClass(call.Operation.Syntax),
            };
        }
    }
}

/// <summary>A call of a client whose failure handling can be analyzed.</summary>
/// <param name="Client">The client.</param>
/// <param name="Index">The position in the calls of the client.</param>
/// <param name="Operation">The call.</param>
internal sealed record CollectedCall(ClientFactBuilder Client, int Index, IOperation Operation)
{
    public ClientCallSite Site => Client.Calls[Index];
}
