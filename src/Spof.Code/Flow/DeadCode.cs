using Microsoft.CodeAnalysis.CSharp.Syntax;
using SpofAnalyzers.Flow;

namespace Spof.Code.Flow;

/// <summary>Finds the branches that a program never takes, in the methods that its entry points reach.</summary>
internal sealed class DeadCode(CallGraph graph)
{
    private readonly ILookup<SyntaxTree?, MethodBody> _bodiesByTree = graph.ReachedBodies.ToLookup(body =>
        (SyntaxTree?)body.Syntax.SyntaxTree
    );

    /// <summary>Returns true if the code cannot run. Returns false for a method that no entry point reaches, because nothing is known of it.</summary>
    public bool Contains(Location location)
    {
        var blocks = _bodiesByTree[location.SourceTree]
            .SelectMany(body => body.Graph.Blocks)
            .Where(block =>
                block
                    .Operations.Append(block.BranchValue)
                    .Any(operation => operation?.Syntax.Span.Contains(location.SourceSpan) == true)
            )
            .ToList();
        return !graph.IsStepLimitExceeded
            && blocks.Count > 0
            && !graph.ReachedBlocks.Overlaps(blocks)
            && !HasRefAliases(location.SourceTree!);
    }

    // The interpreter does not follow a write through a ref local or a ref return.
    private static bool HasRefAliases(SyntaxTree tree) =>
        tree.GetRoot().DescendantNodes().Any(node => node is RefExpressionSyntax);
}
