namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the classes of a program that nothing constructs, registers or references. Excludes classes that a framework may
/// discover by base type, interface, attribute or name, and classes whose members can be called without naming the class.
/// </summary>
internal sealed class UnusedClassFinder(FactContext context, IReadOnlyList<SyntaxTree> trees, CancellationToken cancellationToken)
{
    private readonly Dictionary<INamedTypeSymbol, bool> _isUnusedByType = new(SymbolEqualityComparer.Default);

    /// <summary>Returns the name of the class that contains the node if that class is unused; otherwise, null.</summary>
    public string? FindUnusedContainingClass(SyntaxNode node)
    {
        var isLibrary = context.Compilation.Options.OutputKind == OutputKind.DynamicallyLinkedLibrary;
        if (isLibrary || !context.Sources.IsAnalyzed(node.SyntaxTree))
        {
            return null;
        }

        if (node.FirstAncestorOrSelf<ClassDeclarationSyntax>() is not { } declaration)
        {
            return null;
        }

        if (context.GetSemanticModel(declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken) is not { } type)
        {
            return null;
        }

        var isUnused = _isUnusedByType.GetOrAdd(type, _ =>
            IsUndiscoverableByFrameworks(type) && !ClientTypeReferences.IsAnyReferenced([type.Name], trees, cancellationToken)
        );
        return isUnused ? type.Name : null;
    }

    private bool IsUndiscoverableByFrameworks(INamedTypeSymbol type) =>
        type is { IsStatic: false, BaseType.SpecialType: SpecialType.System_Object, Interfaces.IsEmpty: true }
        && type.GetAttributes().IsEmpty
        && !LibraryUsage.IsFoundByConvention(type, context)
        && !type.GetMembers().Any(member => member is IMethodSymbol { Name: "Main" or "<Main>$" });
}
