namespace Spof.Analysis.FaultTrees;

/// <summary>Specifies which results to compute for a fault tree, and the memory limit.</summary>
public sealed record FaultTreeOptions
{
    /// <summary>
    /// The largest number of events in a minimal cut set, or null for no limit. All sets within the limit are found.
    /// </summary>
    public int? MaxOrder { get; init; }

    public bool ShouldFindCutSets { get; init; } = true;

    /// <summary>Whether to compute the top event probability and importance measures. Every event needs a probability.</summary>
    public bool ShouldComputeProbability { get; init; } = true;

    /// <summary>The maximum number of nodes in a decision diagram before it is abandoned. A node takes about 30 bytes.</summary>
    public int NodeLimit { get; init; } = 1 << 24;

    public FaultTreeEngine Engine { get; init; }
}

/// <summary>The algorithm that finds minimal cut sets. All algorithms give the same result.</summary>
public enum FaultTreeEngine
{
    /// <summary>
    /// Uses the BDD when all cut sets are requested, and bottom-up computation when the order is limited. Falls back to the other
    /// algorithm if the diagram grows too large.
    /// </summary>
    Automatic,

    /// <summary>Combines the cut sets of children, gate by gate.</summary>
    BottomUp,

    /// <summary>Extracts the minimal solutions of the BDD.</summary>
    MinimalSolutions,
}
