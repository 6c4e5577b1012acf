using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>The worst-case retries and duration of a client's calls, including all surrounding resilience strategies.</summary>
/// <param name="Resilience">The combined resilience of the client, its handlers and the pipelines that execute the call.</param>
/// <param name="IsDefaultTimeout">True if no timeout is configured, so the default timeout of the client applies.</param>
internal sealed record ClientCallLimits(ResilienceFact Resilience, bool IsDefaultTimeout)
{
    /// <summary>The default of <c>HttpClient.Timeout</c>, which covers a call with all retries of its handlers.</summary>
    public const double DefaultTimeoutSeconds = 100;

    /// <summary>
    /// Returns the worst case over the calls of a client, or the limits of the client itself if there are none.
    /// </summary>
    public static ClientCallLimits ComputeWorstCase(ClientFact client, IReadOnlyList<ClientCallSite> calls)
    {
        var handlerResilience = client.Resilience;
        if (handlerResilience.SkipsUnsafeMethods && calls.Count > 0 && calls.All(c => c.IsUnsafeHttpMethod))
        {
            // Unsafe methods are not retried, so the total timeout is that of one attempt.
            handlerResilience = handlerResilience with
            {
                HasRetry = false,
                Retries = null,
                TotalTimeoutSeconds = handlerResilience.TimeoutSeconds,
            };
        }

        var clientTimeout = GetClientTimeoutSeconds(client);
        var combined = clientTimeout switch
        {
            double.PositiveInfinity => handlerResilience,
            null => handlerResilience with { TotalTimeoutSeconds = null, TimeoutSeconds = null },
            _ => ResilienceCombination.CreateTimeout(clientTimeout).CombineNested(handlerResilience),
        };
        var outerStrategies = calls.Select(c => c.OuterResilience).Distinct().ToList();
        var worstCase = outerStrategies.Count == 0 ? combined : outerStrategies.Select(WrapClient).Aggregate(CombineWorstCase);
        var isDefaultTimeout =
            client.TimeoutSeconds is null
            && clientTimeout == DefaultTimeoutSeconds
            && combined.TotalTimeoutSeconds == DefaultTimeoutSeconds;
        return new(worstCase, isDefaultTimeout);

        ResilienceFact WrapClient(ResilienceFact? outer) => outer is null ? combined : outer.CombineNested(combined);
    }

    /// <summary>Returns the effective <c>Timeout</c> of a client in seconds, or null if it is unknown.</summary>
    /// <remarks>
    /// <c>AddStandardResilienceHandler</c> and <c>AddStandardHedgingHandler</c> set the timeout to infinite, which overrides a
    /// timeout in the client's registration. If <c>ConfigureHttpClientDefaults</c> adds them, the client's timeout wins instead.
    /// </remarks>
    private static double? GetClientTimeoutSeconds(ClientFact client)
    {
        if (client.Kind == ClientKind.Library || client.Handlers.Any(h => h.AddedResilience.HasRetry is null))
        {
            return null; // A wrapper or a vendor library may also set the timeout.
        }

        // A gRPC channel has no timeout. Its calls are limited by their deadlines.
        if (client.IsGrpc || client.Handlers.Any(DisablesClientTimeout))
        {
            return double.PositiveInfinity;
        }

        if (client.TimeoutSeconds is { } configured)
        {
            return configured;
        }

        if (client.TimeoutAssignments.Count > 0 || client.Resilience.HasRetry is null)
        {
            return null;
        }

        return client.Defaults.Handlers.Any(DisablesClientTimeout) ? double.PositiveInfinity : DefaultTimeoutSeconds;
    }

    private static bool DisablesClientTimeout(HandlerStep handler) =>
        handler.MethodName is "AddStandardResilienceHandler" or "AddStandardHedgingHandler";

    private static ResilienceFact CombineWorstCase(ResilienceFact a, ResilienceFact b) =>
        a.CombineAlternative(b) with
        {
            Retries =
                a.Retries is null || b.Retries is null ? a.Retries ?? b.Retries : Math.Max(a.Retries.Value, b.Retries.Value),
            TimeoutSeconds = GetMaxIfBothKnown(a.TimeoutSeconds, b.TimeoutSeconds),
            TotalTimeoutSeconds = GetMaxIfBothKnown(a.TotalTimeoutSeconds, b.TotalTimeoutSeconds),
        };

    private static double? GetMaxIfBothKnown(double? a, double? b) =>
        a is { } first && b is { } second ? Math.Max(first, second) : null;
}
