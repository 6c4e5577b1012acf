namespace Spof.Model;

/// <summary>Whether what is left after one loss can carry the load.</summary>
public sealed record CapacityAssessment
{
    /// <summary>What every load was multiplied by; 1 is the load as it is declared or kept by an autoscaler.</summary>
    public decimal LoadFactor { get; init; } = 1;

    /// <summary>One entry for each component whose load is known, and for each other one with several instances.</summary>
    public ImmutableArray<GroupLoad> Groups { get; init; } = [];

    /// <summary>Every single loss that overloads something, with what follows from it.</summary>
    public ImmutableArray<Cascade> Cascades { get; init; } = [];
}

/// <summary>The instances of one component under load.</summary>
public sealed record GroupLoad
{
    public required string ComponentId { get; init; }

    /// <summary>Instances before the loss; an autoscaler is taken at its minimum.</summary>
    public int Instances { get; init; }

    /// <summary>Load of all instances together; null when it is not known.</summary>
    public decimal? Load { get; init; }

    public string? Unit { get; init; }

    /// <summary>Load before the loss as a share of what the instances take for sure.</summary>
    public decimal? Utilisation { get; init; }

    /// <summary>Instances that carry the load.</summary>
    public int? Needed { get; init; }

    /// <summary>One instance, the host that holds most instances, the zone that does.</summary>
    public ImmutableArray<SurvivorLoad> Losses { get; init; } = [];

    /// <summary>The worst of the losses that leave something; <see cref="LoadVerdict.NoneLeft"/> when none does. Null when the load is not known.</summary>
    public LoadVerdict? Verdict { get; init; }

    /// <summary>The least margin of these losses.</summary>
    public decimal? Margin { get; init; }

    /// <summary>Why the load is not known; null when it is.</summary>
    public string? UnknownReason { get; init; }
}

public enum LoadVerdict
{
    /// <summary>What is left takes the load.</summary>
    Carried,

    /// <summary>What is left cannot take the load.</summary>
    Overloaded,

    /// <summary>Nothing is left.</summary>
    NoneLeft,

    /// <summary>It depends on something that is not known.</summary>
    Unknown,
}

/// <param name="Class">What is lost: one instance, one host or one zone.</param>
/// <param name="Lost">Instances that are certainly lost with it.</param>
/// <param name="Utilisation">Load as a share of what the others take for sure, from 0; null when nothing is left.</param>
/// <param name="Margin">
/// By which share the load may grow until the others are full, below 0 when they are overfull; null when nothing is left or there is no load.
/// </param>
/// <param name="Verdict">Whether the others carry the load.</param>
/// <param name="Reason">What an unknown verdict depends on; else null.</param>
public sealed record SurvivorLoad(
    FailureClass Class,
    int Lost,
    decimal? Utilisation,
    decimal? Margin,
    LoadVerdict Verdict,
    string? Reason = null
);

/// <summary>What a loss overloads, in the order in which it falls.</summary>
/// <param name="Loss">What is lost.</param>
/// <param name="Verdict">Possible where a load is only what an autoscaler keeps.</param>
/// <param name="Steps">Overloaded components by round, then by id.</param>
/// <param name="Stops">Ids of all entry points that stop reading or writing in the end.</param>
/// <param name="StopsByLoad">Those of them that would go on if the others could carry the load.</param>
/// <param name="Modes">What of these stops.</param>
/// <param name="Witness">Component ids from an overloaded one up to the most critical of these.</param>
public sealed record Cascade(
    FailureEvent Loss,
    Verdict Verdict,
    ImmutableArray<Overload> Steps,
    ImmutableArray<string> Stops,
    ImmutableArray<string> StopsByLoad,
    ImmutableArray<Mode> Modes,
    ImmutableArray<string> Witness
);

/// <summary>A component whose remaining instances get more than they can take, so that they fall too.</summary>
/// <param name="Round">1 for what the loss itself overloads, one more for what that overloads in turn.</param>
/// <param name="ComponentId">The component.</param>
/// <param name="Instances">Instances that are left.</param>
/// <param name="Load">Load that they get.</param>
/// <param name="Capacity">Load that they can take.</param>
/// <param name="From">Ids of the components whose load moved here; empty when only instances of its own are lost.</param>
public sealed record Overload(
    int Round,
    string ComponentId,
    int Instances,
    decimal Load,
    decimal Capacity,
    ImmutableArray<string> From
)
{
    /// <summary>Load as a share of the capacity.</summary>
    public decimal Utilisation => Load / Capacity;
}
