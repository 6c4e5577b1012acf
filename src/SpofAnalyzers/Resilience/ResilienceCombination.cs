namespace SpofAnalyzers.Resilience;

/// <summary>Creates and combines the <see cref="ResilienceFact"/> values of the strategies around one client.</summary>
internal static class ResilienceCombination
{
    /// <summary>Creates a fact for code that may add resilience but cannot be analyzed.</summary>
    public static ResilienceFact CreateUnknown(Location location) => new() { IsPresentOrUnknown = true, Locations = [location] };

    /// <summary>A strategy without tracked details, such as a rate limiter, bulkhead or cache.</summary>
    public static ResilienceFact OtherStrategy { get; } = ResilienceFact.None with { IsPresentOrUnknown = true };

    /// <summary>A retry strategy with an unknown number of retries.</summary>
    public static ResilienceFact RetryWithUnknownCount { get; } = OtherStrategy with { HasRetry = true };

    /// <summary>Creates a fact for a timeout around one or more attempts.</summary>
    /// <param name="seconds">The timeout in seconds, or null if it is unknown.</param>
    public static ResilienceFact CreateTimeout(double? seconds) =>
        OtherStrategy with
        {
            HasTimeout = true,
            TimeoutSeconds = seconds,
            TotalTimeoutSeconds = seconds,
        };

    /// <summary>
    /// The defaults of <c>AddStandardResilienceHandler</c>: up to four attempts of 10 seconds each within 30 seconds in total, a
    /// circuit breaker and a rate limiter. It has no fallback.
    /// </summary>
    public static ResilienceFact StandardHandler { get; } =
        OtherStrategy with
        {
            HasRetry = true,
            HasTimeout = true,
            HasCircuitBreaker = true,
            Retries = 3,
            TimeoutSeconds = 10,
            TotalTimeoutSeconds = 30,
        };

    /// <summary>
    /// The defaults of <c>AddStandardHedgingHandler</c>: a second attempt starts after 2 seconds, each attempt has 10 seconds,
    /// and each endpoint has a circuit breaker. It has no fallback.
    /// </summary>
    public static ResilienceFact StandardHedgingHandler { get; } =
        OtherStrategy with
        {
            HasHedging = true,
            HasTimeout = true,
            HasCircuitBreaker = true,
            TimeoutSeconds = 10,
            TotalTimeoutSeconds = 12,
        };

    /// <summary>Combines two nested strategies. The result has every feature of either, and their attempts multiply.</summary>
    public static ResilienceFact CombineNested(this ResilienceFact outer, ResilienceFact inner) =>
        new()
        {
            HasRetry = CombineFlags(outer.HasRetry, inner.HasRetry),
            HasTimeout = CombineFlags(outer.HasTimeout, inner.HasTimeout),
            HasCircuitBreaker = CombineFlags(outer.HasCircuitBreaker, inner.HasCircuitBreaker),
            HasHedging = CombineFlags(outer.HasHedging, inner.HasHedging),
            HasFallback = CombineFlags(outer.HasFallback, inner.HasFallback),
            Retries = CombineRetries(outer, inner),
            TimeoutSeconds = GetShorterTimeout(outer.TimeoutSeconds, inner.TimeoutSeconds),
            RetryRatio = CombineRetryRatios(outer, inner),
            TotalTimeoutSeconds = CombineTotalTimeouts(outer, inner),
            SkipsUnsafeMethods =
                (outer.SkipsUnsafeMethods || outer.HasRetry == false)
                && (inner.SkipsUnsafeMethods || inner.HasRetry == false)
                && (outer.SkipsUnsafeMethods || inner.SkipsUnsafeMethods),
            IsPresentOrUnknown = outer.IsPresentOrUnknown || inner.IsPresentOrUnknown,
            Locations = inner.Locations.Count == 0 ? outer.Locations : [.. outer.Locations, .. inner.Locations],
            OneAttemptLocations = [.. outer.OneAttemptLocations, .. inner.OneAttemptLocations],
        };

    /// <summary>Combines two alternatives that are chosen at run time. The result has every feature of either.</summary>
    public static ResilienceFact CombineAlternative(this ResilienceFact first, ResilienceFact second)
    {
        var retries = first.HasRetry == true && second.HasRetry == true ? null : first.Retries ?? second.Retries;
        var totalTimeoutSeconds = first.TotalTimeoutSeconds == second.TotalTimeoutSeconds ? first.TotalTimeoutSeconds : null;
        var retryRatio = first.RetryRatio == second.RetryRatio ? first.RetryRatio : null;
        return first.CombineNested(second) with
        {
            Retries = retries,
            TotalTimeoutSeconds = totalTimeoutSeconds,
            RetryRatio = retryRatio,
            SkipsUnsafeMethods = first.SkipsUnsafeMethods && second.SkipsUnsafeMethods,
        };
    }

    /// <summary>Combines alternatives that are chosen at run time. The result is unknown if there are none.</summary>
    public static ResilienceFact CombineAlternatives(this IEnumerable<ResilienceFact> choices, IOperation use)
    {
        ResilienceFact? combined = null;
        foreach (var choice in choices)
        {
            combined = combined?.CombineAlternative(choice) ?? choice;
        }

        return combined ?? CreateUnknown(use.Syntax.GetLocation());
    }

    /// <summary>
    /// Reads the resilience of each expression that a value can come from, and combines the results as alternatives. If the
    /// search reached its limit, an unknown alternative is added.
    /// </summary>
    public static ResilienceFact ReadOrigins(
        this FlowSearch<IOperation> origins,
        Func<IOperation, ResilienceFact> read,
        IOperation use,
        FlowWalk walk
    )
    {
        var unreadable = CreateUnknown(use.Syntax.GetLocation());
        var fact = walk.Follow(() => origins.GetLeaves().Select(read).CombineAlternatives(use), unreadable);
        return origins.IsCutShort ? fact.CombineAlternative(unreadable) : fact;
    }

    public static ResilienceFact WithLocation(this ResilienceFact fact, Location location) =>
        fact switch
        {
            { IsPresentOrUnknown: false } => fact,
            { MakesOneAttempt: true } => fact with { Locations = [location], OneAttemptLocations = [location] },
            _ => fact with { Locations = [location], OneAttemptLocations = [] },
        };

    private static int? CombineRetries(ResilienceFact outer, ResilienceFact inner)
    {
        if (outer.HasRetry != true)
        {
            return inner.Retries;
        }

        return inner.HasRetry == true ? ((outer.Retries + 1) * (inner.Retries + 1)) - 1 : outer.Retries;
    }

    private static double? GetShorterTimeout(double? outer, double? inner) =>
        outer is { } first && inner is { } second ? Math.Min(first, second) : outer ?? inner;

    private static double? CombineRetryRatios(ResilienceFact outer, ResilienceFact inner)
    {
        if (outer.RetryRatio is null && inner.RetryRatio is null)
        {
            return null;
        }

        var outerRatio = GetRetriesPerCall(outer);
        var innerRatio = GetRetriesPerCall(inner);
        return outerRatio + innerRatio + (outerRatio * innerRatio);
    }

    /// <summary>
    /// Returns the total timeout of nested strategies: min(outer timeout, outer attempts × inner timeout). A retry alone has an
    /// infinite timeout, a timeout alone makes one attempt, and every handler is a combination of these.
    /// </summary>
    private static double? CombineTotalTimeouts(ResilienceFact outer, ResilienceFact inner)
    {
        if (inner.TotalTimeoutSeconds == double.PositiveInfinity)
        {
            return outer.TotalTimeoutSeconds;
        }

        int? attempts = outer.HasRetry switch
        {
            false => 1,
            true => outer.Retries + 1,
            null => null,
        };
        return outer.TotalTimeoutSeconds is { } outerTimeout && attempts * inner.TotalTimeoutSeconds is { } timeOfAllAttempts
            ? Math.Min(outerTimeout, timeOfAllAttempts)
            : null;
    }

    /// <summary>Returns the three-valued OR of two flags, where null means unknown.</summary>
    private static bool? CombineFlags(bool? a, bool? b) => a | b;

    /// <summary>Returns the average number of retries per call when every attempt fails.</summary>
    private static double? GetRetriesPerCall(ResilienceFact fact) => fact.HasRetry == true ? fact.RetryRatio ?? fact.Retries : 0;
}
