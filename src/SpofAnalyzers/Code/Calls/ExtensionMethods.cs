namespace SpofAnalyzers.Code;

/// <summary>Extension methods of either form: with <c>this</c> before the first parameter, or in an extension block of C# 14.</summary>
internal static class ExtensionMethods
{
    /// <summary>The compiler that this package is built against knows no extension blocks; the one that runs it may.</summary>
    private static readonly Func<INamedTypeSymbol, IParameterSymbol?>? ParameterOfBlock = (Func<
        INamedTypeSymbol,
        IParameterSymbol?
    >?)
        typeof(INamedTypeSymbol)
            .GetProperty("ExtensionParameter")
            ?.GetMethod.CreateDelegate(typeof(Func<INamedTypeSymbol, IParameterSymbol?>));

    /// <summary>The parameter for the object that the method works on; null for a method that extends nothing.</summary>
    public static IParameterSymbol? Extended(this IMethodSymbol method)
    {
        var whole = method.ReducedFrom ?? method;
        return whole.IsExtensionMethod ? whole.Parameters[0]
            : whole is { IsStatic: false, ContainingType: { } type } && type.IsBlock() ? ParameterOfBlock?.Invoke(type)
            : null;
    }

    /// <summary>Returns the method as it is declared: without type arguments, and with the receiver parameter of an extension method.</summary>
    public static IMethodSymbol GetDefinition(this IMethodSymbol method) => (method.ReducedFrom ?? method).OriginalDefinition;

    /// <summary>True when the method extends a type of that name.</summary>
    public static bool Extends(this IMethodSymbol method, string type) => method.Extended()?.Type.Name == type;

    /// <summary>The class that declares the method; of a method in an extension block, the class around the block.</summary>
    public static INamedTypeSymbol DeclaringClass(this IMethodSymbol method) =>
        method.ContainingType.IsBlock() ? method.ContainingType.ContainingType : method.ContainingType;

    /// <summary>What the extension block around a method extends; null outside of one.</summary>
    public static ParameterListSyntax? ExtendedBy(this MethodDeclarationSyntax method) =>
        method.Parent is TypeDeclarationSyntax { Identifier.ValueText: "" or null, ParameterList: var extended }
            ? extended
            : null;

    /// <summary>An extension block is a type without a name inside of the class that holds it.</summary>
    private static bool IsBlock(this INamedTypeSymbol type) => type is { Name: "", ContainingType: not null };
}
