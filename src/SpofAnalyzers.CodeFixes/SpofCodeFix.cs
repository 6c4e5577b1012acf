using Microsoft.CodeAnalysis.CodeActions;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// The base class of code fixes for source code. Finds the syntax node of each diagnostic and registers its fixes.
/// </summary>
/// <param name="rules">The IDs of the rules that the provider fixes.</param>
public abstract class SpofCodeFix(params string[] rules) : CodeFixProvider
{
    public sealed override ImmutableArray<string> FixableDiagnosticIds { get; } = ImmutableArray.Create(rules);

    /// <summary>Returns true for an action that the user must complete or review, and that must not be applied in bulk.</summary>
    public static bool NeedsReview(CodeAction action) => action.EquivalenceKey == SpofFixAllProvider.SingleUseEquivalenceKey;

    /// <summary>
    /// Returns the Fix All provider. Fixes that must not be applied in bulk override this method to return null.
    /// </summary>
    public override FixAllProvider? GetFixAllProvider() => SpofFixAllProvider.Instance;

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
                var node = root.FindNode(diagnostic.Location.SourceSpan, getInnermostNodeForTie: true);
                await RegisterFixesForDiagnosticAsync(context, diagnostic, root, node).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Registers the fixes for one diagnostic. Registers none if the result would not compile.</summary>
    /// <param name="context">The context in which to register the fixes.</param>
    /// <param name="diagnostic">The diagnostic to fix.</param>
    /// <param name="root">The syntax root of the document.</param>
    /// <param name="node">The innermost node at the diagnostic's location.</param>
    protected abstract Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    );

    /// <summary>Registers a code action that replaces the syntax root of the document.</summary>
    /// <param name="context">The context in which to register the action.</param>
    /// <param name="diagnostic">The diagnostic to fix.</param>
    /// <param name="title">The title of the action, including anything that the user still has to do.</param>
    /// <param name="createRoot">Creates the new root when the action is applied.</param>
    /// <param name="supportsFixAll">False to exclude the action from Fix All, because the user must review each occurrence.</param>
    protected static void RegisterFix(
        CodeFixContext context,
        Diagnostic diagnostic,
        string title,
        Func<SyntaxNode> createRoot,
        bool supportsFixAll = true
    ) =>
        context.RegisterCodeFix(
            CodeAction.Create(
                title,
                cancellationToken => LineEndings.ReplaceRootAsync(context.Document, createRoot(), cancellationToken),
                supportsFixAll ? SpofFixAllProvider.RepeatableEquivalenceKey : SpofFixAllProvider.SingleUseEquivalenceKey
            ),
            diagnostic
        );

    /// <summary>Registers a code action that replaces one node.</summary>
    /// <param name="context">The context in which to register the action.</param>
    /// <param name="diagnostic">The diagnostic to fix.</param>
    /// <param name="title">The title of the action, including anything that the user still has to do.</param>
    /// <param name="root">The syntax root of the document.</param>
    /// <param name="oldNode">The node to replace.</param>
    /// <param name="createReplacement">Creates the new node when the action is applied.</param>
    protected static void RegisterNodeReplacement(
        CodeFixContext context,
        Diagnostic diagnostic,
        string title,
        SyntaxNode root,
        SyntaxNode oldNode,
        Func<SyntaxNode> createReplacement
    ) => RegisterFix(context, diagnostic, title, () => root.ReplaceNode(oldNode, createReplacement()));
}
