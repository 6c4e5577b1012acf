using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Reads the retry and hedging policies in the service configuration of a gRPC channel.</summary>
internal static class GrpcRetries
{
    private const int MaxHops = 3;

    /// <summary><c>GrpcChannelOptions.MaxRetryAttempts</c> where nobody sets it: no policy may try more often.</summary>
    private const int MostAttempts = 5;

    /// <param name="options">The options of the channel, or the delegate that sets them.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public static ResilienceFact Read(IOperation options, FactContext context, CancellationToken cancellationToken)
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        var body = sources.OfDelegate(options, cancellationToken)
            ?? (options.Core() is ILocalReferenceOperation local ? sources.Initializer(local.Local, cancellationToken) : null)
            ?? options;
        // A client of its own brings its own timeout and handlers.
        var sum = body.AssignmentsTo("HttpClient").FirstOrDefault() is { } client
            ? ResilienceCombination.Unreadable(client.Syntax.GetLocation())
            : ResilienceFact.Nothing;
        foreach (var configuration in body.AssignmentsTo("ServiceConfig"))
        {
            sum = sum.And(
                Policies(configuration.Value, MaxHops, context, cancellationToken).Select(OfPolicy).FirstOrDefault()
                    ?? (
                        configuration.Value.Core() is IObjectCreationOperation
                            ? ResilienceFact.Nothing
                            : ResilienceCombination.Unreadable(configuration.Syntax.GetLocation())
                    )
            );
        }

        return sum;
    }

    private static ResilienceFact OfPolicy(IObjectCreationOperation policy)
    {
        var attempts = policy.AssignmentsTo("MaxAttempts").FirstOrDefault()?.Value.ConstantNumber();
        var fact =
            policy.Type!.Name == "HedgingPolicy"
                ? ResilienceCombination.Present with
                {
                    HasHedging = true,
                }
                : ResilienceCombination.Present with
                {
                    HasRetry = true,
                    Retries = attempts is { } stated ? Math.Min(stated, MostAttempts) - 1 : null,
                };
        return fact.At(policy.Syntax.GetLocation());
    }

    /// <summary>Policies in the value, and in the locals, members and methods that it takes them from.</summary>
    private static IEnumerable<IObjectCreationOperation> Policies(
        IOperation value,
        int hops,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var sources = SourceBodies.BodiesInCompilation(context);
        foreach (var operation in value.DescendantsAndSelf())
        {
            if (operation is IObjectCreationOperation { Type.Name: "RetryPolicy" or "HedgingPolicy" } policy)
            {
                yield return policy;
            }

            var followed =
                hops == 0
                    ? []
                    : operation switch
                    {
                        ILocalReferenceOperation local => sources.Values(local.Local, cancellationToken),
                        IFieldReferenceOperation field => sources.Values(field.Field, cancellationToken),
                        IPropertyReferenceOperation { Instance: null } property => sources.Values(
                            property.Property,
                            cancellationToken
                        ),
                        IInvocationOperation call when sources.BodyOfMethod(call.TargetMethod, cancellationToken) is { } body =>
                            SourceBodies.Returned(body),
                        _ => Enumerable.Empty<IOperation>(),
                    };
            foreach (var found in followed.SelectMany(f => Policies(f, hops - 1, context, cancellationToken)))
            {
                yield return found;
            }
        }
    }
}
