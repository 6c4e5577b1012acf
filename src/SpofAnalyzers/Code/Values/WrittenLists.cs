namespace SpofAnalyzers.Code;

/// <summary>Lists that code writes out, in every form that the language has for them.</summary>
internal static class WrittenLists
{
    /// <summary>The elements, with the whole of another list that is spread into it; null for what is no list that is written out.</summary>
    public static IEnumerable<IOperation>? Elements(IOperation value) =>
        value switch
        {
            IArrayCreationOperation { Initializer: { } array } => array.ElementValues,
            IObjectCreationOperation { Initializer.Initializers: [_, ..] added }
                when added.All(i => i is IInvocationOperation { Arguments.Length: 1 }) => added.Select(i =>
                ((IInvocationOperation)i).Arguments[0].Value
            ),
            IObjectCreationOperation { Initializer: null, Arguments: [var copied] }
                when AreOfText(copied.Value.Type) && copied.Value.Type!.SpecialType == SpecialType.None => [copied.Value],

            // The compiler that this package is built against has no operation of its own for "[a, .. b]"; the one that runs it may.
            _ when value.Syntax.IsKind(SyntaxKind.CollectionExpression) => value.ChildOperations.Select(e =>
                e.Syntax.IsKind(SyntaxKind.SpreadElement) ? e.ChildOperations.First() : e
            ),

            // Since C# 13, the compiler collects the arguments of a params parameter in a span.
            { IsImplicit: true, Type.Name: "ReadOnlySpan" } => value.ChildOperations,
            _ => null,
        };

    /// <summary>True for a text, an address, and a list of them.</summary>
    public static bool AreOfText(ITypeSymbol? type) =>
        type switch
        {
            { SpecialType: SpecialType.System_String } => true,
            {
                Name: "Uri" or "IPAddress" or "EndPoint" or "IPEndPoint" or "DnsEndPoint",
                ContainingNamespace.Name: "System" or "Net"
            } => true,
            IArrayTypeSymbol array => AreOfText(array.ElementType),
            INamedTypeSymbol { TypeArguments: [var element] } => AreOfText(element),
            _ => false,
        };
}
