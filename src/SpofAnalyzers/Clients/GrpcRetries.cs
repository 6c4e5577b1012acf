using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Reads the retry and hedging policies in the service configuration of a gRPC channel.</summary>
internal static class GrpcRetries
{
    /// <summary>The default of <c>GrpcChannelOptions.MaxRetryAttempts</c>, which caps the attempts of every policy.</summary>
    private const int DefaultMaxRetryAttempts = 5;

    /// <summary>Returns the resilience that the options of a gRPC channel configure.</summary>
    /// <param name="options">The options of the channel, or the delegate that sets them.</param>
    /// <param name="context">The analysis context.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public static ResilienceFact Read(IOperation options, FactContext context, CancellationToken cancellationToken)
    {
        var sources = SourceOperations.Get(context);
        var body = sources.GetDelegateBody(options, cancellationToken);
        if (body is null && options.UnwrapConversionsAndAwaits() is ILocalReferenceOperation local)
        {
            body = sources.GetInitializer(local.Local, cancellationToken);
        }

        body ??= options;
        // A custom HttpClient has its own timeout and handlers.
        var resilience = body.FindPropertyAssignments("HttpClient").FirstOrDefault() is { } client
            ? ResilienceCombination.CreateUnknown(client.Syntax.GetLocation())
            : ResilienceFact.None;
        foreach (var configuration in body.FindPropertyAssignments("ServiceConfig"))
        {
            resilience = resilience.CombineNested(ReadServiceConfig(configuration, context, cancellationToken));
        }

        return resilience;
    }

    private static ResilienceFact ReadPolicy(IObjectCreationOperation policy)
    {
        var attempts = policy.FindPropertyAssignments("MaxAttempts").FirstOrDefault()?.Value.GetConstantInt32();
        int? retries = attempts is { } maxAttempts ? Math.Min(maxAttempts, DefaultMaxRetryAttempts) - 1 : null;
        var fact =
            policy.Type!.Name == "HedgingPolicy"
                ? ResilienceCombination.OtherStrategy with
                {
                    HasHedging = true,
                }
                : ResilienceCombination.OtherStrategy with
                {
                    HasRetry = true,
                    Retries = retries,
                };
        return fact.WithLocation(policy.Syntax.GetLocation());
    }

    private static ResilienceFact ReadServiceConfig(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var subexpressions = ValueFlow.SearchSubexpressions(assignment.Value, context, cancellationToken);
        var creations = subexpressions.GetNodes().OfType<IObjectCreationOperation>();
        var policy = creations.FirstOrDefault(c => c.Type?.Name is "RetryPolicy" or "HedgingPolicy");
        if (policy is not null)
        {
            return ReadPolicy(policy);
        }

        return assignment.Value.UnwrapConversionsAndAwaits() is IObjectCreationOperation && !subexpressions.IsCutShort
            ? ResilienceFact.None
            : ResilienceCombination.CreateUnknown(assignment.Syntax.GetLocation());
    }
}
