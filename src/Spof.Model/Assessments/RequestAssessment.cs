namespace Spof.Model;

/// <summary>The retries and waits that one request to an entry point can cause when a dependency fails or hangs.</summary>
public sealed record RequestAssessment
{
    /// <summary>The id of the entry point.</summary>
    public required string EntryPointId { get; init; }

    /// <summary>The component that can receive the most calls for one request; null if none is called more than once.</summary>
    public RetryAmplification? Most { get; init; }

    /// <summary>The components that may still wait after their caller has timed out, sorted by id.</summary>
    public ImmutableArray<TimeoutInversion> Late { get; init; } = [];

    /// <summary>The calls that no timeout limits on the path from the entry point.</summary>
    public ImmutableArray<CallHop> Unlimited { get; init; } = [];

    /// <summary>The number of calls on the paths of the entry point.</summary>
    public int Hops { get; init; }

    /// <summary>The number of calls for which the analysis determined the timeout, or determined that there is none.</summary>
    public int HopsWithTimeout { get; init; }

    /// <summary>The number of calls with retries.</summary>
    public int HopsWithRetry { get; init; }

    /// <summary>The number of calls with retries and a circuit breaker.</summary>
    public int HopsWithCircuitBreaker { get; init; }
}

/// <summary>The number of calls that a failing component can receive for one request.</summary>
/// <param name="ComponentId">The id of the component.</param>
/// <param name="Calls">The number of calls over all paths. It is a lower bound if the settings of a client are unknown.</param>
/// <param name="Factor">The product of the attempts along the worst path.</param>
/// <param name="Path">The worst path, from the entry point to the component.</param>
public sealed record RetryAmplification(string ComponentId, double Calls, double Factor, ImmutableArray<CallHop> Path);

/// <summary>A call from one component to another on a request path.</summary>
/// <param name="FromId">The id of the calling component.</param>
/// <param name="ToId">The id of the called component.</param>
/// <param name="Attempts">The maximum number of attempts for one call.</param>
public sealed record CallHop(string FromId, string ToId, int Attempts);

/// <summary>A component that may still wait for a response after its own caller has timed out.</summary>
/// <param name="ComponentId">The id of the waiting component.</param>
/// <param name="CallerId">The id of the caller that times out first.</param>
/// <param name="CallerSeconds">The caller's timeout for one attempt, in seconds.</param>
/// <param name="TargetId">The id of the dependency that the component may wait for longest.</param>
/// <param name="TargetSeconds">The longest wait over all attempts, in seconds; null if there is no timeout.</param>
public sealed record TimeoutInversion(
    string ComponentId,
    string CallerId,
    double CallerSeconds,
    string TargetId,
    double? TargetSeconds
);
