namespace SpofAnalyzers.Rules;

/// <summary>
/// Represents an <c>[AcceptSpof]</c> attribute, which accepts the findings of one rule in a member, a type or an assembly. Only
/// the tool checks the expiration date, so that the result of a build does not depend on the day.
/// </summary>
/// <param name="Owner">The person or team that is responsible, or null if not specified.</param>
/// <param name="Until">The last valid day, as written, or null if not specified.</param>
/// <param name="Reason">The justification, or null if not specified.</param>
/// <param name="AttributeLocation">The location of the attribute.</param>
internal sealed record AcceptanceInCode(string? Owner, string? Until, string? Reason, Location AttributeLocation)
{
    /// <summary>Returns the innermost acceptance that covers a finding, or null if there is none.</summary>
    /// <param name="ruleId">The ID of the rule.</param>
    /// <param name="location">
    /// The location of the finding. Only an assembly attribute covers a location outside source code.
    /// </param>
    /// <param name="compilation">The compilation.</param>
    /// <param name="getSemanticModel">Returns the semantic model of a file.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public static AcceptanceInCode? FindCovering(
        string ruleId,
        Location location,
        Compilation compilation,
        Func<SyntaxTree, SemanticModel> getSemanticModel,
        CancellationToken cancellationToken
    )
    {
        var innermostNode = location
            .SourceTree?.GetRoot(cancellationToken)
            .FindNode(location.SourceSpan, getInnermostNodeForTie: true);
        for (var node = innermostNode; node is not null; node = node.Parent)
        {
            if (
                MayDeclareSymbolWithAttributes(node)
                && getSemanticModel(node.SyntaxTree).GetDeclaredSymbol(node, cancellationToken) is { } symbol
                && FindInAttributes(symbol.GetAttributes(), ruleId, cancellationToken) is { } found
            )
            {
                return found;
            }
        }

        return FindInAttributes(compilation.Assembly.GetAttributes(), ruleId, cancellationToken);
    }

    private static bool MayDeclareSymbolWithAttributes(SyntaxNode node) =>
        node
            is (MemberDeclarationSyntax and not (BaseNamespaceDeclarationSyntax or GlobalStatementSyntax))
                or VariableDeclaratorSyntax
                or LocalFunctionStatementSyntax;

    private static AcceptanceInCode? FindInAttributes(
        IEnumerable<AttributeData> attributes,
        string ruleId,
        CancellationToken cancellationToken
    )
    {
        foreach (var attribute in attributes)
        {
            if (
                IsAcceptSpofAttribute(attribute.AttributeClass)
                && attribute.ApplicationSyntaxReference is { } reference
                && CodeAccessLog.ReadSyntax(reference, cancellationToken) is AttributeSyntax syntax
                && string.Equals(GetRuleId(attribute, syntax), ruleId, StringComparison.OrdinalIgnoreCase)
            )
            {
                return new AcceptanceInCode(
                    GetNamedArgument(attribute, syntax, "Owner"),
                    GetNamedArgument(attribute, syntax, "Until"),
                    GetNamedArgument(attribute, syntax, "Reason"),
                    syntax.GetLocation()
                );
            }
        }

        return null;
    }

    /// <summary>
    /// Returns true for the attribute class. It is matched by name if its package is missing, as can happen in the tool.
    /// </summary>
    private static bool IsAcceptSpofAttribute(INamedTypeSymbol? type) =>
        type
            is { TypeKind: TypeKind.Error, Name: "AcceptSpof" or "AcceptSpofAttribute" }
                or {
                    Name: "AcceptSpofAttribute",
                    ContainingNamespace: { Name: "SpofAnalyzers", ContainingNamespace.IsGlobalNamespace: true }
                };

    private static string? GetRuleId(AttributeData attribute, AttributeSyntax syntax) =>
        attribute.ConstructorArguments is [{ Value: string rule }, ..]
            ? rule
            : GetStringLiteral(syntax.ArgumentList?.Arguments.FirstOrDefault(a => a.NameEquals is null));

    private static string? GetNamedArgument(AttributeData attribute, AttributeSyntax syntax, string name)
    {
        var argument = attribute.NamedArguments.FirstOrDefault(a => a.Key == name).Value;
        var text = argument is { Kind: TypedConstantKind.Primitive, Value: string value }
            ? value
            : GetStringLiteral(
                syntax.ArgumentList?.Arguments.FirstOrDefault(a => a.NameEquals?.Name.Identifier.ValueText == name)
            );
        return string.IsNullOrWhiteSpace(text) ? null : text!.Trim();
    }

    private static string? GetStringLiteral(AttributeArgumentSyntax? argument) =>
        argument?.Expression is LiteralExpressionSyntax { RawKind: (int)SyntaxKind.StringLiteralExpression } literal
            ? literal.Token.ValueText
            : null;
}
