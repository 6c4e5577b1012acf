namespace SpofAnalyzers.Code;

/// <summary>Connects the two symbols of a partial member. Calls bind to its definition, but its implementation has the code.</summary>
internal static class PartialMembers
{
    /// <summary>Returns the implementation of a partial method, accessor or property; null for any other declaration.</summary>
    /// <remarks>
    /// A project with other references sees a retargeted symbol, which has no implementation part. The search therefore starts
    /// from the syntax and the compilation that contains it.
    /// </remarks>
    public static ISymbol? FindImplementation(
        SyntaxNode declaration,
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        if (declaration.FirstAncestorOrSelf<MemberDeclarationSyntax>()?.Modifiers.Any(SyntaxKind.PartialKeyword) != true)
        {
            return null;
        }

        return SemanticModels.Get(compilation, declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) switch
        {
            IMethodSymbol method => method.PartialImplementationPart,
            IPropertySymbol property => property.GetMethod?.PartialImplementationPart?.AssociatedSymbol,
            _ => null,
        };
    }

    /// <summary>Returns the definition part for an implementing method or its parameter; otherwise, the symbol itself.</summary>
    public static ISymbol GetDefinitionPart(ISymbol symbol) =>
        symbol switch
        {
            IMethodSymbol { PartialDefinitionPart: { } definition } => definition,
            IParameterSymbol
            {
                IsThis: false,
                ContainingSymbol: IMethodSymbol { PartialDefinitionPart: { } definition }
            } parameter => definition.Parameters[parameter.Ordinal],
            _ => symbol,
        };
}
