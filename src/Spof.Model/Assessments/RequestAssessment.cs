namespace Spof.Model;

/// <summary>What one request of an entry point can turn into when something behind it fails or hangs.</summary>
public sealed record RequestAssessment
{
    public required string EntryPointId { get; init; }

    /// <summary>The component that can be called most often for one request; null when nothing is called more than once.</summary>
    public CallMultiplication? Most { get; init; }

    /// <summary>Components that may go on waiting when their caller has given up, by their id.</summary>
    public ImmutableArray<LateAnswer> Late { get; init; } = [];

    /// <summary>Calls that nothing on the way from the entry point ends when the answer does not come.</summary>
    public ImmutableArray<CallHop> Unlimited { get; init; } = [];

    /// <summary>Calls on its paths.</summary>
    public int Hops { get; init; }

    /// <summary>Of those, calls whose time limit is known, or known to be missing.</summary>
    public int HopsTimed { get; init; }

    /// <summary>Calls that are repeated when they fail.</summary>
    public int HopsRepeated { get; init; }

    /// <summary>Of the repeated ones, those that a circuit breaker ends.</summary>
    public int HopsBroken { get; init; }
}

/// <summary>How often a component can be called for one request when it fails.</summary>
/// <param name="ComponentId">The component.</param>
/// <param name="Calls">Sum over all paths; a whole number, and at least that many where the settings of a client are not known.</param>
/// <param name="Factor">Product of the attempts along the worst path.</param>
/// <param name="Path">The worst path, from the entry point to the component.</param>
public sealed record CallMultiplication(string ComponentId, double Calls, double Factor, ImmutableArray<CallHop> Path);

/// <param name="FromId">Id of the component that calls.</param>
/// <param name="ToId">Id of the component that is called.</param>
/// <param name="Attempts">Requests that one call may become.</param>
public sealed record CallHop(string FromId, string ToId, int Attempts);

/// <summary>A component may still wait for an answer when its own caller waits no more.</summary>
/// <param name="ComponentId">The component in the middle.</param>
/// <param name="CallerId">The caller that gives up first.</param>
/// <param name="CallerSeconds">How long the caller waits for one answer.</param>
/// <param name="TargetId">What the component may wait for longest.</param>
/// <param name="TargetSeconds">How long, all attempts together; null when nothing ends it.</param>
public sealed record LateAnswer(
    string ComponentId,
    string CallerId,
    double CallerSeconds,
    string TargetId,
    double? TargetSeconds
);
