namespace SpofAnalyzers.CodeFixes;

/// <summary>Generates calls that add the standard resilience handler, and checks that its package is referenced.</summary>
internal static class ResilienceHandlerGenerator
{
    public const string PackageName = "Microsoft.Extensions.Http.Resilience";

    private const string OptionsExtensionsTypeName = "HttpRetryStrategyOptionsExtensions";

    /// <summary>Returns true if the project references the resilience package.</summary>
    public static bool IsPackageReferenced(Compilation compilation) =>
        compilation.GetTypeByMetadataName("Microsoft.Extensions.DependencyInjection.ResilienceHttpClientBuilderExtensions")
            is not null;

    /// <summary>Creates the call that adds the standard resilience handler to a builder.</summary>
    /// <param name="builder">The builder expression. Its trailing trivia moves to the end of the new call.</param>
    /// <param name="isReadOnlyClient">True if the client sends only safe requests, so that all of them can be retried.</param>
    public static InvocationExpressionSyntax AddStandardHandler(ExpressionSyntax builder, bool isReadOnlyClient)
    {
        var dot = SyntaxFactory.Token(SyntaxKind.DotToken);
        var receiver = builder.WithoutTrailingTrivia();
        if (
            builder
                is InvocationExpressionSyntax
                {
                    Expression: MemberAccessExpressionSyntax { Expression: var previousReceiver, OperatorToken: var previousDot }
                }
            && previousReceiver.GetTrailingTrivia().Any(SyntaxKind.EndOfLineTrivia)
        )
        {
            // If the chain has one call per line, put the new call on its own line too.
            receiver = receiver.WithTrailingTrivia(previousReceiver.GetTrailingTrivia().Last());
            dot = dot.WithLeadingTrivia(
                previousDot.LeadingTrivia.Reverse().TakeWhile(trivia => trivia.IsKind(SyntaxKind.WhitespaceTrivia))
            );
        }

        var name = SyntaxFactory.MemberAccessExpression(
            SyntaxKind.SimpleMemberAccessExpression,
            receiver,
            dot,
            SyntaxFactory.IdentifierName("AddStandardResilienceHandler")
        );
        return SyntaxFactory
            .InvocationExpression(name, CreateStandardHandlerArguments(isReadOnlyClient))
            .WithTrailingTrivia(builder.GetTrailingTrivia());
    }

    /// <summary>
    /// Creates the handler's arguments. Retries are disabled for unsafe HTTP methods, which could take effect twice.
    /// </summary>
    public static ArgumentListSyntax CreateStandardHandlerArguments(bool isReadOnlyClient) =>
        isReadOnlyClient
            ? SyntaxFactory.ArgumentList()
            : SyntaxFactory.ParseArgumentList("(options => options.Retry.DisableForUnsafeHttpMethods())");

    /// <summary>Adds the using directive that <c>DisableForUnsafeHttpMethods</c> requires.</summary>
    public static SyntaxNode AddResilienceUsing(SyntaxNode root, SemanticModel model, int position) =>
        UsingDirectiveEditor.AddUsingIfMissing(root, model, position, PackageName, OptionsExtensionsTypeName);
}
