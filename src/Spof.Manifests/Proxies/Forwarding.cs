namespace Spof.Manifests.Proxies;

/// <summary>How a proxy calls what answers behind a route, in the words that the clients of code have.</summary>
internal static class Forwarding
{
    /// <param name="seconds">Time that the proxy waits for one answer; infinite when it has no limit, null when that is not known.</param>
    /// <param name="attempts">How often it may send one request; null when that is not known.</param>
    /// <param name="defaultLimit">The default that gives the time where the configuration states none.</param>
    /// <param name="evidence">Where this is stated.</param>
    /// <param name="totalSeconds">Time for all attempts together, where the proxy limits it.</param>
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
        return new Resilience
        {
            HasRetry = attempts is null ? null : attempts > 1,
            Retries = attempts > 1 ? attempts - 1 : null,
            HasTimeout = seconds is null ? null : double.IsFinite(seconds.Value),
            TimeoutSeconds = seconds is { } one && double.IsFinite(one) ? one : null,
            TotalSeconds = total is { } known && double.IsFinite(known) ? known : null,
            IsUnlimited = total is { } none && double.IsInfinity(none),
            DefaultLimit = seconds is null ? null : defaultLimit,
            Evidence = [.. evidence.Distinct()],
        };
    }

    public static Evidence At(SourcePosition at, string text) => new(EvidenceLayer.Manifest, at, text);
}
