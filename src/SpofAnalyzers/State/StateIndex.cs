using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.State;

/// <summary>
/// Provides compilation-wide lookups for state analysis: which types are singletons, and which code mentions a member. Results
/// are computed on demand and cached in the context. Names are checked in file summaries before binding. This type is
/// thread-safe.
/// </summary>
internal sealed class StateIndex
{
    private readonly object _gate = new();
    private readonly Dictionary<Compilation, Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>>> _singletons = [];

    private StateIndex(FactContext context)
    {
        Context = context;
        Content = new DomainContent(context);
    }

    public FactContext Context { get; }

    public DomainContent Content { get; }

    public static StateIndex StateInCompilation(FactContext context) => context.GetOrCreate(c => new StateIndex(c));

    /// <summary>
    /// Returns the constructed forms of the type that are singletons, directly or through a derived type. Returns an empty list
    /// if the type is not a singleton.
    /// </summary>
    public IReadOnlyList<INamedTypeSymbol> SingletonForms(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        if (IsMarkedSingleton(type))
        {
            return [type];
        }

        if (Singletons(Context.Compilation, cancellationToken).TryGetValue(type.OriginalDefinition, out var constructedTypes))
        {
            return constructedTypes;
        }

        return RegisteredOnlyBy(type, cancellationToken).Count > 0 ? [type] : [];
    }

    /// <summary>
    /// Returns the names of the assemblies that register a library's type as a singleton. Returns an empty list if the library
    /// registers the type itself.
    /// </summary>
    public IReadOnlyList<string> RegisteredOnlyBy(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        IsMarkedSingleton(type) || Singletons(Context.Compilation, cancellationToken).ContainsKey(type.OriginalDefinition)
            ? []
            :
            [
                .. Context
                    .Sources.Users.Where(user =>
                        user.SyntaxTrees.Any(t => TreeSummary.SummaryOfFile(t, cancellationToken).MayMention(type.Name))
                        && Singletons(user, cancellationToken).ContainsKey(type.OriginalDefinition)
                    )
                    .Select(user => user.Assembly.Name),
            ];

    /// <summary>
    /// Returns the member names that appear syntactically as the target of an insertion. Searches the type for all
    /// <paramref name="names"/>, and the rest of the compilation for <paramref name="reachable"/>.
    /// </summary>
    public HashSet<string> InsertedNames(
        INamedTypeSymbol type,
        ISet<string> names,
        ISet<string> reachable,
        CancellationToken cancellationToken
    )
    {
        var inserted = new HashSet<string>(StringComparer.Ordinal);
        foreach (var reference in type.DeclaringSyntaxReferences)
        {
            Collect(reference.SyntaxTree, reference.Span, names);
        }

        if (reachable.Any(n => !inserted.Contains(n)))
        {
            foreach (var tree in TreesNaming(type, reachable, cancellationToken))
            {
                Collect(tree, new TextSpan(0, tree.Length), reachable);
            }
        }

        return inserted;

        void Collect(SyntaxTree tree, TextSpan span, ISet<string> wanted) =>
            inserted.UnionWith(InsertionTargets.TargetsInFile(tree, cancellationToken).Within(span).Where(wanted.Contains));
    }

    /// <summary>Returns the code bodies inside the type that mention one of the names.</summary>
    public IEnumerable<CodeBody> BodiesOf(INamedTypeSymbol type, ISet<string> names, CancellationToken cancellationToken)
    {
        foreach (var reference in type.DeclaringSyntaxReferences)
        {
            var node = reference.GetSyntax(cancellationToken);
            foreach (var body in Bodies(node, names, cancellationToken))
            {
                yield return body;
            }
        }
    }

    /// <summary>Returns the code bodies outside the type that mention one of the names.</summary>
    public IEnumerable<CodeBody> BodiesElsewhere(INamedTypeSymbol type, ISet<string> names, CancellationToken cancellationToken)
    {
        var own = type.DeclaringSyntaxReferences;
        foreach (var tree in TreesNaming(type, names, cancellationToken))
        {
            var spans = own.Where(r => r.SyntaxTree == tree).Select(r => r.Span).ToArray();
            foreach (
                var body in Bodies(tree.GetRoot(cancellationToken), names, cancellationToken, n =>
                    !spans.Any(s => s.Contains(n.Span))
                )
            )
            {
                yield return body;
            }
        }
    }

    private IEnumerable<SyntaxTree> TreesNaming(INamedTypeSymbol type, ISet<string> names, CancellationToken cancellationToken)
    {
        foreach (var tree in Context.Compilation.SyntaxTrees)
        {
            var summary = TreeSummary.SummaryOfFile(tree, cancellationToken);
            if (names.Any(summary.MayMention) && summary.MayMentionTypeOrBase(type))
            {
                yield return tree;
            }
        }
    }

    private IEnumerable<CodeBody> Bodies(
        SyntaxNode node,
        ISet<string> names,
        CancellationToken cancellationToken,
        Func<SyntaxNode, bool>? filter = null
    )
    {
        var seen = new HashSet<SyntaxNode>();
        foreach (var name in node.DescendantNodes().OfType<IdentifierNameSyntax>())
        {
            if (
                names.Contains(name.Identifier.ValueText)
                && (filter is null || filter(name))
                && CodeBody.RootAround(name) is { } root
                && seen.Add(root)
                && CodeBody.Bind(root, Context.Model(root.SyntaxTree), cancellationToken) is { } body
            )
            {
                yield return body;
            }
        }
    }

    private Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> Singletons(
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        // Lazy<T> would cache the exception if the first caller is canceled, so a lock is used instead.
        lock (_gate)
        {
            return _singletons.TryGetValue(compilation, out var known)
                ? known
                : _singletons[compilation] = FindSingletons(compilation, cancellationToken);
        }
    }

    private Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>> FindSingletons(
        Compilation compilation,
        CancellationToken cancellationToken
    )
    {
        var registrations = ServiceRegistrations.FindAll(compilation, Context, cancellationToken).ToList();
        var alternatives = registrations
            .Where(r => r.Service is not null)
            .ToLookup(
                r => r.Service!,
                r => r.Implementation,
                (IEqualityComparer<INamedTypeSymbol>)SymbolEqualityComparer.Default
            );
        var singletons = new Dictionary<INamedTypeSymbol, List<INamedTypeSymbol>>(SymbolsAcross.Comparer);
        foreach (var registration in registrations)
        {
            // Skip a conditional or TryAdd registration if the service has another implementation, because it may not be used.
            var isOption =
                registration is { Service: { } service }
                && (registration.IsConditional || registration.IsTry)
                && alternatives[service].Any(other => !SymbolEqualityComparer.Default.Equals(other, registration.Implementation));
            if (registration.IsSingleton && !isOption)
            {
                foreach (var type in Bases(registration.Implementation).Prepend(registration.Implementation))
                {
                    var forms = singletons.GetOrNew(type.OriginalDefinition);
                    var form = type.IsUnboundGenericType ? type.OriginalDefinition : type;
                    if (!forms.Contains(form, SymbolEqualityComparer.Default))
                    {
                        forms.Add(form);
                    }
                }
            }
        }

        return singletons;
    }

    private static IEnumerable<INamedTypeSymbol> Bases(INamedTypeSymbol type)
    {
        var start = type.IsUnboundGenericType ? type.OriginalDefinition : type;
        for (var t = start.BaseType; t is { SpecialType: SpecialType.None }; t = t.BaseType)
        {
            yield return t;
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
