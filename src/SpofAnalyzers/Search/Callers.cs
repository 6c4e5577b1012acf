using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>
/// Finds the calls of a method in its own project and in the projects that reference it. Candidates are found by name and then
/// confirmed with the semantic model. A call is an invocation, an object creation or a property reference. Results are cached.
/// The class is thread-safe.
/// </summary>
internal sealed class Callers
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<(string Name, object Scope, bool IncludesGenerated), NamedCalls> _callsByName = new();
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>> _knownCalls = new(
        CrossCompilationSymbolComparer.Instance!
    );
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>?> _allCalls = new(
        CrossCompilationSymbolComparer.Instance!
    );

    private Callers(FactContext context) => _context = context;

    /// <summary>Returns the instance that belongs to the compilation.</summary>
    public static Callers Get(FactContext context) => context.GetOrCreate(c => new Callers(c));

    /// <summary>
    /// Returns the calls that may run the method, including calls of the members that it overrides or implements. Generated code
    /// is not searched. A framework or an unknown project may make further calls.
    /// </summary>
    public IReadOnlyList<IOperation> FindKnownCalls(IMethodSymbol method, CancellationToken cancellationToken) =>
        _knownCalls.GetOrAdd(method.GetDefinition(), _ =>
            [.. FindCalls(method.GetDefinition(), includesGenerated: false, cancellationToken)]
        );

    /// <summary>Returns the invocations among the results of <see cref="FindKnownCalls"/>.</summary>
    public IEnumerable<IInvocationOperation> FindInvocations(IMethodSymbol method, CancellationToken cancellationToken) =>
        FindKnownCalls(method, cancellationToken).OfType<IInvocationOperation>();

    /// <summary>Returns every call of the method. For a constructor, returns every creation of its type.</summary>
    /// <returns>
    /// At least one call, or null if the list may be incomplete: the method is virtual, visible outside the analyzed projects,
    /// used as a delegate or never called, or its name is too common to check.
    /// </returns>
    public IReadOnlyList<IOperation>? FindAllCallsIfComplete(IMethodSymbol method, CancellationToken cancellationToken) =>
        _allCalls.GetOrAdd(method.GetDefinition(), _ => SearchForAllCalls(method.GetDefinition(), cancellationToken));

    /// <summary>Returns the only call of the method that contains the operation. Returns null inside a lambda.</summary>
    public IOperation? FindOnlyCaller(IOperation operation, CancellationToken cancellationToken) =>
        FindAllCallers(operation, cancellationToken) is [var only] ? only : null;

    /// <summary>Searches from the operation outward, for as long as each method has exactly one caller.</summary>
    public FlowSearch<IOperation> SearchOnlyCallers(IOperation operation, CancellationToken cancellationToken) =>
        new([operation], site => FindOnlyCaller(site, cancellationToken) is { } caller ? [caller] : []);

    /// <summary>Returns true if the operation, or the only call that leads to it, runs only in development.</summary>
    public bool IsReachedOnlyInDevelopment(IOperation operation, CancellationToken cancellationToken) =>
        SearchOnlyCallers(operation, cancellationToken).Any(DevelopmentOnlyCode.IsDevelopmentOnly) == true;

    /// <summary>
    /// Returns every call of the method that contains the operation, as <see cref="FindAllCallsIfComplete"/> does. Returns null inside a lambda.
    /// </summary>
    public IReadOnlyList<IOperation>? FindAllCallers(IOperation operation, CancellationToken cancellationToken) =>
        SourceOperations.Get(_context).GetEnclosingMethod(operation, cancellationToken) is { } method
            ? FindAllCallsIfComplete(method, cancellationToken)
            : null;

    /// <summary>Returns the value that a call passes for a parameter, or null if the call uses the default value.</summary>
    public static IOperation? GetArgument(IOperation call, IParameterSymbol parameter)
    {
        var arguments = call switch
        {
            IInvocationOperation invocation => invocation.Arguments,
            IObjectCreationOperation creation => creation.Arguments,
            _ => ImmutableArray<IArgumentOperation>.Empty,
        };

        // Count from the end: the static form of an extension member has the receiver as an additional first argument.
        var ordinal = parameter.Ordinal + arguments.Length - ((IMethodSymbol)parameter.ContainingSymbol).Parameters.Length;
        return arguments
            .FirstOrDefault(a => a.Parameter?.Ordinal == ordinal && a.ArgumentKind != ArgumentKind.DefaultValue)
            ?.Value;
    }

    private IEnumerable<IOperation> FindCalls(IMethodSymbol method, bool includesGenerated, CancellationToken cancellationToken)
    {
        foreach (var target in GetDispatchTargets(method).OfType<IMethodSymbol>())
        {
            var isDirect = ReferenceEquals(target, method);
            var calls = GetScopes(target)
                .SelectMany(scope =>
                    GetNamedCalls(target, scope, includesGenerated, cancellationToken).Find(target, cancellationToken)
                );
            foreach (var call in calls.Where(call => isDirect || MayDispatchTo(call, method)))
            {
                CodeAccessLog.MarkAsRead(call.Syntax);
                yield return call;
            }
        }
    }

    /// <summary>
    /// Returns false for a call through <c>base</c>, and for a call through a generic interface with other type arguments.
    /// </summary>
    public static bool MayDispatchTo(IOperation call, IMethodSymbol method) =>
        call switch
        {
            IInvocationOperation { IsVirtual: false } => false,
            IInvocationOperation { TargetMethod.ContainingType: { TypeKind: TypeKind.Interface, Arity: > 0 } calledInterface } =>
                method.ContainingType.AllInterfaces.Any(implemented =>
                    implemented.MetadataName == calledInterface.MetadataName
                    && implemented.TypeArguments.Zip(calledInterface.TypeArguments, MayBeCompatible).All(fits => fits)
                ),
            _ => true,
        };

    /// <summary>Returns false only for unrelated classes and structs, because type arguments can be variant.</summary>
    private static bool MayBeCompatible(ITypeSymbol first, ITypeSymbol second) =>
        MayDeriveFrom(first, second) || MayDeriveFrom(second, first);

    private static bool MayDeriveFrom(ITypeSymbol type, ITypeSymbol other) =>
        other.TypeKind is not (TypeKind.Class or TypeKind.Struct)
        || type.Name == other.Name
        || (type.BaseType is { } parent && MayDeriveFrom(parent, other));

    private IReadOnlyList<IOperation>? SearchForAllCalls(IMethodSymbol method, CancellationToken cancellationToken)
    {
        if (method.IsVirtual || method.IsOverride || method.IsAbstract)
        {
            return null;
        }

        var targets = GetDispatchTargets(method).OfType<IMethodSymbol>().ToList();
        if (!targets.TrueForAll(IsCallableOnlyFromAnalyzedProjects))
        {
            return null;
        }

        var candidates = targets
            .GroupBy(GetNameAtCallSite, (_, sameName) => sameName.Last())
            .SelectMany(t =>
                GetCandidateTrees(t, cancellationToken).SelectMany(tree => GetCandidateCalls(t, tree, cancellationToken))
            );
        if (candidates.Skip(FlowLimits.MaxCandidates).Any())
        {
            return null;
        }

        var calls = FindCalls(method, includesGenerated: true, cancellationToken).ToList();
        return calls.Count == 0 || HasOtherUses(method, targets, calls, cancellationToken) ? null : calls;
    }

    /// <summary>Returns true if the method is used as a delegate, or in a call that does not bind.</summary>
    private bool HasOtherUses(
        IMethodSymbol method,
        List<IMethodSymbol> targets,
        List<IOperation> calls,
        CancellationToken cancellationToken
    )
    {
        if (method.MethodKind == MethodKind.Constructor || method.AssociatedSymbol is not null)
        {
            return false;
        }

        var mentions =
            from target in targets
            from tree in GetCandidateTrees(target, cancellationToken)
            from name in IdentifierSearch.FindCandidates(target.Name, tree, cancellationToken)
            where !SyntaxNameIndex.IsInNameOf(name) && !calls.Exists(c => c.Syntax == SyntaxNameIndex.GetInvocation(name))
            select name;
        var others = mentions.Distinct().Take(FlowLimits.MaxCandidates + 1).ToList();
        return others.Count > FlowLimits.MaxCandidates || others.Exists(name => RefersTo(name, targets, cancellationToken));
    }

    /// <summary>Returns true if a name binds to one of the symbols, or has one as a candidate.</summary>
    public bool RefersTo(SimpleNameSyntax name, IReadOnlyList<ISymbol> targets, CancellationToken cancellationToken)
    {
        var call = SyntaxNameIndex.GetInvocation(name);
        if (call is not null && targets.All(target => target is IMethodSymbol method && !AcceptsArguments(method, call)))
        {
            return false;
        }

        var access = SyntaxNameIndex.GetMemberAccessOrSelf(name);
        if (!targets.Any(target => DeclaredReceivers.Get(_context).MayBindTo(access, target, cancellationToken)))
        {
            return false;
        }

        // For the name of a call, the compiler would also list and reduce all of its overloads.
        SyntaxNode use = call is not null && targets is [IMethodSymbol, ..] ? call : name;
        var info = _context.GetSemanticModel(name.SyntaxTree).GetSymbolInfo(use, cancellationToken);
        var symbols = info.Symbol is { } bound ? ImmutableArray.Create(bound) : info.CandidateSymbols;
        return symbols.Any(s =>
            targets.Contains(
                (s as IMethodSymbol)?.GetDefinition() ?? s.OriginalDefinition,
                CrossCompilationSymbolComparer.Instance
            )
        );
    }

    /// <summary>Returns false if the number of arguments rules out a method. An extension member has two call forms.</summary>
    private static bool AcceptsArguments(IMethodSymbol method, InvocationExpressionSyntax call)
    {
        var count = call.ArgumentList.Arguments.Count;
        return MemberLookup.AcceptsArgumentCount(method, count)
            || method.ContainingType.Name.Length == 0
            || (method.IsExtensionMethod && MemberLookup.AcceptsArgumentCount(method, count + 1));
    }

    /// <summary>Returns the calls in a scope that have the name of a method. All methods of that name and kind share them.</summary>
    private NamedCalls GetNamedCalls(
        IMethodSymbol target,
        object scope,
        bool includesGenerated,
        CancellationToken cancellationToken
    )
    {
        var name = $"{GetNameAtCallSite(target)} {target.AssociatedSymbol is null} {target.MethodKind == MethodKind.Constructor}";
        return _callsByName.GetOrAdd((name, scope, includesGenerated), _ =>
        {
            var trees = GetCandidateTrees(target, scope, cancellationToken)
                .Where(tree => includesGenerated || _context.IsNonGenerated(tree));
            return new([.. trees.SelectMany(tree => GetCandidateCalls(target, tree, cancellationToken))], _context);
        });
    }

    private static IEnumerable<SyntaxNode> GetCandidateCalls(
        IMethodSymbol target,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) => CodeAccessLog.RunCandidateSearch(() => FindCallsByName(target, tree, cancellationToken));

    private static IEnumerable<SyntaxNode> FindCallsByName(
        IMethodSymbol target,
        SyntaxTree tree,
        CancellationToken cancellationToken
    )
    {
        var name = GetNameAtCallSite(target);
        if (target.AssociatedSymbol is not null)
        {
            return IdentifierSearch
                .FindIdentifiers(name, tree, cancellationToken)
                .Where(n => !SyntaxNameIndex.IsInNameOf(n))
                .Select(SyntaxNameIndex.GetMemberAccessOrSelf);
        }

        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        return target.MethodKind == MethodKind.Constructor
            // Target-typed creations, such as new(a, b), are indexed under the empty name.
            ? names.GetObjectCreations(name).Concat(names.GetObjectCreations("").Where(c => c.ArgumentList?.Arguments.Count > 0))
            : names.GetCalls(name);
    }

    /// <summary>Returns the files that may call the method.</summary>
    private IEnumerable<SyntaxTree> GetCandidateTrees(IMethodSymbol target, CancellationToken cancellationToken) =>
        GetScopes(target).SelectMany(scope => GetCandidateTrees(target, scope, cancellationToken));

    private static IEnumerable<SyntaxTree> GetCandidateTrees(
        IMethodSymbol target,
        object scope,
        CancellationToken cancellationToken
    )
    {
        // A target-typed creation does not name its type.
        var name = target.MethodKind == MethodKind.Constructor ? "new" : GetNameAtCallSite(target);
        return scope is Compilation project ? FileWordFilter.FindFiles(project, name, cancellationToken) : [(SyntaxTree)scope];
    }

    /// <summary>Returns the compilations that can call a method, or the syntax trees if it is private.</summary>
    private IEnumerable<object> GetScopes(IMethodSymbol target)
    {
        ISymbol? scope = target switch
        {
            { MethodKind: MethodKind.LocalFunction } => target,
            { DeclaredAccessibility: Accessibility.Private, MethodKind: not MethodKind.Constructor } =>
                target.GetDeclaringClass(),
            _ => null,
        };
        if (scope is null)
        {
            return _context.Sources.GetCompilationsThatCanReference(target);
        }

        return scope
            .DeclaringSyntaxReferences.Select(declaration => declaration.SyntaxTree)
            .Distinct()
            .Where(tree => _context.Sources.FindContainingCompilation(tree) is not null);
    }

    private bool IsCallableOnlyFromAnalyzedProjects(IMethodSymbol target)
    {
        if (target.GetDeclaringClass() is not { DeclaringSyntaxReferences.IsEmpty: false } type)
        {
            return false;
        }

        if (_context.Sources.HasAllCallers || type.DeclaredAccessibility is Accessibility.Private or Accessibility.Internal)
        {
            return true;
        }

        return target.MethodKind != MethodKind.Constructor
            && target.DeclaredAccessibility is Accessibility.Private or Accessibility.Internal;
    }

    private static string GetNameAtCallSite(IMethodSymbol method) =>
        (method.AssociatedSymbol ?? NamedCalls.GetLookupKey(method)).Name;

    /// <summary>Returns the member, the members that it overrides, and the interface members that it implements.</summary>
    public static IEnumerable<ISymbol> GetDispatchTargets(ISymbol member)
    {
        var overridden = new List<ISymbol>();
        for (
            var current = member;
            current is not null;
            current = (current as IMethodSymbol)?.OverriddenMethod ?? (ISymbol?)(current as IPropertySymbol)?.OverriddenProperty
        )
        {
            overridden.Add(current);
        }

        if (member.ContainingType is not { TypeKind: TypeKind.Class or TypeKind.Struct } type)
        {
            return overridden;
        }

        var name = member.Name.Substring(member.Name.LastIndexOf('.') + 1);
        var implemented = type
            .AllInterfaces.SelectMany(contract => contract.GetMembers(name))
            .Where(m =>
                overridden.Contains(type.FindImplementationForInterfaceMember(m), CrossCompilationSymbolComparer.Instance)
            );
        return overridden
            .Concat(implemented)
            .Select(m => m.OriginalDefinition)
            .Distinct<ISymbol>(CrossCompilationSymbolComparer.Instance);
    }
}
