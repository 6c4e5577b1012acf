namespace SpofAnalyzers.Code;

/// <summary>Finds the values that are assigned to members by name, for code that does not bind.</summary>
internal static class NamedSettings
{
    /// <summary>
    /// Returns the value that a member of a new object gets in the initializer or through the local that holds it.
    /// </summary>
    public static ExpressionSyntax? Assigned(BaseObjectCreationExpressionSyntax creation, params string[] members)
    {
        if (creation.Initializer is { } initializer && Assigned(initializer, members) is { } initialized)
        {
            return initialized;
        }

        if (
            creation.Parent is not EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax declarator }
            || Scope(declarator) is not { } scope
        )
        {
            return null;
        }

        var localName = declarator.Identifier.ValueText;
        return Assigned(scope, members, a =>
            a.Left is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax name }
            && name.Identifier.ValueText == localName
        );
    }

    /// <summary>Returns the first value that is assigned to one of the named members inside a node.</summary>
    public static ExpressionSyntax? Assigned(SyntaxNode below, params string[] members) => Assigned(below, members, _ => true);

    private static ExpressionSyntax? Assigned(
        SyntaxNode below,
        string[] members,
        Func<AssignmentExpressionSyntax, bool> counts
    ) =>
        below
            .DescendantNodes()
            .OfType<AssignmentExpressionSyntax>()
            .FirstOrDefault(a => members.Contains(Member(a.Left)) && counts(a))
            ?.Right;

    private static string? Member(ExpressionSyntax target) =>
        target switch
        {
            MemberAccessExpressionSyntax access => access.Name.Identifier.ValueText,
            IdentifierNameSyntax name => name.Identifier.ValueText,
            _ => null,
        };

    /// <summary>Returns the function, or the file with top-level statements, that declares a local.</summary>
    private static SyntaxNode? Scope(SyntaxNode declaration) =>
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
    public static bool IsSwitchedOn(SyntaxNode node, string property) =>
        Assigned(node, property) is LiteralExpressionSyntax { Token.Value: true };
}
