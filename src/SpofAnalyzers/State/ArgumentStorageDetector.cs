namespace SpofAnalyzers.State;

/// <summary>Detects methods that keep an argument, such as <c>room.Join(player)</c>, instead of only reading it.</summary>
internal static class ArgumentStorageDetector
{
    /// <summary>
    /// Returns true if the method is declared in source and its syntax assigns a parameter to a member or adds it to a
    /// collection. Numbers, times and flags are ignored, because accumulating them only produces statistics.
    /// </summary>
    public static bool StoresAnArgument(IMethodSymbol method)
    {
        if (method.IsStatic || method.MethodKind != MethodKind.Ordinary || method.Parameters.Length == 0)
        {
            return false;
        }

        var dataParameterNames = new HashSet<string>(
            method.Parameters.Where(p => DomainTypeClassifier.CanCarryCallerData(p.Type)).Select(p => p.Name),
            StringComparer.Ordinal
        );
        return dataParameterNames.Count > 0
            && method.DeclaringSyntaxReferences.Any(r => StoresAnyParameter(r.GetSyntax(), dataParameterNames));
    }

    private static bool StoresAnyParameter(SyntaxNode method, HashSet<string> parameters)
    {
        foreach (var node in method.DescendantNodes())
        {
            switch (node)
            {
                case AssignmentExpressionSyntax assignment
                    when GetIdentifierName(assignment.Left) is not { } target || !DeclaresLocal(method, target):
                    if (MentionsAnyName(assignment.Right, parameters))
                    {
                        return true;
                    }

                    break;

                case InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax access } call
                    when ContainerOperations.ClassifyMethod(access.Name.Identifier.ValueText)
                        is ContainerOperation.Insert
                            or ContainerOperation.Update:
                    if (call.ArgumentList.Arguments.Any(a => MentionsAnyName(a.Expression, parameters)))
                    {
                        return true;
                    }

                    break;
            }
        }

        return false;
    }

    private static string? GetIdentifierName(ExpressionSyntax target) =>
        target is IdentifierNameSyntax name ? name.Identifier.ValueText : null;

    private static bool DeclaresLocal(SyntaxNode method, string name) =>
        method.DescendantNodes().Any(n => n is VariableDeclaratorSyntax local && local.Identifier.ValueText == name);

    private static bool MentionsAnyName(ExpressionSyntax expression, HashSet<string> names) =>
        expression.DescendantTokens().Any(t => t.IsKind(SyntaxKind.IdentifierToken) && names.Contains(t.ValueText));
}
