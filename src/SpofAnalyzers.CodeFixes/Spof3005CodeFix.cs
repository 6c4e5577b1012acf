namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3005 by adding resilience before service discovery, so that each attempt resolves the service again. Swaps two
/// statements or splits a call chain.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3005CodeFix))]
public sealed class Spof3005CodeFix() : SpofCodeFix("SPOF3005")
{
    private const string Title = "Add resilience before service discovery";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            BuilderChainSyntax.CallOf(node) is not { } handler
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || diagnostic.AdditionalLocations.FirstOrDefault() is not { IsInSource: true } discovery
            || discovery.SourceTree != root.SyntaxTree
            || BuilderChainSyntax.CallOf(root.FindNode(discovery.SourceSpan, getInnermostNodeForTie: true)) is not { } found
            || (InChain(root, handler, found, model, context.CancellationToken) ?? Swapped(root, handler, found))
                is not { } changed
        )
        {
            return;
        }

        Offer(context, diagnostic, Title, () => changed);
    }

    private static SyntaxNode? InChain(
        SyntaxNode root,
        InvocationExpressionSyntax handler,
        InvocationExpressionSyntax discovery,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var chain = handler;
        while (BuilderChainSyntax.Next(chain) is { } next)
        {
            chain = next;
        }

        if (
            !handler.Span.Contains(discovery.Span)
            || !BuilderChainSyntax.Links(handler).Links.Contains(discovery)
            || BuilderChainSyntax.IsBuilder(handler, model, cancellationToken)
            || !BuilderChainSyntax.IsDropped(chain, model, cancellationToken)
        )
        {
            return null;
        }

        var statements = DiscoveryOrder.Statements(chain, call => call == handler, null, model);
        return statements is null ? null : StatementSplit.Replace(root, chain, statements);
    }

    /// <summary>Swaps two statements that are in the same block and use the same builder. Otherwise, returns null.</summary>
    private static SyntaxNode? Swapped(SyntaxNode root, InvocationExpressionSyntax handler, InvocationExpressionSyntax discovery)
    {
        if (
            discovery.FirstAncestorOrSelf<StatementSyntax>() is not ExpressionStatementSyntax first
            || handler.FirstAncestorOrSelf<StatementSyntax>() is not ExpressionStatementSyntax second
            || first == second
            || HeadOf(first) is not { } builder
            || HeadOf(second) is not { } other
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

    private static string? HeadOf(ExpressionStatementSyntax statement) =>
        statement.Expression is InvocationExpressionSyntax call
        && BuilderChainSyntax.Links(call).Head is IdentifierNameSyntax name
            ? name.Identifier.ValueText
            : null;
}
