using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>How often one call of a client may become a request, and how long it may take, with everything that stands around it.</summary>
/// <param name="Resilience">Sum of the client, its handlers and what executes the call.</param>
/// <param name="IsDefaultLimit">True when nobody states a time, so that the client's own one holds.</param>
internal sealed record CallBounds(ResilienceFact Resilience, bool IsDefaultLimit)
{
    /// <summary>Seconds after which an <c>HttpClient</c> gives up when nobody says otherwise; for a call with all retries of its handlers.</summary>
    public const double DefaultSeconds = 100;

    /// <summary>The worst of several calls of a client; the client alone where none is seen.</summary>
    public static CallBounds WorstOfCalls(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        var handled = client.Resilience;
        if (handled.SparesUnsafe && calls.Count > 0 && calls.All(c => c.IsUnsafe))
        {
            // One attempt, which ends with its own limit.
            handled = handled with { HasRetry = false, Retries = null, LimitSeconds = handled.TimeoutSeconds };
        }

        var own = Limit(client);
        var sum =
            own == double.PositiveInfinity ? handled
            : own is null ? handled with { LimitSeconds = null, TimeoutSeconds = null }
            : ResilienceCombination.TimeLimit(own).And(handled);
        var around = calls.Select(c => c.Around).Distinct().ToList();
        return new(
            around.Count == 0 ? sum : around.Select(a => a is null ? sum : a.And(sum)).Aggregate(Worse),
            client.TimeoutSeconds is null && own == DefaultSeconds && sum.LimitSeconds == DefaultSeconds
        );
    }

    /// <summary>
    /// Seconds of the client's own <c>Timeout</c>; null when the code does not show it. The standard handlers make it infinite, over what the
    /// registration said before; where they come from the defaults, the client speaks last.
    /// </summary>
    private static double? Limit(ClientFact client)
    {
        if (client.Kind == ClientKind.Library || client.Handlers.Any(h => h.Adds.HasRetry is null))
        {
            return null; // A wrapper, or the library of a vendor, may set the timeout too.
        }

        // A channel has no limit; what its calls have is told by their deadlines.
        if (client.IsGrpc || client.Handlers.Any(LiftsTimeout))
        {
            return double.PositiveInfinity;
        }

        return client.TimeoutSeconds is { } stated ? stated
            : client.TimeoutsSet.Count > 0 || client.Resilience.HasRetry is null ? null
            : client.Defaults.Handlers.Any(LiftsTimeout) ? double.PositiveInfinity
            : DefaultSeconds;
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
