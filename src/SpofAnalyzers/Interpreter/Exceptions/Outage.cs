namespace SpofAnalyzers.Interpreter;

/// <summary>Describes how a call-graph node ends if a dependency is unavailable.</summary>
/// <param name="Dependency">The dependency; null for a call that could not be resolved.</param>
/// <param name="Route">The route of the dependency that is called; null if it is unknown.</param>
/// <param name="Effect">
/// A <see cref="ThrownException"/>, <see cref="Handled"/>, <see cref="Abandoned"/>, or the value that the node returns instead of
/// its normal result.
/// </param>
/// <param name="MaxStrength">The maximum dependency strength that the path to the call allows.</param>
internal sealed record Outage(RemoteDependency? Dependency, string? Route, Value Effect, CallDependencyStrength MaxStrength)
{
    /// <inheritdoc cref="DependencyTarget.ChoiceReason"/>
    public string? ChoiceReason { get; init; }

    /// <summary>The node completes, and its caller cannot tell that something has failed.</summary>
    public static Value Handled { get; } = new MarkerValue(nameof(Handled));

    /// <summary>The node completes, but its background work is not done.</summary>
    public static Value Abandoned { get; } = new MarkerValue(nameof(Abandoned));

    /// <summary>An object that receives messages only logs the failure. A worker then loses its work, but a route continues.</summary>
    public static Value MessageDropped { get; } = new MarkerValue(nameof(MessageDropped));

    /// <summary>An unhandled exception ends the process. No caller can catch it.</summary>
    public static Value Crashed { get; } = new MarkerValue(nameof(Crashed));

    /// <summary>A handler of the failure ends the process on purpose.</summary>
    public static Value Exited { get; } = new MarkerValue(nameof(Exited));

    /// <summary>What the failed call does with the data of its server.</summary>
    public StoreOperation Operation { get; init; } = StoreOperation.Write;

    /// <summary>Represents all unresolved calls whose failure has no effect.</summary>
    public static Outage OptionalUnresolvedCall { get; } =
        new(Dependency: null, Route: null, Handled, CallDependencyStrength.Soft) { Target = UnresolvedTarget.Optional };

    /// <inheritdoc cref="CallEdge.Target"/>
    public UnresolvedTarget Target { get; init; }

    public bool IsFailure => Effect == Exited || ResultIntrinsics.IsError(Effect);

    public bool IsCrash => Effect == Crashed;

    /// <summary>True if a worker or consumer continues without having done its work.</summary>
    public bool LeavesWorkUndone => Effect == Abandoned || Effect == MessageDropped;

    /// <summary>Leaves out exceptions, which are expensive to hash and rarely the only difference.</summary>
    public override int GetHashCode() =>
        Hash.Combine(
            Dependency?.GetHashCode() ?? 0,
            (Route?.GetHashCode() ?? 0) + (int)MaxStrength + ((Effect as Instance)?.GetHashCode() ?? 0)
        );
}

/// <summary>Represents a linked list of source locations that ends in a remote call. Paths can share their tails.</summary>
internal sealed class CallPath(SyntaxNode first, CallPath? rest)
{
    private readonly SyntaxNode _first = first;
    private readonly CallPath? _rest = rest;

    public int Length { get; } = 1 + (rest?.Length ?? 0);

    public IEnumerable<SyntaxNode> Locations
    {
        get
        {
            for (var path = this; path is not null; path = path._rest)
            {
                yield return path._first;
            }
        }
    }
}

/// <summary>Holds the condition and the call path of an <see cref="Outage"/>.</summary>
/// <param name="Condition">The condition under which the call is made.</param>
/// <param name="Path">The first path that was found.</param>
/// <param name="Reason">The reason that the dependency is not hard, or null if it is.</param>
internal readonly record struct OutageDetails(Condition Condition, CallPath? Path, CallReason? Reason)
{
    /// <summary>
    /// The condition including the part that selects one of several call targets in the node, such as the implementations of an
    /// interface. That part cancels out if all the targets fail.
    /// </summary>
    public Condition LocalCondition { get; init; } = Condition.False;

    /// <summary>
    /// A sequence number for the last change of <see cref="Condition"/>, so that callers process each change once.
    /// </summary>
    public int Version { get; init; }
}
