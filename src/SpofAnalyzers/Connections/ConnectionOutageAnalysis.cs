using System.Collections.Concurrent;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Determines from the uses in the compilation whether an outage of a connection's server fails callers.</summary>
internal sealed class ConnectionOutageAnalysis
{
    /// <summary>The maximum number of call sites to analyze for one client. With more, the result is unknown.</summary>
    private const int MaxUses = 200;

    private readonly FactContext _context;
    private readonly ConcurrentDictionary<string, bool?> _resultsByCalls = new(StringComparer.Ordinal);

    private ConnectionOutageAnalysis(FactContext context) => _context = context;

    /// <summary>Returns false if every visible use has a fallback, true if any use has none, and null if unknown.</summary>
    public static bool? IsCallerFailedByOutage(
        IOperation operation,
        ClientApi api,
        INamedTypeSymbol? contextType,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (contextType is not null)
        {
            return HasUnhandledServerCall(context.Options.Models.GetDbContextCalls(contextType.Name), context, cancellationToken);
        }

        var opening = ConnectionPhase.FindOpeningOperation(operation);
        var openingOutcome = opening is null
            ? CallOutcome.Unknown
            : CallProtection.GetOutcomeOfServerCall(opening, context, cancellationToken);
        if (api.Library.DegradesOnOutage || openingOutcome == CallOutcome.Substitutes)
        {
            return false;
        }

        if (api.Library.RemoteCalls is { } calls)
        {
            var hasUnhandledCall = HasUnhandledServerCall(calls, context, cancellationToken);
            var hasOnlyOptionalCalls =
                hasUnhandledCall is null
                && calls.DegradingCalls is { } degradingCalls
                && HasUnhandledServerCall(degradingCalls, context, cancellationToken) is not null;
            return hasOnlyOptionalCalls ? false : hasUnhandledCall;
        }

        // The code that runs a lambda may handle its exception.
        return openingOutcome == CallOutcome.Unknown || opening!.GetAncestors().Any(a => a is IAnonymousFunctionOperation)
            ? null
            : true;
    }

    /// <summary>
    /// Returns true if any of the server calls has no fallback, false if all have one, and null if unknown. Covers every instance
    /// of the client type, wherever it is created.
    /// </summary>
    public static bool? HasUnhandledServerCall(ServerCalls calls, FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new ConnectionOutageAnalysis(c)).GetOrAnalyzeCalls(calls, cancellationToken);

    private bool? GetOrAnalyzeCalls(ServerCalls calls, CancellationToken cancellationToken) =>
        _resultsByCalls.GetOrAdd(string.Join(" ", [.. calls.ReceiverTypeNames, .. calls.MethodNames]), _ =>
            HasCallWithoutFallback(calls, cancellationToken)
        );

    private bool? HasCallWithoutFallback(ServerCalls calls, CancellationToken cancellationToken)
    {
        var analyzedUseCount = 0;
        var hasUnknownOutcome = false;
        var candidateCount = 0;
        foreach (var tree in GetTreesInSearchOrder(calls.ReceiverTypeNames, cancellationToken))
        {
            var namedCalls = calls.MethodNames.SelectMany(n => SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(n));
            foreach (var call in namedCalls)
            {
                if (call.Expression is not MemberAccessExpressionSyntax { Expression: var target })
                {
                    continue;
                }

                if (++candidateCount > MaxUses)
                {
                    return null;
                }

                if (
                    _context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is { } use
                    && IsCallOnClientType(use, target, calls, SyntaxNameIndex.GetSimpleName(call)!)
                )
                {
                    var outcome = IsFireAndForget(use)
                        ? CallOutcome.Substitutes
                        : CallProtection.GetOutcomeOfServerCall(use, _context, cancellationToken);
                    if (
                        calls.ReceiveMethodNames.Contains(SyntaxNameIndex.GetSimpleName(call))
                        || outcome is CallOutcome.Propagates or CallOutcome.Rethrows
                    )
                    {
                        return true;
                    }

                    hasUnknownOutcome |= outcome == CallOutcome.Unknown;
                    analyzedUseCount++;
                }
            }
        }

        return analyzedUseCount > 0 && !hasUnknownOutcome ? false : null;
    }

    /// <summary>
    /// Returns the files that mention a receiver type first. They are the most likely to have an unhandled call, which ends the
    /// search.
    /// </summary>
    private IEnumerable<SyntaxTree> GetTreesInSearchOrder(string[] receivers, CancellationToken cancellationToken)
    {
        return _context
            .Trees.OrderBy(tree => CanMentionReceiver(tree) ? 0 : 1)
            .Concat(_context.Sources.OtherCompilations.SelectMany(o => o.SyntaxTrees).Where(CanMentionReceiver));

        bool CanMentionReceiver(SyntaxTree tree) =>
            Array.Exists(receivers, FileWordFilter.Get(tree, cancellationToken).MayMention);
    }

    /// <summary>Returns true for a StackExchange.Redis command that is silently dropped if there is no connection.</summary>
    private static bool IsFireAndForget(IOperation use)
    {
        const int FireAndForget = 2;
        foreach (var argument in (use as IInvocationOperation)?.Arguments ?? ImmutableArray<IArgumentOperation>.Empty)
        {
            if (
                argument.Parameter?.Type.Name == "CommandFlags"
                && argument.Value.ConstantValue is { HasValue: true, Value: int flags }
            )
            {
                return (flags & FireAndForget) != 0;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns true if the call chain starts from or passes through a client type (<c>db.Orders.Where(…).ToList()</c>). If the
    /// call does not bind because its library is missing, the type name in the source is used.
    /// </summary>
    private bool IsCallOnClientType(IOperation use, ExpressionSyntax target, ServerCalls calls, string methodName)
    {
        if (use is not IInvocationOperation bound)
        {
            return target.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().FirstOrDefault() is { } first
                && _context.GetSemanticModel(first.SyntaxTree).GetTypeInfo(first).Type is IErrorTypeSymbol missing
                && calls.Contains(missing.Name, methodName);
        }

        if (bound.TargetMethod is { IsStatic: true, IsExtensionMethod: false, ContainingType.Name: var owner })
        {
            return calls.Contains(owner, methodName);
        }

        var receiver = bound.GetReceiver();
        while (receiver is not null)
        {
            if (receiver.Type?.Name is { } type && calls.Contains(type, methodName))
            {
                return true;
            }

            receiver = receiver switch
            {
                IConversionOperation conversion => conversion.Operand,
                IPropertyReferenceOperation property => property.Instance,
                IInvocationOperation call => call.GetReceiver(),
                _ => null,
            };
        }

        return false;
    }
}
