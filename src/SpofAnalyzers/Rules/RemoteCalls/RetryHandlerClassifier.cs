using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Distinguishes handlers that retry transient failures from handlers that react to other conditions, such as an expired token.
/// </summary>
internal static class RetryHandlerClassifier
{
    public static bool RetriesTransientFailures(HandlerStep step, FactContext context, CancellationToken cancellationToken) =>
        step.ResendsRequests
        && ResilienceCalls.IsResilienceExtensionCall(step.Call, context)
        && step.MethodName switch
        {
            ResilienceCalls.StandardHandlerMethodName
            or ResilienceCalls.HedgingHandlerMethodName
            or ResilienceCalls.CustomHandlerMethodName => !HasCustomFailurePredicate(step.Call, context, cancellationToken),
            ResilienceCalls.TransientErrorPolicyMethodName => true,
            ResilienceCalls.PolicyHandlerMethodName => step.Call.Arguments.FirstOrDefault(a => a.Parameter?.Ordinal == 1)?.Value
                is { } policy
                && !DependsOnRequest(policy)
                && ValueFlow.SearchSubexpressions(policy, context, cancellationToken).Any(HandlesTransientErrors) == true,
            _ => false,
        };

    /// <summary>Returns true if the handler options assign their own <c>ShouldHandle</c> predicate.</summary>
    private static bool HasCustomFailurePredicate(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        GetConfigurationDelegateBodies(call, context, cancellationToken)
            .Any(o => o.FindPropertyAssignments("ShouldHandle").Any());

    /// <summary>Returns the bodies of the delegates that are passed to the call and to the calls chained after it.</summary>
    private static IEnumerable<IOperation> GetConfigurationDelegateBodies(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        for (IOperation? current = call; current is IInvocationOperation invocation; current = GetNextInChain(current))
        {
            foreach (var argument in invocation.Arguments.Where(a => a.Parameter is { Ordinal: > 0 }))
            {
                if (SourceOperations.Get(context).GetDelegateBody(argument.Value, cancellationToken) is { } body)
                {
                    yield return body;
                }
            }
        }
    }

    private static IOperation? GetNextInChain(IOperation call)
    {
        var parent = call.GetParentSkippingConversions();
        return parent is IArgumentOperation { Parent: IInvocationOperation extensionCall } ? extensionCall : parent;
    }

    private static bool DependsOnRequest(IOperation selector) =>
        selector.Descendants().OfType<IParameterReferenceOperation>().Any(p => p.Parameter.Type.Name == "HttpRequestMessage");

    private static bool HandlesTransientErrors(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: { Name: "HandleTransientHttpError" } method }
        && method.ContainingType.IsInNamespace("Polly");
}
