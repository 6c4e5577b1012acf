namespace SpofAnalyzers.Resilience;

/// <summary>How pieces of resilience add up around one client.</summary>
internal static class ResilienceCombination
{
    /// <summary>Something is there, what it is cannot be read.</summary>
    public static ResilienceFact Unreadable(Location location) => new() { IsPresentOrUnknown = true, Locations = [location] };

    /// <summary>A strategy of which only its presence matters (rate limiter, bulkhead, cache).</summary>
    public static ResilienceFact Present { get; } = ResilienceFact.Nothing with { IsPresentOrUnknown = true };

    /// <summary>A loop that tries again, nobody knows how often.</summary>
    public static ResilienceFact Retried { get; } = Present with { HasRetry = true };

    /// <summary>A time limit around one attempt or several, whatever is inside of it.</summary>
    /// <param name="seconds">Null when the code does not show it.</param>
    public static ResilienceFact TimeLimit(double? seconds) =>
        Present with
        {
            HasTimeout = true,
            TimeoutSeconds = seconds,
            LimitSeconds = seconds,
        };

    /// <summary>The standard handler: four attempts of 10 s each within 30 s, breaker, rate limiter; no fallback.</summary>
    public static ResilienceFact StandardHandler { get; } =
        Present with
        {
            HasRetry = true,
            HasTimeout = true,
            HasCircuitBreaker = true,
            Retries = 3,
            TimeoutSeconds = 10,
            LimitSeconds = 30,
        };

    /// <summary>The standard hedging handler: a second attempt after 2 s, 10 s for each, breaker per endpoint; no fallback.</summary>
    public static ResilienceFact StandardHedgingHandler { get; } =
        Present with
        {
            HasHedging = true,
            HasTimeout = true,
            HasCircuitBreaker = true,
            TimeoutSeconds = 10,
            LimitSeconds = 12,
        };

    /// <summary>Both around the same call: what one has, the pair has; retries multiply.</summary>
    public static ResilienceFact And(this ResilienceFact outer, ResilienceFact inner) =>
        new()
        {
            HasRetry = Either(outer.HasRetry, inner.HasRetry),
            HasTimeout = Either(outer.HasTimeout, inner.HasTimeout),
            HasCircuitBreaker = Either(outer.HasCircuitBreaker, inner.HasCircuitBreaker),
            HasHedging = Either(outer.HasHedging, inner.HasHedging),
            HasFallback = Either(outer.HasFallback, inner.HasFallback),
            Retries =
                outer.HasRetry == true && inner.HasRetry == true ? ((outer.Retries + 1) * (inner.Retries + 1)) - 1
                : outer.HasRetry == true ? outer.Retries
                : inner.Retries,
            TimeoutSeconds =
                outer.TimeoutSeconds is { } a && inner.TimeoutSeconds is { } b
                    ? Math.Min(a, b)
                    : outer.TimeoutSeconds ?? inner.TimeoutSeconds,
            RetryRatio =
                outer.RetryRatio is null && inner.RetryRatio is null
                    ? null
                    : Ratio(outer) + Ratio(inner) + (Ratio(outer) * Ratio(inner)),
            LimitSeconds = Limit(outer, inner),
            SparesUnsafe =
                (outer.SparesUnsafe || outer.HasRetry == false)
                && (inner.SparesUnsafe || inner.HasRetry == false)
                && (outer.SparesUnsafe || inner.SparesUnsafe),
            IsPresentOrUnknown = outer.IsPresentOrUnknown || inner.IsPresentOrUnknown,
            Locations = inner.Locations.Count == 0 ? outer.Locations : [.. outer.Locations, .. inner.Locations],
        };

    /// <summary>One of the two, chosen at run time: a strategy counts when either has it.</summary>
    public static ResilienceFact Or(this ResilienceFact first, ResilienceFact second) =>
        first.And(second) with
        {
            Retries = first.HasRetry == true && second.HasRetry == true ? null : first.Retries ?? second.Retries,
            LimitSeconds = first.LimitSeconds == second.LimitSeconds ? first.LimitSeconds : null,
            RetryRatio = first.RetryRatio == second.RetryRatio ? first.RetryRatio : null,
            SparesUnsafe = first.SparesUnsafe && second.SparesUnsafe,
        };

    /// <summary>One of several, chosen at run time; unreadable when none of them is known.</summary>
    public static ResilienceFact OneOf(this IEnumerable<ResilienceFact> choices, IOperation use)
    {
        ResilienceFact? sum = null;
        foreach (var choice in choices)
        {
            sum = sum?.Or(choice) ?? choice;
        }

        return sum ?? Unreadable(use.Syntax.GetLocation());
    }

    /// <summary>Reads each origin of a value and returns one of them. The result is unreadable if the search is cut short.</summary>
    public static ResilienceFact ReadOneOf(
        this FlowSearch<IOperation> origins,
        Func<IOperation, ResilienceFact> read,
        IOperation use,
        FlowWalk walk
    )
    {
        var unreadable = Unreadable(use.Syntax.GetLocation());
        var fact = walk.Follow(() => origins.GetEnds().Select(read).OneOf(use), unreadable);
        return origins.IsCutShort ? fact.Or(unreadable) : fact;
    }

    public static ResilienceFact At(this ResilienceFact fact, Location location) =>
        fact.IsPresentOrUnknown ? fact with { Locations = [location] } : fact;

    /// <summary>
    /// The outer one repeats the inner one up to its own limit: min(L₁, n₁ · L₂). A retry alone has no limit, a timeout alone makes one attempt, and
    /// every handler is one of these or such a sum of them.
    /// </summary>
    private static double? Limit(ResilienceFact outer, ResilienceFact inner)
    {
        var attempts =
            outer.HasRetry == false ? 1
            : outer.HasRetry == true ? outer.Retries + 1
            : null;
        return inner.LimitSeconds == double.PositiveInfinity ? outer.LimitSeconds
            : outer.LimitSeconds is { } limit && attempts * inner.LimitSeconds is { } repeated ? Math.Min(limit, repeated)
            : null;
    }

    private static bool? Either(bool? a, bool? b) =>
        a == true || b == true ? true
        : a is null || b is null ? null
        : false;

    /// <summary>Retries for each call when all fail.</summary>
    private static double? Ratio(ResilienceFact fact) => fact.HasRetry == true ? fact.RetryRatio ?? fact.Retries : 0;
}
