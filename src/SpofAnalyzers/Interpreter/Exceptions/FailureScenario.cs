using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>Represents the effect on a call that may or may not fail because of the unavailable dependency.</summary>
internal sealed record PossibleFailure : Value;

/// <summary>Represents one exit of a method body in a failure pass.</summary>
/// <param name="Value">The exception or result.</param>
/// <param name="Condition">The path condition.</param>
/// <param name="Block">The block that throws or returns.</param>
internal sealed record BodyExit(Value Value, Condition Condition, BasicBlock Block);

/// <summary>
/// Holds the input and output of a failure pass: an evaluation of a method body in which one call, and all later calls to the
/// same dependency, fail.
/// </summary>
/// <param name="start">The call that fails first.</param>
/// <param name="effect">The <see cref="ThrownException"/> exception that the call throws, or the value that it returns.</param>
/// <param name="findEffect">Returns the effect on a later call, given its edges; null if it succeeds.</param>
internal sealed class FailureScenario(FlowPoint start, Value effect, Func<List<CallEdge>, Value?> findEffect)
{
    public FlowPoint Start { get; } = start;

    public Value Effect { get; } = effect;

    /// <summary>The exceptions and results with which the body ends.</summary>
    public List<BodyExit> Exits { get; } = [];

    /// <summary>True if a background worker keeps running after the failure although it has not done its work.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>The reason why the work may fail even if the body returns normally; null if there is none.</summary>
    public string? HiddenFailureReason { get; set; }

    /// <summary>True if an object that receives messages catches the failure without a fallback value.</summary>
    public bool IsMessageDropped { get; set; }

    /// <summary>True if a handler of the failure ends the process on some path.</summary>
    public bool CanEndProcess { get; set; }

    /// <summary>The reason that the outcome is unknown, or null if the pass followed all paths.</summary>
    public string? UnknownReason { get; set; }

    /// <summary>The blocks that the pass has reached.</summary>
    public HashSet<BasicBlock> ReachedBlocks { get; } = [];

    /// <summary>True if the first call has the same effect each time it runs.</summary>
    public bool IsPersistent { get; init; }

    /// <summary>True if a path leads back to the first call after it has failed.</summary>
    public bool IsRepeated =>
        ReachedBlocks.Any(block =>
            block != Start.Block
            && (block.FallThroughSuccessor?.Destination == Start.Block || block.ConditionalSuccessor?.Destination == Start.Block)
        );

    /// <summary>True if a continuation has received the failed task.</summary>
    public bool HasContinuation { get; set; }

    public Value? FindEffect(List<CallEdge> edges) => edges.Count == 0 ? null : findEffect(edges);
}
