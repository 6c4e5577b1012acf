namespace SpofAnalyzers.Code;

internal static class BaseTypeExtensions
{
    /// <summary>Returns a type and its base classes, most derived first.</summary>
    public static IEnumerable<INamedTypeSymbol> GetSelfAndBaseTypes(this INamedTypeSymbol? type)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            yield return current;
        }
    }
}
