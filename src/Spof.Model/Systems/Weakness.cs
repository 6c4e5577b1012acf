using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies why a dependency is less available than the redundancy of its target would allow.</summary>
public enum WeaknessKind
{
    /// <summary>A proxy keeps sending requests to a backend that is down.</summary>
    NoFailover,

    /// <summary>A proxy fails over when a backend refuses connections, but not when it hangs or returns errors.</summary>
    PartialFailover,

    /// <summary>A queue or topic has too few replicas to survive the failure of one broker node.</summary>
    TooFewCopies,

    /// <summary>A liveness probe checks the dependency, so its failure restarts every instance of the caller.</summary>
    Liveness,

    /// <summary>
    /// A readiness probe checks a dependency that no route requires, so its failure makes every instance unready.
    /// </summary>
    ReadinessOfOptional,

    /// <summary>A readiness probe checks a dependency that most routes do not require.</summary>
    ReadinessOfFew,

    /// <summary>A readiness probe checks a dependency that at least half of the routes may require, but not all.</summary>
    ReadinessOfSome,

    /// <summary>A primary does not complete a write without a standby.</summary>
    RequiredStandby,

    /// <summary>The primary has a replica, but nothing promotes it.</summary>
    NoPromotion,

    /// <summary>The client lists other servers, but cannot do its work with them.</summary>
    UnusableAlternative,

    /// <summary>The failures of one endpoint open the circuit breaker for all endpoints.</summary>
    SharedCircuitBreaker,

    /// <summary>The failure of a call is an unhandled exception that ends the process.</summary>
    UnhandledException,
}

/// <summary>
/// A setting that makes a failure worse than necessary. The fix is to change the setting, not to add an instance.
/// </summary>
/// <param name="Kind">The kind of weakness.</param>
/// <param name="Reason">The effect of the setting, as one self-contained sentence.</param>
/// <param name="Fix">The change that removes the weakness.</param>
public sealed record Weakness(WeaknessKind Kind, string Reason, Remedy Fix)
{
    /// <summary>True for a probe that checks a dependency.</summary>
    [JsonIgnore]
    public bool IsProbe =>
        Kind
            is WeaknessKind.Liveness
                or WeaknessKind.ReadinessOfOptional
                or WeaknessKind.ReadinessOfFew
                or WeaknessKind.ReadinessOfSome;

    /// <summary>True if, without the setting, the failure of one instance would have no effect.</summary>
    public bool IsCause =>
        Kind
            is WeaknessKind.NoFailover
                or WeaknessKind.TooFewCopies
                or WeaknessKind.ReadinessOfOptional
                or WeaknessKind.RequiredStandby
                or WeaknessKind.NoPromotion
                or WeaknessKind.UnusableAlternative
                or WeaknessKind.UnhandledException;
}
