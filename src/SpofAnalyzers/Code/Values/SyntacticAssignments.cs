namespace SpofAnalyzers.Code;

/// <summary>Finds the values that are assigned to members by name, for code that does not bind.</summary>
internal static class SyntacticAssignments
{
    /// <summary>
    /// Returns the value that a member of a new object gets in the initializer or through the local that holds it.
    /// </summary>
    public static ExpressionSyntax? FindAssignedValue(BaseObjectCreationExpressionSyntax creation, params string[] memberNames)
    {
        if (creation.Initializer is { } initializer && FindAssignedValue(initializer, memberNames) is { } initialized)
        {
            return initialized;
        }

        if (
            creation.Parent is not EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax declarator }
            || GetEnclosingFunction(declarator) is not { } scope
        )
        {
            return null;
        }

        var localName = declarator.Identifier.ValueText;
        return FindAssignedValue(scope, memberNames, a =>
            a.Left is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name }
            && name.Identifier.ValueText == localName
        );
    }

    /// <summary>Returns the first value that is assigned to one of the named members inside a node.</summary>
    public static ExpressionSyntax? FindAssignedValue(SyntaxNode scope, params string[] memberNames) =>
        FindAssignedValue(scope, memberNames, _ => true);

    /// <summary>Returns the first argument of a call to one of the named methods in the statement that contains a node.</summary>
    public static ExpressionSyntax? FindSetterArgument(SyntaxNode node, string[] methodNames)
    {
        if (methodNames.Length == 0)
        {
            return null;
        }

        var statement = node.Ancestors().FirstOrDefault(outer => outer is StatementSyntax or ArrowExpressionClauseSyntax) ?? node;
        return statement
            .DescendantNodesAndSelf()
            .OfType<InvocationExpressionSyntax>()
            .Where(call => methodNames.Contains(SyntaxNameIndex.GetSimpleName(call)))
            .Select(call => call.ArgumentList.Arguments.FirstOrDefault()?.Expression)
            .FirstOrDefault(argument => argument is not null);
    }

    private static ExpressionSyntax? FindAssignedValue(
        SyntaxNode scope,
        string[] memberNames,
        Func<AssignmentExpressionSyntax, bool> predicate
    ) =>
        scope
            .DescendantNodes(node => node is not TypeDeclarationSyntax)
            .OfType<AssignmentExpressionSyntax>()
            .FirstOrDefault(a => memberNames.Contains(GetTargetName(a.Left)) && predicate(a))
            ?.Right;

    private static string? GetTargetName(ExpressionSyntax target) =>
        target switch
        {
            MemberAccessExpressionSyntax access => access.Name.Identifier.ValueText,
            IdentifierNameSyntax name => name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>Returns the function, or the file with top-level statements, that declares a local.</summary>
    private static SyntaxNode? GetEnclosingFunction(SyntaxNode declaration) =>
        declaration
            .Ancestors()
            .FirstOrDefault(n =>
                n
                    is BaseMethodDeclarationSyntax
                        or AccessorDeclarationSyntax
                        or LocalFunctionStatementSyntax
                        or AnonymousFunctionExpressionSyntax
                        or CompilationUnitSyntax
            );

    /// <summary>Returns true if the first assignment to a property inside a node is the literal <c>true</c>.</summary>
    public static bool IsSetToTrue(SyntaxNode node, string property) =>
        FindAssignedValue(node, property) is LiteralExpressionSyntax { Token.Value: true };
}
