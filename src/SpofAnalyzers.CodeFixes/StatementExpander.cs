using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Replaces an expression statement or a lambda's expression body with several statements.</summary>
internal static class StatementExpander
{
    /// <summary>
    /// Returns the root with the expression replaced by the statements, or null if statements are not allowed there.
    /// </summary>
    public static SyntaxNode? ReplaceWithStatements(
        SyntaxNode root,
        ExpressionSyntax expression,
        IReadOnlyList<StatementSyntax> statements
    )
    {
        var endOfLine = GetEndOfLine(root);
        switch (expression.Parent)
        {
            case LambdaExpressionSyntax lambda:
                return root.ReplaceNode(
                    lambda,
                    lambda
                        .WithArrowToken(lambda.ArrowToken.WithTrailingTrivia(endOfLine))
                        .WithExpressionBody(null)
                        .WithBlock(CreateBlock(statements, endOfLine))
                );
            case ExpressionStatementSyntax { Parent: BlockSyntax or SwitchSectionSyntax } statement:
                return root.ReplaceNode(
                    statement,
                    TransferTrivia(statements, statement, endOfLine)
                        .Select(s => s.WithAdditionalAnnotations(Formatter.Annotation))
                );
            case ExpressionStatementSyntax { Parent: GlobalStatementSyntax global }:
                return root.ReplaceNode(
                    global,
                    TransferTrivia(statements, global, endOfLine).Select(SyntaxFactory.GlobalStatement)
                );
            case ExpressionStatementSyntax embedded:
                return root.ReplaceNode(
                    embedded,
                    CreateBlock(statements, endOfLine).WithTrailingTrivia(embedded.GetTrailingTrivia())
                );
            default:
                return null;
        }
    }

    /// <summary>Returns the line ending that the file uses, or CRLF if it has only one line.</summary>
    public static SyntaxTrivia GetEndOfLine(SyntaxNode root) =>
        root.DescendantTrivia().FirstOrDefault(t => t.IsKind(SyntaxKind.EndOfLineTrivia)) is { RawKind: not 0 } used
            ? used
            : SyntaxFactory.CarriageReturnLineFeed;

    private static BlockSyntax CreateBlock(IReadOnlyList<StatementSyntax> statements, SyntaxTrivia endOfLine) =>
        SyntaxFactory
            .Block(
                SyntaxFactory.Token(default, SyntaxKind.OpenBraceToken, SyntaxFactory.TriviaList(endOfLine)),
                SyntaxFactory.List(statements.Select(s => s.WithoutLeadingTrivia().WithTrailingTrivia(endOfLine))),
                SyntaxFactory.Token(default, SyntaxKind.CloseBraceToken, default)
            )
            .WithAdditionalAnnotations(Formatter.Annotation);

    private static IEnumerable<StatementSyntax> TransferTrivia(
        IReadOnlyList<StatementSyntax> statements,
        SyntaxNode replacedNode,
        SyntaxTrivia endOfLine
    ) =>
        statements.Select(
            (statement, index) =>
            {
                var result =
                    index == 0 ? statement.WithLeadingTrivia(replacedNode.GetLeadingTrivia()) : statement.WithoutLeadingTrivia();
                var isLast = index == statements.Count - 1;
                return result.WithTrailingTrivia(isLast ? replacedNode.GetTrailingTrivia() : SyntaxFactory.TriviaList(endOfLine));
            }
        );
}
