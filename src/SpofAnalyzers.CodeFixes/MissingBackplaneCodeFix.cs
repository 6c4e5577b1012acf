using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4005 by adding the Redis backplane after <c>AddSignalR</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(MissingBackplaneCodeFix))]
public sealed class MissingBackplaneCodeFix() : SpofCodeFix(RuleIds.MissingBackplane)
{
    private const string Title = "Add the Redis backplane (connection string 'Redis')";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        // Blazor Server circuits do not benefit from a backplane.
        if (node is not SimpleNameSyntax { Identifier.ValueText: "AddSignalR" })
        {
            return;
        }

        if (node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } call)
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || !IsRedisBackplaneReferenced(model.Compilation))
        {
            return;
        }

        if (ConfigurationAccessGenerator.FormatConnectionStringRead("Redis", call, model) is { } connection)
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () => AppendRedisBackplane(call, connection));
        }
    }

    private static bool IsRedisBackplaneReferenced(Compilation compilation)
    {
        const string TypeName = "Microsoft.Extensions.DependencyInjection.StackExchangeRedisDependencyInjectionExtensions";
        return compilation.GetTypeByMetadataName(TypeName) is not null;
    }

    private static InvocationExpressionSyntax AppendRedisBackplane(InvocationExpressionSyntax call, string connection)
    {
        var method = SyntaxFactory.MemberAccessExpression(
            SyntaxKind.SimpleMemberAccessExpression,
            call.WithoutTrailingTrivia(),
            SyntaxFactory.IdentifierName("AddStackExchangeRedis")
        );
        var arguments = SyntaxFactory.ParseArgumentList($"({connection}!)");
        return SyntaxFactory.InvocationExpression(method, arguments).WithTrailingTrivia(call.GetTrailingTrivia());
    }
}
