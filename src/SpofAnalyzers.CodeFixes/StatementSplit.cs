using Microsoft.CodeAnalysis.Formatting;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Replaces an expression statement or a lambda's expression body with several statements.</summary>
internal static class StatementSplit
{
    /// <summary>
    /// Returns the root with the expression replaced by the statements, or null if statements are not allowed there.
    /// </summary>
    public static SyntaxNode? Replace(SyntaxNode root, ExpressionSyntax expression, IReadOnlyList<StatementSyntax> statements)
    {
        var line = LineEnd(root);
        switch (expression.Parent)
        {
            case LambdaExpressionSyntax lambda:
                return root.ReplaceNode(
                    lambda,
                    lambda
                        .WithArrowToken(lambda.ArrowToken.WithTrailingTrivia(line))
                        .WithExpressionBody(null)
                        .WithBlock(Block(statements, line))
                );
            case ExpressionStatementSyntax { Parent: BlockSyntax or SwitchSectionSyntax } statement:
                return root.ReplaceNode(
                    statement,
                    Placed(statements, statement, line).Select(s => s.WithAdditionalAnnotations(Formatter.Annotation))
                );
            case ExpressionStatementSyntax { Parent: GlobalStatementSyntax global }:
                return root.ReplaceNode(global, Placed(statements, global, line).Select(SyntaxFactory.GlobalStatement));
            case ExpressionStatementSyntax embedded:
                return root.ReplaceNode(embedded, Block(statements, line).WithTrailingTrivia(embedded.GetTrailingTrivia()));
            default:
                return null;
        }
    }

    /// <summary>Returns the line ending that the file uses, or CRLF if it has only one line.</summary>
    public static SyntaxTrivia LineEnd(SyntaxNode root) =>
        root.DescendantTrivia().FirstOrDefault(t => t.IsKind(SyntaxKind.EndOfLineTrivia)) is { RawKind: not 0 } used
            ? used
            : SyntaxFactory.CarriageReturnLineFeed;

    private static BlockSyntax Block(IReadOnlyList<StatementSyntax> statements, SyntaxTrivia line) =>
        SyntaxFactory
            .Block(
                SyntaxFactory.Token(default, SyntaxKind.OpenBraceToken, SyntaxFactory.TriviaList(line)),
                SyntaxFactory.List(statements.Select(s => s.WithoutLeadingTrivia().WithTrailingTrivia(line))),
                SyntaxFactory.Token(default, SyntaxKind.CloseBraceToken, default)
            )
            .WithAdditionalAnnotations(Formatter.Annotation);

    private static IEnumerable<StatementSyntax> Placed(
        IReadOnlyList<StatementSyntax> statements,
        SyntaxNode old,
        SyntaxTrivia line
    ) =>
        statements.Select(
            (statement, index) =>
            {
                var result = index == 0 ? statement.WithLeadingTrivia(old.GetLeadingTrivia()) : statement.WithoutLeadingTrivia();
                var isLast = index == statements.Count - 1;
                return result.WithTrailingTrivia(isLast ? old.GetTrailingTrivia() : SyntaxFactory.TriviaList(line));
            }
        );
}
