using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3005 by adding resilience before service discovery, so that each attempt resolves the service again. Swaps two
/// statements or splits a call chain.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(RetryToFailedInstanceCodeFix))]
public sealed class RetryToFailedInstanceCodeFix() : SpofCodeFix(RuleIds.RetryToFailedInstance)
{
    private const string Title = "Add resilience before service discovery";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (BuilderChainSyntax.GetInvocationForName(node) is not { } handler)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || FindDiscoveryCall(diagnostic, root) is not { } discoveryCall)
        {
            return;
        }

        var changed = ReorderWithinChain(root, handler, discoveryCall, model, context.CancellationToken)
            ?? SwapStatements(root, handler, discoveryCall);
        if (changed is not null)
        {
            RegisterFix(context, diagnostic, Title, () => changed);
        }
    }

    private static InvocationExpressionSyntax? FindDiscoveryCall(Diagnostic diagnostic, SyntaxNode root)
    {
        var location = diagnostic.AdditionalLocations.FirstOrDefault();
        if (location is not { IsInSource: true } || location.SourceTree != root.SyntaxTree)
        {
            return null;
        }

        return BuilderChainSyntax.GetInvocationForName(root.FindNode(location.SourceSpan, getInnermostNodeForTie: true));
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

        var statements = ServiceDiscoveryChainSplitter.SplitIntoStatements(
            chain,
            isResilience: call => call == handler,
            addResilience: null,
            model
        );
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
        )
        {
            return null;
        }

        if (first == second || !AreSiblings(first, second))
        {
            return null;
        }

        if (GetBuilderVariableName(first) is not { } builder || GetBuilderVariableName(second) != builder)
        {
            return null;
        }

        return root.ReplaceNodes([first, second], (old, _) => (old == first ? second : first).WithTriviaFrom(old));
    }

    private static bool AreSiblings(StatementSyntax first, StatementSyntax second)
    {
        // Each top-level statement has its own wrapper node.
        if (first.Parent is GlobalStatementSyntax && second.Parent is GlobalStatementSyntax)
        {
            return first.Parent.Parent == second.Parent.Parent;
        }

        return first.Parent == second.Parent;
    }

    private static string? GetBuilderVariableName(ExpressionStatementSyntax statement) =>
        statement.Expression is InvocationExpressionSyntax call
        && BuilderChainSyntax.SplitChain(call).Head is IdentifierNameSyntax name
            ? name.Identifier.ValueText
            : null;
}
