namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// SPOF3002: adds a fallback strategy outside the client's other handlers. It passes the failure on until the user writes a response,
/// so the diagnostic remains.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3002CodeFix))]
public sealed class Spof3002CodeFix() : SpofCodeFix("SPOF3002")
{
    private const string Title = "Add a fallback to complete";

    /// <summary>Each fallback needs a decision, so they are not added in bulk.</summary>
    public override FixAllProvider? GetFixAllProvider() => null;

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            diagnostic.Properties.Contains("canAddFallback", "true")
            && BuilderChainSyntax.CallOf(node) is { } registration
            && await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is { } model
            && FallbackCode.Add(root, registration, addHandler: null, model, context.CancellationToken) is { } changed
        )
        {
            Offer(context, diagnostic, Title, () => changed, repeatable: false);
        }
    }
}
