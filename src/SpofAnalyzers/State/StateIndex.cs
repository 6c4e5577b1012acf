using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.State;

/// <summary>
/// Provides compilation-wide lookups for state analysis: which types are singletons, and which code mentions a member. Results
/// are computed on demand and cached in the context. A file is analyzed semantically only if its text contains the name that is
/// searched for. This type is thread-safe.
/// </summary>
internal sealed class StateIndex
{
    private readonly object _gate = new();
    private readonly Dictionary<Compilation, Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>>> _singletonsByCompilation = [];

    private StateIndex(FactContext context)
    {
        Context = context;
        DomainTypes = new DomainTypeClassifier(context);
    }

    public FactContext Context { get; }

    public DomainTypeClassifier DomainTypes { get; }

    public static StateIndex GetOrCreate(FactContext context) => context.GetOrCreate(c => new StateIndex(c));

    /// <summary>
    /// Returns the constructed forms of the type that are singletons, directly or through a derived type. Returns an empty list
    /// if the type is not a singleton.
    /// </summary>
    public IReadOnlyList<INamedTypeSymbol> GetSingletonTypes(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        if (IsMarkedSingleton(type))
        {
            return [type];
        }

        if (GetSingletons(Context.Compilation, cancellationToken).TryGetValue(type.OriginalDefinition, out var constructedTypes))
        {
            return constructedTypes;
        }

        return GetExternalRegisteringAssemblies(type, cancellationToken).Count > 0 ? [type] : [];
    }

    /// <summary>
    /// Returns the names of the assemblies that register a library's type as a singleton. Returns an empty list if the library
    /// registers the type itself.
    /// </summary>
    public IReadOnlyList<string> GetExternalRegisteringAssemblies(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        if (IsMarkedSingleton(type) || GetSingletons(Context.Compilation, cancellationToken).ContainsKey(type.OriginalDefinition))
        {
            return [];
        }

        var registeringCompilations = Context.Sources.ReferencingCompilations.Where(RegistersTypeAsSingleton);
        return [.. registeringCompilations.Select(compilation => compilation.Assembly.Name)];

        bool RegistersTypeAsSingleton(Compilation compilation) =>
            compilation.SyntaxTrees.Any(t => FileWordFilter.Get(t, cancellationToken).MayMention(type.Name))
            && GetSingletons(compilation, cancellationToken).ContainsKey(type.OriginalDefinition);
    }

    /// <summary>
    /// Returns the member names that appear syntactically as the target of an insertion. Searches the type for all
    /// <paramref name="names"/>, and the rest of the compilation for <paramref name="nonPrivateNames"/>.
    /// </summary>
    public HashSet<string> FindInsertionTargetNames(
        INamedTypeSymbol type,
        ISet<string> names,
        ISet<string> nonPrivateNames,
        CancellationToken cancellationToken
    )
    {
        var targetNames = new HashSet<string>(StringComparer.Ordinal);
        foreach (var reference in type.DeclaringSyntaxReferences)
        {
            AddInsertionTargets(reference.SyntaxTree, reference.Span, names);
        }

        if (nonPrivateNames.Any(n => !targetNames.Contains(n)))
        {
            foreach (var tree in FindTreesThatMayMention(type, nonPrivateNames, cancellationToken))
            {
                AddInsertionTargets(tree, new TextSpan(0, tree.Length), nonPrivateNames);
            }
        }

        return targetNames;

        void AddInsertionTargets(SyntaxTree tree, TextSpan span, ISet<string> wanted) =>
            targetNames.UnionWith(
                InsertionTargets.GetOrCreate(tree, cancellationToken).GetNamesInSpan(span).Where(wanted.Contains)
            );
    }

    /// <summary>Returns the code bodies inside the type that mention one of the names.</summary>
    public IEnumerable<CodeBody> FindBodiesInType(INamedTypeSymbol type, ISet<string> names, CancellationToken cancellationToken)
    {
        foreach (var reference in type.DeclaringSyntaxReferences)
        {
            var node = reference.GetSyntax(cancellationToken);
            foreach (var body in BindBodiesThatMention(node, names, cancellationToken))
            {
                yield return body;
            }
        }
    }

    /// <summary>Returns the code bodies outside the type that mention one of the names.</summary>
    public IEnumerable<CodeBody> FindBodiesOutsideType(
        INamedTypeSymbol type,
        ISet<string> names,
        CancellationToken cancellationToken
    )
    {
        var declarations = type.DeclaringSyntaxReferences;
        foreach (var tree in FindTreesThatMayMention(type, names, cancellationToken))
        {
            var declarationSpans = declarations.Where(r => r.SyntaxTree == tree).Select(r => r.Span).ToArray();
            bool IsOutsideType(SyntaxNode node) => !declarationSpans.Any(span => span.Contains(node.Span));

            foreach (var body in BindBodiesThatMention(tree.GetRoot(cancellationToken), names, cancellationToken, IsOutsideType))
            {
                yield return body;
            }
        }
    }

    private IEnumerable<SyntaxTree> FindTreesThatMayMention(
        INamedTypeSymbol type,
        ISet<string> names,
        CancellationToken cancellationToken
    )
    {
        foreach (var tree in Context.Compilation.SyntaxTrees)
        {
            var fileWords = FileWordFilter.Get(tree, cancellationToken);
            if (names.Any(fileWords.MayMention) && fileWords.MayMentionTypeOrBase(type))
            {
                yield return tree;
            }
        }
    }

    private IEnumerable<CodeBody> BindBodiesThatMention(
        SyntaxNode node,
        ISet<string> names,
        CancellationToken cancellationToken,
        Func<SyntaxNode, bool>? filter = null
    )
    {
        var seen = new HashSet<SyntaxNode>();
        foreach (var name in node.DescendantNodes().OfType<IdentifierNameSyntax>())
        {
            var isMatch = names.Contains(name.Identifier.ValueText) && (filter is null || filter(name));
            if (!isMatch)
            {
                continue;
            }

            if (CodeBody.FindEnclosingRoot(name) is not { } root || !seen.Add(root))
            {
                continue;
            }

            if (CodeBody.Bind(root, Context.GetSemanticModel(root.SyntaxTree), cancellationToken) is { } body)
            {
                yield return body;
            }
        }
    }

    private Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> GetSingletons(
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        // Lazy<T> would cache the exception if the first caller is canceled, so a lock is used instead.
        lock (_gate)
        {
            return _singletonsByCompilation.TryGetValue(compilation, out var singletons)
                ? singletons
                : _singletonsByCompilation[compilation] = FindSingletons(compilation, cancellationToken);
        }
    }

    private Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> FindSingletons(
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        var registrations = ServiceRegistrations.FindAll(compilation, Context, cancellationToken).ToList();
        var implementationsByService = registrations
            .Where(r => r.Service is not null)
            .ToLookup(
                r => r.Service!,
                r => r.Implementation,
                (IEqualityComparer<INamedTypeSymbol>)SymbolEqualityComparer.Default
            );
        var singletons = new Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>>(CrossCompilationSymbolComparer.Instance);
        foreach (var registration in registrations)
        {
            // Skip a conditional or TryAdd registration if the service has another implementation, because it may not be used.
            var mayBeReplaced =
                registration is { Service: { } service }
                && (registration.IsConditional || registration.IsTryAdd)
                && implementationsByService[service]
                    .Any(other => !SymbolEqualityComparer.Default.Equals(other, registration.Implementation));
            if (registration.IsSingleton && !mayBeReplaced)
            {
                foreach (var type in GetBaseTypes(registration.Implementation).Prepend(registration.Implementation))
                {
                    var constructedTypes = singletons.GetOrAddNew(type.OriginalDefinition);
                    var constructedType = type.IsUnboundGenericType ? type.OriginalDefinition : type;
                    if (!constructedTypes.Contains(constructedType, SymbolEqualityComparer.Default))
                    {
                        constructedTypes.Add(constructedType);
                    }
                }
            }
        }

        return singletons;
    }

    private static IEnumerable<INamedTypeSymbol> GetBaseTypes(INamedTypeSymbol type)
    {
        var start = type.IsUnboundGenericType ? type.OriginalDefinition : type;
        for (var baseType = start.BaseType; baseType is { SpecialType: SpecialType.None }; baseType = baseType.BaseType)
        {
            yield return baseType;
        }
    }

    /// <summary>
    /// Returns true if the type has an attribute that source generators and assembly scanners register as a singleton, such as
    /// <c>[Singleton]</c>, <c>[RegisterSingleton]</c> or <c>[Service(ServiceLifetime.Singleton)]</c>.
    /// </summary>
    private static bool IsMarkedSingleton(INamedTypeSymbol type) =>
        type.GetAttributes()
            .Any(a =>
                a.AttributeClass?.Name is "SingletonAttribute" or "RegisterSingletonAttribute" or "SingletonServiceAttribute"
                || a.ConstructorArguments.Concat(a.NamedArguments.Select(n => n.Value)).Any(IsSingletonLifetime)
            );

    private static bool IsSingletonLifetime(TypedConstant value) =>
        value is { Kind: TypedConstantKind.Enum, Type: { Name: "ServiceLifetime" } type }
        && type.GetMembers("Singleton").OfType<IFieldSymbol>().Any(f => Equals(f.ConstantValue, value.Value));
}
