namespace SpofAnalyzers.State;

/// <summary>
/// Finds critical in-process state. A member is critical if it lives as long as the process, holds mutable domain data that
/// arrives at run time, and that data can neither be recomputed nor is written to a store by the same code.
/// </summary>
internal static class StateFactExtractor
{
    /// <summary>
    /// Returns the state facts of the given files, ordered by position. Binds only types that declare a candidate member and code
    /// that mentions one.
    /// </summary>
    public static IReadOnlyList<StateFact> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        if (!ShouldAnalyze(context))
        {
            return [];
        }

        var index = StateIndex.GetOrCreate(context);
        var seenTypes = new HashSet<INamedTypeSymbol>(SymbolEqualityComparer.Default);
        var facts = new List<StateFact>();
        var requestedTrees = new HashSet<SyntaxTree>(trees);
        foreach (var tree in trees)
        {
            foreach (var declaration in StateMemberFinder.FindCandidateTypeDeclarations(tree.GetRoot(cancellationToken)))
            {
                if (
                    context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken) is { } type
                    && seenTypes.Add(type)
                )
                {
                    facts.AddRange(ExtractFromType(type, index, cancellationToken));
                }
            }
        }

        return
        [
            .. facts
                .Where(f => f.Location.SourceTree is { } tree && requestedTrees.Contains(tree))
                .OrderBy(f => f.Location.SourceTree!.FilePath, StringComparer.Ordinal)
                .ThenBy(f => f.Location.SourceSpan),
        ];
    }

    /// <summary>
    /// Returns true if in-process state is analyzed for this compilation. Client applications are excluded, as are programs
    /// without a host, a service container or a web server. A library is included if a server project is known to use it.
    /// </summary>
    public static bool ShouldAnalyze(FactContext context)
    {
        var kind = context.Options.ApplicationKind;
        if (kind == ApplicationKind.Client)
        {
            return false;
        }

        if (kind == ApplicationKind.Tool)
        {
            return HasType("Microsoft.Extensions.Hosting.IHost");
        }

        if (HasType("Microsoft.Extensions.DependencyInjection.IServiceCollection"))
        {
            return true;
        }

        var isUsedByServer = kind == ApplicationKind.Server && context.Sources.ReferencingCompilations.Count > 0;
        return isUsedByServer
            || HasType("Microsoft.Extensions.Hosting.IHost")
            || HasType("Microsoft.AspNetCore.Http.HttpContext");

        bool HasType(string metadataName) => context.GetTypeByMetadataName(metadataName) is not null;
    }

    /// <summary>
    /// Returns the process-lifetime members that could hold state, based only on their types and DI registrations.
    /// </summary>
    private static IEnumerable<StateMember> GetCandidateMembers(
        INamedTypeSymbol type,
        StateIndex index,
        CancellationToken cancellationToken
    ) =>
        StateMemberFinder.CanHoldState(type) && !IsGrain(type)
            ? StateMemberFinder.GetCandidateMembers(
                type,
                GetSingletonTypesWithInsertions(type, index, cancellationToken),
                index.DomainTypes
            )
            : [];

    /// <summary>
    /// Returns the constructed types that are singletons, or an empty list if no code inserts into the type's instance members.
    /// Insertions are checked first so that the long service registration method is not bound for plain data types.
    /// </summary>
    private static IReadOnlyList<INamedTypeSymbol> GetSingletonTypesWithInsertions(
        INamedTypeSymbol type,
        StateIndex index,
        CancellationToken cancellationToken
    )
    {
        var containers = StateMemberFinder.GetInstanceContainerMembers(type).ToArray();
        if (containers.Length == 0)
        {
            return [];
        }

        var nonPrivateNames = GetNames(containers.Where(IsAccessibleOutsideType));
        var insertedNames = index.FindInsertionTargetNames(type, GetNames(containers), nonPrivateNames, cancellationToken);
        return insertedNames.Count > 0 ? index.GetSingletonTypes(type, cancellationToken) : [];
    }

    /// <summary>Returns the state facts for the members of one type.</summary>
    /// <param name="type">The type definition.</param>
    /// <param name="index">The index of the rest of the compilation.</param>
    /// <param name="cancellationToken">A token that cancels the search.</param>
    public static IEnumerable<StateFact> ExtractFromType(
        INamedTypeSymbol type,
        StateIndex index,
        CancellationToken cancellationToken
    )
    {
        var classifier = new CriticalStateClassifier(type, index, cancellationToken);
        var candidates = GetCandidateMembers(type, index, cancellationToken).Where(classifier.MayBeCritical).ToArray();
        if (candidates.Length == 0)
        {
            return [];
        }

        var names = GetNames(candidates);
        var nonPrivateNames = GetNames(candidates.Select(c => c.Symbol).Where(IsAccessibleOutsideType));
        names = index.FindInsertionTargetNames(type, names, nonPrivateNames, cancellationToken);
        candidates = [.. candidates.Where(c => names.Contains(c.Symbol.Name))];
        if (candidates.Length == 0)
        {
            return [];
        }

        names = GetNames(candidates);
        nonPrivateNames.IntersectWith(names);
        var bodies = index.FindBodiesInType(type, names, cancellationToken).ToList();
        if (nonPrivateNames.Count > 0)
        {
            bodies.AddRange(index.FindBodiesOutsideType(type, nonPrivateNames, cancellationToken));
        }

        var facts = candidates.Select(c => classifier.AnalyzeUses(c, bodies)).OfType<StateFact>();

        // A generic type that is registered with several type arguments yields the same member more than once.
        var firstFactPerMember = facts.GroupBy(f => f.Member, SymbolEqualityComparer.Default).Select(group => group.First());
        return firstFactPerMember.Select(AddRegisteringAssemblies);

        StateFact AddRegisteringAssemblies(StateFact fact) =>
            fact with
            {
                RegisteringAssemblies = fact.Member.IsStatic
                    ? []
                    : index.GetExternalRegisteringAssemblies(type, cancellationToken),
            };
    }

    private static HashSet<string> GetNames(IEnumerable<StateMember> members) => GetNames(members.Select(m => m.Symbol));

    private static HashSet<string> GetNames(IEnumerable<ISymbol> members) =>
        new(members.Select(m => m.Name), StringComparer.Ordinal);

    /// <summary>
    /// Returns false for a private member declared in source, which only its own type and nested types can use.
    /// </summary>
    private static bool IsAccessibleOutsideType(ISymbol member) =>
        member.DeclaredAccessibility != Accessibility.Private || member.ContainingType.DeclaringSyntaxReferences.Length == 0;

    /// <summary>Returns true for an Orleans grain. Orleans handles the placement and persistence of grains.</summary>
    private static bool IsGrain(INamedTypeSymbol type)
    {
        for (var baseType = type.BaseType; baseType is not null; baseType = baseType.BaseType)
        {
            if (baseType.Name == "Grain" && baseType.ContainingNamespace?.Name == "Orleans")
            {
                return true;
            }
        }

        return false;
    }
}
