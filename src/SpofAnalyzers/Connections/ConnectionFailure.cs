using System.Collections.Concurrent;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>Determines from the uses in the compilation whether an outage of a connection's server fails callers.</summary>
internal sealed class ConnectionFailure
{
    /// <summary>The maximum number of call sites to analyze for one client. With more, the result is unknown.</summary>
    private const int MaxUses = 200;

    private readonly FactContext _context;
    private readonly ConcurrentDictionary<string, bool?> _known = new(StringComparer.Ordinal);

    private ConnectionFailure(FactContext context) => _context = context;

    /// <summary>Returns false if every visible use has a fallback, true if any use has none, and null if unknown.</summary>
    public static bool? FailsCaller(
        IOperation operation,
        ClientApi api,
        INamedTypeSymbol? contextType,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (contextType is not null)
        {
            return ToleratesLoss(context.Options.Models.CallsOfContext(contextType.Name), context, cancellationToken);
        }

        var opening = ConnectionPhase.Opening(operation);
        var onOpening = opening is null
            ? CallOutcome.Unknown
            : CallProtection.GetOutcomeOfServerCall(opening, context, cancellationToken);
        if (api.Library.IsSpared || onOpening == CallOutcome.Substitutes)
        {
            return false;
        }

        if (api.Library.Calls is { } calls)
        {
            var fails = ToleratesLoss(calls, context, cancellationToken);
            var hasOnlyOptionalCalls =
                fails is null && calls.Spared is { } spared && ToleratesLoss(spared, context, cancellationToken) is not null;
            return hasOnlyOptionalCalls ? false : fails;
        }

        // The code that runs a lambda may handle its exception.
        return onOpening == CallOutcome.Unknown || opening!.Ancestors().Any(a => a is IAnonymousFunctionOperation) ? null : true;
    }

    /// <summary>
    /// Returns true if any of the server calls has no fallback, false if all have one, and null if unknown. Covers every instance
    /// of the client type, wherever it is created.
    /// </summary>
    public static bool? ToleratesLoss(ServerCalls calls, FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new ConnectionFailure(c)).Ask(calls, cancellationToken);

    private bool? Ask(ServerCalls calls, CancellationToken cancellationToken) =>
        _known.GetOrAdd(string.Join(" ", [.. calls.Receivers, .. calls.Names]), _ => Find(calls, cancellationToken));

    private bool? Find(ServerCalls calls, CancellationToken cancellationToken)
    {
        var covered = 0;
        var isUndecided = false;
        var candidates = 0;
        foreach (var tree in NearestFirst(calls.Receivers, cancellationToken))
        {
            foreach (var call in calls.Names.SelectMany(n => TreeNames.NamesInFile(tree, cancellationToken).Calls(n)))
            {
                if (
                    call.Expression is not MemberAccessExpressionSyntax { Expression: var target }
                    || (
                        target is IdentifierNameSyntax variable
                        && WrittenType.TypeOfName(variable) is { } type
                        && !calls.Receivers.Contains(type)
                    )
                )
                {
                    continue;
                }

                if (++candidates > MaxUses)
                {
                    return null;
                }

                if (
                    _context.Model(tree).GetOperation(call, cancellationToken) is { } use
                    && IsOn(use, target, calls, TreeNames.NameOf(call)!)
                )
                {
                    var outcome = IsFireAndForget(use)
                        ? CallOutcome.Substitutes
                        : CallProtection.GetOutcomeOfServerCall(use, _context, cancellationToken);
                    if (
                        calls.Fetches.Contains(TreeNames.NameOf(call))
                        || outcome is CallOutcome.Propagates or CallOutcome.Rethrows
                    )
                    {
                        return true;
                    }

                    isUndecided |= outcome == CallOutcome.Unknown;
                    covered++;
                }
            }
        }

        return covered > 0 && !isUndecided ? false : null;
    }

    /// <summary>
    /// Returns the files that mention a receiver type first. They are the most likely to have an unhandled call, which ends the
    /// search.
    /// </summary>
    private IEnumerable<SyntaxTree> NearestFirst(string[] receivers, CancellationToken cancellationToken)
    {
        return _context
            .Compilation.SyntaxTrees.OrderBy(tree => MayMention(tree) ? 0 : 1)
            .Concat(_context.Sources.Others.SelectMany(o => o.SyntaxTrees).Where(MayMention));

        bool MayMention(SyntaxTree tree) =>
            Array.Exists(receivers, TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention);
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
    private bool IsOn(IOperation use, ExpressionSyntax target, ServerCalls calls, string name)
    {
        if (use is not IInvocationOperation bound)
        {
            return target.DescendantNodesAndSelf().OfType<IdentifierNameSyntax>().FirstOrDefault() is { } first
                && _context.Model(first.SyntaxTree).GetTypeInfo(first).Type is IErrorTypeSymbol missing
                && calls.Include(missing.Name, name);
        }

        if (bound.TargetMethod is { IsStatic: true, IsExtensionMethod: false, ContainingType.Name: var owner })
        {
            return calls.Include(owner, name);
        }

        var at = bound.Receiver();
        while (at is not null)
        {
            if (at.Type?.Name is { } type && calls.Include(type, name))
            {
                return true;
            }

            at = at switch
            {
                IConversionOperation conversion => conversion.Operand,
                IPropertyReferenceOperation property => property.Instance,
                IInvocationOperation call => call.Receiver(),
                _ => null,
            };
        }

        return false;
    }
}
