namespace SpofAnalyzers.CodeFixes;

/// <summary>Holds the expressions that evaluate to a hard-coded address.</summary>
/// <param name="Expressions">The literal itself, or the references in its file to the constant that it initializes.</param>
/// <param name="Declaration">The declaration of that constant if no other file can use it; otherwise null.</param>
internal sealed record HardCodedAddressReferences(IReadOnlyList<ExpressionSyntax> Expressions, SyntaxNode? Declaration)
{
    public static HardCodedAddressReferences Find(LiteralExpressionSyntax literal, SemanticModel model)
    {
        if (
            literal.Parent?.Parent is not VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax list } variable
            || model.GetDeclaredSymbol(variable) is not { } constant
            || constant
                is not (
                    ILocalSymbol { IsConst: true }
                    or IFieldSymbol { IsConst: true }
                    or IFieldSymbol { IsStatic: true, IsReadOnly: true }
                )
        )
        {
            return new([literal], Declaration: null);
        }

        var identifiers = model.SyntaxTree.GetRoot().DescendantNodes().OfType<IdentifierNameSyntax>();
        var references = identifiers.Where(RefersToConstant).Select(IncludeQualifier);
        var isVisibleOnlyInFile =
            constant is ILocalSymbol or { DeclaredAccessibility: Accessibility.Private, ContainingType.Locations.Length: 1 };
        var declaration = list.Parent!.Parent as GlobalStatementSyntax ?? list.Parent;
        return new([.. references], isVisibleOnlyInFile && list.Variables.Count == 1 ? declaration : null);

        bool RefersToConstant(IdentifierNameSyntax name) =>
            name.Identifier.ValueText == constant.Name
            && SymbolEqualityComparer.Default.Equals(model.GetSymbolInfo(name).Symbol, constant);

        static ExpressionSyntax IncludeQualifier(IdentifierNameSyntax name) =>
            name.Parent is MemberAccessExpressionSyntax access && access.Name == name ? access : name;
    }
}
