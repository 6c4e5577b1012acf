using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Distinguishes handlers that retry transient failures from handlers that react to other conditions, such as an expired token.
/// </summary>
internal static class RetryLayers
{
    public static bool RepeatsFailures(HandlerStep step, FactContext context, CancellationToken cancellationToken) =>
        step.Repeats
        && ResilienceCalls.Is(step.Call, context)
        && step.Method switch
        {
            ResilienceCalls.StandardHandler or ResilienceCalls.HedgingHandler or ResilienceCalls.OwnHandler => !ChoosesFailures(
                step.Call,
                context,
                cancellationToken
            ),
            ResilienceCalls.TransientPolicy => true,
            ResilienceCalls.Policy => step.Call.Arguments.FirstOrDefault(a => a.Parameter?.Ordinal == 1)?.Value is { } policy
                && !DependsOnRequest(policy)
                && ValueFlow.SearchParts(policy, context, cancellationToken).Any(HandlesTransientErrors) == true,
            _ => false,
        };

    /// <summary>Returns true if the handler options exclude requests from retries based on their HTTP method.</summary>
    public static bool ChoosesMethods(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        Options(call, context, cancellationToken)
            .Any(o =>
                o.Descendants()
                    .OfType<IInvocationOperation>()
                    .Any(i =>
                        i.TargetMethod.Name.StartsWith("DisableFor", StringComparison.Ordinal)
                        || i.TargetMethod.Name == "GetRequestMessage"
                    )
            );

    /// <summary>Returns true if the handler options assign their own <c>ShouldHandle</c> predicate.</summary>
    private static bool ChoosesFailures(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        Options(call, context, cancellationToken).Any(o => o.AssignmentsTo("ShouldHandle").Any());

    /// <summary>Returns the bodies of the delegates that are passed to the call and to the calls chained after it.</summary>
    private static IEnumerable<IOperation> Options(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        for (
            IOperation? link = call;
            link is IInvocationOperation invocation;
            link = link.User() is IArgumentOperation { Parent: IInvocationOperation next } ? next : link.User()
        )
        {
            foreach (var argument in invocation.Arguments.Where(a => a.Parameter is { Ordinal: > 0 }))
            {
                if (SourceBodies.BodiesInCompilation(context).OfDelegate(argument.Value, cancellationToken) is { } body)
                {
                    yield return body;
                }
            }
        }
    }

    private static bool DependsOnRequest(IOperation selector) =>
        selector.Descendants().OfType<IParameterReferenceOperation>().Any(p => p.Parameter.Type.Name == "HttpRequestMessage");

    private static bool HandlesTransientErrors(IOperation part) =>
        part is IInvocationOperation { TargetMethod: { Name: "HandleTransientHttpError" } method }
        && method.ContainingType.IsInNamespace("Polly");
}
