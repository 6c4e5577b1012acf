using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>The worst-case retries and duration of a client's calls, including all surrounding resilience strategies.</summary>
/// <param name="Resilience">The combined resilience of the client, its handlers and the pipelines that execute the call.</param>
/// <param name="IsDefaultLimit">True if no timeout is configured, so the default timeout of the client applies.</param>
internal sealed record CallBounds(ResilienceFact Resilience, bool IsDefaultLimit)
{
    /// <summary>The default of <c>HttpClient.Timeout</c>, which covers a call with all retries of its handlers.</summary>
    public const double DefaultSeconds = 100;

    /// <summary>
    /// Returns the worst case over the calls of a client, or the limits of the client itself if there are none.
    /// </summary>
    public static CallBounds WorstOfCalls(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        var handled = client.Resilience;
        if (handled.SparesUnsafe && calls.Count > 0 && calls.All(c => c.IsUnsafe))
        {
            // Unsafe methods are not retried, so the total timeout is that of one attempt.
            handled = handled with { HasRetry = false, Retries = null, LimitSeconds = handled.TimeoutSeconds };
        }

        var own = Limit(client);
        var combined = own switch
        {
            double.PositiveInfinity => handled,
            null => handled with { LimitSeconds = null, TimeoutSeconds = null },
            _ => ResilienceCombination.TimeLimit(own).And(handled),
        };
        var outerStrategies = calls.Select(c => c.Around).Distinct().ToList();
        var worstCase = outerStrategies.Count == 0 ? combined : outerStrategies.Select(WrapClient).Aggregate(Worse);
        return new(worstCase, client.TimeoutSeconds is null && own == DefaultSeconds && combined.LimitSeconds == DefaultSeconds);

        ResilienceFact WrapClient(ResilienceFact? outer) => outer is null ? combined : outer.And(combined);
    }

    /// <summary>Returns the effective <c>Timeout</c> of a client in seconds, or null if it is unknown.</summary>
    /// <remarks>
    /// The standard handlers set the timeout to infinite, overriding the client's registration. If they come from the client
    /// defaults, the client's own timeout takes precedence.
    /// </remarks>
    private static double? Limit(ClientFact client)
    {
        if (client.Kind == ClientKind.Library || client.Handlers.Any(h => h.Adds.HasRetry is null))
        {
            return null; // A wrapper or a vendor library may also set the timeout.
        }

        // A gRPC channel has no timeout. Its calls are limited by their deadlines.
        if (client.IsGrpc || client.Handlers.Any(LiftsTimeout))
        {
            return double.PositiveInfinity;
        }

        if (client.TimeoutSeconds is { } configured)
        {
            return configured;
        }

        if (client.TimeoutsSet.Count > 0 || client.Resilience.HasRetry is null)
        {
            return null;
        }

        return client.Defaults.Handlers.Any(LiftsTimeout) ? double.PositiveInfinity : DefaultSeconds;
    }

    private static bool LiftsTimeout(HandlerStep handler) =>
        handler.Method is "AddStandardResilienceHandler" or "AddStandardHedgingHandler";

    private static ResilienceFact Worse(ResilienceFact a, ResilienceFact b) =>
        a.Or(b) with
        {
            Retries =
                a.Retries is null || b.Retries is null ? a.Retries ?? b.Retries : Math.Max(a.Retries.Value, b.Retries.Value),
            TimeoutSeconds = Longer(a.TimeoutSeconds, b.TimeoutSeconds),
            LimitSeconds = Longer(a.LimitSeconds, b.LimitSeconds),
        };

    private static double? Longer(double? a, double? b) => a is { } first && b is { } second ? Math.Max(first, second) : null;
}
