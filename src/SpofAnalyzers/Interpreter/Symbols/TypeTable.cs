namespace SpofAnalyzers.Interpreter;

/// <summary>Creates the <see cref="ClosedType"/> objects of a program and provides queries on its class hierarchy.</summary>
internal sealed class TypeTable
{
    private static readonly string[] AritySuffixes = ["", "`1", "`2", "`3"];

    private readonly SourceProgram _program;
    private readonly Dictionary<string, ClosedType> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ClosedType> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<ITypeSymbol, ClosedType?> _bySymbol = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<ClosedType, ClosedType[]> _implementations = [];

    private readonly Dictionary<string, ILookup<string, ClosedType>> _byFirstArgument = new(StringComparer.Ordinal);

    private readonly Dictionary<ITypeSymbol, ClosedType> _definitions = new(SymbolEqualityComparer.Default);
    private readonly Dictionary<(ClosedType, ValueList<ClosedType>), ClosedType> _constructed = [];
    private ILookup<string, ClosedType>? _bySupertype;
    private int _typeCount;

    public TypeTable(SourceProgram program)
    {
        _program = program;

        // The declaring compilation's symbols come first, so that they represent the retargeted symbols of other compilations.
        SourceTypes = [.. program.Types.Select(type => Close(type, null)).OfType<ClosedType>()];
    }

    /// <summary>The types that are declared in source, with unbound type parameters.</summary>
    public ClosedType[] SourceTypes { get; }

    /// <summary>Returns the type parameters of a type, starting with those of its containing types.</summary>
    public static IEnumerable<ITypeParameterSymbol> GetTypeParameters(ITypeSymbol? type) =>
        type is INamedTypeSymbol named ? GetTypeParameters(named.ContainingType).Concat(named.TypeParameters) : [];

    /// <summary>
    /// Matches a type against a pattern that contains type parameters, and adds the inferred arguments to the bindings.
    /// </summary>
    public static bool TryUnify(ClosedType pattern, ClosedType type, ref TypeBinding? bindings)
    {
        if (pattern.IsTypeParameter)
        {
            if (bindings?.Find(pattern.Name) is { } bound)
            {
                return bound.Matches(type);
            }

            bindings = new(pattern.Name, type, bindings);
            return true;
        }

        var matches = type.IsTypeParameter || pattern.HasSameDefinitionAs(type);
        for (var index = 0; matches && index < Math.Min(pattern.Arguments.Length, type.Arguments.Length); index++)
        {
            matches = TryUnify(pattern.Arguments[index], type.Arguments[index], ref bindings);
        }

        return matches;
    }

    /// <summary>
    /// Converts a symbol to a <see cref="ClosedType"/>, replacing its type parameters with their arguments in the bindings.
    /// Returns null for <c>dynamic</c> and for a type that the compiler could not infer.
    /// </summary>
    public ClosedType? Close(ITypeSymbol? symbol, TypeBinding? bindings)
    {
        if (symbol is null)
        {
            return null;
        }

        if (bindings is not null && ContainsTypeParameter(symbol))
        {
            return Create(symbol, bindings);
        }

        if (!_bySymbol.TryGetValue(symbol, out var type))
        {
            _bySymbol[symbol] = type = Create(symbol, null);
        }

        return type;
    }

    /// <summary>Returns a generic type with other type arguments.</summary>
    public ClosedType Construct(ClosedType type, IEnumerable<ClosedType> arguments) =>
        Intern(type, [.. arguments.Select(LimitSize)]);

    /// <summary>Returns a type by its full metadata name, as a missing type if no project references it.</summary>
    public ClosedType GetByName(string fullName) => _byName.GetOrAdd(fullName, name =>
        {
            // Library models name a generic type without its arity.
            var type = AritySuffixes
                .Select(suffix => _program.FindType(name + suffix))
                .FirstOrDefault(found => found is not null);
            return Close(type ?? _program.CreateMissingType(MemberGroup.RemoveQualifier(name)), null) ?? GetUnknownArgument();
        });

    /// <summary>Returns the concrete classes in source that have a supertype with the given simple name.</summary>
    public IEnumerable<ClosedType> GetSubclasses(string name)
    {
        _bySupertype ??= SourceTypes
            .Where(type => type.IsConcrete)
            .SelectMany(type => type.Supertypes.Select(supertype => supertype.Name).Distinct(), (type, key) => (type, key))
            .ToLookup(pair => pair.key, pair => pair.type, StringComparer.Ordinal);
        return _bySupertype[name];
    }

    /// <summary>Returns the concrete classes in source that derive from a library type with the given simple name.</summary>
    public IEnumerable<ClosedType> GetSubclassesOfLibraryType(string name) =>
        GetSubclasses(name).Where(type => type.FindLibraryType(name) is not null);

    /// <summary>
    /// Returns the concrete source classes that are subtypes of a type (class hierarchy analysis). A generic class receives the
    /// type arguments that make it a subtype.
    /// </summary>
    public ClosedType[] GetImplementations(ClosedType type) =>
        _implementations.GetOrAdd(type, _ =>
            [
                .. GetCandidates(type.Name, type.Arguments.FirstOrDefault())
                    .Select(candidate => CloseAs(candidate, type))
                    .OfType<ClosedType>(),
            ]
        );

    /// <summary>
    /// Returns the concrete source classes that implement the named generic type with the given first type argument, such as the
    /// implementations of <c>IRequestHandler&lt;CreateOrder, …&gt;</c>.
    /// </summary>
    public IEnumerable<ClosedType> GetHandlers(string name, ClosedType argument) =>
        GetCandidates(name, argument)
            .SelectMany(
                candidate => candidate.Supertypes.Where(type => type.Name == name),
                (candidate, contract) => CloseByUnification(candidate, contract.Arguments.FirstOrDefault(), argument)
            )
            .OfType<ClosedType>()
            .Distinct();

    /// <summary>Closes a generic class so that it is a subtype of another type. Returns null if that is not possible.</summary>
    public ClosedType? CloseAs(ClosedType openType, ClosedType supertype) =>
        openType
            .Supertypes.Where(type => type.HasSameDefinitionAs(supertype))
            .Select(type => CloseByUnification(openType, type, supertype))
            .FirstOrDefault(closed => closed is not null);

    private static bool ContainsTypeParameter(ITypeSymbol? type) =>
        type switch
        {
            IArrayTypeSymbol array => ContainsTypeParameter(array.ElementType),
            INamedTypeSymbol named => named.TypeArguments.Any(ContainsTypeParameter)
                || ContainsTypeParameter(named.ContainingType),
            _ => type is ITypeParameterSymbol,
        };

    private static ImmutableArray<ITypeSymbol> GetTypeArguments(INamedTypeSymbol type) =>
        type.ContainingType is { } outer ? GetTypeArguments(outer).AddRange(type.TypeArguments) : type.TypeArguments;

    private static string GetKey(ITypeSymbol definition) =>
        definition switch
        {
            IArrayTypeSymbol => "[]",
            ITypeParameterSymbol => "!" + definition.Name,
            IErrorTypeSymbol => "?" + definition.MetadataName,
            { Locations: [{ SourceTree: { } tree, SourceSpan.Start: var start }, ..] } when !definition.IsTupleType =>
                $"{definition.ContainingAssembly?.Name}|{tree.FilePath}|{start}|{definition.MetadataName}",
            { ContainingType: { } outer } => GetKey(outer) + "+" + definition.MetadataName,
            _ => definition.ContainingNamespace?.ToDisplayString() + "." + definition.MetadataName,
        };

    /// <summary>
    /// Returns the classes that may implement the named type with the given first type argument. An index by that argument avoids
    /// testing every handler against every message.
    /// </summary>
    private IEnumerable<ClosedType> GetCandidates(string name, ClosedType? firstArgument)
    {
        if (firstArgument is null or { IsTypeParameter: true })
        {
            return GetSubclasses(name);
        }

        const string TypeParameterKey = "!";
        var index = _byFirstArgument.GetOrAdd(name, _ => CreateIndex());
        return index[firstArgument.Name].Union(index[TypeParameterKey]);

        ILookup<string, ClosedType> CreateIndex()
        {
            var entries =
                from type in GetSubclasses(name)
                from contract in type.Supertypes
                where contract.Name == name && !contract.Arguments.IsEmpty
                select (Key: GetKey(contract.Arguments[0]), Type: type);
            return entries.ToLookup(entry => entry.Key, entry => entry.Type, StringComparer.Ordinal);
        }

        static string GetKey(ClosedType argument) => argument.IsTypeParameter ? TypeParameterKey : argument.Name;
    }

    private ClosedType? CloseByUnification(ClosedType openType, ClosedType? pattern, ClosedType type)
    {
        TypeBinding? bindings = null;
        if (pattern is null || !TryUnify(pattern, type, ref bindings))
        {
            return null;
        }

        if (openType.Arguments.IsEmpty)
        {
            return openType;
        }

        var satisfiesConstraints = GetTypeParameters(openType.Symbol)
            .All(parameter =>
                bindings?.Find(parameter.Name) is not { IsTypeParameter: false, IsMissing: false } argument
                || parameter.ConstraintTypes.All(constraint =>
                    Close(constraint, bindings) is not { } constraintType || MaySatisfyConstraint(argument, constraintType)
                )
            );
        return satisfiesConstraints
            ? Construct(openType, openType.Arguments.Select(argument => Substitute(argument, bindings)))
            : null;
    }

    /// <summary>
    /// Returns true if the argument may satisfy the constraint. A missing supertype can derive from any library type.
    /// </summary>
    private static bool MaySatisfyConstraint(ClosedType argument, ClosedType constraint) =>
        argument.IsSubtypeOf(constraint) || (!constraint.IsSource && argument.Supertypes.Any(type => type.IsMissing));

    private static ClosedType Substitute(ClosedType argument, TypeBinding? bindings) =>
        argument.IsTypeParameter ? bindings?.Find(argument.Name) ?? argument : argument;

    private ClosedType? Create(ITypeSymbol symbol, TypeBinding? bindings) =>
        symbol switch
        {
            ITypeParameterSymbol => bindings?.Find(symbol.Name) ?? GetDefinition(symbol),
            IErrorTypeSymbol { Name: "" or "?" or "var" } => null,

            // The compiler rejects an attribute whose base class is missing.
            IErrorTypeSymbol
            {
                CandidateReason: CandidateReason.NotAnAttributeType,
                CandidateSymbols: [INamedTypeSymbol attribute]
            } => Close(attribute, bindings),
            IArrayTypeSymbol array => Construct(GetDefinition(symbol), [CloseArgument(array.ElementType, bindings)]),
            INamedTypeSymbol { IsUnboundGenericType: true } => Close(symbol.OriginalDefinition, null),
            INamedTypeSymbol named => Intern(GetDefinition(named.OriginalDefinition), CloseArguments(named, bindings)),
            _ => null,
        };

    private ClosedType Intern(ClosedType type, ClosedType[] arguments)
    {
        if (arguments.IsEmpty)
        {
            return type.Definition;
        }

        var key = (type.Definition, new ValueList<ClosedType>(arguments));
        return _constructed.GetOrAdd(key, _ => new(this, _typeCount++, type.Symbol, type.Definition, arguments));
    }

    private ClosedType[] CloseArguments(INamedTypeSymbol type, TypeBinding? bindings) =>
        Array.ConvertAll(GetTypeArguments(type).ToArray(), argument => LimitSize(CloseArgument(argument, bindings)));

    private ClosedType CloseArgument(ITypeSymbol argument, TypeBinding? bindings) =>
        Close(argument, bindings) ?? GetUnknownArgument();

    private ClosedType LimitSize(ClosedType type) => type.Size > InterpreterLimits.MaxTypeSize ? GetUnknownArgument() : type;

    /// <summary>Returns an unbound type parameter, which matches any type.</summary>
    private ClosedType GetUnknownArgument() => GetDefinition(_program.UnknownTypeParameter);

    private ClosedType GetDefinition(ITypeSymbol definition) =>
        _definitions.GetOrAdd(definition, _ =>
            _byKey.GetOrAdd(GetKey(definition), _ => new(this, _typeCount++, definition, null, []))
        );
}
