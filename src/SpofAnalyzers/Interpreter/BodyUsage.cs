using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Holds what the calling contexts of one body share within a call graph. These small tables stay in the processor's cache
/// while the body is evaluated, unlike tables for the whole program.
/// </summary>
internal sealed class BodyUsage(MethodBody body)
{
    private readonly bool[] _isBlockReached = new bool[body.Graph.Blocks.Length];

    /// <summary>The call-graph node of each context in which the body is called.</summary>
    public Dictionary<CallingContext, CallNode> Nodes { get; } = [];

    /// <summary>The calls and member accesses with unknown operands. All contexts with equal type arguments share them.</summary>
    public Dictionary<CallSite, EvaluatedCall> CallTemplates { get; } = [];

    /// <summary>The contexts in which the body is on the stack.</summary>
    public Stack<CallingContext> Activations { get; } = [];

    /// <summary>The work on the body in all contexts, without that on its callees.</summary>
    public long Steps { get; set; }

    /// <summary>True if the body has been so expensive that further contexts are evaluated with less precision.</summary>
    public bool IsExpensive => Steps > InterpreterLimits.MaxExactMethodSteps;

    /// <summary>Returns true if a block of the body can run in some context.</summary>
    public bool IsReached(BasicBlock block) => _isBlockReached[block.Ordinal];

    public void MarkReached(BasicBlock block) => _isBlockReached[block.Ordinal] = true;

    /// <summary>
    /// Returns the recursion depth of a call to the body. A pipeline of nested closures, such as middleware, does not count as
    /// recursion: each step passes on fewer nested closures than it received, so the calls terminate.
    /// </summary>
    public int CountRecursion(CallingContext context)
    {
        if (Activations.Count == 0)
        {
            return 0;
        }

        var depth = context.GetClosureDepth();
        var isPipelineStep = Activations.All(outer => outer.GetClosureDepth() > depth);
        return isPipelineStep ? 0 : Activations.Count;
    }
}
