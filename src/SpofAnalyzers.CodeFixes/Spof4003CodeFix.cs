namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF4003 by registering the Redis cache. Replaces <c>AddDistributedMemoryCache</c> if the code calls it.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof4003CodeFix))]
public sealed class Spof4003CodeFix() : SpofCodeFix("SPOF4003")
{
    private const string Title = "Use Redis as the distributed cache (connection string 'Redis')";
    private const string Method = "AddStackExchangeRedisCache";

    protected override async Task OfferAsync(CodeFixContext context, Diagnostic diagnostic, SyntaxNode root, SyntaxNode node)
    {
        var memory = diagnostic.AdditionalLocations.FirstOrDefault(l => l.SourceTree == root.SyntaxTree) is { } other
            ? Call(root.FindNode(other.SourceSpan))
            : null;
        var isNamed = Name(memory) == "AddDistributedMemoryCache";
        if (
            diagnostic.Properties.ContainsKey("branch") // This branch runs only when Redis is not configured.
            || (isNamed ? memory : Call(node)) is not { Expression: MemberAccessExpressionSyntax access } call
            || await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is not { } model
            || model.Compilation.GetTypeByMetadataName(
                "Microsoft.Extensions.DependencyInjection.StackExchangeRedisCacheServiceCollectionExtensions"
            )
                is null
            || ConfigurationInScope.ConnectionString("Redis", call, model) is not { } connection
        )
        {
            return;
        }

        var redis = SyntaxFactory.ParseArgumentList($"(options => options.Configuration = {connection})");
        if (Name(call) != "AddDistributedMemoryCache")
        {
            // MVC registers the memory cache implicitly. The Redis cache takes precedence regardless of registration order.
            var registered = SyntaxFactory.InvocationExpression(
                access.WithName(SyntaxFactory.IdentifierName(Method)).WithTrailingTrivia(),
                redis.WithTrailingTrivia(access.Expression.GetTrailingTrivia())
            );
            OfferReplacement(context, diagnostic, Title, root, access.Expression, () =>
                registered.WithLeadingTrivia(access.Expression.GetLeadingTrivia())
            );
        }
        else if (call.ArgumentList.Arguments.Count == 0)
        {
            // Memory cache options have no Redis equivalent, so a call with arguments is left to the user.
            OfferReplacement(context, diagnostic, Title, root, call, () =>
                call.WithExpression(access.WithName(SyntaxFactory.IdentifierName(Method).WithTriviaFrom(access.Name)))
                    .WithArgumentList(redis.WithTriviaFrom(call.ArgumentList))
            );
        }
    }

    private static InvocationExpressionSyntax? Call(SyntaxNode? name) => name?.FirstAncestorOrSelf<InvocationExpressionSyntax>();

    private static string? Name(InvocationExpressionSyntax? call) =>
        (call?.Expression as MemberAccessExpressionSyntax)?.Name.Identifier.ValueText;
}
