namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF3001 and SPOF3015 by adding the standard resilience handler at the end of the registration. A second action also
/// adds a fallback strategy that the user must complete.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof3001CodeFix))]
public sealed class Spof3001CodeFix() : SpofCodeFix("SPOF3001", "SPOF3015")
{
    private const string Title = "Add the standard resilience handler";
    private const string MissingTitle = "Install package " + ResilienceCode.Package + " to add the standard resilience handler";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        if (
            diagnostic.Properties.Contains("dependencyKind", "grpc")
            || diagnostic.Properties.Contains("hasLongTimeout", "true")
            || BuilderChainSyntax.CallOf(node) is not { } registration
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || BuilderChainSyntax.LastBuilder(registration, model, context.CancellationToken) is not { } chain
        )
        {
            return;
        }

        var readsOnly = diagnostic.Properties.TryGetValue("readsOnly", out var reads) && reads == "true";
        if (Changed(root, chain, readsOnly, model, context.CancellationToken) is not { } changed)
        {
            return;
        }

        if (!ResilienceCode.Resolves(model.Compilation))
        {
            // The fix would not compile without the package, so offer an action that changes nothing and names the package.
            Offer(context, diagnostic, MissingTitle, () => root, repeatable: false);
            return;
        }

        var title = readsOnly ? Title : Title + " (no retries for unsafe methods)";
        var final = readsOnly ? changed : ResilienceCode.WithImport(changed, model, chain.SpanStart);
        Offer(context, diagnostic, title, () => final);

        var withFallback = FallbackCode.Add(
            root,
            registration,
            b => ResilienceCode.AddStandardHandler(b, readsOnly),
            model,
            context.CancellationToken
        );
        if (diagnostic.Id == "SPOF3001" && withFallback is not null)
        {
            var imported = readsOnly ? withFallback : ResilienceCode.WithImport(withFallback, model, chain.SpanStart);
            Offer(context, diagnostic, Title + " and a fallback to complete", () => imported, repeatable: false);
        }
    }

    private static SyntaxNode? Changed(
        SyntaxNode root,
        InvocationExpressionSyntax chain,
        bool readsOnly,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        if (BuilderChainSyntax.IsDropped(chain, model, cancellationToken))
        {
            return
                DiscoveryOrder.Statements(chain, _ => false, b => ResilienceCode.AddStandardHandler(b, readsOnly), model)
                    is { } statements
                ? StatementSplit.Replace(root, chain, statements)
                : root.ReplaceNode(chain, ResilienceCode.AddStandardHandler(chain, readsOnly));
        }

        // In "var client = services.AddHttpClient(…)", the local must remain a client builder, so add a separate statement.
        if (
            chain.Parent is not EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax variable }
            || variable.Parent?.Parent is not LocalDeclarationStatementSyntax declaration
            || DiscoveryOrder.Holds(BuilderChainSyntax.Links(chain).Links)
        )
        {
            return null;
        }

        var builder = SyntaxFactory.IdentifierName(variable.Identifier.WithoutTrivia());
        return After(root, declaration, SyntaxFactory.ExpressionStatement(ResilienceCode.AddStandardHandler(builder, readsOnly)));
    }

    private static SyntaxNode? After(SyntaxNode root, StatementSyntax statement, StatementSyntax added)
    {
        var placed = added.WithoutLeadingTrivia().WithTrailingTrivia(StatementSplit.LineEnd(root));
        return statement.Parent switch
        {
            BlockSyntax => root.InsertNodesAfter(
                statement,
                [placed.WithAdditionalAnnotations(Microsoft.CodeAnalysis.Formatting.Formatter.Annotation)]
            ),
            GlobalStatementSyntax global => root.InsertNodesAfter(global, [SyntaxFactory.GlobalStatement(placed)]),
            _ => null,
        };
    }
}
