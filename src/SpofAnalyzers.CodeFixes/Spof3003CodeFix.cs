namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3003 by replacing an ineffective handler with the standard resilience handler.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3003CodeFix))]
public sealed class Spof3003CodeFix() : SpofCodeFix("SPOF3003")
{
    private const string Title = "Replace with the standard resilience handler (no retries for unsafe methods)";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            BuilderChainSyntax.CallOf(node)
                is not { Expression: MemberAccessExpressionSyntax { Expression: var builder } } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || !ResilienceCode.Resolves(model.Compilation)
            || !BuilderChainSyntax.IsBuilder(builder, model, context.CancellationToken)
            || !BuilderChainSyntax.IsDropped(handler, model, context.CancellationToken)
        )
        {
            return;
        }

        var access = (MemberAccessExpressionSyntax)handler.Expression;
        var standard = handler
            .WithExpression(
                access.WithName(Microsoft.CodeAnalysis.CSharp.SyntaxFactory.IdentifierName("AddStandardResilienceHandler"))
            )
            .WithArgumentList(ResilienceCode.StandardArguments(readsOnly: false).WithTriviaFrom(handler.ArgumentList));
        var changed = ResilienceCode.WithImport(root.ReplaceNode(handler, standard), model, handler.SpanStart);
        Offer(context, diagnostic, Title, () => changed);
    }
}
