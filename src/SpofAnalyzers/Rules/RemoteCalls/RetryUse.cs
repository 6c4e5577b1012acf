using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Describes how a Polly policy or pipeline is used, as far as the code near its definition shows.</summary>
/// <param name="IsKnown">True if the code that executes the policy, or the client that receives it, was found.</param>
/// <param name="IsBackground">True if it runs outside of requests: in a hosted service, in a consumer or during startup.</param>
/// <param name="IsBounded">True if a circuit breaker or a timeout may wrap the same calls.</param>
/// <param name="Client">The name of the client that receives the policy, or null if there is none.</param>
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

    /// <summary>Returns true if the operation runs outside of request handling.</summary>
    public static bool IsInBackground(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        IsBackgroundType(operation.EnclosingSymbol()?.ContainingType)
        || CodePhase.GetPhase(operation, context, cancellationToken) != UsePhase.Request;

    /// <summary>
    /// Returns the first read of the local that stores the policy, or the only call of the method that returns it.
    /// </summary>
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

    /// <summary>
    /// Creates the usage of a policy whose caller is unknown. It counts as background work only if it is defined in a background
    /// worker type.
    /// </summary>
    private static RetryUse Defined(IOperation policy) =>
        new(false, IsBackgroundType(policy.EnclosingSymbol()?.ContainingType), false, null);

    private static bool IsBackgroundType(INamedTypeSymbol? type) =>
        CodePhase.IsHosted(type) || type?.AllInterfaces.Any(i => Array.IndexOf(BackgroundInterfaces, i.Name) >= 0) == true;

    /// <summary>Returns the outermost Polly call that wraps, converts or names the policy, or else the policy itself.</summary>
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
