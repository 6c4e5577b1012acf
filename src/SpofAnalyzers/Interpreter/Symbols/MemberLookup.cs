namespace SpofAnalyzers.Interpreter;

/// <summary>A method with the closed type that declares it.</summary>
internal sealed record ClosedMethod(IMethodSymbol Method, ClosedType Owner);

/// <summary>Finds the method that a call runs on an object of a known class.</summary>
internal sealed class MemberLookup(TypeTable types)
{
    private readonly Dictionary<(ClosedType, ClosedType?), Dictionary<IMethodSymbol, ClosedMethod?>> _targets = [];

    /// <summary>Returns true if a call of the method depends on the class of its receiver.</summary>
    public static bool IsOverridable(IMethodSymbol method) => method.IsAbstract || method.IsVirtual || method.IsOverride;

    /// <summary>Returns true if the method can be called with the given number of arguments.</summary>
    public static bool AcceptsArgumentCount(IMethodSymbol method, int count) =>
        count >= method.Parameters.Count(parameter => !parameter.IsOptional && !parameter.IsParams)
        && (count <= method.Parameters.Length || method.Parameters.Any(parameter => parameter.IsParams));

    /// <summary>Returns the methods in source with the given name, most derived first. Overridden methods are left out.</summary>
    public static IEnumerable<ClosedMethod> FindByName(ClosedType type, string name) =>
        type.MethodsByName.GetOrAdd(name, _ => GetMethods(type, owner => FindDeclaredMethods(owner, name)));

    /// <summary>Returns the source methods that a class declares or inherits. Overridden methods are left out.</summary>
    public static IEnumerable<ClosedMethod> GetMethods(ClosedType type) => GetMethods(type, owner => owner.DeclaredMethods);

    /// <summary>Returns the field or property with the given name that is declared in source, or null if there is none.</summary>
    public static ISymbol? FindValueMember(ClosedType type, string name) =>
        type
            .Supertypes.Where(owner => owner.IsSource)
            .SelectMany(owner => owner.Symbol.GetMembers(name))
            .FirstOrDefault(member => member is IFieldSymbol or IPropertySymbol);

    /// <summary>Performs virtual dispatch.</summary>
    /// <param name="type">The class of the receiver.</param>
    /// <param name="method">The method that the compiler has bound.</param>
    /// <param name="declaringType">The closed type that declares that method.</param>
    /// <returns>The override or implementation, which can belong to a library; null if the class has no such method.</returns>
    public ClosedMethod? FindTarget(ClosedType type, IMethodSymbol method, ClosedType? declaringType) =>
        _targets
            .GetOrAdd((type, declaringType), static _ => new(SymbolEqualityComparer.Default))
            .GetOrAdd(method.OriginalDefinition, definition => Dispatch(type, definition, declaringType));

    /// <summary>
    /// Pairs the method with the supertype that declares it. Returns null if the type does not inherit the method.
    /// </summary>
    public ClosedMethod? FindOwner(ClosedType type, IMethodSymbol method)
    {
        var declaring = types.Close(method.ContainingType.OriginalDefinition, null);
        var owner = Array.Find(type.Supertypes, supertype => supertype.Definition == declaring?.Definition);
        return owner is null ? null : new(method.OriginalDefinition, owner);
    }

    private static List<ClosedMethod> GetMethods(ClosedType type, Func<ClosedType, IMethodSymbol[]> getDeclared)
    {
        List<ClosedMethod> found = [];
        foreach (var owner in Array.FindAll(type.Supertypes, owner => owner.IsSource && (!owner.IsInterface || type.IsInterface)))
        {
            var derivedCount = found.Count;
            foreach (var method in getDeclared(owner))
            {
                var name = method.Name;
                if (
                    found.FindIndex(0, derivedCount, derived => derived.Method.Name == name && Overrides(derived.Method, method))
                    < 0
                )
                {
                    found.Add(new(method, owner));
                }
            }
        }

        return found;
    }

    /// <summary>Returns the methods of one type that have a name, followed by its explicit implementations of that name.</summary>
    private static IMethodSymbol[] FindDeclaredMethods(ClosedType owner, string name)
    {
        var suffix = "." + name;
        return
        [
            .. Array.FindAll(owner.DeclaredMethods, method => method.Name == name),
            .. Array.FindAll(owner.DeclaredMethods, method => method.Name.EndsWith(suffix, StringComparison.Ordinal)),
        ];
    }

    private static bool Overrides(IMethodSymbol method, IMethodSymbol other)
    {
        for (var current = method; current is not null; current = current.OverriddenMethod)
        {
            if (IsSameDefinition(current.OriginalDefinition, other.OriginalDefinition))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Compares two symbols that can belong to different compilations.</summary>
    private static bool IsSameDefinition(IMethodSymbol first, IMethodSymbol second) =>
        SymbolEqualityComparer.Default.Equals(first, second)
        || (
            first.Name == second.Name
            && first.ContainingType.Name == second.ContainingType.Name
            && first.GetDocumentationCommentId() == second.GetDocumentationCommentId()
        );

    private ClosedMethod? Dispatch(ClosedType type, IMethodSymbol method, ClosedType? declaringType)
    {
        var declaredMethod =
            method.ContainingType.TypeKind == TypeKind.Interface ? FindImplementation(type, method, declaringType) : method;
        if (declaredMethod is null || FindOwner(type, declaredMethod) is not { } inherited)
        {
            return null;
        }

        if (!IsOverridable(declaredMethod))
        {
            return inherited;
        }

        // Signatures with missing types do not match across projects, so the compiler does not always link an override.
        var candidates = FindByName(type, declaredMethod.Name).ToList();
        return candidates.Find(candidate => Overrides(candidate.Method, declaredMethod))
            ?? candidates.Find(candidate => IsUnlinkedOverride(candidate.Method, declaredMethod))
            ?? inherited;
    }

    private static bool IsUnlinkedOverride(IMethodSymbol method, IMethodSymbol baseMethod) =>
        method is { IsOverride: true, OverriddenMethod: null } && method.Parameters.Length == baseMethod.Parameters.Length;

    private IMethodSymbol? FindImplementation(ClosedType type, IMethodSymbol method, ClosedType? declaringType)
    {
        var contracts = type
            .Symbol.AllInterfaces.Select(contract => (Symbol: contract, Type: types.Close(contract, type.Bindings)))
            .Where(contract => contract.Type is not null && contract.Type.Definition == declaringType?.Definition)
            .OrderByDescending(contract => contract.Type!.Matches(declaringType!))
            .ToList();
        var implementation = contracts
            .SelectMany(contract => contract.Symbol.GetMembers(method.Name).OfType<IMethodSymbol>())
            .Where(member => IsSameDefinition(member.OriginalDefinition, method))
            .Select(type.Symbol.FindImplementationForInterfaceMember)
            .OfType<IMethodSymbol>()
            .FirstOrDefault();
        if (implementation is not null || (contracts.Count == 0 && declaringType?.IsSource == true))
        {
            return implementation;
        }

        return FindByName(type, method.Name)
            .Select(candidate => candidate.Method)
            .FirstOrDefault(candidate => candidate.Parameters.Length == method.Parameters.Length);
    }
}
