namespace SpofAnalyzers.Code;

/// <summary>
/// Compares symbols across compilations. Two symbols are equal if they have the same declaration, or are the two parts of a
/// partial method.
/// </summary>
/// <remarks>Roslyn wraps the symbols of a referenced project if the two projects compile against different assemblies.</remarks>
internal sealed class CrossCompilationSymbolComparer : IEqualityComparer<ISymbol?>
{
    private CrossCompilationSymbolComparer() { }

    public static CrossCompilationSymbolComparer Instance { get; } = new();

    public bool Equals(ISymbol? x, ISymbol? y)
    {
        if (SymbolEqualityComparer.Default.Equals(x, y))
        {
            return true;
        }

        if (x is not { IsDefinition: true } || y is not { IsDefinition: true })
        {
            return false;
        }

        return x.Kind == y.Kind && x.Name == y.Name && IsSameDeclaration(x, y);
    }

    public int GetHashCode(ISymbol? obj) =>
        obj is null
            ? 0
            : (StringComparer.Ordinal.GetHashCode(obj.Name) * 31)
                + StringComparer.Ordinal.GetHashCode(GetContainingTypeName(obj));

    /// <summary>Returns the name of the containing type, skipping the unnamed type of a C# 14 extension block.</summary>
    /// <remarks>
    /// An extension member has two symbols, one in its block and a static one in the class. Both must hash alike.
    /// </remarks>
    private static string GetContainingTypeName(ISymbol symbol) =>
        (symbol.ContainingType is { Name: "" } block ? block.ContainingType : symbol.ContainingType)?.Name ?? "";

    private static bool IsSameDeclaration(ISymbol x, ISymbol y)
    {
        var one = PartialMembers.GetDefinitionPart(x).DeclaringSyntaxReferences;
        var other = PartialMembers.GetDefinitionPart(y).DeclaringSyntaxReferences;
        return one.Length > 0 && other.Length > 0 && one[0].SyntaxTree == other[0].SyntaxTree && one[0].Span == other[0].Span;
    }
}
