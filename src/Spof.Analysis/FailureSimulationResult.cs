namespace Spof.Analysis;

/// <summary>The state of an entry point after a failure, from best to worst.</summary>
public enum EntryPointState
{
    /// <summary>None of its dependencies is down.</summary>
    Up,

    /// <summary>It stays up with reduced function, because a soft dependency is down.</summary>
    Degraded,

    /// <summary>
    /// None of its known dependencies is down, but it may depend on a failed component: a call on its path is unresolved, or
    /// the failed component has no known caller.
    /// </summary>
    Unknown,

    /// <summary>It is down if unknown values turn out to be unfavorable.</summary>
    PossiblyDown,

    /// <summary>It is down.</summary>
    Down,
}

/// <summary>Specifies how a component fails.</summary>
public enum FailureMode
{
    /// <summary>It refuses connections.</summary>
    Refused,

    /// <summary>It accepts connections and does not respond.</summary>
    Silent,

    /// <summary>One instance fails, and the others take over if they can. The result is the state after that.</summary>
    Failover,
}

/// <summary>Describes how a program recovers when a failed server is available again.</summary>
/// <param name="CallerId">The ID of the component that runs the program.</param>
/// <param name="ServerId">The ID of the server.</param>
/// <param name="IsKnown">True if library models cover the recovery of all its clients of that server.</param>
/// <param name="Delays">The cases in which it recovers late or never.</param>
public sealed record ClientRecovery(string CallerId, string ServerId, bool IsKnown, ImmutableArray<RecoveryDelay> Delays);

/// <summary>The result of a failure simulation.</summary>
public sealed record FailureSimulationResult
{
    public required string TargetId { get; init; }

    /// <summary>How the components fail. It affects only <see cref="Services"/>.</summary>
    public FailureMode Mode { get; init; }

    /// <summary>The recovery of each program that calls a failed component.</summary>
    public ImmutableArray<ClientRecovery> Recoveries { get; init; } = [];

    /// <summary>The IDs of the components and domains whose failure was simulated, in order.</summary>
    public ImmutableArray<string> FailedNodeIds { get; init; } = [];

    /// <summary>The failed components that still have surviving instances.</summary>
    public ImmutableArray<PartialFailure> PartialFailures { get; init; } = [];

    /// <summary>The state of every service and its routes, in the order of <see cref="ServiceMap.Services"/>.</summary>
    public ImmutableArray<ServiceOutcome> Services { get; init; } = [];

    /// <summary>One state per entry point and mode, in the order of the target.</summary>
    public ImmutableArray<EntryPointOutcome> Outcomes { get; init; } = [];

    /// <summary>The affected components, in order of propagation. Initial failures and overloads are in round 0.</summary>
    public ImmutableArray<FailurePropagationStep> Steps { get; init; } = [];

    /// <summary>The components that fail because their load exceeds their remaining capacity, in order of failure.</summary>
    public ImmutableArray<(Overload Overload, OutageCertainty Verdict)> Overloads { get; init; } = [];

    /// <summary>The IDs of the entry points that are down for reads or writes.</summary>
    public ImmutableArray<string> DownEntryPointIds { get; init; } = [];

    /// <summary>The IDs of the entry points that stay up for both reads and writes.</summary>
    public ImmutableArray<string> SurvivingEntryPointIds { get; init; } = [];

    /// <summary>
    /// The entry points whose state is unknown, each with the unresolved calls that may reach a failed component.
    /// </summary>
    public ImmutableArray<UnresolvedCallList> UnknownEntryPoints { get; init; } = [];
}

public sealed record EntryPointOutcome(string EntryPointId, OperationMode Mode, EntryPointState State);

/// <summary>One step in the propagation of a failure.</summary>
/// <param name="Round">0 for an initial failure; otherwise, one more than the round of the last failure that caused it.</param>
/// <param name="ComponentId">The ID of the affected component.</param>
/// <param name="State">The resulting state: down, possibly down or degraded.</param>
/// <param name="CauseComponentId">The ID of the component whose failure caused this one, or null in round 0.</param>
public sealed record FailurePropagationStep(int Round, string ComponentId, EntryPointState State, string? CauseComponentId);
