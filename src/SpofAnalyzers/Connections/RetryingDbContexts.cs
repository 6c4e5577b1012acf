namespace SpofAnalyzers.Connections;

/// <summary>Finds the EF Core <c>DbContext</c> types whose registration in this compilation enables retries.</summary>
internal sealed class RetryingDbContexts
{
    private readonly Dictionary<INamedTypeSymbol, ImmutableArray<Location>> _retryLocations = new(
        CrossCompilationSymbolComparer.Instance
    );
    private readonly HashSet<INamedTypeSymbol> _conditionallyRetryingTypes = new(CrossCompilationSymbolComparer.Instance);
    private readonly bool _hasOneContext;

    private RetryingDbContexts(FactContext context, CancellationToken cancellationToken)
    {
        foreach (var tree in context.Trees)
        {
            var names = SyntaxNameIndex.Get(tree, cancellationToken);
            var calls = names
                .GetCalls("EnableRetryOnFailure")
                .Concat(names.GetCalls("UseAzureSql"))
                .Concat(names.GetCalls("AddAzureSql"));
            foreach (var call in calls)
            {
                if (context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation)
                {
                    AddRetryCall(operation, call.GetLocation(), context, cancellationToken);
                }
            }
        }

        _hasOneContext = _retryLocations.Count == 1 && CountDeclaredDbContexts(context, cancellationToken) == 1;
    }

    public static RetryingDbContexts GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new RetryingDbContexts(c, cancellationToken));

    /// <summary>
    /// Returns true if the type always retries and is the project's only <c>DbContext</c>, false if it may retry, and null if no
    /// code enables retries for it.
    /// </summary>
    public bool? IsRetryCertain(INamedTypeSymbol type) =>
        _retryLocations.ContainsKey(type) ? _hasOneContext && !_conditionallyRetryingTypes.Contains(type) : null;

    /// <summary>Returns the locations of the calls that enable retries for the type.</summary>
    public ImmutableArray<Location> GetRetryLocations(INamedTypeSymbol type) =>
        _retryLocations.TryGetValue(type, out var locations) ? locations : ImmutableArray<Location>.Empty;

    /// <summary>Returns the enclosing provider call, or the call itself if the provider retries by default.</summary>
    private static IInvocationOperation? FindProviderCall(IInvocationOperation operation, LibraryModels models) =>
        operation
            .GetAncestors()
            .Prepend(operation)
            .OfType<IInvocationOperation>()
            .FirstOrDefault(c => models.FindConnectionApi(c.TargetMethod) is not null);

    private static int CountDeclaredDbContexts(FactContext context, CancellationToken cancellationToken)
    {
        var found = new HashSet<ISymbol>(CrossCompilationSymbolComparer.Instance);
        foreach (var tree in context.Trees)
        {
            var nodes = tree.GetRoot(cancellationToken).DescendantNodes(n => n is not BaseMethodDeclarationSyntax);
            foreach (var declaration in nodes.OfType<ClassDeclarationSyntax>())
            {
                if (
                    declaration.BaseList is not null
                    && context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken)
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

    private void AddRetryCall(
        IInvocationOperation call,
        Location location,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (DevelopmentOnlyCode.IsDevelopmentOnly(call) || FindProviderCall(call, context.Options.Models) is not { } registration)
        {
            return;
        }

        if (ConnectionNames.FindDbContextType(registration, context) is not { } type)
        {
            return;
        }

        var locations = _retryLocations.TryGetValue(type, out var existing) ? existing : ImmutableArray<Location>.Empty;
        _retryLocations[type] = locations.Add(location);
        if (!UnconditionalCode.AlwaysRuns(call, context, cancellationToken))
        {
            _conditionallyRetryingTypes.Add(type);
        }
    }
}
