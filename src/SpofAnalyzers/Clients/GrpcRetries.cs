using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Reads the retry and hedging policies in the service configuration of a gRPC channel.</summary>
internal static class GrpcRetries
{
    /// <summary>The default of <c>GrpcChannelOptions.MaxRetryAttempts</c>, which caps the attempts of every policy.</summary>
    private const int MostAttempts = 5;

    /// <param name="options">The options of the channel, or the delegate that sets them.</param>
    /// <param name="context">The analysis context.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public static ResilienceFact Read(IOperation options, FactContext context, CancellationToken cancellationToken)
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var body = sources.OfDelegate(options, cancellationToken)
            ?? (options.Core() is ILocalReferenceOperation local ? sources.Initializer(local.Local, cancellationToken) : null)
            ?? options;
        // A custom HttpClient has its own timeout and handlers.
        var sum = body.AssignmentsTo("HttpClient").FirstOrDefault() is { } client
            ? ResilienceCombination.Unreadable(client.Syntax.GetLocation())
            : ResilienceFact.Nothing;
        foreach (var configuration in body.AssignmentsTo("ServiceConfig"))
        {
            sum = sum.And(ReadServiceConfig(configuration, context, cancellationToken));
        }

        return sum;
    }

    private static ResilienceFact OfPolicy(IObjectCreationOperation policy)
    {
        var attempts = policy.AssignmentsTo("MaxAttempts").FirstOrDefault()?.Value.ConstantNumber();
        int? retries = attempts is { } maxAttempts ? Math.Min(maxAttempts, MostAttempts) - 1 : null;
        var fact =
            policy.Type!.Name == "HedgingPolicy"
                ? ResilienceCombination.Present with
                {
                    HasHedging = true,
                }
                : ResilienceCombination.Present with
                {
                    HasRetry = true,
                    Retries = retries,
                };
        return fact.At(policy.Syntax.GetLocation());
    }

    private static ResilienceFact ReadServiceConfig(
        ISimpleAssignmentOperation assignment,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var parts = ValueFlow.SearchParts(assignment.Value, context, cancellationToken);
        if (
            parts
                .GetNodes()
                .OfType<IObjectCreationOperation>()
                .FirstOrDefault(c => c.Type?.Name is "RetryPolicy" or "HedgingPolicy") is
            { } policy
        )
        {
            return OfPolicy(policy);
        }

        return assignment.Value.Core() is IObjectCreationOperation && !parts.IsCutShort
            ? ResilienceFact.Nothing
            : ResilienceCombination.Unreadable(assignment.Syntax.GetLocation());
    }
}
