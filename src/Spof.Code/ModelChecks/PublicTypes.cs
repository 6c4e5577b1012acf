using Spof.Libraries;

namespace Spof.Code.ModelChecks;

/// <summary>Indexes the public types of assemblies, which can belong to different compilations and versions.</summary>
internal sealed class PublicTypes
{
    private readonly ILookup<string, INamedTypeSymbol> _byName;
    private readonly ILookup<string, IMethodSymbol> _extensionsByReceiver;

    public PublicTypes(IEnumerable<IAssemblySymbol> assemblies)
    {
        All = [.. assemblies.SelectMany(assembly => GetTypes(assembly.GlobalNamespace))];
        _byName = All.ToLookup(type => type.Name);
        ByNamespace =
        [
            .. All.GroupBy(type => type.ContainingNamespace, SymbolEqualityComparer.Default).Select(group => group.ToList()),
        ];
        var extensions =
            from type in All
            where type is { IsStatic: true, MightContainExtensionMethods: true }
            from method in type.GetMembers().OfType<IMethodSymbol>()
            where method.IsExtensionMethod
            from receiver in GetReceiverTypes(method)
            select (receiver.Name, Method: method);
        _extensionsByReceiver = extensions.ToLookup(extension => extension.Name, extension => extension.Method);
    }

    public IReadOnlyList<INamedTypeSymbol> All { get; }

    /// <summary>The types of each namespace of each assembly.</summary>
    public IReadOnlyList<List<INamedTypeSymbol>> ByNamespace { get; }

    /// <summary>Returns the name of a type with its namespace, and without its arity.</summary>
    public static string GetFullName(INamedTypeSymbol type) => $"{type.ContainingNamespace.ToDisplayString()}.{type.Name}";

    /// <summary>Returns a type, its base classes and its interfaces.</summary>
    public static IEnumerable<INamedTypeSymbol> GetSupertypes(INamedTypeSymbol type)
    {
        List<INamedTypeSymbol> supertypes = [.. type.AllInterfaces];
        for (var current = type; current is not null; current = current.BaseType)
        {
            supertypes.Add(current);
        }

        return supertypes;
    }

    /// <summary>Returns the types with a name. The namespace is optional.</summary>
    public IEnumerable<INamedTypeSymbol> Find(string name) =>
        _byName[MemberGroup.RemoveQualifier(name)].Where(type => type.Name == name || GetFullName(type) == name);

    /// <summary>Returns the members that code can use on a type, including inherited members and extension methods.</summary>
    public IEnumerable<ISymbol> GetMembers(INamedTypeSymbol type) =>
        GetSupertypes(type).SelectMany(owner => owner.OriginalDefinition.GetMembers().Concat(_extensionsByReceiver[owner.Name]));

    private static ImmutableArray<ITypeSymbol> GetReceiverTypes(IMethodSymbol extension) =>
        extension.Parameters[0].Type is ITypeParameterSymbol parameter
            ? parameter.ConstraintTypes
            : [extension.Parameters[0].Type];

    private static IEnumerable<INamedTypeSymbol> GetTypes(INamespaceSymbol root)
    {
        var pending = new Queue<INamespaceOrTypeSymbol>([root]);
        while (pending.TryDequeue(out var container))
        {
            foreach (var child in (container as INamespaceSymbol)?.GetNamespaceMembers() ?? [])
            {
                pending.Enqueue(child);
            }

            foreach (var type in container.GetTypeMembers().Where(type => type.DeclaredAccessibility == Accessibility.Public))
            {
                pending.Enqueue(type);
                yield return type;
            }
        }
    }
}
