using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2011 by moving the node into a multi-node pool. The fix cannot know the other nodes, so the diagnostic remains until
/// the user adds one.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(SingleClusterNodeCodeFix))]
public sealed class SingleClusterNodeCodeFix() : SpofCodeFix(RuleIds.SingleClusterNode)
{
    private const string Title = "Use a multi-node pool (add the other nodes manually)";

    private static readonly ImmutableDictionary<string, string> MultiNodePoolNames = ImmutableDictionary<string, string>
        .Empty.Add("SingleNodePool", "StaticNodePool")
        .Add("SingleNodeConnectionPool", "StaticConnectionPool");

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var creation = node.FirstAncestorOrSelf<ObjectCreationExpressionSyntax>();
        if (
            creation is not { Initializer: null, ArgumentList.Arguments: [var nodeArgument] }
            || nodeArgument.Expression is ImplicitObjectCreationExpressionSyntax
        )
        {
            return;
        }

        if (
            GetSimpleName(creation.Type) is not { } name
            || !MultiNodePoolNames.TryGetValue(name.Identifier.ValueText, out var poolTypeName)
        )
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || !CanChangePoolType(creation, model, context.CancellationToken))
        {
            return;
        }

        RegisterNodeReplacement(context, diagnostic, Title, root, creation, () =>
        {
            var poolType = creation.Type.ReplaceNode(name, SyntaxFactory.IdentifierName(poolTypeName).WithTriviaFrom(name));
            var nodeArray = CodeSnippets.ParseExpression(
                "new[] { " + nodeArgument.Expression.WithoutTrivia().ToFullString() + " }"
            );
            var arguments = SyntaxFactory.ArgumentList(SyntaxFactory.SingletonSeparatedList(SyntaxFactory.Argument(nodeArray)));
            return creation.WithType(poolType).WithArgumentList(arguments).WithTrailingTrivia(creation.GetTrailingTrivia());
        });
    }

    private static IdentifierNameSyntax? GetSimpleName(TypeSyntax type) =>
        type switch
        {
            IdentifierNameSyntax name => name,
            QualifiedNameSyntax { Right: IdentifierNameSyntax name } => name,
            _ => null,
        };

    /// <summary>
    /// Returns true if the pool is converted to a base type or stored in a <c>var</c> local, so that another pool type also compiles.
    /// </summary>
    private static bool CanChangePoolType(
        ObjectCreationExpressionSyntax creation,
        SemanticModel model,
        CancellationToken cancellationToken
    )
    {
        var info = model.GetTypeInfo(creation, cancellationToken);
        return !SymbolEqualityComparer.Default.Equals(info.Type, info.ConvertedType)
            || creation.Parent
                is EqualsValueClauseSyntax
                {
                    Parent: VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax { Type.IsVar: true } }
                };
    }
}
