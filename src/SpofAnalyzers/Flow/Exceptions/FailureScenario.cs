using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Flow;

/// <summary>The effect on a call of which it is unknown whether the unavailable dependency makes it fail.</summary>
internal sealed record PossibleFailure : Value;

/// <summary>A way in which a body ends in a failure pass.</summary>
/// <param name="Value">The exception or result.</param>
/// <param name="Condition">The path condition.</param>
/// <param name="Block">The block that throws or returns.</param>
internal sealed record BodyExit(Value Value, Condition Condition, BasicBlock Block);

/// <summary>The input and output of a failure pass: one call of a body fails, and later calls of the same dependency fail too.</summary>
/// <param name="start">The call that fails first.</param>
/// <param name="effect">What it does: it throws a <see cref="Thrown"/> value, or it returns another value.</param>
/// <param name="findEffect">Returns the effect on a later call, given its edges; null if it succeeds.</param>
internal sealed class FailureScenario(FlowPoint start, Value effect, Func<List<CallEdge>, Value?> findEffect)
{
    public FlowPoint Start { get; } = start;

    public Value Effect { get; } = effect;

    /// <summary>The exceptions and results with which the body ends.</summary>
    public List<BodyExit> Exits { get; } = [];

    /// <summary>True if a worker continues although it has not done its work.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>Why the outcome is unknown; null if the pass has followed all paths.</summary>
    public string? UnknownReason { get; set; }

    /// <summary>The blocks that the pass has reached.</summary>
    public HashSet<BasicBlock> Reached { get; } = [];

    /// <summary>True if the first call has the same effect each time it runs.</summary>
    public bool IsPersistent { get; init; }

    /// <summary>True if a path leads back to the first call after it has failed.</summary>
    public bool IsRepeated =>
        Reached.Any(block =>
            block != Start.Block
            && (block.FallThroughSuccessor?.Destination == Start.Block || block.ConditionalSuccessor?.Destination == Start.Block)
        );

    /// <summary>True if a continuation has received the failed task.</summary>
    public bool IsContinued { get; set; }

    public Value? FindEffect(List<CallEdge> edges) => edges.Count == 0 ? null : findEffect(edges);
}
