using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Creates one call graph node for each class that a library instantiates and calls.</summary>
internal sealed class CallbackNodes(CallGraph graph)
{
    private readonly Dictionary<ClosedType, CallNode> _nodesByType = [];

    /// <summary>Returns the node of a class. On first use, <paramref name="addCalls"/> receives an instance of it.</summary>
    public CallNode GetOrAdd(ClosedType type, Action<Value, CallScope> addCalls)
    {
        if (!_nodesByType.TryGetValue(type, out var node))
        {
            // The node is added first, because the class can use the library again.
            var scope = graph.CreateScope(type.Symbol.GetSyntax());
            _nodesByType.Add(type, node = scope.Node);
            addCalls(HandlerInvoker.CreateInstance(type, scope), scope);
        }

        return node;
    }
}
