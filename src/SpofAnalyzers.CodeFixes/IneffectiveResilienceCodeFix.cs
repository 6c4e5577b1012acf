using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3003 by replacing an ineffective handler with the standard resilience handler.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(IneffectiveResilienceCodeFix))]
public sealed class IneffectiveResilienceCodeFix() : SpofCodeFix(RuleIds.IneffectiveResilience)
{
    private const string Title = "Replace with the standard resilience handler (no retries for unsafe methods)";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (BuilderChainSyntax.GetInvocationForName(node) is not { Expression: MemberAccessExpressionSyntax access } handler)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || !ResilienceHandlerGenerator.IsPackageReferenced(model.Compilation))
        {
            return;
        }

        if (
            !BuilderChainSyntax.IsHttpClientBuilder(access.Expression, model, context.CancellationToken)
            || !BuilderChainSyntax.IsResultDiscarded(handler, model, context.CancellationToken)
        )
        {
            return;
        }

        var name = Microsoft.CodeAnalysis.CSharp.SyntaxFactory.IdentifierName("AddStandardResilienceHandler");
        var arguments = ResilienceHandlerGenerator.CreateStandardHandlerArguments(isReadOnlyClient: false);
        var standard = handler
            .WithExpression(access.WithName(name))
            .WithArgumentList(arguments.WithTriviaFrom(handler.ArgumentList));
        var changed = ResilienceHandlerGenerator.AddResilienceUsing(
            root.ReplaceNode(handler, standard),
            model,
            handler.SpanStart
        );
        RegisterFix(context, diagnostic, Title, () => changed);
    }
}
