namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Writes a fallback strategy for an HTTP client. The strategy returns the failure unchanged until the user completes it.
/// </summary>
internal static class FallbackHandlerGenerator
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
    public static SyntaxNode? AddFallbackHandler(
        SyntaxNode root,
        InvocationExpressionSyntax registration,
        Func<ExpressionSyntax, ExpressionSyntax>? addHandler,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var chainedCalls = new List<InvocationExpressionSyntax>();
        for (
            var chainedCall = BuilderChainSyntax.GetNextCall(registration);
            chainedCall is not null;
            chainedCall = BuilderChainSyntax.GetNextCall(chainedCall)
        )
        {
            chainedCalls.Add(chainedCall);
        }

        var chain = chainedCalls.LastOrDefault() ?? registration;
        if (
            !ResilienceHandlerGenerator.IsPackageReferenced(model.Compilation)
            || !BuilderChainSyntax.IsHttpClientBuilder(registration, model, cancellationToken)
            || !BuilderChainSyntax.IsResultDiscarded(chain, model, cancellationToken)
        )
        {
            return null;
        }

        var builder = SyntaxFactory.IdentifierName(ServiceDiscoveryChainSplitter.FindUnusedClientName(chain, model));
        List<string> statements = [$"var {builder} = {registration};", FormatFallbackStatement(builder, chain, model)];
        if (addHandler is not null)
        {
            statements.Add($"{addHandler(builder)};");
        }

        if (chainedCalls.Count > 0)
        {
            statements.Add($"{BuilderChainSyntax.RebuildChain(builder, chainedCalls)};");
        }

        var changed = StatementExpander.ReplaceWithStatements(
            root,
            chain,
            [.. statements.Select(text => SyntaxFactory.ParseStatement(text))]
        );
        return changed is null
            ? null
            : UsingDirectiveEditor.AddUsingIfMissing(changed, model, chain.SpanStart, "Polly", "ResiliencePipelineBuilder");
    }

    private static string FormatFallbackStatement(IdentifierNameSyntax builder, SyntaxNode chain, SemanticModel model)
    {
        var pipeline = CodeSnippets.FindUnusedName("pipeline", model, chain.SpanStart);
        var failure = CodeSnippets.FindUnusedName("failure", model, chain.SpanStart);
        var indentation = chain
            .SyntaxTree.GetText()
            .Lines.GetLineFromPosition(chain.SpanStart)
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
        return string.Join(StatementExpander.GetEndOfLine(chain.SyntaxTree.GetRoot()) + string.Concat(indentation), lines);
    }
}
