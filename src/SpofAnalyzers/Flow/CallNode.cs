using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Flow;

/// <summary>The effect of an unavailable dependency, weakest first. A path is as strong as its weakest edge.</summary>
internal enum Need
{
    /// <summary>The dependency is called once, and the result is kept.</summary>
    Start,

    /// <summary>The work continues without it.</summary>
    Soft,

    /// <summary>The effect could not be determined.</summary>
    Unknown,

    /// <summary>The work fails.</summary>
    Hard,
}

/// <summary>A body with the abstract values that it runs on. Equal contexts share one call-graph node.</summary>
internal sealed record CallingContext(MethodBody Body, Value This, TypeBinding? Types, ValueList<Value> Arguments)
{
    public ValueList<(ISymbol, Value)> Captures { get; init; } = ValueList<(ISymbol, Value)>.Empty;

    /// <summary>The condition under which startup code reaches the body; null outside of startup code.</summary>
    public Condition? StartupCondition { get; init; }

    /// <summary>True for middleware and filters. They run for every request, so a conditional call applies to unknown routes.</summary>
    public bool IsFilter { get; init; }

    /// <summary>Returns the largest <see cref="Closure.Depth"/> among the inputs.</summary>
    public int GetClosureDepth() => Closure.GetDepth(Arguments.Concat(Captures.Select(capture => capture.Item2)));
}

/// <summary>A position in a body from which the analysis can continue after a call has failed.</summary>
/// <param name="Block">The basic block.</param>
/// <param name="State">The state at the start of the block.</param>
/// <param name="Operation">The operation that makes the call.</param>
internal sealed record FlowPoint(BasicBlock Block, FlowState State, IOperation Operation);

/// <summary>An edge of the call graph. It leads to a callee or out of the process, or it records a call that was not resolved.</summary>
/// <param name="Location">The call in the source.</param>
/// <param name="Condition">The path condition within the caller.</param>
internal sealed record CallEdge(SyntaxNode Location, Condition Condition)
{
    public CallNode? Callee { get; init; }

    public RemoteCall? Remote { get; init; }

    /// <summary>The position in the caller's body; null if the caller has no body.</summary>
    public FlowPoint? Point { get; init; }

    /// <summary>The strongest need that can pass this edge.</summary>
    public Need Limit { get; init; } = Need.Hard;

    /// <summary>Why the limit is not hard, or why the call was not resolved.</summary>
    public string? Reason { get; init; }

    public CallMode Mode { get; init; }
}

/// <summary>How the outcome of a callee reaches its caller.</summary>
internal enum CallMode
{
    /// <summary>The caller receives the callee's result or exception.</summary>
    Direct,

    /// <summary>A library runs the callee and passes on its exception.</summary>
    Callback,

    /// <summary>The callee runs independently, like a timer or an event handler.</summary>
    Background,
}

/// <summary>A node of the call graph: a body in one calling context, or work that a framework does, such as creating a service.</summary>
internal sealed class CallNode(int id, CallingContext? context)
{
    private Dictionary<(SyntaxNode, string, int), Instance>? _allocations;

    public int Id { get; } = id;

    /// <summary>The body and its inputs; null for work that a framework does.</summary>
    public CallingContext? Context { get; } = context;

    public List<CallEdge> Edges { get; } = [];

    /// <summary>True once the body has been evaluated, so that it gets no more edges.</summary>
    public bool IsEvaluated { get; private set; }

    /// <summary>The returned value. It is unknown until the body has been evaluated.</summary>
    public Value Result { get; set; } = Value.Unknown;

    /// <summary>The variables when the body returns, if it has <c>out</c> or <c>ref</c> parameters.</summary>
    public FlowState? ExitState { get; set; }

    /// <summary>True if the body makes a call without which it has failed; see <see cref="LibraryCalls.IsSuccessCall"/>.</summary>
    public bool HasSuccessCall { get; set; }

    /// <summary>The objects that the body has created, by expression, member name and loop iteration.</summary>
    public Dictionary<(SyntaxNode, string, int), Instance> Allocations => _allocations ??= [];

    /// <summary>Ends the evaluation. A block that was visited again has repeated its edges, and the last ones have the final state.</summary>
    public void Complete()
    {
        IsEvaluated = true;
        if (Edges.Count > 1)
        {
            var distinct = Edges
                .GroupBy(edge => (edge with { Point = null }, edge.Point?.Operation))
                .Select(group => group.Last())
                .ToList();
            Edges.Clear();
            Edges.AddRange(distinct);
        }
    }
}
