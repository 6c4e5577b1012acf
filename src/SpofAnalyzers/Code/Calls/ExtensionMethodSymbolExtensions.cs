namespace SpofAnalyzers.Code;

/// <summary>Inspects extension methods, both those with a <c>this</c> parameter and those in a C# 14 extension block.</summary>
internal static class ExtensionMethodSymbolExtensions
{
    /// <summary>Reads <c>ExtensionParameter</c> by reflection, because the Roslyn version that is referenced lacks it.</summary>
    private static readonly Func<INamedTypeSymbol, IParameterSymbol?>? ExtensionParameterGetter = (Func<
        INamedTypeSymbol,
        IParameterSymbol?
    >?)
        typeof(INamedTypeSymbol)
            .GetProperty("ExtensionParameter")
            ?.GetMethod.CreateDelegate(typeof(Func<INamedTypeSymbol, IParameterSymbol?>));

    /// <summary>Returns the receiver parameter of an extension method, or null for any other method.</summary>
    public static IParameterSymbol? GetReceiverParameter(this IMethodSymbol method)
    {
        var unreduced = method.ReducedFrom ?? method;
        if (unreduced.IsExtensionMethod)
        {
            return unreduced.Parameters[0];
        }

        return unreduced is { IsStatic: false, ContainingType: { } type } && type.IsExtensionBlock()
            ? ExtensionParameterGetter?.Invoke(type)
            : null;
    }

    /// <summary>Returns the method as declared: without type arguments, and with an extension's receiver parameter.</summary>
    public static IMethodSymbol GetDefinition(this IMethodSymbol method) => (method.ReducedFrom ?? method).OriginalDefinition;

    /// <summary>Returns true if the method extends a type with the specified simple name.</summary>
    public static bool IsExtensionOn(this IMethodSymbol method, string typeName) =>
        method.GetReceiverParameter()?.Type.Name == typeName;

    /// <summary>
    /// Returns the class that declares a method. For a method in an extension block, returns the enclosing class.
    /// </summary>
    public static INamedTypeSymbol GetDeclaringClass(this IMethodSymbol method) =>
        method.ContainingType.IsExtensionBlock() ? method.ContainingType.ContainingType : method.ContainingType;

    /// <summary>Returns the parameter list of the extension block that contains a method, or null if there is none.</summary>
    public static ParameterListSyntax? GetExtensionBlockParameters(this MethodDeclarationSyntax method) =>
        method.Parent is TypeDeclarationSyntax { Identifier.ValueText: "" or null, ParameterList: var extended }
            ? extended
            : null;

    /// <summary>Returns true for an extension block, which Roslyn represents as a nested type without a name.</summary>
    private static bool IsExtensionBlock(this INamedTypeSymbol type) => type is { Name: "", ContainingType: not null };
}
