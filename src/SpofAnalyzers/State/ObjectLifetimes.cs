using System.Collections.Concurrent;

namespace SpofAnalyzers.State;

/// <summary>Determines which classes have instances that live as long as the process. The class is thread-safe.</summary>
internal sealed class ObjectLifetimes
{
    private readonly object _gate = new();
    private readonly FactContext _context;
    private readonly Dictionary<Compilation, Singletons> _singletonsByCompilation = [];
    private readonly ConcurrentDictionary<ISymbol, bool> _isLongLived = new(SymbolEqualityComparer.Default);

    private ObjectLifetimes(FactContext context) => _context = context;

    public static ObjectLifetimes Get(FactContext context) => context.GetOrCreate(c => new ObjectLifetimes(c));

    /// <summary>Returns true if the type, or a type that derives from it, is registered as a singleton.</summary>
    public bool IsSingleton(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        IsMarkedSingleton(type)
        || GetSingletons(_context.Compilation, cancellationToken).Certain.Contains(type.OriginalDefinition)
        || GetExternalRegisteringAssemblies(type, cancellationToken).Count > 0;

    /// <summary>Returns true for one of several singletons that a condition selects for a service.</summary>
    public bool IsAlternative(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        _context
            .Sources.ReferencingCompilations.Prepend(_context.Compilation)
            .Any(compilation => GetSingletons(compilation, cancellationToken).Alternatives.Contains(type.OriginalDefinition))
        && !IsSingleton(type, cancellationToken);

    /// <summary>Returns true for a singleton, for middleware, and for a class that only long-lived variables are initialized with.</summary>
    public bool IsLongLived(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        _isLongLived.GetOrAdd(type, _ =>
            IsSingleton(type, cancellationToken)
            || IsAlternative(type, cancellationToken)
            || GetSingletons(_context.Compilation, cancellationToken).Captive.Contains(type)
            || IsMiddleware(type)
            || HasOnlyLongLivedInstances(type, cancellationToken)
        );

    /// <summary>Returns the collection of a singleton or static member whose class creates the items of a type; otherwise null.</summary>
    public IFieldSymbol? FindHoldingCollection(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        var collections =
            from creation in FindCreations(type, cancellationToken)
            let declaration = creation.FirstAncestorOrSelf<TypeDeclarationSyntax>()
            where declaration is not null
            let holder = _context.GetSemanticModel(declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken)
            from field in holder?.GetMembers().OfType<IFieldSymbol>() ?? []
            where CrossCompilationSymbolComparer.Instance.Equals(StateContainer.FromType(field.Type)?.ElementType, type)
            where holder!.Name != type.Name && (field.IsStatic || IsSingleton(holder, cancellationToken))
            select field;
        return collections.FirstOrDefault();
    }

    /// <summary>Returns true if only development code creates or registers a class, and no framework can find it.</summary>
    public bool IsUsedOnlyInDevelopment(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        IsUsedOnlyByName(type)
        && FindMentions(type, cancellationToken).Any()
        && FindMentions(type, cancellationToken).All(name => IsDevelopmentOnly(name, cancellationToken));

    /// <summary>
    /// Returns true if no code mentions a class, and another is registered for its interface. An assembly scan can still use it.
    /// </summary>
    public bool MayBeReplaced(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        type.Interfaces.Length > 0
        && IsUsedOnlyByName(type)
        && !FindMentions(type, cancellationToken).Any()
        && _context
            .Sources.GetCompilationsThatCanReference(type)
            .SelectMany(compilation => ServiceRegistrations.FindAll(compilation, _context, cancellationToken))
            .Any(other => type.Interfaces.Contains<ISymbol?>(other.Service, CrossCompilationSymbolComparer.Instance));

    private bool IsUsedOnlyByName(INamedTypeSymbol type) =>
        _context.Sources.HasAllCallers && !LibraryUsage.IsDiscoverable(type) && !LibraryUsage.IsFoundByConvention(type, _context);

    private IEnumerable<SyntaxNode> FindMentions(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        from compilation in _context.Sources.GetCompilationsThatCanReference(type)
        from tree in FileWordFilter.FindFiles(compilation, type.Name, cancellationToken)
        from name in IdentifierSearch.FindIdentifiers(type.Name, tree, cancellationToken)
        where
            !type.DeclaringSyntaxReferences.Any(declaration =>
                declaration.SyntaxTree == tree && declaration.Span.Contains(name.Span)
            )
        select name;

    private bool IsDevelopmentOnly(SyntaxNode name, CancellationToken cancellationToken) =>
        name.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } call
        && SourceOperations.Get(_context).GetOperation(call, cancellationToken) is { } operation
        && DevelopmentOnlyCode.IsDevelopmentOnly(operation);

    /// <summary>Returns the expressions in this compilation that create a type of this name.</summary>
    public IEnumerable<SyntaxNode> FindCreations(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        _context
            .Sources.AnalyzedCompilations.SelectMany(c => FileWordFilter.FindFiles(c, type.Name, cancellationToken))
            .SelectMany(tree => SyntaxNameIndex.Get(tree, cancellationToken).GetObjectCreations(type.Name));

    private static bool IsMiddleware(INamedTypeSymbol type) =>
        type.InstanceConstructors.Any(constructor =>
            constructor.Parameters.Any(parameter => parameter.Type.Name == "RequestDelegate")
        );

    private static bool IsStartupCode(MemberDeclarationSyntax member) =>
        member is not MethodDeclarationSyntax method
        || method.Identifier.ValueText == "Main"
        || method.ParameterList.Parameters.Any(parameter =>
            parameter.Type is { } type && CodePhase.IsSetupType(SyntaxNameIndex.GetSimpleName(type) ?? "")
        );

    private bool HasOnlyLongLivedInstances(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        // A serializer can create a class that has settable properties.
        var hasSetter = type.GetMembers()
            .Any(member => member is IPropertySymbol { IsStatic: false, SetMethod.DeclaredAccessibility: Accessibility.Public });
        if (hasSetter && type.InstanceConstructors.Any(constructor => constructor.DeclaredAccessibility == Accessibility.Public))
        {
            return false;
        }

        var creations = FindCreations(type, cancellationToken);
        return creations.Any()
            && creations.All(creation => InitializesLongLivedVariable(creation, cancellationToken))
            && !ServiceRegistrations.IsRegistered(type, _context, cancellationToken)
            && !creations.All(creation => IsDefaultValue(creation, cancellationToken));
    }

    /// <summary>Returns true for a static instance such as <c>Empty</c>, on which no code calls a method or changes a member.</summary>
    private bool IsDefaultValue(SyntaxNode creation, CancellationToken cancellationToken)
    {
        if (
            creation.Parent is not EqualsValueClauseSyntax { Parent: { } declaration }
            || _context.GetSemanticModel(creation.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken)
                is not { IsStatic: true } holder
            || !_context.Sources.HasAllCallers
        )
        {
            return false;
        }

        var flow = new ForwardFlow(_context, cancellationToken);
        var uses = FlowSearch.CreateAcrossMethods(MemberUses.Get(_context).Find(holder, cancellationToken), GetNext);
        return uses.Any(use =>
                use.Parent
                    is IInvocationOperation
                        or IAssignmentOperation
                        or IIncrementOrDecrementOperation
                        or ISymbolInitializerOperation
                        or IDelegateCreationOperation
            ) == false;

        IEnumerable<IOperation> GetNext(IOperation value) =>
            value.Parent switch
            {
                IMemberReferenceOperation member => [member],
                ICoalesceOperation or IConditionalOperation => [],
                _ => flow.GetCopies(value),
            };
    }

    private bool InitializesLongLivedVariable(SyntaxNode creation, CancellationToken cancellationToken)
    {
        var member = creation.FirstAncestorOrSelf<MemberDeclarationSyntax>();
        if (member is GlobalStatementSyntax or MethodDeclarationSyntax)
        {
            var isInLocal =
                creation.FirstAncestorOrSelf<StatementSyntax>() is LocalDeclarationStatementSyntax
                && !creation.Ancestors().Any(a => a is LambdaExpressionSyntax or LocalFunctionStatementSyntax);
            return isInLocal && IsStartupCode(member);
        }

        var isStored =
            member is FieldDeclarationSyntax or PropertyDeclarationSyntax { Initializer: not null }
            || (
                member is ConstructorDeclarationSyntax or PropertyDeclarationSyntax
                && creation.Parent is AssignmentExpressionSyntax
            );
        if (!isStored || member?.Parent is not TypeDeclarationSyntax declaration)
        {
            return false;
        }

        var isPerThread = member
            .DescendantTokens()
            .Any(token => token.ValueText is "ThreadLocal" or "ThreadStatic" or "AsyncLocal");
        var owner = _context.GetSemanticModel(declaration.SyntaxTree).GetDeclaredSymbol(declaration, cancellationToken);
        return !isPerThread
            && (member.Modifiers.Any(SyntaxKind.StaticKeyword) || (owner is not null && IsSingleton(owner, cancellationToken)));
    }

    /// <summary>
    /// Returns the names of the assemblies that register a library's type as a singleton. Returns an empty list if the library
    /// registers the type itself.
    /// </summary>
    public IReadOnlyList<string> GetExternalRegisteringAssemblies(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        if (
            IsMarkedSingleton(type)
            || GetSingletons(_context.Compilation, cancellationToken).Certain.Contains(type.OriginalDefinition)
        )
        {
            return [];
        }

        var registeringCompilations = _context.Sources.ReferencingCompilations.Where(RegistersTypeAsSingleton);
        return [.. registeringCompilations.Select(compilation => compilation.Assembly.Name)];

        bool RegistersTypeAsSingleton(Compilation compilation) =>
            GetSingletons(compilation, cancellationToken).Certain.Contains(type.OriginalDefinition);
    }

    private Singletons GetSingletons(Compilation compilation, CancellationToken cancellationToken)
    {
        // Lazy<T> would cache the exception if the first caller is canceled, so a lock is used instead.
        lock (_gate)
        {
            return _singletonsByCompilation.TryGetValue(compilation, out var singletons)
                ? singletons
                : _singletonsByCompilation[compilation] = FindSingletons(compilation, cancellationToken);
        }
    }

    private Singletons FindSingletons(Compilation compilation, CancellationToken cancellationToken)
    {
        // The analyzed projects share one container, so a registration in one can replace a registration in another.
        var projects = compilation == _context.Compilation ? _context.Sources.AnalyzedCompilations : [compilation];
        var registrations = projects
            .SelectMany(project => ServiceRegistrations.FindAll(project, _context, cancellationToken))
            .Concat(
                projects.SelectMany(project => ServiceRegistrations.FindSingletonsOfHelpers(project, _context, cancellationToken))
            )
            .ToList();
        var implementationsByService = registrations
            .Where(r => r is { Service: not null, IsOptIn: false })
            .ToLookup(
                r => r.Service!,
                r => r.Implementation,
                (IEqualityComparer<INamedTypeSymbol>)SymbolEqualityComparer.Default
            );
        var singletons = new Singletons();
        foreach (var registration in registrations.Where(r => r.IsSingleton))
        {
            var mayBeReplaced =
                registration is { Service: { } service }
                && (registration.IsConditional || registration.IsTryAdd)
                && implementationsByService[service]
                    .Any(other => !SymbolEqualityComparer.Default.Equals(other, registration.Implementation));
            var types = mayBeReplaced || registration.IsOptIn ? singletons.Alternatives : singletons.Certain;
            types.Add(registration.Implementation.OriginalDefinition);
            types.UnionWith(GetBaseTypes(registration.Implementation).Select(type => type.OriginalDefinition));
        }

        var registered = registrations
            .Select(r => r.Implementation)
            .ToImmutableHashSet<ISymbol>(CrossCompilationSymbolComparer.Instance);
        var scanned = projects.SelectMany(new ScannedSingletons(_context, cancellationToken).Find);
        foreach (var (type, isCertain) in scanned.Where(item => !registered.Contains(item.Class)))
        {
            (isCertain ? singletons.Certain : singletons.Alternatives).Add(type);
        }

        // A transient service lives as long as the singleton that receives it.
        var injected = singletons
            .Certain.OfType<INamedTypeSymbol>()
            .SelectMany(type => type.InstanceConstructors)
            .SelectMany(constructor => constructor.Parameters)
            .Select(parameter => parameter.Type)
            .ToImmutableHashSet<ISymbol>(CrossCompilationSymbolComparer.Instance);
        singletons.Captive.UnionWith(
            registrations
                .Where(r =>
                    r is { IsSingleton: false, IsConditional: false, IsTryAdd: false }
                    && injected.Contains(r.Service ?? r.Implementation)
                )
                .Select(r => r.Implementation)
        );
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

    private sealed class Singletons
    {
        public HashSet<ISymbol> Certain { get; } = new(CrossCompilationSymbolComparer.Instance);

        public HashSet<ISymbol> Captive { get; } = new(CrossCompilationSymbolComparer.Instance);

        public HashSet<ISymbol> Alternatives { get; } = new(CrossCompilationSymbolComparer.Instance);
    }
}
