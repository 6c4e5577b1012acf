using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3002 by adding a fallback strategy outside the client's other handlers. The strategy returns the failure until the
/// user supplies a response, so the diagnostic remains.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MissingFallbackCodeFix))]
public sealed class MissingFallbackCodeFix() : SpofCodeFix(RuleIds.MissingFallback)
{
    private const string Title = "Add a fallback to complete";

    /// <summary>Returns null, because each fallback needs a decision by the user and should not be added in bulk.</summary>
    public override FixAllProvider? GetFixAllProvider() => null;

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (!diagnostic.Properties.Contains("canAddFallback", "true"))
        {
            return;
        }

        if (BuilderChainSyntax.GetInvocationForName(node) is not { } registration)
        {
            return;
        }

        if (await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model)
        {
            return;
        }

        var changed = FallbackHandlerGenerator.AddFallbackHandler(
            root,
            registration,
            addHandler: null,
            model,
            context.CancellationToken
        );
        if (changed is not null)
        {
            RegisterFix(context, diagnostic, Title, () => changed, supportsFixAll: false);
        }
    }
}
