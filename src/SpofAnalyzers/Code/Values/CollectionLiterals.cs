namespace SpofAnalyzers.Code;

/// <summary>Reads the elements of array creations, collection initializers and collection expressions.</summary>
internal static class CollectionLiterals
{
    /// <summary>Returns the elements of a collection literal, or null for other values. A spread counts as one element.</summary>
    public static IEnumerable<IOperation>? GetElements(IOperation value) =>
        value switch
        {
            IArrayCreationOperation { Initializer: { } array } => array.ElementValues,
            IObjectCreationOperation { Initializer.Initializers: [_, ..] added }
                when added.All(i => i is IInvocationOperation { Arguments.Length: 1 }) => added.Select(i =>
                ((IInvocationOperation)i).Arguments[0].Value
            ),

            // A copy constructor such as `new List<string>(hosts)`: the copied collection counts as one element, like a spread.
            IObjectCreationOperation { Initializer: null, Arguments: [var copied] }
                when IsStringOrAddressType(copied.Value.Type) && copied.Value.Type!.SpecialType == SpecialType.None =>
            [
                copied.Value,
            ],

            // The referenced Roslyn version has no operation type for "[a, .. b]", but the compiler that runs the analyzer may.
            _ when value.Syntax.IsKind(SyntaxKind.CollectionExpression) => value
                .ChildOperations.Where(e => e is not IArgumentOperation)
                .Select(e => e.Syntax.IsKind(SyntaxKind.SpreadElement) ? e.ChildOperations.First() : e),

            // Since C# 13, the compiler collects the arguments of a params parameter in a span.
            { IsImplicit: true, Type.Name: "ReadOnlySpan" } => value.ChildOperations,
            _ => null,
        };

    /// <summary>Returns true for a string, a URI or network address, or a collection of these.</summary>
    public static bool IsStringOrAddressType(ITypeSymbol? type) =>
        type switch
        {
            { SpecialType: SpecialType.System_String } => true,
            {
                Name: "Uri" or "IPAddress" or "EndPoint" or "IPEndPoint" or "DnsEndPoint",
                ContainingNamespace.Name: "System" or "Net"
            } => true,
            IArrayTypeSymbol array => IsStringOrAddressType(array.ElementType),
            INamedTypeSymbol { TypeArguments: [var element] } => IsStringOrAddressType(element),
            _ => false,
        };
}
