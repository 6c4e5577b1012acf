namespace SpofAnalyzers.Code;

/// <summary>Finds the declared type of a variable syntactically, without a semantic model.</summary>
internal static class DeclaredTypeLookup
{
    /// <summary>Returns the simple type name of the parameter, local, field or property that an identifier refers to.</summary>
    /// <returns>Null if the declaration is not found, is ambiguous, or has an inferred type.</returns>
    public static string? FindDeclaredTypeName(IdentifierNameSyntax use)
    {
        var name = use.Identifier.ValueText;
        if (name is "value" or "field")
        {
            return null; // These implicit variables of an accessor have no declaration.
        }

        for (
            CSharpSyntaxNode? scope = use.Parent as CSharpSyntaxNode;
            scope is not null;
            scope = scope.Parent as CSharpSyntaxNode
        )
        {
            switch (scope)
            {
                case SimpleLambdaExpressionSyntax lambda when IsIdentifier(lambda.Parameter.Identifier, name):
                    return null;
                case ParenthesizedLambdaExpressionSyntax lambda when FindParameter(lambda.ParameterList, name) is { } parameter:
                    return GetConcreteTypeName(parameter.Type);
                case AnonymousMethodExpressionSyntax { ParameterList: { } parameters }
                    when FindParameter(parameters, name) is { } parameter:
                    return GetConcreteTypeName(parameter.Type);
                case LocalFunctionStatementSyntax function when FindParameter(function.ParameterList, name) is { } parameter:
                    return GetConcreteTypeName(parameter.Type);
                case BlockSyntax block when FindLocalDeclaration(block, name) is { } local:
                    return GetConcreteTypeName(local.Type);
                case MemberDeclarationSyntax member and not BaseTypeDeclarationSyntax:
                    if (IsDeclaredInUnsupportedScope(member, name))
                    {
                        return null;
                    }

                    if (member is BaseMethodDeclarationSyntax method && FindParameter(method.ParameterList, name) is { } argument)
                    {
                        return GetConcreteTypeName(argument.Type);
                    }

                    break;
                case TypeDeclarationSyntax type:
                    return FindMemberTypeName(type, name);
            }
        }

        return null;
    }

    private static ParameterSyntax? FindParameter(ParameterListSyntax? parameters, string name)
    {
        foreach (var parameter in parameters?.Parameters ?? default)
        {
            if (IsIdentifier(parameter.Identifier, name))
            {
                return parameter;
            }
        }

        return null;
    }

    private static VariableDeclarationSyntax? FindLocalDeclaration(BlockSyntax block, string name)
    {
        foreach (var statement in block.Statements)
        {
            if (statement is LocalDeclarationStatementSyntax { Declaration: var declaration } && HasVariable(declaration, name))
            {
                return declaration;
            }
        }

        return null;
    }

    private static string? FindMemberTypeName(TypeDeclarationSyntax type, string name)
    {
        foreach (var member in type.Members)
        {
            switch (member)
            {
                case BaseFieldDeclarationSyntax { Declaration: var declaration } when HasVariable(declaration, name):
                    return GetConcreteTypeName(declaration.Type);
                case PropertyDeclarationSyntax property when IsIdentifier(property.Identifier, name):
                    return GetConcreteTypeName(property.Type);
            }
        }

        return GetConcreteTypeName(FindParameter(type.ParameterList, name)?.Type);
    }

    /// <summary>
    /// Returns true if a member declares the name in an unsupported scope: a pattern, <c>out var</c>, loop or query.
    /// </summary>
    private static bool IsDeclaredInUnsupportedScope(MemberDeclarationSyntax member, string name)
    {
        foreach (var token in member.DescendantTokens())
        {
            if (
                IsIdentifier(token, name)
                && token.Parent
                    is SingleVariableDesignationSyntax
                        or ForEachStatementSyntax
                        or CatchDeclarationSyntax
                        or QueryClauseSyntax
                        or JoinIntoClauseSyntax
                        or QueryContinuationSyntax
                        or LocalFunctionStatementSyntax
                        or VariableDeclaratorSyntax
                        {
                            Parent: VariableDeclarationSyntax
                            {
                                Parent: ForStatementSyntax or UsingStatementSyntax or FixedStatementSyntax
                            }
                        }
                        or VariableDeclaratorSyntax
                        {
                            Parent: VariableDeclarationSyntax
                            {
                                Parent: LocalDeclarationStatementSyntax { Parent: not BlockSyntax }
                            }
                        }
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool HasVariable(VariableDeclarationSyntax declaration, string name)
    {
        foreach (var variable in declaration.Variables)
        {
            if (IsIdentifier(variable.Identifier, name))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsIdentifier(SyntaxToken token, string name) =>
        token.IsKind(SyntaxKind.IdentifierToken) && token.ValueText == name;

    /// <summary>
    /// Returns the simple name of a type; null for <c>var</c>, an alias or a type parameter, which may be any type.
    /// </summary>
    private static string? GetConcreteTypeName(TypeSyntax? type)
    {
        if (type is null || type.IsVar)
        {
            return null;
        }

        var name = SyntaxNameIndex.GetSimpleName(type);
        return name is null || IsAliasOrTypeParameter(type, name) ? null : name;
    }

    private static bool IsAliasOrTypeParameter(TypeSyntax type, string name)
    {
        foreach (var directive in type.SyntaxTree.GetCompilationUnitRoot().Usings)
        {
            if (directive.Alias?.Name.Identifier.ValueText == name)
            {
                return true;
            }
        }

        for (var ancestor = type.Parent; ancestor is not null; ancestor = ancestor.Parent)
        {
            var parameters = ancestor switch
            {
                TypeDeclarationSyntax declaration => declaration.TypeParameterList,
                MethodDeclarationSyntax method => method.TypeParameterList,
                LocalFunctionStatementSyntax function => function.TypeParameterList,
                _ => null,
            };
            foreach (var parameter in parameters?.Parameters ?? default)
            {
                if (parameter.Identifier.ValueText == name)
                {
                    return true;
                }
            }
        }

        return false;
    }
}
