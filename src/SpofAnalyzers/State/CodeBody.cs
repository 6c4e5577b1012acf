namespace SpofAnalyzers.State;

/// <summary>Represents the executable code of a method, an accessor, an initializer or a top-level program.</summary>
/// <param name="Owner">The method, field or property that the code belongs to.</param>
/// <param name="Operations">The root operations of the code.</param>
internal sealed record CodeBody(ISymbol Owner, ImmutableArray<IOperation> Operations)
{
    /// <summary>
    /// Returns the member body, initializer or top-level program that contains a node, or null if there is none.
    /// </summary>
    public static SyntaxNode? FindEnclosingRoot(SyntaxNode node)
    {
        for (var current = node; current is not null; current = current.Parent)
        {
            switch (current)
            {
                case BaseMethodDeclarationSyntax or AccessorDeclarationSyntax:
                    return current;
                case ArrowExpressionClauseSyntax { Parent: BasePropertyDeclarationSyntax }:
                    return current;
                case EqualsValueClauseSyntax
                {
                    Parent: PropertyDeclarationSyntax or VariableDeclaratorSyntax { Parent.Parent: BaseFieldDeclarationSyntax }
                }:
                    return current;
                case PrimaryConstructorBaseTypeSyntax:
                    return current;
                case GlobalStatementSyntax:
                    return current.Parent;
                case BaseTypeDeclarationSyntax:
                    return null;
            }
        }

        return null;
    }

    /// <summary>Binds a root that <see cref="FindEnclosingRoot"/> returned. Returns null if the code cannot be bound.</summary>
    public static CodeBody? Bind(SyntaxNode root, SemanticModel model, CancellationToken cancellationToken)
    {
        var owner = root switch
        {
            ArrowExpressionClauseSyntax { Parent: { } property } => model.GetDeclaredSymbol(property, cancellationToken),
            EqualsValueClauseSyntax { Parent: { } declaration } => model.GetDeclaredSymbol(declaration, cancellationToken),
            PrimaryConstructorBaseTypeSyntax => model.GetEnclosingSymbol(root.SpanStart, cancellationToken),
            _ => model.GetDeclaredSymbol(root, cancellationToken),
        };
        return owner is not null && model.GetOperation(root, cancellationToken) is { } operation
            ? new CodeBody(owner, ImmutableArray.Create(operation))
            : null;
    }

    /// <summary>Returns the property or event of an accessor. Returns any other symbol unchanged.</summary>
    public static ISymbol GetAssociatedMemberOrSelf(ISymbol owner) =>
        owner is IMethodSymbol { AssociatedSymbol: { } property } ? property : owner;
}
