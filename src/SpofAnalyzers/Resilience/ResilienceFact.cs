namespace SpofAnalyzers.Resilience;

/// <summary>Describes the resilience strategies of a client and their source locations. A null property is unknown.</summary>
internal sealed record ResilienceFact
{
    public static ResilienceFact None { get; } =
        new()
        {
            HasRetry = false,
            HasTimeout = false,
            HasCircuitBreaker = false,
            HasHedging = false,
            HasFallback = false,
            TotalTimeoutSeconds = double.PositiveInfinity,
        };

    public bool? HasRetry { get; init; }

    public bool? HasTimeout { get; init; }

    public bool? HasCircuitBreaker { get; init; }

    public bool? HasHedging { get; init; }

    public bool? HasFallback { get; init; }

    public int? Retries { get; init; }

    /// <summary>The retries per call that a retry budget allows when many calls fail, or null if there is no budget.</summary>
    public double? RetryRatio { get; init; }

    /// <summary>The timeout of one attempt, in seconds.</summary>
    public double? TimeoutSeconds { get; init; }

    /// <summary>
    /// The timeout in seconds of a call with all its attempts, excluding the delays between them. It is infinite if there is no
    /// timeout, and null if unknown.
    /// </summary>
    public double? TotalTimeoutSeconds { get; init; }

    /// <summary>True if POST, PUT, PATCH and DELETE requests are not retried.</summary>
    public bool SkipsUnsafeMethods { get; init; }

    /// <summary>
    /// True if resilience is present or cannot be ruled out, as with an external wrapper. Rules then report nothing.
    /// </summary>
    public bool IsPresentOrUnknown { get; init; }

    /// <summary>True if a call is known to fail with its first attempt, as with only a timeout or a circuit breaker.</summary>
    public bool MakesOneAttempt => this is { HasRetry: false, HasHedging: false, HasFallback: false };

    public IReadOnlyList<Location> Locations { get; init; } = [];

    /// <summary>The <see cref="Locations"/> that add no retries, hedging or fallback.</summary>
    public IReadOnlyList<Location> OneAttemptLocations { get; init; } = [];
}
