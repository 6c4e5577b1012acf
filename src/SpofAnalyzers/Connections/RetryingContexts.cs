namespace SpofAnalyzers.Connections;

/// <summary>Finds the EF Core <c>DbContext</c> types whose registration in this compilation enables retries.</summary>
internal sealed class RetryingContexts
{
    private readonly Dictionary<INamedTypeSymbol, ImmutableArray<Location>> _places = new(SymbolEqualityComparer.Default);
    private readonly HashSet<INamedTypeSymbol> _conditional = new(SymbolEqualityComparer.Default);
    private readonly bool _hasOneContext;

    private RetryingContexts(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            var names = TreeNames.NamesInFile(tree, cancellationToken);
            foreach (
                var call in names
                    .Calls("EnableRetryOnFailure")
                    .Concat(names.Calls("UseAzureSql"))
                    .Concat(names.Calls("AddAzureSql"))
            )
            {
                if (
                    context.Model(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation
                    && !DevelopmentOnly.Covers(operation)
                    && Registration(operation, context.Options.Models) is { } registration
                    && ConnectionNames.ContextType(registration, context) is { } type
                )
                {
                    _places[type] = (_places.TryGetValue(type, out var known) ? known : ImmutableArray<Location>.Empty).Add(
                        call.GetLocation()
                    );
                    if (!UnconditionalCode.Contains(operation, context, cancellationToken))
                    {
                        _conditional.Add(type);
                    }
                }
            }
        }

        _hasOneContext = _places.Count == 1 && ContextsDeclared(context, cancellationToken) == 1;
    }

    public static RetryingContexts ContextsInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new RetryingContexts(c, cancellationToken));

    /// <summary>
    /// Returns true if the type always retries and is the project's only <c>DbContext</c>, false if it may retry, and null if no
    /// code enables retries for it.
    /// </summary>
    public bool? IsCertain(INamedTypeSymbol type) =>
        _places.ContainsKey(type) ? _hasOneContext && !_conditional.Contains(type) : null;

    /// <summary>Returns the locations of the calls that enable retries for the type.</summary>
    public ImmutableArray<Location> PlacesOf(INamedTypeSymbol type) =>
        _places.TryGetValue(type, out var places) ? places : ImmutableArray<Location>.Empty;

    /// <summary>Returns the enclosing provider call, or the call itself if the provider retries by default.</summary>
    private static IInvocationOperation? Registration(IInvocationOperation operation, LibraryModels models) =>
        operation
            .Ancestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .FirstOrDefault(c => models.Connection(c.TargetMethod) is not null);

    private static int ContextsDeclared(FactContext context, CancellationToken cancellationToken)
    {
        var found = new HashSet<ISymbol>(SymbolEqualityComparer.Default);
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            foreach (
                var declaration in tree.GetRoot(cancellationToken)
                    .DescendantNodes(n => n is not BaseMethodDeclarationSyntax)
                    .OfType<ClassDeclarationSyntax>()
            )
            {
                if (
                    declaration.BaseList is not null
                    && context.Model(tree).GetDeclaredSymbol(declaration, cancellationToken)
                        is INamedTypeSymbol { IsAbstract: false } type
                    && context.IsOrInherits(type, "Microsoft.EntityFrameworkCore.DbContext")
                )
                {
                    found.Add(type);
                }
            }
        }

        return found.Count;
    }
}
