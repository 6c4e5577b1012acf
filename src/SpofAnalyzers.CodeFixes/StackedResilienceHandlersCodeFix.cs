using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF3004 by removing the inner resilience handler. The outer handler continues to retry.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(StackedResilienceHandlersCodeFix))]
public sealed class StackedResilienceHandlersCodeFix() : SpofCodeFix(RuleIds.StackedResilienceHandlers)
{
    private const string Title = "Remove the inner resilience handler";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // The finding is informational if the outer handler is only assumed, because it is added in code that is not available.
        if (
            diagnostic.Severity == DiagnosticSeverity.Info
            || BuilderChainSyntax.GetInvocationForName(node)
                is not { Expression: MemberAccessExpressionSyntax { Expression: var builder } } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
        )
        {
            return;
        }

        // Also remove the calls that configure the handler. Calls on the client builder are kept.
        ExpressionSyntax removed = handler;
        while (
            !BuilderChainSyntax.IsHttpClientBuilder(removed, model, context.CancellationToken)
            && BuilderChainSyntax.GetNextCall(removed) is { } next
        )
        {
            removed = next;
        }

        var isBuilder = BuilderChainSyntax.IsHttpClientBuilder(removed, model, context.CancellationToken);
        if (!isBuilder && !BuilderChainSyntax.IsResultDiscarded(removed, model, context.CancellationToken))
        {
            return;
        }

        SyntaxNode? changed = null;
        if (builder is InvocationExpressionSyntax || (isBuilder && removed.Parent is MemberAccessExpressionSyntax))
        {
            changed = root.ReplaceNode(removed, builder.WithTrailingTrivia(removed.GetTrailingTrivia()));
        }
        else if (removed.Parent is ExpressionStatementSyntax { Parent: BlockSyntax or GlobalStatementSyntax } statement)
        {
            SyntaxNode wholeStatement = statement.Parent is GlobalStatementSyntax global ? global : statement;
            changed = root.RemoveNode(wholeStatement, SyntaxRemoveOptions.KeepNoTrivia);
        }
        if (changed is not null)
        {
            RegisterFix(context, diagnostic, Title, () => changed);
        }
    }
}
