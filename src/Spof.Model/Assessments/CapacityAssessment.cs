namespace Spof.Model;

/// <summary>The analysis of whether the remaining instances can handle the load after one failure.</summary>
public sealed record CapacityAssessment
{
    /// <summary>
    /// The factor by which every load was multiplied. At 1, a component has the load that the user declared, or the load that
    /// its autoscaler aims for.
    /// </summary>
    public decimal LoadFactor { get; init; } = 1;

    /// <summary>One entry for each component that has a known load or several instances.</summary>
    public ImmutableArray<ComponentLoad> Groups { get; init; } = [];

    /// <summary>Each single failure that causes an overload, with its consequences.</summary>
    public ImmutableArray<CascadingFailure> Cascades { get; init; } = [];
}

/// <summary>The load on the instances of one component, before and after a failure.</summary>
public sealed record ComponentLoad
{
    /// <summary>The id of the component.</summary>
    public required string ComponentId { get; init; }

    /// <summary>The number of instances before the failure. For an autoscaled component, this is the minimum.</summary>
    public int Instances { get; init; }

    /// <summary>The total load of all instances; null if it is unknown.</summary>
    public decimal? Load { get; init; }

    /// <summary>The unit of the load, such as "rps" or "cores".</summary>
    public string? Unit { get; init; }

    /// <summary>The load before the failure, as a share of the guaranteed capacity.</summary>
    public decimal? Utilisation { get; init; }

    /// <summary>The number of instances that the load requires.</summary>
    public int? Needed { get; init; }

    /// <summary>
    /// The load after the failure of one instance, of the host with the most instances, and of the zone with the most
    /// instances.
    /// </summary>
    public ImmutableArray<SurvivorLoad> Losses { get; init; } = [];

    /// <summary>
    /// The worst result of the failures that leave an instance running; <see cref="LoadOutcome.NoSurvivors"/> if none does. Null
    /// if the load is unknown.
    /// </summary>
    public LoadOutcome? Verdict { get; init; }

    /// <summary>The smallest <see cref="SurvivorLoad.Margin"/> of the analyzed failures.</summary>
    public decimal? Margin { get; init; }

    /// <summary>The reason why the load is unknown; null if it is known.</summary>
    public string? UnknownReason { get; init; }
}

/// <summary>Specifies whether the instances that remain after a failure can handle the load.</summary>
public enum LoadOutcome
{
    /// <summary>The remaining instances can handle the load.</summary>
    Carried,

    /// <summary>The remaining instances cannot handle the load.</summary>
    Overloaded,

    /// <summary>No instance remains.</summary>
    NoSurvivors,

    /// <summary>The result depends on an unknown value.</summary>
    Unknown,
}

/// <summary>The load on the instances that remain after one failure.</summary>
/// <param name="Class">The kind of the failure: one instance, one host or one zone.</param>
/// <param name="Lost">The number of instances that certainly fail.</param>
/// <param name="Utilisation">
/// The load as a share of the guaranteed capacity of the remaining instances; null if no instance remains.
/// </param>
/// <param name="Margin">
/// The share by which the load can grow until the remaining instances are at capacity. It is negative if they are overloaded,
/// and null if no instance remains or there is no load.
/// </param>
/// <param name="Verdict">Whether the remaining instances can handle the load.</param>
/// <param name="Reason">The unknown value that the result depends on; null if the result is known.</param>
public sealed record SurvivorLoad(
    FailureClass Class,
    int Lost,
    decimal? Utilisation,
    decimal? Margin,
    LoadOutcome Verdict,
    string? Reason = null
);

/// <summary>A cascading failure: the components that one failure overloads, in the order in which they fail.</summary>
/// <param name="Loss">The initial failure.</param>
/// <param name="Verdict">Possible if a load is only inferred from an autoscaler's target utilization; otherwise certain.</param>
/// <param name="Steps">The overloaded components, sorted by round and id.</param>
/// <param name="Stops">The ids of all entry points whose reads or writes fail at the end of the cascade.</param>
/// <param name="StopsByLoad">The ids of the entry points that fail only because of the overload.</param>
/// <param name="Modes">The operations (reads, writes) that fail for the affected entry points.</param>
/// <param name="Witness">
/// The path of the failure: component ids from an overloaded component to the most critical affected entry point.
/// </param>
public sealed record CascadingFailure(
    FailureEvent Loss,
    OutageCertainty Verdict,
    ImmutableArray<Overload> Steps,
    ImmutableArray<string> Stops,
    ImmutableArray<string> StopsByLoad,
    ImmutableArray<OperationMode> Modes,
    ImmutableArray<string> Witness
);

/// <summary>A component that fails because the load exceeds the capacity of its remaining instances.</summary>
/// <param name="Round">
/// The step of the cascade: 1 if the initial failure causes the overload, 2 if an overload of round 1 does, and so on.
/// </param>
/// <param name="ComponentId">The id of the component.</param>
/// <param name="Instances">The number of remaining instances.</param>
/// <param name="Load">The load on the remaining instances.</param>
/// <param name="Capacity">The capacity of the remaining instances.</param>
/// <param name="From">The ids of the components whose load moved to this one; empty if only its own instances failed.</param>
public sealed record Overload(
    int Round,
    string ComponentId,
    int Instances,
    decimal Load,
    decimal Capacity,
    ImmutableArray<string> From
)
{
    /// <summary>The load as a share of the capacity.</summary>
    public decimal Utilisation => Load / Capacity;
}
