namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Writes a fallback strategy for an HTTP client. The strategy returns the failure unchanged until the user completes it.
/// </summary>
internal static class FallbackCode
{
    /// <summary>
    /// Splits the registration into statements, so that the fallback is the first and therefore the outermost handler.
    /// </summary>
    /// <param name="root">The root of the document.</param>
    /// <param name="registration">The call that registers the client.</param>
    /// <param name="addHandler">Appends a resilience handler to a builder. Null if the client already has one.</param>
    /// <param name="model">The semantic model of the document.</param>
    /// <param name="cancellationToken">Cancels the binding.</param>
    /// <returns>The changed root, or null if the package is missing or the result of the registration is used.</returns>
    public static SyntaxNode? Add(
        SyntaxNode root,
        InvocationExpressionSyntax registration,
        Func<ExpressionSyntax, ExpressionSyntax>? addHandler,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var links = new List<InvocationExpressionSyntax>();
        for (var link = BuilderChainSyntax.Next(registration); link is not null; link = BuilderChainSyntax.Next(link))
        {
            links.Add(link);
        }

        var chain = links.LastOrDefault() ?? registration;
        if (
            !ResilienceCode.Resolves(model.Compilation)
            || !BuilderChainSyntax.IsBuilder(registration, model, cancellationToken)
            || !BuilderChainSyntax.IsDropped(chain, model, cancellationToken)
        )
        {
            return null;
        }

        var builder = SyntaxFactory.IdentifierName(DiscoveryOrder.FreeName(chain, model));
        List<string> statements = [$"var {builder} = {registration};", WriteFallback(builder, chain, model)];
        if (addHandler is not null)
        {
            statements.Add($"{addHandler(builder)};");
        }

        if (links.Count > 0)
        {
            statements.Add($"{BuilderChainSyntax.Apply(builder, links)};");
        }

        var changed = StatementSplit.Replace(root, chain, [.. statements.Select(text => SyntaxFactory.ParseStatement(text))]);
        return changed is null ? null : Imports.With(changed, model, chain.SpanStart, "Polly", "ResiliencePipelineBuilder");
    }

    private static string WriteFallback(IdentifierNameSyntax builder, SyntaxNode place, SemanticModel model)
    {
        var pipeline = Code.FindFreeName("pipeline", model, place.SpanStart);
        var failure = Code.FindFreeName("failure", model, place.SpanStart);
        var indentation = place
            .SyntaxTree.GetText()
            .Lines.GetLineFromPosition(place.SpanStart)
            .ToString()
            .TakeWhile(char.IsWhiteSpace);
        string[] lines =
        [
            $"{builder}.AddResilienceHandler(\"fallback\", {pipeline} => {pipeline}.AddFallback(new()",
            "{",
            "    // TODO: Return a cached or degraded response, or queue the request.",
            $"    FallbackAction = {failure} => new({failure}.Outcome),",
            "}));",
        ];
        return string.Join(StatementSplit.LineEnd(place.SyntaxTree.GetRoot()) + string.Concat(indentation), lines);
    }
}
