namespace Spof.Manifests.Proxies;

/// <summary>Describes a proxy's timeouts and retries with the same model that is used for clients in code.</summary>
internal static class ProxyResilience
{
    /// <summary>Creates the description of a proxy's timeouts and retries toward its backends.</summary>
    /// <param name="attemptSeconds">The timeout of one attempt; infinity if there is none, or null if it is unknown.</param>
    /// <param name="attempts">The maximum number of attempts for a request, or null if it is unknown.</param>
    /// <param name="defaultTimeoutName">The name of the default timeout that applies if the configuration specifies none.</param>
    /// <param name="evidence">The settings that specify these values.</param>
    /// <param name="totalSeconds">The timeout of all attempts together, if the proxy has one.</param>
    public static Resilience Create(
        double? attemptSeconds,
        int? attempts,
        string? defaultTimeoutName,
        IEnumerable<Evidence> evidence,
        double? totalSeconds = null
    )
    {
        var allAttemptsSeconds = attempts * attemptSeconds;
        var total =
            totalSeconds is { } limit && allAttemptsSeconds is { } all
                ? Math.Min(limit, all)
                : totalSeconds ?? allAttemptsSeconds;
        bool? hasRetry = attempts is null ? null : attempts > 1;
        var retries = attempts > 1 ? attempts - 1 : null;
        bool? hasTimeout = attemptSeconds is null ? null : double.IsFinite(attemptSeconds.Value);
        return new Resilience
        {
            HasRetry = hasRetry,
            Retries = retries,
            HasTimeout = hasTimeout,
            TimeoutSeconds = GetFiniteOrNull(attemptSeconds),
            TotalSeconds = GetFiniteOrNull(total),
            IsUnlimited = total is { } totalValue && double.IsInfinity(totalValue),
            DefaultLimit = attemptSeconds is null ? null : defaultTimeoutName,
            Evidence = [.. evidence.Distinct()],
        };
    }

    public static Evidence CreateEvidence(SourcePosition at, string text) => new(EvidenceLayer.Manifest, at, text);

    private static double? GetFiniteOrNull(double? seconds) => seconds is { } value && double.IsFinite(value) ? value : null;
}
