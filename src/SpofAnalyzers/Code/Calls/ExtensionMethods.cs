namespace SpofAnalyzers.Code;

/// <summary>Inspects extension methods, both those with a <c>this</c> parameter and those in a C# 14 extension block.</summary>
internal static class ExtensionMethods
{
    /// <summary>Reads <c>ExtensionParameter</c> by reflection, because the Roslyn version that is referenced lacks it.</summary>
    private static readonly Func<INamedTypeSymbol, IParameterSymbol?>? ParameterOfBlock = (Func<
        INamedTypeSymbol,
        IParameterSymbol?
    >?)
        typeof(INamedTypeSymbol)
            .GetProperty("ExtensionParameter")
            ?.GetMethod.CreateDelegate(typeof(Func<INamedTypeSymbol, IParameterSymbol?>));

    /// <summary>Returns the receiver parameter of an extension method, or null for any other method.</summary>
    public static IParameterSymbol? Extended(this IMethodSymbol method)
    {
        var whole = method.ReducedFrom ?? method;
        if (whole.IsExtensionMethod)
        {
            return whole.Parameters[0];
        }

        return whole is { IsStatic: false, ContainingType: { } type } && type.IsBlock() ? ParameterOfBlock?.Invoke(type) : null;
    }

    /// <summary>Returns the method as declared: without type arguments, and with an extension's receiver parameter.</summary>
    public static IMethodSymbol GetDefinition(this IMethodSymbol method) => (method.ReducedFrom ?? method).OriginalDefinition;

    /// <summary>Returns true if the method extends a type with the specified simple name.</summary>
    public static bool Extends(this IMethodSymbol method, string type) => method.Extended()?.Type.Name == type;

    /// <summary>
    /// Returns the class that declares a method. For a method in an extension block, returns the enclosing class.
    /// </summary>
    public static INamedTypeSymbol DeclaringClass(this IMethodSymbol method) =>
        method.ContainingType.IsBlock() ? method.ContainingType.ContainingType : method.ContainingType;

    /// <summary>Returns the parameter list of the extension block that contains a method, or null if there is none.</summary>
    public static ParameterListSyntax? ExtendedBy(this MethodDeclarationSyntax method) =>
        method.Parent is TypeDeclarationSyntax { Identifier.ValueText: "" or null, ParameterList: var extended }
            ? extended
            : null;

    /// <summary>Returns true for an extension block, which Roslyn represents as a nested type without a name.</summary>
    private static bool IsBlock(this INamedTypeSymbol type) => type is { Name: "", ContainingType: not null };
}
