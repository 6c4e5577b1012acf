namespace SpofAnalyzers.CodeFixes;

/// <summary>Removes a setting from code: an initializer member, an assignment statement, or a call in a chain.</summary>
internal static class SettingRemover
{
    /// <summary>Returns the root without the setting, or null if removing it would require other changes.</summary>
    public static SyntaxNode? RemoveSetting(SyntaxNode root, SyntaxNode setting) =>
        setting switch
        {
            AssignmentExpressionSyntax { Parent: InitializerExpressionSyntax initializer } assignment => RemoveInitializerMember(
                root,
                initializer,
                assignment
            ),
            AssignmentExpressionSyntax { Parent: ExpressionStatementSyntax statement } => RemoveStatement(root, statement),
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax
                {
                    Expression: InvocationExpressionSyntax or BaseObjectCreationExpressionSyntax
                } access
            } call => root.ReplaceNode(call, access.Expression.WithTrailingTrivia(call.GetTrailingTrivia())),
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax access,
                Parent: MemberAccessExpressionSyntax
            } call => root.ReplaceNode(call, access.Expression),
            InvocationExpressionSyntax { Parent: ExpressionStatementSyntax statement } => RemoveStatement(root, statement),
            _ => null,
        };

    private static SyntaxNode? RemoveInitializerMember(
        SyntaxNode root,
        InitializerExpressionSyntax initializer,
        AssignmentExpressionSyntax assignment
    )
    {
        if (initializer.Expressions.Count > 1)
        {
            var remaining = initializer.Expressions.Remove(assignment);
            if (assignment == initializer.Expressions.Last())
            {
                // The new last member takes over the whitespace before the closing brace.
                remaining = remaining.Replace(
                    remaining.Last(),
                    remaining.Last().WithTrailingTrivia(assignment.GetTrailingTrivia())
                );
            }

            return root.ReplaceNode(initializer, initializer.WithExpressions(remaining));
        }

        return initializer.Parent switch
        {
            ObjectCreationExpressionSyntax creation => root.ReplaceNode(
                creation,
                RemoveInitializer(creation).WithTrailingTrivia(creation.GetTrailingTrivia())
            ),
            ImplicitObjectCreationExpressionSyntax creation => root.ReplaceNode(
                creation,
                creation.WithInitializer(null).WithTrailingTrivia(creation.GetTrailingTrivia())
            ),
            WithExpressionSyntax with => root.ReplaceNode(with, with.Expression.WithTrailingTrivia(with.GetTrailingTrivia())),
            _ => null,
        };
    }

    private static ObjectCreationExpressionSyntax RemoveInitializer(ObjectCreationExpressionSyntax creation)
    {
        if (creation.ArgumentList is { } arguments)
        {
            return creation.WithArgumentList(arguments.WithoutTrailingTrivia()).WithInitializer(null);
        }

        return creation
            .WithType(creation.Type.WithoutTrailingTrivia())
            .WithArgumentList(SyntaxFactory.ArgumentList())
            .WithInitializer(null);
    }

    private static SyntaxNode? RemoveStatement(SyntaxNode root, StatementSyntax statement) =>
        statement.Parent switch
        {
            BlockSyntax => root.RemoveNode(statement, SyntaxRemoveOptions.KeepNoTrivia),
            GlobalStatementSyntax global => root.RemoveNode(global, SyntaxRemoveOptions.KeepNoTrivia),
            _ => null,
        };
}
