namespace SpofAnalyzers.State;

/// <summary>
/// Checks, from syntax alone, whether code may add to the collection that a name refers to. This avoids the cost of semantic
/// analysis for lookup tables that are only read.
/// </summary>
internal static class InsertionSyntax
{
    public static bool MayInsert(IdentifierNameSyntax name)
    {
        var node = GetMemberExpression(name);
        switch (node.Parent)
        {
            case AssignmentExpressionSyntax assignment:
                return assignment.Left == node;

            case ArgumentSyntax argument:
                return !argument.RefOrOutKeyword.IsKind(SyntaxKind.None)
                    || argument.Parent?.Parent
                        is InvocationExpressionSyntax
                        {
                            Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "GetValueRefOrAddDefault" }
                        };

            case MemberAccessExpressionSyntax access when access.Expression == node:
                return access.Name.Identifier.ValueText is var member && (member == "Writer" || IsInsertionMethod(member));

            case ElementAccessExpressionSyntax element when element.Expression == node:
                return MayModifyElement(element);

            case ConditionalAccessExpressionSyntax access:
                return access.Expression == node;

            default:
                return node is MemberBindingExpressionSyntax;
        }
    }

    private static bool IsInsertionMethod(string methodName) =>
        ContainerOperations.ClassifyMethod(methodName)
            is ContainerOperation.Insert
                or ContainerOperation.GetOrAdd
                or ContainerOperation.Update;

    private static bool MayModifyElement(ElementAccessExpressionSyntax element) =>
        element.Parent switch
        {
            AssignmentExpressionSyntax assignment => assignment.Left == element,
            PostfixUnaryExpressionSyntax or PrefixUnaryExpressionSyntax => true,
            MemberAccessExpressionSyntax access => access.Expression == element,
            ElementAccessExpressionSyntax => true,
            _ => false,
        };

    /// <summary>
    /// Returns the whole expression that refers to the member, including its qualifier, parentheses, <c>!</c> and lazy
    /// initialization (<c>_items ??= []</c>).
    /// </summary>
    private static SyntaxNode GetMemberExpression(IdentifierNameSyntax name)
    {
        SyntaxNode node = SyntaxNameIndex.GetMemberAccessOrSelf(name);
        while (node.Parent is { } parent && EvaluatesToSameObject(parent, node))
        {
            node = parent;
        }

        return node;
    }

    private static bool EvaluatesToSameObject(SyntaxNode parent, SyntaxNode child) =>
        parent switch
        {
            ParenthesizedExpressionSyntax => true,
            PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } => true,
            AssignmentExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceAssignmentExpression } lazyInitialization =>
                lazyInitialization.Left == child,
            _ => false,
        };
}
