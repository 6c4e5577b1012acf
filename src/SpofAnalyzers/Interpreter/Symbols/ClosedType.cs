namespace SpofAnalyzers.Interpreter;

/// <summary>Represents a linked list that maps the names of type parameters to their type arguments.</summary>
internal sealed record TypeBinding(string Name, ClosedType Type, TypeBinding? Next)
{
    private readonly int _hash = Hash.Combine(Type.Id, Next?._hash ?? 0);

    /// <summary>Adds bindings to a list. Parameters without an argument stay unbound.</summary>
    /// <remarks>A name occurs once, so that the list does not grow when a generic local function calls itself.</remarks>
    public static TypeBinding? Bind(
        TypeBinding? outer,
        IEnumerable<ITypeParameterSymbol> parameters,
        IEnumerable<ClosedType> arguments
    ) =>
        parameters
            .Zip(arguments, (parameter, argument) => (parameter.Name, Type: argument))
            .Aggregate(outer, (next, binding) => new(binding.Name, binding.Type, next?.Remove(binding.Name)));

    public ClosedType? Find(string name) => Name == name ? Type : Next?.Find(name);

    public int GetLargestSize() => Math.Max(Type.Size, Next?.GetLargestSize() ?? 0);

    public override int GetHashCode() => _hash;

    private TypeBinding? Remove(string name) =>
        Find(name) is null ? this
        : Name == name ? Next
        : new(Name, Type, Next!.Remove(name));
}

/// <summary>
/// A type with its type arguments. The compilations of a program can have different symbols for one type, but they share one
/// <see cref="ClosedType"/>, so references can be compared.
/// </summary>
internal sealed class ClosedType
{
    private readonly TypeTable _table;
    private ClosedType[]? _supertypes;
    private readonly TypeKind _kind;
    private TypeBinding? _bindings;
    private bool? _isScalar;
    private bool? _isUnion;
    private Instance? _placeholder;
    private Instance? _exactPlaceholder;
    private ImmutableArray<ISymbol>? _staticConstructors;

    /// <summary>Creates a type. Only <see cref="TypeTable"/> calls this constructor.</summary>
    public ClosedType(TypeTable table, int id, ITypeSymbol symbol, ClosedType? definition, ClosedType[] arguments)
    {
        _table = table;
        Id = id;
        Symbol = symbol;
        Definition = definition ?? this;
        Arguments = arguments;
        Size = 1 + arguments.Sum(argument => argument.Size);
        Name = symbol.Name;
        _kind = symbol.TypeKind;
        IsSource = definition?.IsSource ?? IsDeclaredInSource(symbol);
        IsSystem = !IsSource && !IsMissing && (_kind == TypeKind.Array || IsInRootNamespace(nameof(System)));
    }

    public int Id { get; }

    /// <summary>The symbol of the generic definition.</summary>
    public ITypeSymbol Symbol { get; }

    /// <summary>The type without arguments.</summary>
    public ClosedType Definition { get; }

    /// <summary>The type arguments, starting with those of containing types. An array has its element type.</summary>
    public ClosedType[] Arguments { get; }

    /// <summary>The number of types that make up this type, including nested type arguments.</summary>
    public int Size { get; }

    public string Name { get; }

    /// <summary>True if the type is declared in the analyzed source code, as opposed to a library.</summary>
    public bool IsSource { get; }

    /// <summary>
    /// True for a type that the compiler could not resolve, usually because its package is missing. Only its name is known.
    /// </summary>
    public bool IsMissing => _kind == TypeKind.Error;

    public bool IsTypeParameter => _kind == TypeKind.TypeParameter;

    public bool IsInterface => _kind == TypeKind.Interface;

    /// <summary>True for a class or structure that can be instantiated.</summary>
    public bool IsConcrete => Symbol is { TypeKind: TypeKind.Class or TypeKind.Struct, IsAbstract: false, IsStatic: false };

    /// <summary>True for a union of C# 15. The oldest supported Roslyn has no property for it.</summary>
    public bool IsUnion =>
        _isUnion ??=
            Array.Exists(Supertypes, type => type.HasName("System.Runtime.CompilerServices.IUnion"))
            || Symbol.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "UnionAttribute");

    /// <summary>True for a type of the base class library.</summary>
    public bool IsSystem { get; }

    /// <summary>True for a type whose values contain no object that the analysis tracks, such as a string or a number.</summary>
    public bool IsScalar =>
        _isScalar ??=
            _kind == TypeKind.Enum
            || Symbol.SpecialType is >= SpecialType.System_Void and <= SpecialType.System_String
            || (IsSystem && (Name == nameof(Uri) || (Symbol.IsValueType && Arguments.All(argument => argument.IsScalar))));

    /// <summary>The mapping from the type parameters of this type to its type arguments.</summary>
    public TypeBinding? Bindings =>
        Arguments.IsEmpty ? null : _bindings ??= TypeBinding.Bind(null, TypeTable.GetTypeParameters(Symbol), Arguments);

    public ClosedType? BaseType => field ??= _table.Close(Symbol.BaseType, Bindings);

    public ISymbol? StaticConstructor =>
        (_staticConstructors ??= Symbol.GetMembers(WellKnownMemberNames.StaticConstructorName)).FirstOrDefault();

    /// <summary>The type itself, then its base classes, then its interfaces.</summary>
    public ClosedType[] Supertypes => _supertypes ??= FindSupertypes();

    /// <summary>The cached results of <see cref="MemberLookup.FindByName"/>.</summary>
    public Dictionary<string, IEnumerable<ClosedMethod>> MethodsByName => field ??= [];

    /// <summary>The methods and accessors that the type itself declares.</summary>
    public IMethodSymbol[] DeclaredMethods => field ??= Definition == this ? FindDeclaredMethods() : Definition.DeclaredMethods;

    /// <summary>The name of the assembly that declares the type; null for an array.</summary>
    public string? AssemblyName => field ??= Symbol.ContainingAssembly?.Name;

    /// <summary>Returns the shared placeholder that represents any object of the type.</summary>
    public Instance GetPlaceholder(bool isExact)
    {
        ref var placeholder = ref isExact ? ref _exactPlaceholder : ref _placeholder;
        return placeholder ??= new(this) { IsPlaceholder = true, IsExact = isExact };
    }

    /// <summary>Returns the supertype that a library declares with the given simple name, or null if there is none.</summary>
    public ClosedType? FindLibraryType(string name)
    {
        foreach (var type in Supertypes)
        {
            if (!type.IsSource && type.Name == name)
            {
                return type;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns true if the type has the given full name, ignoring arity. A missing type is compared by simple name.
    /// </summary>
    public bool HasName(string fullName)
    {
        var start = fullName.LastIndexOf('.') + 1;
        return fullName.AsSpan(start).SequenceEqual(Name.AsSpan())
            && (IsMissing || start == 0 || Symbol.ContainingNamespace?.ToDisplayString() == fullName.Substring(0, start - 1));
    }

    /// <summary>Returns true if the outermost namespace of the type has the given name.</summary>
    public bool IsInRootNamespace(string root)
    {
        var currentNamespace = Symbol.ContainingNamespace;
        while (currentNamespace?.ContainingNamespace is { IsGlobalNamespace: false } outer)
        {
            currentNamespace = outer;
        }

        return currentNamespace?.Name == root;
    }

    /// <summary>
    /// Returns true if a value of this type converts to another by reference. Unbound type parameters match any type.
    /// </summary>
    public bool IsSubtypeOf(ClosedType other) =>
        other.Symbol.SpecialType == SpecialType.System_Object || Supertypes.Any(type => type.IsVariantOf(other));

    /// <summary>Returns true if two types are the same, apart from unbound type parameters and omitted arguments.</summary>
    public bool Matches(ClosedType other) =>
        this == other
        || IsTypeParameter
        || other.IsTypeParameter
        || (
            HasSameDefinitionAs(other)
            && Arguments.Zip(other.Arguments, (first, second) => first.Matches(second)).All(same => same)
        );

    /// <summary>
    /// Returns true for the same generic definition. A package can be missing in one project and present in another.
    /// </summary>
    public bool HasSameDefinitionAs(ClosedType other) =>
        Definition == other.Definition || ((IsMissing || other.IsMissing) && Symbol.MetadataName == other.Symbol.MetadataName);

    public override string ToString() => Arguments.IsEmpty ? Name : $"{Name}<{string.Join<ClosedType>(", ", Arguments)}>";

    private static bool IsDeclaredInSource(ITypeSymbol symbol) =>
        symbol is INamedTypeSymbol { TypeKind: not TypeKind.Error, IsAnonymousType: false, IsTupleType: false }
        && symbol.Locations.Any(location => location.IsInSource);

    private bool IsVariantOf(ClosedType other)
    {
        if (Matches(other))
        {
            return true;
        }

        if (Definition != other.Definition || Symbol is not INamedTypeSymbol named || named.Arity != Arguments.Length)
        {
            return false;
        }

        return named.TypeParameters.All(parameter =>
            (parameter.Variance, Arguments[parameter.Ordinal], other.Arguments[parameter.Ordinal]) switch
            {
                (VarianceKind.Out, var argument, var otherArgument) => argument.Supertypes.Any(otherArgument.Matches),
                (VarianceKind.In, var argument, var otherArgument) => otherArgument.Supertypes.Any(argument.Matches),
                var (_, argument, otherArgument) => argument.Matches(otherArgument),
            }
        );
    }

    private IMethodSymbol[] FindDeclaredMethods()
    {
        List<IMethodSymbol> methods = [];
        foreach (var member in Symbol.GetMembers())
        {
            if (member is IMethodSymbol method)
            {
                methods.Add(method);
            }
        }

        return [.. methods];
    }

    private ClosedType[] FindSupertypes()
    {
        var supertypes = new List<ClosedType>();
        for (var type = this; type is not null && !supertypes.Contains(type); type = type.BaseType)
        {
            supertypes.Add(type);
        }

        // AllInterfaces omits the interfaces that could not be resolved.
        for (var index = 0; index < supertypes.Count && supertypes.Count < InterpreterLimits.MaxTypeSize; index++)
        {
            var type = supertypes[index];
            foreach (var symbol in type.Symbol.Interfaces)
            {
                if (_table.Close(symbol, type.Bindings) is { } contract && !supertypes.Contains(contract))
                {
                    supertypes.Add(contract);
                }
            }
        }

        return [.. supertypes];
    }
}
