namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3005 by adding resilience before service discovery, so that each attempt resolves the service again. Swaps two
/// statements or splits a call chain.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3005CodeFix))]
public sealed class Spof3005CodeFix() : SpofCodeFix("SPOF3005")
{
    private const string Title = "Add resilience before service discovery";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            BuilderChainSyntax.GetInvocationForName(node) is not { } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || diagnostic.AdditionalLocations.FirstOrDefault() is not { IsInSource: true } discoveryLocation
            || discoveryLocation.SourceTree != root.SyntaxTree
            || BuilderChainSyntax.GetInvocationForName(root.FindNode(discoveryLocation.SourceSpan, getInnermostNodeForTie: true))
                is not { } discoveryCall
            || (
                ReorderWithinChain(root, handler, discoveryCall, model, context.CancellationToken)
                ?? SwapStatements(root, handler, discoveryCall)
            )
                is not { } changed
        )
        {
            return;
        }

        RegisterFix(context, diagnostic, Title, () => changed);
    }

    private static SyntaxNode? ReorderWithinChain(
        SyntaxNode root,
        InvocationExpressionSyntax handler,
        InvocationExpressionSyntax discovery,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var chain = handler;
        while (BuilderChainSyntax.GetNextCall(chain) is { } next)
        {
            chain = next;
        }

        if (
            !handler.Span.Contains(discovery.Span)
            || !BuilderChainSyntax.SplitChain(handler).Links.Contains(discovery)
            || BuilderChainSyntax.IsHttpClientBuilder(handler, model, cancellationToken)
            || !BuilderChainSyntax.IsResultDiscarded(chain, model, cancellationToken)
        )
        {
            return null;
        }

        var statements = ServiceDiscoveryChainSplitter.SplitIntoStatements(chain, call => call == handler, null, model);
        return statements is null ? null : StatementExpander.ReplaceWithStatements(root, chain, statements);
    }

    /// <summary>Swaps two statements that are in the same block and use the same builder. Otherwise, returns null.</summary>
    private static SyntaxNode? SwapStatements(
        SyntaxNode root,
        InvocationExpressionSyntax handler,
        InvocationExpressionSyntax discovery
    )
    {
        if (
            discovery.FirstAncestorOrSelf<StatementSyntax>() is not ExpressionStatementSyntax first
            || handler.FirstAncestorOrSelf<StatementSyntax>() is not ExpressionStatementSyntax second
            || first == second
            || GetBuilderVariableName(first) is not { } builder
            || GetBuilderVariableName(second) is not { } other
            || builder != other
        )
        {
            return null;
        }

        var areSiblings =
            first.Parent is GlobalStatementSyntax a && second.Parent is GlobalStatementSyntax b
                ? a.Parent == b.Parent
                : first.Parent == second.Parent;
        if (!areSiblings)
        {
            return null;
        }

        return root.ReplaceNodes([first, second], (old, _) => (old == first ? second : first).WithTriviaFrom(old));
    }

    private static string? GetBuilderVariableName(ExpressionStatementSyntax statement) =>
        statement.Expression is InvocationExpressionSyntax call
        && BuilderChainSyntax.SplitChain(call).Head is IdentifierNameSyntax name
            ? name.Identifier.ValueText
            : null;
}
