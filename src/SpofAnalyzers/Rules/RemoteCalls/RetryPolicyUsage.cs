using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Describes how a Polly policy or pipeline is used, as far as the code near its definition shows.</summary>
/// <param name="IsUseFound">True if the code that executes the policy, or the client that receives it, was found.</param>
/// <param name="IsBackground">True if it runs outside of requests: in a hosted service, in a consumer or during startup.</param>
/// <param name="IsBounded">True if a circuit breaker or a timeout may wrap the same calls.</param>
/// <param name="ClientName">The name of the client that receives the policy, or null if there is none.</param>
internal sealed record RetryPolicyUsage(bool IsUseFound, bool IsBackground, bool IsBounded, string? ClientName)
{
    private static readonly string[] BackgroundWorkerInterfaceNames =
    [
        "IHostedService",
        .. MessageConsumers.Interfaces,
        "ICapSubscribe",
        "IJob",
        "IInvocable",
    ];

    public static RetryPolicyUsage AnalyzePolicy(IOperation policy, FactContext context, CancellationToken cancellationToken)
    {
        var uses = new FlowSearch<IOperation>([policy], use => GetNextUse(use, context, cancellationToken));
        var finalUse = uses.GetLeaves().FirstOrDefault() ?? policy;
        return Classify(finalUse, context, cancellationToken);
    }

    /// <summary>Returns true if the operation runs outside of request handling.</summary>
    public static bool IsInBackground(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        IsBackgroundType(operation.GetEnclosingSymbol()?.ContainingType)
        || CodePhase.GetPhase(operation, context, cancellationToken) != UsePhase.Request;

    /// <summary>
    /// Returns the first read of the local that stores the policy, or the only call of the method that returns it.
    /// </summary>
    private static IEnumerable<IOperation> GetNextUse(IOperation policy, FactContext context, CancellationToken cancellationToken)
    {
        var outermost = GetOutermostWrapper(policy);
        var uses = MayWrapWithCircuitBreakerOrTimeout(outermost, context, cancellationToken)
            ? null
            : ValueFlow.GetDestinations(outermost, context, cancellationToken);
        return uses is [_] or [ILocalReferenceOperation, ..] ? [uses[0]] : [];
    }

    private static RetryPolicyUsage Classify(IOperation policy, FactContext context, CancellationToken cancellationToken)
    {
        var outermost = GetOutermostWrapper(policy);
        if (MayWrapWithCircuitBreakerOrTimeout(outermost, context, cancellationToken))
        {
            return new(IsUseFound: true, IsBackground: false, IsBounded: true, ClientName: null);
        }

        switch (outermost.GetParentSkippingConversions())
        {
            case IInvocationOperation { TargetMethod: { Name: var name } } execution
                when name.StartsWith("Execute", StringComparison.Ordinal):
                return new(
                    IsUseFound: true,
                    IsInBackground(execution, context, cancellationToken),
                    IsBounded: false,
                    ClientName: null
                );
            case IArgumentOperation { Parent: IInvocationOperation receiver }:
                return ClassifyByReceivingCall(receiver, context, cancellationToken);
            case IReturnOperation { Parent: IBlockOperation { Parent: IAnonymousFunctionOperation lambda } }:
                return lambda.GetReceivingCall() is { } receivingCall
                    ? ClassifyByReceivingCall(receivingCall, context, cancellationToken)
                    : CreateUnknownUsage(policy);
            case IExpressionStatementOperation when FindEnclosingLambda(outermost)?.GetReceivingCall() is { } configuringCall:
                return ClassifyByReceivingCall(configuringCall, context, cancellationToken);
            default:
                return CreateUnknownUsage(policy);
        }
    }

    private static RetryPolicyUsage ClassifyByReceivingCall(
        IInvocationOperation receiver,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!ResilienceCalls.IsResilienceExtensionCall(receiver, context))
        {
            return CreateUnknownUsage(receiver);
        }

        var client = HttpFacts.GetAllClients(context, cancellationToken).GetClientsWithHandler(receiver).FirstOrDefault();
        var isBackground =
            client is { Calls.Count: > 0 }
            && client.Calls.All(c =>
                CallTimeouts.GetInvocation(c, context, cancellationToken) is { } call
                && IsInBackground(call, context, cancellationToken)
            );
        return new(IsUseFound: true, isBackground, IsBounded: client?.Resilience.HasCircuitBreaker == true, client?.Name);
    }

    /// <summary>
    /// Creates the usage of a policy whose caller is unknown. It counts as background work only if it is defined in a background
    /// worker type.
    /// </summary>
    private static RetryPolicyUsage CreateUnknownUsage(IOperation policy) =>
        new(IsUseFound: false, IsBackgroundType(policy.GetEnclosingSymbol()?.ContainingType), IsBounded: false, ClientName: null);

    private static bool IsBackgroundType(INamedTypeSymbol? type) =>
        CodePhase.IsHostedService(type)
        || type?.AllInterfaces.Any(i => Array.IndexOf(BackgroundWorkerInterfaceNames, i.Name) >= 0) == true;

    /// <summary>Returns the outermost Polly call that wraps, converts or names the policy, or else the policy itself.</summary>
    private static IOperation GetOutermostWrapper(IOperation policy)
    {
        var current = policy;
        while (true)
        {
            var consumer = current.GetParentSkippingConversions();
            while (consumer is IArrayInitializerOperation or IArrayCreationOperation)
            {
                consumer = consumer.GetParentSkippingConversions();
            }

            var wrapper = consumer is IArgumentOperation { Parent: IInvocationOperation receivingCall }
                ? receivingCall
                : consumer as IInvocationOperation;
            if (wrapper is null || !IsPolicyWrapperMethod(wrapper.TargetMethod))
            {
                return current;
            }

            current = wrapper;
        }
    }

    private static bool IsPolicyWrapperMethod(IMethodSymbol method)
    {
        if (!method.ContainingType.IsInNamespace("Polly"))
        {
            return false;
        }

        return method.Name.StartsWith("Wrap", StringComparison.Ordinal)
            || method.Name.StartsWith("As", StringComparison.Ordinal)
            || method.Name == "WithPolicyKey";
    }

    private static bool MayWrapWithCircuitBreakerOrTimeout(
        IOperation outermost,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        outermost is IInvocationOperation { TargetMethod.Name: var name }
        && name.StartsWith("Wrap", StringComparison.Ordinal)
        && PolicyReader.Read(outermost, context, cancellationToken) is not { HasCircuitBreaker: false, HasTimeout: false };

    private static IAnonymousFunctionOperation? FindEnclosingLambda(IOperation operation)
    {
        var ancestor = operation.Parent;
        while (ancestor is not null and not IAnonymousFunctionOperation)
        {
            ancestor = ancestor.Parent;
        }

        return ancestor as IAnonymousFunctionOperation;
    }
}
