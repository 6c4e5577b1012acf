namespace Spof.Manifests.Proxies;

/// <summary>Describes a proxy's timeouts and retries with the same model that is used for clients in code.</summary>
internal static class Forwarding
{
    /// <param name="seconds">The timeout of one attempt; infinity if there is none, or null if it is unknown.</param>
    /// <param name="attempts">The maximum number of attempts for a request, or null if it is unknown.</param>
    /// <param name="defaultLimit">The name of the default timeout that applies if the configuration specifies none.</param>
    /// <param name="evidence">The settings that specify these values.</param>
    /// <param name="totalSeconds">The timeout of all attempts together, if the proxy has one.</param>
    public static Resilience ResilienceOfProxy(
        double? seconds,
        int? attempts,
        string? defaultLimit,
        IEnumerable<Evidence> evidence,
        double? totalSeconds = null
    )
    {
        var repeated = attempts * seconds;
        var total = totalSeconds is { } limit && repeated is { } all ? Math.Min(limit, all) : totalSeconds ?? repeated;
        bool? hasRetry = attempts is null ? null : attempts > 1;
        var retries = attempts > 1 ? attempts - 1 : null;
        bool? hasTimeout = seconds is null ? null : double.IsFinite(seconds.Value);
        return new Resilience
        {
            HasRetry = hasRetry,
            Retries = retries,
            HasTimeout = hasTimeout,
            TimeoutSeconds = GetFiniteOrNull(seconds),
            TotalSeconds = GetFiniteOrNull(total),
            IsUnlimited = total is { } totalValue && double.IsInfinity(totalValue),
            DefaultLimit = seconds is null ? null : defaultLimit,
            Evidence = [.. evidence.Distinct()],
        };
    }

    public static Evidence At(SourcePosition at, string text) => new(EvidenceLayer.Manifest, at, text);

    private static double? GetFiniteOrNull(double? seconds) => seconds is { } value && double.IsFinite(value) ? value : null;
}
