namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3003 by replacing an ineffective handler with the standard resilience handler.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3003CodeFix))]
public sealed class Spof3003CodeFix() : SpofCodeFix("SPOF3003")
{
    private const string Title = "Replace with the standard resilience handler (no retries for unsafe methods)";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            BuilderChainSyntax.GetInvocationForName(node)
                is not { Expression: MemberAccessExpressionSyntax { Expression: var builder } } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || !ResilienceHandlerGenerator.IsPackageReferenced(model.Compilation)
            || !BuilderChainSyntax.IsHttpClientBuilder(builder, model, context.CancellationToken)
            || !BuilderChainSyntax.IsResultDiscarded(handler, model, context.CancellationToken)
        )
        {
            return;
        }

        var access = (MemberAccessExpressionSyntax)handler.Expression;
        var standard = handler
            .WithExpression(
                access.WithName(Microsoft.CodeAnalysis.CSharp.SyntaxFactory.IdentifierName("AddStandardResilienceHandler"))
            )
            .WithArgumentList(
                ResilienceHandlerGenerator
                    .CreateStandardHandlerArguments(isReadOnlyClient: false)
                    .WithTriviaFrom(handler.ArgumentList)
            );
        var changed = ResilienceHandlerGenerator.AddResilienceUsing(
            root.ReplaceNode(handler, standard),
            model,
            handler.SpanStart
        );
        RegisterFix(context, diagnostic, Title, () => changed);
    }
}
