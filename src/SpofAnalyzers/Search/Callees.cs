using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>Finds the code that a call runs. Results are cached. The class is thread-safe.</summary>
internal sealed class Callees
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<ISymbol, INamedTypeSymbol?> _implementations = new(
        CrossCompilationSymbolComparer.Instance!
    );
    private readonly ConcurrentDictionary<ISymbol, List<INamedTypeSymbol>> _subtypes = new(
        CrossCompilationSymbolComparer.Instance!
    );

    private Callees(FactContext context) => _context = context;

    /// <summary>Returns the instance that belongs to the compilation.</summary>
    public static Callees Get(FactContext context) => context.GetOrCreate(c => new Callees(c));

    /// <summary>
    /// Returns the methods that an invocation, an object creation or a property reference calls. Other operations have none.
    /// </summary>
    public static IEnumerable<IMethodSymbol> GetTargets(IOperation operation)
    {
        IMethodSymbol?[] targets = operation switch
        {
            IInvocationOperation call => [call.TargetMethod],
            IObjectCreationOperation creation => [creation.Constructor],
            IPropertyReferenceOperation use => GetAccessors(use),
            _ => [],
        };
        return targets.OfType<IMethodSymbol>();
    }

    /// <summary>
    /// Returns the body that a call of the method runs. For an interface method, this is the body in the only class that
    /// implements the interface. Returns null if the body is not in source or several classes qualify.
    /// </summary>
    public IOperation? FindBody(IMethodSymbol method, CancellationToken cancellationToken)
    {
        var target = method;
        if (method.ContainingType is { TypeKind: TypeKind.Interface } contract)
        {
            // The framework has its own implementations of its interfaces.
            if (
                contract.IsInNamespace("System")
                || (contract.IsInNamespace("Microsoft") && contract.DeclaringSyntaxReferences.IsEmpty)
            )
            {
                return null;
            }

            var type = _implementations.GetOrAdd(contract.OriginalDefinition, _ =>
                FindImplementations(contract, cancellationToken) is [var only] ? only : null
            );
            target = type is null ? null : FindImplementation(type, method.ConstructedFrom);
        }

        return target is null ? null : SourceOperations.Get(_context).GetMethodBody(target, cancellationToken);
    }

    /// <summary>Searches the given code and the bodies that it calls, directly or indirectly.</summary>
    /// <param name="code">The operations where the search starts.</param>
    /// <param name="selectCalls">Given a body, returns those of its calls that the search follows.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public FlowSearch<IOperation> Search(
        IEnumerable<IOperation> code,
        Func<IOperation, IEnumerable<IInvocationOperation>> selectCalls,
        CancellationToken cancellationToken
    ) =>
        new(
            code,
            body => selectCalls(body).Select(call => FindBody(call.TargetMethod, cancellationToken)).OfType<IOperation>(),
            FlowLimits.MaxBodies
        );

    /// <summary>
    /// Searches the call graph of this compilation by method name only, starting at the given names. No semantic model is used,
    /// so the result covers every override and implementation, and also unrelated methods of the same name.
    /// </summary>
    public FlowSearch<string> SearchCalledMethodNames(IEnumerable<string> names, CancellationToken cancellationToken)
    {
        var methods = _context
            .Trees.SelectMany(t => SyntaxNameIndex.Get(t, cancellationToken).Methods)
            .ToLookup(m => m.Identifier.ValueText);
        return new(names, name =>
            methods[name]
                .SelectMany(method => CodeAccessLog.MarkAsRead(method).DescendantNodes())
                .OfType<InvocationExpressionSyntax>()
                .Select(SyntaxNameIndex.GetSimpleName)
                .OfType<string>()
        );
    }

    /// <summary>Returns the invocations in the code, including those in its lambdas and local functions.</summary>
    public static IEnumerable<IInvocationOperation> GetCalls(IOperation code) =>
        code.DescendantsAndSelf().OfType<IInvocationOperation>();

    /// <summary>Returns the types in source that list the interface among their base types.</summary>
    public List<INamedTypeSymbol> FindImplementations(INamedTypeSymbol contract, CancellationToken cancellationToken)
    {
        var trees = _context.Sources.GetCompilationsThatCanReference(contract).SelectMany(c => c.SyntaxTrees);
        var mentions = trees.SelectMany(t => IdentifierSearch.FindCandidates(contract.Name, t, cancellationToken));
        var declarations = mentions.Select(m => (m.Parent as BaseTypeSyntax)?.Parent?.Parent).OfType<TypeDeclarationSyntax>();
        return declarations
            .Select(d => _context.GetSemanticModel(d.SyntaxTree).GetDeclaredSymbol(d, cancellationToken))
            .OfType<INamedTypeSymbol>()
            .ToList();
    }

    /// <summary>Returns the methods that override or implement a method which is declared in source.</summary>
    public IEnumerable<IMethodSymbol> FindOverrides(IMethodSymbol method, CancellationToken cancellationToken)
    {
        var subtypes = FlowSearch.CreateAcrossMethods([method.ContainingType.OriginalDefinition], type =>
            type.DeclaringSyntaxReferences.IsEmpty ? [] : GetSubtypes(type, cancellationToken)
        );
        var found =
            method.ContainingType.TypeKind == TypeKind.Interface
                ? subtypes.GetNodes().Select(type => FindImplementation(type, method.ConstructedFrom))
                : [];
        var overrides = subtypes
            .GetNodes()
            .Skip(1)
            .SelectMany(type => type.GetMembers(method.Name))
            .Where(member =>
                Callers.GetDispatchTargets(member).Contains(method.OriginalDefinition, CrossCompilationSymbolComparer.Instance)
            );
        return found.Concat(overrides).OfType<IMethodSymbol>().Distinct<IMethodSymbol>(CrossCompilationSymbolComparer.Instance);
    }

    /// <summary>Returns the methods that a mediator runs for a request or notification.</summary>
    public IEnumerable<IMethodSymbol> FindHandlers(
        ITypeSymbol? request,
        MediatorModel mediator,
        CancellationToken cancellationToken
    )
    {
        string[] contracts = [.. mediator.Handlers, .. mediator.NotificationHandlers];
        var trees = request is { DeclaringSyntaxReferences.IsEmpty: false }
            ? _context
                .Sources.GetCompilationsThatCanReference(request)
                .SelectMany(c => FileWordFilter.FindFiles(c, request.Name, cancellationToken))
            : [];
        return from tree in trees
            from name in IdentifierSearch.FindCandidates(request!.Name, tree, cancellationToken)
            let declaration = name.FirstAncestorOrSelf<BaseListSyntax>()?.Parent
            where declaration is not null
            let type = _context.GetSemanticModel(tree).GetDeclaredSymbol(declaration, cancellationToken) as INamedTypeSymbol
            where type?.AllInterfaces.Any(contract => contracts.Any(contract.HasFullName)) == true
            from method in mediator.HandlerMethods.SelectMany(handler => type.GetMembers(handler)).OfType<IMethodSymbol>()
            where method.Parameters.FirstOrDefault()?.Type.Name == request!.Name
            select method;
    }

    private List<INamedTypeSymbol> GetSubtypes(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        _subtypes.GetOrAdd(type, _ => FindImplementations(type, cancellationToken));

    /// <summary>The caller's project may have another symbol for the interface method than the project of the class.</summary>
    private static IMethodSymbol? FindImplementation(INamedTypeSymbol type, IMethodSymbol method)
    {
        var member = type
            .AllInterfaces.SelectMany(contract => contract.GetMembers(method.Name))
            .FirstOrDefault(candidate => CrossCompilationSymbolComparer.Instance.Equals(candidate, method));
        return type.FindImplementationForInterfaceMember(member ?? method) as IMethodSymbol;
    }

    private static IMethodSymbol?[] GetAccessors(IPropertyReferenceOperation use) =>
        use.Parent switch
        {
            ISimpleAssignmentOperation assignment when assignment.Target == use => [use.Property.SetMethod],
            IAssignmentOperation assignment when assignment.Target == use => [use.Property.GetMethod, use.Property.SetMethod],
            IIncrementOrDecrementOperation => [use.Property.GetMethod, use.Property.SetMethod],
            _ => [use.Property.GetMethod],
        };
}
