namespace SpofAnalyzers.Flow;

/// <summary>The input and output of a failure pass: one call of a body fails, and later calls of the same dependency fail too.</summary>
/// <param name="start">The call that fails first.</param>
/// <param name="effect">What it does: it throws a <see cref="Thrown"/> value, or it returns another value.</param>
/// <param name="findEffect">Returns the effect on a later call, given its edges; null if it succeeds.</param>
internal sealed class FailureScenario(FlowPoint start, Value effect, Func<List<CallEdge>, Value?> findEffect)
{
    public FlowPoint Start { get; } = start;

    public Value Effect { get; } = effect;

    /// <summary>The exceptions and results with which the body ends.</summary>
    public List<Option> Exits { get; } = [];

    /// <summary>True if a worker continues although it has not done its work.</summary>
    public bool IsAbandoned { get; set; }

    /// <summary>Why the outcome is unknown; null if the pass has followed all paths.</summary>
    public string? UnknownReason { get; set; }

    public Value? FindEffect(List<CallEdge> edges) => edges.Count == 0 ? null : findEffect(edges);
}
