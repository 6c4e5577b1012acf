namespace Spof.Analysis;

/// <summary>How an entry point stands after a loss, worst last.</summary>
public enum EntryPointState
{
    /// <summary>Nothing it needs is gone.</summary>
    Up,

    /// <summary>It goes on with less: something it needs softly is gone.</summary>
    Degraded,

    /// <summary>Nothing that it is known to need is gone, but it may need what is: a call on its way leads nobody knows where, or nothing shows who needs what is gone.</summary>
    NotKnown,

    /// <summary>It stops if what is unknown is read unfavourably.</summary>
    PossiblyStopped,

    /// <summary>It stops.</summary>
    Stopped,
}

/// <summary>The answer to "if this disappears, what stops?".</summary>
public sealed record WhatIfResult
{
    public required string TargetId { get; init; }

    /// <summary>Ids of the components and domains that are gone, as asked, in order.</summary>
    public ImmutableArray<string> Lost { get; init; } = [];

    /// <summary>Of what is gone, the components that have instances left.</summary>
    public ImmutableArray<PartialLoss> Partly { get; init; } = [];

    /// <summary>The state of every service and its routes, in the order of <see cref="ServiceMap.Services"/>.</summary>
    public ImmutableArray<ServiceOutcome> Services { get; init; } = [];

    /// <summary>One state per entry point and mode, in the order of the target.</summary>
    public ImmutableArray<EntryPointOutcome> Outcomes { get; init; } = [];

    /// <summary>What falls, in the order in which it falls; what is lost itself, or overloaded, is round 0.</summary>
    public ImmutableArray<WhatIfStep> Steps { get; init; } = [];

    /// <summary>What falls because it gets more load than what is left of it can take, in the order in which it falls.</summary>
    public ImmutableArray<(Overload Overload, Verdict Verdict)> Overloads { get; init; } = [];

    /// <summary>Ids of entry points that stop in reading or writing.</summary>
    public ImmutableArray<string> Stops { get; init; } = [];

    /// <summary>Ids of entry points that go on in reading and writing.</summary>
    public ImmutableArray<string> Survives { get; init; } = [];

    /// <summary>Entry points of which nobody can say whether they go on, each with the calls that may lead to what is gone.</summary>
    public ImmutableArray<OpenCalls> NotKnown { get; init; } = [];
}

public sealed record EntryPointOutcome(string EntryPointId, Mode Mode, EntryPointState State);

/// <param name="Round">0 for what is lost itself, else one more than the last thing that had to fall first.</param>
/// <param name="ComponentId">What falls.</param>
/// <param name="State">Stopped, possibly stopped or degraded.</param>
/// <param name="Modes">The functions that fall: read, write or both.</param>
/// <param name="BecauseOf">The component whose fall brings this one down; null in round 0.</param>
public sealed record WhatIfStep(
    int Round,
    string ComponentId,
    EntryPointState State,
    ImmutableArray<Mode> Modes,
    string? BecauseOf
);
