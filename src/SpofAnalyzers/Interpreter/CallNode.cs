using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Represents a method body with what is known about its receiver, type arguments and arguments. Equal contexts share one
/// call-graph node.
/// </summary>
internal sealed record CallingContext(MethodBody Body, Value This, TypeBinding? Types, ValueList<Value> Arguments)
{
    /// <summary>The variables that a lambda or local function captures, with their values.</summary>
    public ValueList<(ISymbol, Value)> Captures { get; init; } = ValueList<(ISymbol, Value)>.Empty;

    /// <summary>The condition under which startup code reaches the body; null outside of startup code.</summary>
    public Condition? StartupCondition { get; init; }

    /// <summary>True for middleware and filters, whose conditional calls may apply to any route.</summary>
    public bool IsFilter { get; init; }

    /// <summary>Returns the largest <see cref="Closure.Depth"/> among the inputs.</summary>
    public int GetClosureDepth() =>
        Math.Max(Arguments.GetMax(Closure.GetDepth), Captures.GetMax(capture => Closure.GetDepth(capture.Item2)));

    /// <summary>Returns the number of alternatives among the inputs. An input with a single value has none.</summary>
    public int CountAlternatives() =>
        Arguments
            .Append(This)
            .Concat(Captures.Select(capture => capture.Item2))
            .Sum(input => (input as Union)?.Alternatives.Count ?? 0);

    public override int GetHashCode()
    {
        var target = Hash.Combine(Body.GetHashCode(), Hash.Combine(This.GetHashCode(), Types?.GetHashCode() ?? 0));
        var inputs = Hash.Combine(Arguments.GetHashCode(), Captures.GetHashCode());
        return Hash.Combine(Hash.Combine(target, inputs), StartupCondition?.GetHashCode() ?? 0);
    }
}

/// <summary>A position in a body from which the analysis can continue after a call has failed.</summary>
/// <param name="Block">The basic block.</param>
/// <param name="State">The state at the start of the block.</param>
/// <param name="Operation">The operation that makes the call.</param>
internal sealed record FlowPoint(BasicBlock Block, FlowState State, IOperation Operation);

/// <summary>Represents a call-graph edge: a call to a source method, a remote call or an unresolved call.</summary>
/// <param name="Location">The call in the source.</param>
/// <param name="Condition">The path condition within the caller.</param>
internal sealed record CallEdge(SyntaxNode Location, Condition Condition)
{
    public CallNode? Callee { get; init; }

    public RemoteCall? RemoteCall { get; init; }

    /// <summary>The position in the caller's body; null if the caller has no body.</summary>
    public FlowPoint? Point { get; init; }

    /// <summary>The maximum strength of a dependency that is reached through this edge.</summary>
    public CallDependencyStrength MaxStrength { get; init; } = CallDependencyStrength.Hard;

    /// <summary>The reason that the strength is limited, or that the call was not resolved.</summary>
    public CallReason? Reason { get; init; }

    /// <summary>For an unresolved call, where its target is.</summary>
    public UnresolvedTarget Target { get; init; }

    public CallMode Mode { get; init; }
}

/// <summary>Identifies an object within the node that creates it.</summary>
internal sealed record AllocationSite(SyntaxNode Syntax, ClosedType? Type, string MemberName, int Iteration);

/// <summary>Specifies how the outcome of a callee reaches its caller.</summary>
internal enum CallMode
{
    /// <summary>The caller receives the callee's result or exception.</summary>
    Direct,

    /// <summary>A library runs the callee and passes on its exception.</summary>
    Callback,

    /// <summary>The callee runs independently, like an event handler.</summary>
    Background,

    /// <summary>The callee runs on a thread of its own, where an unhandled exception ends the process.</summary>
    Thread,
}

/// <summary>
/// Represents a method body in one calling context, or calls that a framework makes, as when it creates a service.
/// </summary>
internal sealed class CallNode(int id, CallingContext? context)
{
    private Dictionary<AllocationSite, Instance>? _allocations;

    public int Id { get; } = id;

    /// <summary>The body and its inputs; null for a node whose calls a framework makes.</summary>
    public CallingContext? Context { get; } = context;

    public List<CallEdge> Edges { get; } = [];

    /// <summary>True once the body has been evaluated, so that it gets no more edges.</summary>
    public bool IsEvaluated { get; private set; }

    /// <summary>The returned value. It is unknown until the body has been evaluated.</summary>
    public Value Result { get; set; } = Value.Unknown;

    /// <summary>The variables when the body returns, if it has <c>out</c> or <c>ref</c> parameters.</summary>
    public FlowState? ExitState { get; set; }

    /// <summary>True if skipping one of the body's calls means failure. See <see cref="LibraryCalls.IsSuccessCall"/>.</summary>
    public bool HasSuccessCall { get; set; }

    /// <summary>The objects that the body has created, by expression, member name and loop iteration.</summary>
    public Dictionary<AllocationSite, Instance> Allocations => _allocations ??= [];

    /// <summary>
    /// Ends the evaluation. A block that was evaluated several times added duplicate edges; the last has the final state and is
    /// kept.
    /// </summary>
    public void Complete()
    {
        IsEvaluated = true;
        if (Edges.Count > 1)
        {
            RemoveDuplicateEdges();
        }

        Edges.TrimExcess();
        // Only a failure pass evaluates a body again, and it starts at an edge.
        _allocations = Edges.Count == 0 ? null : _allocations;
    }

    private void RemoveDuplicateEdges()
    {
        var positions = new Dictionary<CallEdge, int>(Edges.Count, SameCallComparer.Instance);
        for (var index = 0; index < Edges.Count; index++)
        {
            var edge = Edges[index];
            Edges[positions.GetOrAdd(edge, _ => positions.Count)] = edge;
        }

        Edges.RemoveRange(positions.Count, Edges.Count - positions.Count);
    }

    /// <summary>Compares edges without the states at their calls.</summary>
    private sealed class SameCallComparer : IEqualityComparer<CallEdge>
    {
        public static SameCallComparer Instance { get; } = new();

        public bool Equals(CallEdge x, CallEdge y) => x.Point?.Operation == y.Point?.Operation && x with { Point = y.Point } == y;

        public int GetHashCode(CallEdge edge) =>
            Hash.Combine(edge.Location.GetHashCode(), Hash.Combine(edge.Callee?.Id ?? 0, edge.Condition.GetHashCode()));
    }
}

/// <summary>Specifies what is known of the target of an unresolved call.</summary>
internal enum UnresolvedTarget
{
    /// <summary>It can be the program's own code.</summary>
    Any,

    /// <summary>It is in a package, and may contact a server of its own.</summary>
    Package,

    /// <summary>It is in a missing package, and nothing suggests a server. It only prevents the claim that there is no dependency.</summary>
    PackageHelper,

    /// <summary>It is code that the setup method of a missing package may add. It is not assumed to use the program's clients.</summary>
    PackageSetup,

    /// <summary>Its failure does not affect the entry point. It only prevents the claim that there is no dependency.</summary>
    Optional,
}
