using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Determines how callers handle the failure of each call, and which calls are fallbacks for other calls.</summary>
/// <remarks>If <see cref="HasPossibleFallback"/> is true, add the calls of all clients before querying any of them.</remarks>
internal sealed class CallFailureAnalysis(FactContext context, CancellationToken cancellationToken)
{
    private readonly Dictionary<IOperation, IReadOnlyList<CallFailureContext>> _contextsByCall = [];
    private readonly Dictionary<(IOperation Call, CallFailureMode Failure), CallFailureContext> _contextsWithinFunction = [];
    private readonly Dictionary<(SyntaxTree Tree, int Start), List<(Location Call, ISymbol? Receiver)>> _callsByTryStatement = [];

    /// <summary>True if an added call can run after a failure, so that it may be the fallback for any other call.</summary>
    public bool HasPossibleFallback => _contextsByCall.Values.Any(paths => paths.Any(path => path.EnclosingCatchBlocks.Any()));

    public void AddCall(IOperation call, ClientCallSite site)
    {
        if (_contextsByCall.ContainsKey(call))
        {
            return;
        }

        var contexts = GetCallerPathContexts(call, site.Failure);
        _contextsByCall.Add(call, contexts);
        var tryStatements = contexts.SelectMany(c => c.EnclosingTryBlocks).Distinct();
        foreach (var tryStatement in tryStatements)
        {
            _callsByTryStatement.GetOrAddNew((tryStatement.Tree, tryStatement.Start)).Add((site.Location, tryStatement.Receiver));
        }
    }

    /// <summary>
    /// Returns the call site with its failure handling filled in. If the call is reached through several chains of callers,
    /// the chains that let the failure escape determine the result.
    /// </summary>
    public ClientCallSite AnalyzeCallSite(ClientCallSite site, IOperation call)
    {
        var contexts = _contextsByCall[call];
        var decisivePaths = SelectLeastProtectedPaths(contexts);
        var primaryCalls = decisivePaths.Select(c => FindPrimaryCalls(c, site.Location)).ToList();
        var nonFallbackPaths = decisivePaths.Where((_, i) => primaryCalls[i] is null).ToList();
        var isFallback = nonFallbackPaths.Count == 0;
        var outcomePath = isFallback ? decisivePaths.FirstOrDefault() : nonFallbackPaths[0];
        var outcome = site.Outcome == CallOutcome.Unknown ? site.Outcome : outcomePath!.Outcome;
        IReadOnlyList<EnclosingTryStatement> bypassed =
            site.Failure == CallFailureMode.HttpClientErrors ? [] : [.. FindBypassedTryStatements(call, site.Failure)];
        var resilience = decisivePaths.All(c => c.OuterResilience is null)
            ? null
            : decisivePaths.Select(c => c.OuterResilience ?? ResilienceFact.None).Aggregate((a, b) => a.CombineAlternative(b));
        return site with
        {
            Outcome = outcome,
            BypassedTryStatements = bypassed,
            IsInResiliencePipeline = decisivePaths.All(c => c.IsInResiliencePipeline),
            OuterResilience = resilience,
            HasTimeout = site.HasTimeout || contexts.All(c => c.HasTimeout),
            IsFallback = isFallback,
            PrimaryCallLocations = isFallback ? [.. primaryCalls.SelectMany(calls => calls!).Distinct()] : [],
        };
    }

    /// <summary>
    /// Returns the caller paths on which a failure escapes, else those with an unknown outcome, else all paths.
    /// </summary>
    private static IReadOnlyList<CallFailureContext> SelectLeastProtectedPaths(IReadOnlyList<CallFailureContext> paths)
    {
        var escaping = paths.Where(c => c.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows).ToList();
        if (escaping.Count > 0)
        {
            return escaping;
        }

        var unknown = paths.Where(c => c.Outcome == CallOutcome.Unknown).ToList();
        return unknown.Count > 0 ? unknown : paths;
    }

    /// <summary>Returns true unless the failure of a call certainly escapes on some path of callers.</summary>
    public bool MayAlwaysBeHandled(IOperation call, CallFailureMode failure) =>
        GetCallerPathContexts(call, failure).All(path => path.Outcome is CallOutcome.Substitutes or CallOutcome.Unknown);

    /// <summary>
    /// Returns the calls for which this call is the fallback. The list is empty if they are unknown, and null if it is no
    /// fallback.
    /// </summary>
    private IReadOnlyList<Location>? FindPrimaryCalls(CallFailureContext callContext, Location callLocation)
    {
        foreach (var tryStatement in callContext.EnclosingCatchBlocks)
        {
            if (_callsByTryStatement.TryGetValue((tryStatement.Tree, tryStatement.Start), out var callsInTryBlock))
            {
                // A call through an interface is traced to every implementation, so a call can appear to be its own fallback.
                // Such a match is dropped if the try block and the catch block use different receivers, such as two fields.
                var primaryCalls = callsInTryBlock.Where(t =>
                    t.Call != callLocation
                    || t.Receiver is null
                    || CrossCompilationSymbolComparer.Instance.Equals(t.Receiver, tryStatement.Receiver)
                );
                return [.. primaryCalls.Select(t => t.Call)];
            }
        }

        return callContext.EnclosingCatchBlocks.Any(f => f.HasAwait) ? [] : null;
    }

    private IReadOnlyList<CallFailureContext> GetCallerPathContexts(IOperation call, CallFailureMode failure) =>
        [.. CallerChain.FindAll(call, context, cancellationToken).Select(path => CombineContextsAlongPath(path, failure))];

    /// <summary>Combines the contexts along a path, from the outermost call inward.</summary>
    /// <remarks>If the path is truncated, the outcome is unknown, because a caller that was not analyzed may handle it.</remarks>
    private CallFailureContext CombineContextsAlongPath(CallerChain path, CallFailureMode failure)
    {
        var outer = path.IsCutShort ? new CallFailureContext(CallOutcome.Unknown, IsInResiliencePipeline: false, [], []) : null;
        IOperation? caller = null;
        foreach (var call in path.Calls.Reverse())
        {
            var inner = _contextsWithinFunction.GetOrAdd((call, failure), _ =>
                CallFailureContext.Create(call, failure, context, cancellationToken)
            );
            inner = caller is null ? inner : inner.ApplyReturnToCaller(caller, context, cancellationToken);
            outer = outer is null ? inner : inner.CombineWithCaller(outer);
            caller = call;
        }

        return outer!;
    }

    /// <summary>
    /// Returns the try statements that would handle an ordinary <c>HttpClient</c> exception from the call with a fallback, but
    /// that do not catch the specified failure.
    /// </summary>
    public IEnumerable<EnclosingTryStatement> FindBypassedTryStatements(IOperation call, CallFailureMode failure) =>
        GetCallerPathContexts(call, CallFailureMode.HttpClientErrors)
            .Zip(GetCallerPathContexts(call, failure), (usual, other) =>
                usual is { Outcome: CallOutcome.Substitutes, EnclosingTryBlocks: [.., var tryStatement] }
                && other.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows
                    ? tryStatement
                    : null
            )
            .OfType<EnclosingTryStatement>();
}
