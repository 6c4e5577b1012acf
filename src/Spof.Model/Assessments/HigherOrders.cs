namespace Spof.Model;

/// <summary>
/// The minimal cut sets of one entry point and mode that have more than two failures of instances or third parties. The counts
/// are exact, and the list is limited.
/// </summary>
public sealed record HigherOrderCutSets
{
    /// <summary>The id of the entry point.</summary>
    public required string EntryPointId { get; init; }

    /// <summary>The operation that was analyzed.</summary>
    public required OperationMode Mode { get; init; }

    /// <summary>
    /// For each number of simultaneous failures, from 1 to the requested maximum, how many minimal cut sets have that size.
    /// Only sets of instances and third parties that certainly cause an outage are counted.
    /// </summary>
    public ImmutableArray<CutSetCount> Counts { get; init; } = [];

    /// <summary>The cut sets of three or more failures, smallest first, up to the limit.</summary>
    public ImmutableArray<CutSet> CutSets { get; init; } = [];

    /// <summary>The reason why the cut sets were not computed; null if they were.</summary>
    public string? NotComputedReason { get; init; }
}

/// <summary>The number of minimal cut sets of one order.</summary>
/// <param name="Order">The number of failures in each cut set.</param>
/// <param name="Sets">The number of minimal cut sets, capped at the maximum value of the type.</param>
public sealed record CutSetCount(int Order, ulong Sets);
