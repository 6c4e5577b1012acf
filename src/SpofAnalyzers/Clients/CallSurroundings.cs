using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>
/// What happens when a call fails. A call that fails its own method may still be caught where that method is called, and a call may be
/// made only where another one has failed. All calls are added first, because each may stand in for any other.
/// </summary>
internal sealed class CallSurroundings(FactContext context, CancellationToken cancellationToken)
{
    private readonly Dictionary<IOperation, IReadOnlyList<CallContext>> _contexts = [];
    private readonly Dictionary<(IOperation Call, Failure Failure), CallContext> _ownContexts = [];
    private readonly Dictionary<(SyntaxTree Tree, int Start), List<(Location Call, ISymbol? Receiver)>> _tried = [];

    public void AddPlace(IOperation call, CallSite site)
    {
        if (_contexts.ContainsKey(call))
        {
            return;
        }

        var contexts = ContextsOfCall(call, site.Failure);
        _contexts.Add(call, contexts);
        foreach (var use in contexts.SelectMany(c => c.Attempts).Distinct())
        {
            _tried.GetOrNew((use.Tree, use.Start)).Add((site.Location, use.Receiver));
        }
    }

    /// <summary>The call with what surrounds it. Of the ways in which it is made, one where nothing takes its place decides.</summary>
    public CallSite Around(CallSite site, IOperation call)
    {
        var contexts = _contexts[call];
        var failing = contexts.Where(c => c.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows).ToList();
        failing = failing.Count > 0 ? failing : [.. contexts.Where(c => c.Outcome == CallOutcome.Unknown)];
        var deciding = failing.Count > 0 ? failing : contexts;
        var firsts = deciding.Select(c => FirstsOf(c, site.Location)).ToList();
        var own = deciding.Where((_, i) => firsts[i] is null).ToList();
        return site with
        {
            Outcome = site.Outcome == CallOutcome.Unknown ? site.Outcome : (own.Count > 0 ? own : deciding)[0].Outcome,
            Passes = site.Failure == Failure.Usual ? [] : [.. PassedBy(call, site.Failure)],
            IsPiped = deciding.All(c => c.IsPiped),
            Around = deciding.All(c => c.Around is null)
                ? null
                : deciding.Select(c => c.Around ?? ResilienceFact.Nothing).Aggregate((a, b) => a.Or(b)),
            IsLimited = site.IsLimited || contexts.All(c => c.IsLimited),
            IsAlternative = own.Count == 0,
            AlternativeOf = own.Count == 0 ? [.. firsts.SelectMany(f => f!).Distinct()] : [],
            Phase = CodePhase.GetPhaseInHostedService(call, context, cancellationToken) ?? UsePhase.Request,
        };
    }

    /// <summary>Returns true unless the failure of a call certainly escapes on some path of callers.</summary>
    public bool MayAlwaysBeHandled(IOperation call, Failure failure) =>
        ContextsOfCall(call, failure).All(path => path.Outcome is CallOutcome.Substitutes or CallOutcome.Unknown);

    /// <summary>Returns true if no path of callers catches or retries the failure of a call.</summary>
    public bool IsNeverHandled(IOperation call) =>
        ContextsOfCall(call, Failure.Usual)
            .All(path => path is { Outcome: CallOutcome.Propagates or CallOutcome.Rethrows, IsPiped: false, Failed: [] });

    /// <summary>The calls that must have failed before this one is made; empty when they are not known, null when there are none.</summary>
    private IReadOnlyList<Location>? FirstsOf(CallContext made, Location self)
    {
        foreach (var use in made.Failed)
        {
            if (_tried.TryGetValue((use.Tree, use.Start), out var tried))
            {
                // Through one interface a call reaches all who implement it, but two fields of it are two of them.
                return
                [
                    .. tried
                        .Where(t =>
                            t.Call != self || t.Receiver is null || SymbolsAcross.Comparer.Equals(t.Receiver, use.Receiver)
                        )
                        .Select(t => t.Call),
                ];
            }
        }

        return made.Failed.Any(f => f.Awaits) ? [] : null;
    }

    private IReadOnlyList<CallContext> ContextsOfCall(IOperation call, Failure failure) =>
        [.. CallerChain.FindAll(call, context, cancellationToken).Select(path => GetContext(path, failure))];

    /// <summary>Combines the contexts along a path, from the outermost call inward. Code that was not followed may handle the failure.</summary>
    private CallContext GetContext(CallerChain path, Failure failure)
    {
        var outer = path.IsCutShort ? new CallContext(CallOutcome.Unknown, IsPiped: false, [], []) : null;
        IOperation? caller = null;
        foreach (var call in path.Calls.Reverse())
        {
            var own = _ownContexts.GetOrAdd((call, failure), _ =>
                CallContext.ContextOfCall(call, failure, context, cancellationToken)
            );
            own = caller is null ? own : own.ToldTo(caller, context, cancellationToken);
            outer = outer is null ? own : own.Within(outer);
            caller = call;
        }

        return outer!;
    }

    /// <summary>Try statements that have a substitute for the usual failure of the call, and let this one through to its caller.</summary>
    public IEnumerable<TryUse> PassedBy(IOperation call, Failure failure) =>
        ContextsOfCall(call, Failure.Usual)
            .Zip(ContextsOfCall(call, failure), (usual, other) =>
                usual is { Outcome: CallOutcome.Substitutes, Attempts: [.., var attempt] }
                && other.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows
                    ? attempt
                    : null
            )
            .OfType<TryUse>();
}
