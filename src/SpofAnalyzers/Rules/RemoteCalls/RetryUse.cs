using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>What a policy or pipeline is made for, as far as its own place shows it.</summary>
/// <param name="IsKnown">True when it is executed or given to a client where that is seen.</param>
/// <param name="IsBackground">True when it runs where no request waits: in a hosted service, a consumer or while the host starts.</param>
/// <param name="IsBounded">True when a breaker or a timeout stands around the same calls, or may.</param>
/// <param name="Client">Name of the client that gets it.</param>
internal sealed record RetryUse(bool IsKnown, bool IsBackground, bool IsBounded, string? Client)
{
    private static readonly string[] BackgroundInterfaces =
    [
        "IHostedService",
        .. MessageConsumers.Interfaces,
        "ICapSubscribe",
        "IJob",
        "IInvocable",
    ];

    public static RetryUse RetriesOfPolicy(IOperation policy, FactContext context, CancellationToken cancellationToken) =>
        Classify(
            new FlowSearch<IOperation>([policy], p => GetNextUse(p, context, cancellationToken)).GetEnds().FirstOrDefault()
                ?? policy,
            context,
            cancellationToken
        );

    /// <summary>True where no request waits for the operation.</summary>
    public static bool IsInBackground(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        IsBackgroundType(operation.EnclosingSymbol()?.ContainingType)
        || CodePhase.GetPhase(operation, context, cancellationToken) != UsePhase.Request;

    /// <summary>Returns the first read of the local that stores the policy, or the only call of the method that returns it.</summary>
    private static IEnumerable<IOperation> GetNextUse(IOperation policy, FactContext context, CancellationToken cancellationToken)
    {
        var outermost = Outermost(policy);
        var uses = MayBeBounded(outermost, context, cancellationToken)
            ? null
            : ValueFlow.GetDestinations(outermost, context, cancellationToken);
        return uses is [_] or [ILocalReferenceOperation, ..] ? [uses[0]] : [];
    }

    private static RetryUse Classify(IOperation policy, FactContext context, CancellationToken cancellationToken)
    {
        var outermost = Outermost(policy);
        if (MayBeBounded(outermost, context, cancellationToken))
        {
            return new(true, false, true, null);
        }

        switch (outermost.User())
        {
            case IInvocationOperation { TargetMethod: { Name: var name } } execution
                when name.StartsWith("Execute", StringComparison.Ordinal):
                return new(true, IsInBackground(execution, context, cancellationToken), false, null);
            case IArgumentOperation { Parent: IInvocationOperation receiver }:
                return OfReceiver(receiver, context, cancellationToken);
            case IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation lambda } }:
                return lambda.ReceivingCall() is { } taker ? OfReceiver(taker, context, cancellationToken) : Defined(policy);
            case IExpressionStatementOperation when EnclosingLambda(outermost)?.ReceivingCall() is { } configured:
                return OfReceiver(configured, context, cancellationToken);
            default:
                return Defined(policy);
        }
    }

    private static RetryUse OfReceiver(IInvocationOperation receiver, FactContext context, CancellationToken cancellationToken)
    {
        if (!ResilienceCalls.Is(receiver, context))
        {
            return Defined(receiver);
        }

        var client = HttpFacts.OfCompilation(context, cancellationToken).HandledBy(receiver).FirstOrDefault();
        var isBackground =
            client is { Calls.Count: > 0 }
            && client.Calls.All(c =>
                CallLimits.At(c, context, cancellationToken) is { } call && IsInBackground(call, context, cancellationToken)
            );
        return new(true, isBackground, client?.Resilience.HasCircuitBreaker == true, client?.Name);
    }

    /// <summary>Kept for others: who executes it is not known, unless its type only works in the background.</summary>
    private static RetryUse Defined(IOperation policy) =>
        new(false, IsBackgroundType(policy.EnclosingSymbol()?.ContainingType), false, null);

    private static bool IsBackgroundType(INamedTypeSymbol? type) =>
        CodePhase.IsHosted(type) || type?.AllInterfaces.Any(i => Array.IndexOf(BackgroundInterfaces, i.Name) >= 0) == true;

    /// <summary>The wrap around it, where it stands in one.</summary>
    private static IOperation Outermost(IOperation policy)
    {
        var at = policy;
        while (true)
        {
            var user = at.User();
            while (user is IArrayInitializerOperation or IArrayCreationOperation)
            {
                user = user.User();
            }

            var link = user is IArgumentOperation { Parent: IInvocationOperation taker } ? taker : user as IInvocationOperation;
            if (
                link is null
                || !link.TargetMethod.ContainingType.IsInNamespace("Polly")
                || !(
                    link.TargetMethod.Name.StartsWith("Wrap", StringComparison.Ordinal)
                    || link.TargetMethod.Name.StartsWith("As", StringComparison.Ordinal)
                    || link.TargetMethod.Name == "WithPolicyKey"
                )
            )
            {
                return at;
            }

            at = link;
        }
    }

    private static bool MayBeBounded(IOperation outermost, FactContext context, CancellationToken cancellationToken) =>
        outermost is IInvocationOperation { TargetMethod.Name: var name }
        && name.StartsWith("Wrap", StringComparison.Ordinal)
        && PolicyReader.Read(outermost, context, cancellationToken) is not { HasCircuitBreaker: false, HasTimeout: false };

    private static IAnonymousFunctionOperation? EnclosingLambda(IOperation operation)
    {
        var at = operation.Parent;
        while (at is not null and not IAnonymousFunctionOperation)
        {
            at = at.Parent;
        }

        return at as IAnonymousFunctionOperation;
    }
}
