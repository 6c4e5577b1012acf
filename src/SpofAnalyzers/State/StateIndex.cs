using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.State;

/// <summary>
/// What a judgement about one type must know of the rest of the compilation, built on first demand and kept with the context:
/// which types are singletons, and who mentions a member. Names are looked up in file summaries, then bound. Safe for concurrent use.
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

    /// <summary>The constructed forms in which the type, or a type derived from it, lives once per process; empty when it does not.</summary>
    public IReadOnlyList<INamedTypeSymbol> SingletonForms(INamedTypeSymbol type, CancellationToken cancellationToken)
    {
        if (IsMarkedSingleton(type))
        {
            return [type];
        }

        return Singletons(Context.Compilation, cancellationToken).TryGetValue(type.OriginalDefinition, out var forms) ? forms
            : RegisteredOnlyBy(type, cancellationToken).Count > 0 ? [type]
            : [];
    }

    /// <summary>Assemblies that make a singleton of a library's type which the library itself does not register.</summary>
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

    /// <summary>Those of the names that syntax shows as the possible target of an insertion, in the type or, where reachable, elsewhere.</summary>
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

    /// <summary>Code that mentions one of the names, in the given declarations of a type.</summary>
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

    /// <summary>Code outside of the type that mentions one of the names.</summary>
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
        // A lock and no lazy value: a cancelled first caller must not poison the index.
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
            // An arm of a choice, or a default that another registration replaces, is an option and no decision.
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

    /// <summary><c>[Singleton]</c>, <c>[RegisterSingleton]</c>, <c>[Service(ServiceLifetime.Singleton)]</c> of generators and scanners.</summary>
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
