using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF4003 by registering the Redis cache. Replaces <c>AddDistributedMemoryCache</c> if the code calls it.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(InMemorySessionCodeFix))]
public sealed class InMemorySessionCodeFix() : SpofCodeFix(RuleIds.InMemorySession)
{
    private const string Title = "Use Redis as the distributed cache (connection string 'Redis')";
    private const string AddRedisCacheMethodName = "AddStackExchangeRedisCache";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var memoryCacheCall = diagnostic.AdditionalLocations.FirstOrDefault(l => l.SourceTree == root.SyntaxTree) is { } other
            ? FindEnclosingCall(root.FindNode(other.SourceSpan))
            : null;
        var isExplicitMemoryCache = GetMethodName(memoryCacheCall) == "AddDistributedMemoryCache";

        // A diagnostic with this property is in a branch that runs only when Redis is not configured.
        if (diagnostic.Properties.ContainsKey("branch"))
        {
            return;
        }

        var call = isExplicitMemoryCache ? memoryCacheCall : FindEnclosingCall(node);
        if (call is not { Expression: MemberAccessExpressionSyntax access })
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || !IsRedisCacheReferenced(model.Compilation))
        {
            return;
        }

        if (ConfigurationAccessGenerator.FormatConnectionStringRead("Redis", call, model) is not { } connection)
        {
            return;
        }

        var redisArguments = SyntaxFactory.ParseArgumentList($"(options => options.Configuration = {connection})");
        if (GetMethodName(call) != "AddDistributedMemoryCache")
        {
            // MVC registers the memory cache implicitly. The Redis cache takes precedence regardless of registration order.
            var redisRegistration = SyntaxFactory.InvocationExpression(
                access.WithName(SyntaxFactory.IdentifierName(AddRedisCacheMethodName)).WithTrailingTrivia(),
                redisArguments.WithTrailingTrivia(access.Expression.GetTrailingTrivia())
            );
            RegisterNodeReplacement(context, diagnostic, Title, root, access.Expression, () =>
                redisRegistration.WithLeadingTrivia(access.Expression.GetLeadingTrivia())
            );
        }
        else if (call.ArgumentList.Arguments.Count == 0)
        {
            // Memory cache options have no Redis equivalent, so a call with arguments is left to the user.
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () =>
            {
                var name = SyntaxFactory.IdentifierName(AddRedisCacheMethodName).WithTriviaFrom(access.Name);
                return call.WithExpression(access.WithName(name))
                    .WithArgumentList(redisArguments.WithTriviaFrom(call.ArgumentList));
            });
        }
    }

    private static bool IsRedisCacheReferenced(Compilation compilation)
    {
        const string TypeName = "Microsoft.Extensions.DependencyInjection.StackExchangeRedisCacheServiceCollectionExtensions";
        return compilation.GetTypeByMetadataName(TypeName) is not null;
    }

    private static InvocationExpressionSyntax? FindEnclosingCall(SyntaxNode? name) =>
        name?.FirstAncestorOrSelf<InvocationExpressionSyntax>();

    private static string? GetMethodName(InvocationExpressionSyntax? call) =>
        (call?.Expression as MemberAccessExpressionSyntax)?.Name.Identifier.ValueText;
}
