namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF4005 by adding the Redis backplane after <c>AddSignalR</c>.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof4005CodeFix))]
public sealed class Spof4005CodeFix() : SpofCodeFix("SPOF4005")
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
        if (
            node is SimpleNameSyntax { Identifier.ValueText: "AddSignalR" }
            && node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } call
            && await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false) is { } model
            && model.Compilation.GetTypeByMetadataName(
                "Microsoft.Extensions.DependencyInjection.StackExchangeRedisDependencyInjectionExtensions"
            )
                is not null
            && ConfigurationAccessGenerator.FormatConnectionStringRead("Redis", call, model) is { } connection
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, call, () =>
                SyntaxFactory
                    .InvocationExpression(
                        SyntaxFactory.MemberAccessExpression(
                            SyntaxKind.SimpleMemberAccessExpression,
                            call.WithoutTrailingTrivia(),
                            SyntaxFactory.IdentifierName("AddStackExchangeRedis")
                        ),
                        SyntaxFactory.ParseArgumentList($"({connection}!)")
                    )
                    .WithTrailingTrivia(call.GetTrailingTrivia())
            );
        }
    }
}
