using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Determines how callers handle the failure of each call, and which calls are fallbacks for other calls.</summary>
/// <remarks>Add all calls before querying any of them, because each call may be the fallback for any other.</remarks>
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

    /// <summary>
    /// Returns the call site with its failure handling filled in. A path without a fallback determines the result.
    /// </summary>
    public CallSite Around(CallSite site, IOperation call)
    {
        var contexts = _contexts[call];
        var failing = contexts.Where(c => c.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows).ToList();
        failing = failing.Count > 0 ? failing : [.. contexts.Where(c => c.Outcome == CallOutcome.Unknown)];
        var deciding = failing.Count > 0 ? failing : contexts;
        var firsts = deciding.Select(c => FirstsOf(c, site.Location)).ToList();
        var own = deciding.Where((_, i) => firsts[i] is null).ToList();
        var outcomePath = own.Count > 0 ? own[0] : deciding.FirstOrDefault();
        var outcome = site.Outcome == CallOutcome.Unknown ? site.Outcome : outcomePath!.Outcome;
        IReadOnlyList<TryUse> bypassed = site.Failure == Failure.Usual ? [] : [.. PassedBy(call, site.Failure)];
        var resilience = deciding.All(c => c.Around is null)
            ? null
            : deciding.Select(c => c.Around ?? ResilienceFact.Nothing).Aggregate((a, b) => a.Or(b));
        return site with
        {
            Outcome = outcome,
            Passes = bypassed,
            IsPiped = deciding.All(c => c.IsPiped),
            Around = resilience,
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

    /// <summary>
    /// Returns the calls that must fail before this one is made: empty if they are unknown, null if there are none.
    /// </summary>
    private IReadOnlyList<Location>? FirstsOf(CallContext made, Location self)
    {
        foreach (var use in made.Failed)
        {
            if (_tried.TryGetValue((use.Tree, use.Start), out var tried))
            {
                // An interface call reaches all implementations, but two fields of that interface are different instances.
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

    /// <summary>Combines the contexts along a path, from the outermost call inward.</summary>
    /// <remarks>If the path is truncated, the outcome is unknown, because a caller that was not analyzed may handle it.</remarks>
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

    /// <summary>Returns the try statements that have a fallback for the call's usual failure but do not catch this one.</summary>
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
