using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Base of the fixes: the rules, found by their IDs, and the node that the diagnostic points at.</summary>
/// <param name="rules">The IDs of the rules that it fixes.</param>
public abstract class SpofCodeFix(params string[] rules) : CodeFixProvider
{
    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; } = ImmutableArray.Create(rules);

    /// <summary>Where many places are fixed at once. Overridden with null by fixes that must not be repeated; a single action without a key is left out.</summary>
    public override FixAllProvider? GetFixAllProvider() => FixAllPlaces.Instance;

    public sealed override async Task RegisterCodeFixesAsync(CodeFixContext context)
    {
        if (await context.Document.GetSyntaxRootAsync(context.CancellationToken).ConfigureAwait(false) is not { } root)
        {
            return;
        }

        foreach (var diagnostic in context.Diagnostics)
        {
            if (diagnostic.Location.IsInSource)
            {
                await OfferAsync(
                        context,
                        diagnostic,
                        root,
                        root.FindNode(diagnostic.Location.SourceSpan, getInnermostNodeForTie: true)
                    )
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>Registers the fixes that can be made at that place; none where the result would not compile.</summary>
    /// <param name="context">Where to register.</param>
    /// <param name="diagnostic">What was reported.</param>
    /// <param name="root">Root of the document.</param>
    /// <param name="node">The innermost node that the diagnostic covers.</param>
    protected abstract Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node);

    /// <summary>Offers a changed document.</summary>
    /// <param name="context">Where to register.</param>
    /// <param name="diagnostic">What it fixes.</param>
    /// <param name="title">What the lightbulb says; also what it does not solve.</param>
    /// <param name="changed">Makes the new root, when the fix is chosen.</param>
    /// <param name="repeatable">False where it is right for one place that its owner looks at, and wrong for many at once.</param>
    protected static void Offer(
        CodeFixContext context,
        Diagnostic diagnostic,
        string title,
        Func<SyntaxNode> changed,
        bool repeatable = true
    ) =>
        context.RegisterCodeFix(
            CodeAction.Create(
                title,
                _ => Task.FromResult(context.Document.WithSyntaxRoot(changed())),
                repeatable ? FixAllPlaces.AllPlaces : FixAllPlaces.OnePlace
            ),
            diagnostic
        );

    /// <summary>Offers to replace one node.</summary>
    /// <param name="context">Where to register.</param>
    /// <param name="diagnostic">What it fixes.</param>
    /// <param name="title">What the lightbulb says; also what it does not solve.</param>
    /// <param name="root">Root of the document.</param>
    /// <param name="old">The node.</param>
    /// <param name="replacement">Makes the new one, when the fix is chosen.</param>
    protected static void OfferReplacement(
        CodeFixContext context,
        Diagnostic diagnostic,
        string title,
        SyntaxNode root,
        SyntaxNode old,
        Func<SyntaxNode> replacement
    ) => Offer(context, diagnostic, title, () => root.ReplaceNode(old, replacement()));
}
