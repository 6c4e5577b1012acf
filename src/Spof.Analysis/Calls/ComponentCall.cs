namespace Spof.Analysis.Calls;

/// <summary>One component calls another, as one dependency says.</summary>
/// <param name="From">Number of the caller.</param>
/// <param name="To">Number of what is called.</param>
/// <param name="Dependency">The dependency that shows it.</param>
internal sealed record ComponentCall(int From, int To, Dependency Dependency)
{
    /// <summary>
    /// Requests that one call becomes when they all fail. What is not known counts as one, and a retry that nobody counts as two. Several
    /// targets share the attempts.
    /// </summary>
    public int Attempts { get; } = AttemptsOf(Dependency);

    /// <summary>True when the caller fails with what it calls, so that its own callers try again too.</summary>
    public bool Fails { get; } = Dependency.Strength == Strength.Hard && Dependency.Needed >= Dependency.Targets.Length;

    public Resilience? Client => Dependency.Client;

    public bool Repeats => Attempts > 1;

    /// <summary>False only when it is known that no circuit breaker ends the calls after a while.</summary>
    public bool MayEnd => Client?.HasCircuitBreaker != false;

    /// <summary>How long the caller may wait with all attempts; infinite when nothing ends it, null when that is not known.</summary>
    public double? Longest => Client is { IsUnlimited: true } ? double.PositiveInfinity : Client?.TotalSeconds;

    private static int AttemptsOf(Dependency dependency)
    {
        var attempts = dependency.Client switch
        {
            { HasRetry: true, RetryRatio: { } ratio } => 1 + (int)Math.Round(ratio), // A budget bounds them when all fail.
            { HasRetry: true, Retries: { } retries } => retries + 1,
            { HasRetry: true } or { HasHedging: true } => 2,
            _ => 1,
        };
        var targets = Math.Max(1, dependency.Targets.Length);
        return Math.Max(1, (attempts + targets - 1) / targets);
    }
}
