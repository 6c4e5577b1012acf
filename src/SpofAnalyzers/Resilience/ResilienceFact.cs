namespace SpofAnalyzers.Resilience;

/// <summary>What surrounds a client, and where it is said. Null means that the code does not show it.</summary>
internal sealed record ResilienceFact
{
    public static ResilienceFact Nothing { get; } =
        new()
        {
            HasRetry = false,
            HasTimeout = false,
            HasCircuitBreaker = false,
            HasHedging = false,
            HasFallback = false,
            LimitSeconds = double.PositiveInfinity,
        };

    public bool? HasRetry { get; init; }

    public bool? HasTimeout { get; init; }

    public bool? HasCircuitBreaker { get; init; }

    public bool? HasHedging { get; init; }

    public bool? HasFallback { get; init; }

    public int? Retries { get; init; }

    /// <summary>Retries for each call that a budget allows when many fail; null without one.</summary>
    public double? RetryRatio { get; init; }

    /// <summary>Longest time for one attempt.</summary>
    public double? TimeoutSeconds { get; init; }

    /// <summary>
    /// Longest time for a call with all its attempts, the pauses between them aside: infinite where nothing ends it, null where the code does not
    /// show it.
    /// </summary>
    public double? LimitSeconds { get; init; }

    /// <summary>True when the retries leave out POST, PUT, PATCH and DELETE.</summary>
    public bool SparesUnsafe { get; init; }

    /// <summary>True when it is shown or cannot be excluded (a wrapper from another assembly): a rule must then stay silent.</summary>
    public bool IsPresentOrUnknown { get; init; }

    public IReadOnlyList<Location> Locations { get; init; } = [];
}
