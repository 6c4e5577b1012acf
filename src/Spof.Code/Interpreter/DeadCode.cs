using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>Finds the branches that a program never takes, in the methods that its entry points reach.</summary>
internal sealed class DeadCode(CallGraph graph)
{
    private readonly ILookup<SyntaxTree?, MethodBody> _bodiesByTree = graph.ReachedBodies.ToLookup(body =>
        (SyntaxTree?)body.Syntax.SyntaxTree
    );

    /// <summary>Returns true if the code cannot run. Returns false for a method that no entry point reaches, because nothing is known of it.</summary>
    public bool Contains(Location location)
    {
        List<bool> isReached =
        [
            .. from body in _bodiesByTree[location.SourceTree]
            from block in body.Graph.Blocks
            where
                block
                    .Operations.Append(block.BranchValue)
                    .Any(operation => operation?.Syntax.Span.Contains(location.SourceSpan) == true)
            select graph.GetUsage(body).IsReached(block),
        ];
        return !graph.IsStepLimitExceeded
            && isReached.Count > 0
            && !isReached.Contains(true)
            && !HasRefAliases(location.SourceTree!.GetRoot());
    }

    /// <summary>Returns the statements and expressions in the branches that are never taken.</summary>
    public IEnumerable<SyntaxNode> FindAll() =>
        from body in graph.ReachedBodies
        from block in body.Graph.Blocks
        where !graph.IsStepLimitExceeded && !graph.GetUsage(body).IsReached(block) && !HasRefAliases(body.Syntax)
        from operation in block.Operations
        select operation.Syntax;

    /// <summary>Returns true for code with a ref local or a ref return, because the interpreter does not follow writes through them.</summary>
    public static bool HasRefAliases(SyntaxNode code) => code.DescendantNodes().Any(node => node is RefExpressionSyntax);
}
