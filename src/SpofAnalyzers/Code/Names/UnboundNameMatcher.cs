namespace SpofAnalyzers.Code;

/// <summary>
/// Determines whether unbound code (code that Roslyn cannot resolve, usually because a package is missing) refers to a library
/// member. The decision is based on its names, the file's imports and the project's packages.
/// </summary>
/// <remarks>Any available symbol information takes precedence over names.</remarks>
internal sealed class UnboundNameMatcher
{
    private readonly FactContext _context;
    private readonly IReadOnlyCollection<string> _packages;
    private readonly ImportedNamespaces _imports;
    private readonly CancellationToken _cancellationToken;

    private UnboundNameMatcher(FactContext context, IReadOnlyCollection<string> packages, CancellationToken cancellationToken)
    {
        _context = context;
        _packages = packages;
        _imports = ImportedNamespaces.Get(context);
        _cancellationToken = cancellationToken;
    }

    /// <summary>Creates a matcher. Returns null in the compiler, where a missing reference is a build error.</summary>
    public static UnboundNameMatcher? CreateIfEnabled(FactContext context, CancellationToken cancellationToken) =>
        context.ReferencedPackageIds is { } packages ? new(context, packages, cancellationToken) : null;

    /// <summary>Returns true if a type name resolves to one of the namespaces or is qualified with one.</summary>
    /// <remarks>An unresolved, unqualified name matches if one of the namespaces is imported.</remarks>
    public bool IsTypeInNamespaces(ExpressionSyntax typeName, IReadOnlyCollection<string> namespaces)
    {
        var symbol = GetSymbolOrCandidates(typeName).FirstOrDefault();
        if (symbol is IAliasSymbol alias)
        {
            symbol = alias.Target;
        }

        if (symbol is not null and not IErrorTypeSymbol)
        {
            return symbol is INamedTypeSymbol resolvedType
                && namespaces.Contains(resolvedType.ContainingNamespace.ToDisplayString());
        }

        var qualifier = typeName switch
        {
            QualifiedNameSyntax name => name.Left.ToString(),
            MemberAccessExpressionSyntax access => access.Expression.ToString(),
            _ => null,
        };
        return qualifier is null
            ? IsAnyImported(namespaces, typeName)
            : namespaces.Contains(ImportedNamespaces.RemoveGlobalPrefix(qualifier));
    }

    public bool IsAnyImported(IReadOnlyCollection<string> namespaces, SyntaxNode node) =>
        namespaces.Any(n => _imports.IsImported(n, node));

    /// <summary>Returns true if the project references a library's package or the file imports one of its namespaces.</summary>
    /// <param name="packageIdParts">Substrings of the library's package IDs.</param>
    /// <param name="namespaces">The namespaces that are specific to the library.</param>
    /// <param name="node">The node at which the imports are checked.</param>
    public bool IsLibraryReferenced(string[] packageIdParts, string[] namespaces, SyntaxNode node) =>
        _packages.Any(p => Array.Exists(packageIdParts, w => p.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0))
        || Array.Exists(namespaces, n => _imports.IsNamespaceOrChildImported(n, node));

    /// <summary>Returns true unless the receiver type or the candidate symbols of a call rule out the expected method.</summary>
    /// <param name="call">The unbound call.</param>
    /// <param name="receiverTypeNames">
    /// The simple names of the expected receiver types. If there are several, an unresolved receiver type must have one of them.
    /// </param>
    /// <param name="isExpectedMethod">Distinguishes the expected method from other candidates with the same name.</param>
    public bool MayCallMethod(
        InvocationExpressionSyntax call,
        string[] receiverTypeNames,
        Func<IMethodSymbol, bool> isExpectedMethod
    )
    {
        if (GetReceiverExpression(call) is not { } receiver)
        {
            return false;
        }

        var type = HasGuessedType(receiver) ? null : GetExpressionType(receiver);
        var isCompatibleReceiver =
            receiverTypeNames.Length > 1 && type is IErrorTypeSymbol { Name.Length: > 0 }
                ? receiverTypeNames.Contains(type.Name)
                : Array.Exists(receiverTypeNames, r => MayBeAssignableTo(type, r));
        if (!isCompatibleReceiver)
        {
            return false;
        }

        var candidates = GetSymbolOrCandidates(call).OfType<IMethodSymbol>().ToArray();
        return candidates.Length == 0 || candidates.Any(isExpectedMethod);
    }

    public ITypeSymbol? GetExpressionType(ExpressionSyntax expression) =>
        _context.GetSemanticModel(expression.SyntaxTree).GetTypeInfo(expression, _cancellationToken).Type;

    public IOperation? GetOperation(SyntaxNode node) => SourceOperations.Get(_context).GetOperation(node, _cancellationToken);

    /// <summary>Returns the receiver expression of a call; null if the method is called by its simple name.</summary>
    public static ExpressionSyntax? GetReceiverExpression(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax member => member.Expression,
            MemberBindingExpressionSyntax binding => binding.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
            _ => null,
        };

    /// <summary>Returns the argument with the specified name, else the first positional argument, else null.</summary>
    public static ExpressionSyntax? FindNamedOrFirstArgument(ArgumentListSyntax? arguments, string name) =>
        arguments?.Arguments.FirstOrDefault(a => a.NameColon?.Name.Identifier.ValueText == name)?.Expression
        ?? (arguments?.Arguments.FirstOrDefault() is { NameColon: null } first ? first.Expression : null);

    /// <summary>Returns true for a string, a <c>Uri</c>, or a value of unknown type that is not a lambda.</summary>
    public bool MayBeStringOrUri(ExpressionSyntax value) =>
        value is not AnonymousFunctionExpressionSyntax
        && (
            GetExpressionType(value) is not { } type
            || type is IErrorTypeSymbol
            || type.SpecialType == SpecialType.System_String
            || type.Name == "Uri"
        );

    /// <summary>Returns true if a type, a base type or an interface has the specified name or is unresolved.</summary>
    private static bool MayBeAssignableTo(ITypeSymbol? type, string name)
    {
        if (type is null or IErrorTypeSymbol or ITypeParameterSymbol or IDynamicTypeSymbol)
        {
            return true;
        }

        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current is IErrorTypeSymbol || current.Name == name)
            {
                return true;
            }
        }

        return type.AllInterfaces.Any(i => i is IErrorTypeSymbol || i.Name == name);
    }

    /// <summary>
    /// Returns true for a lambda parameter of a call that does not bind. Error recovery can take its type from any overload
    /// (seen with Roslyn 5 and <c>AddDbContext</c>).
    /// </summary>
    private bool HasGuessedType(ExpressionSyntax value)
    {
        if (GetSymbolOrCandidates(value) is not [IParameterSymbol { DeclaringSyntaxReferences: [var reference] }])
        {
            return false;
        }

        if (CodeAccessLog.ReadSyntax(reference, _cancellationToken) is not ParameterSyntax { Type: null } parameter)
        {
            return false;
        }

        if (parameter.FirstAncestorOrSelf<InvocationExpressionSyntax>() is not { } outer)
        {
            return false;
        }

        return _context.GetSemanticModel(outer.SyntaxTree).GetSymbolInfo(outer, _cancellationToken).Symbol is null;
    }

    private IReadOnlyList<ISymbol> GetSymbolOrCandidates(ExpressionSyntax expression)
    {
        var info = _context.GetSemanticModel(expression.SyntaxTree).GetSymbolInfo(expression, _cancellationToken);
        IReadOnlyList<ISymbol> candidates = info.CandidateSymbols;
        return info.Symbol is { } symbol ? [symbol] : candidates;
    }
}
