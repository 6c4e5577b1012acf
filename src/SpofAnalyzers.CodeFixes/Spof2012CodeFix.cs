namespace SpofAnalyzers.CodeFixes;

/// <summary>SPOF2012: asks for three copies.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2012CodeFix))]
public sealed class Spof2012CodeFix() : SpofCodeFix("SPOF2012")
{
    private const string Title = "Use three replicas (requires three nodes; existing data is not changed)";

    protected override Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        // A constant that has a name may be meant for more than this place.
        if (node is LiteralExpressionSyntax literal)
        {
            OfferReplacement(context, diagnostic, Title, root, literal, () =>
                SyntaxFactory
                    .LiteralExpression(SyntaxKind.NumericLiteralExpression, SyntaxFactory.Literal(3))
                    .WithTriviaFrom(literal)
            );
        }

        return Task.CompletedTask;
    }
}
