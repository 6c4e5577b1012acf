namespace SpofAnalyzers.Code;

/// <summary>Analyzes the branches of a function syntactically.</summary>
internal static class BranchAnalysis
{
    /// <summary>
    /// Returns true if two nodes are in different arms of a branch, or the first is in a guard clause that exits.
    /// </summary>
    public static bool AreMutuallyExclusive(SyntaxNode first, SyntaxNode second)
    {
        if (first.SyntaxTree != second.SyntaxTree)
        {
            return false;
        }

        // Find the ancestor of the first node whose parent is the lowest common ancestor of both nodes.
        SyntaxNode? firstAncestor = first;
        while (firstAncestor.Parent is { } parent && !parent.Span.Contains(second.Span))
        {
            firstAncestor = parent;
        }

        return firstAncestor.Parent switch
        {
            IfStatementSyntax { Else: { } otherwise } choice => firstAncestor == choice.Statement
                ? otherwise.Span.Contains(second.Span)
                : firstAncestor == otherwise && choice.Statement.Span.Contains(second.Span),
            ConditionalExpressionSyntax choice => firstAncestor != choice.Condition
                && !choice.Condition.Span.Contains(second.Span),
            SwitchStatementSyntax choice => firstAncestor is SwitchSectionSyntax && !choice.Expression.Span.Contains(second.Span),
            SwitchExpressionSyntax choice => firstAncestor is SwitchExpressionArmSyntax
                && !choice.GoverningExpression.Span.Contains(second.Span),
            BlockSyntax => IsGuardClauseContaining(firstAncestor, first),
            CompilationUnitSyntax => firstAncestor is GlobalStatementSyntax { Statement: var statement }
                && IsGuardClauseContaining(statement, first),
            _ => false,
        };
    }

    /// <summary>Returns true if a node runs only under some condition within its function.</summary>
    public static bool IsConditional(SyntaxNode node)
    {
        for (
            var current = node;
            current.Parent
                is { } parent
                    and not (MemberDeclarationSyntax or AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax);
            current = parent
        )
        {
            var isInBranch = parent switch
            {
                IfStatementSyntax ifStatement => current != ifStatement.Condition,
                ConditionalExpressionSyntax conditional => current != conditional.Condition,
                _ => parent is SwitchSectionSyntax or SwitchExpressionArmSyntax or CatchClauseSyntax,
            };
            if (isInBranch)
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsGuardClauseContaining(SyntaxNode statement, SyntaxNode node) =>
        statement is IfStatementSyntax { Statement: var guarded }
        && guarded.Span.Contains(node.Span)
        && guarded is BlockSyntax { Statements: [.., ReturnStatementSyntax or ThrowStatementSyntax] };
}
