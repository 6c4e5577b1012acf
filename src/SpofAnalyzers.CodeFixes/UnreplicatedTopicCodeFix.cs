using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2012 by setting the number of replicas to three.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(UnreplicatedTopicCodeFix))]
public sealed class UnreplicatedTopicCodeFix() : SpofCodeFix(RuleIds.UnreplicatedTopic)
{
    private const string Title = "Use three replicas (requires three nodes; existing data is not changed)";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // Change only a literal, because a named constant may be used elsewhere.
        if (node is LiteralExpressionSyntax literal)
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, literal, () =>
                SyntaxFactory
                    .LiteralExpression(SyntaxKind.NumericLiteralExpression, SyntaxFactory.Literal(3))
                    .WithTriviaFrom(literal)
            );
        }

        return Task.CompletedTask;
    }
}
