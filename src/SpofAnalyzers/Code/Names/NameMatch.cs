namespace SpofAnalyzers.Code;

/// <summary>
/// Decides whether code that is not bound to a symbol means a member of a library, by what it writes, what its file imports and what its
/// project references. Whatever is known of a type or a method counts before its name.
/// </summary>
internal sealed class NameMatch
{
    private readonly FactContext _context;
    private readonly IReadOnlyCollection<string> _packages;
    private readonly FileImports _imports;
    private readonly CancellationToken _cancellationToken;

    private NameMatch(FactContext context, IReadOnlyCollection<string> packages, CancellationToken cancellationToken)
    {
        _context = context;
        _packages = packages;
        _imports = FileImports.ImportsInCompilation(context);
        _cancellationToken = cancellationToken;
    }

    /// <summary>Null where a name proves nothing: in the compiler, which has every reference or says that one is missing.</summary>
    public static NameMatch? MatchInContext(FactContext context, CancellationToken cancellationToken) =>
        context.PackagesReferenced is { } packages ? new(context, packages, cancellationToken) : null;

    /// <summary>True when a type that is written there is one of the namespaces: known as such, written in full, or imported and not known at all.</summary>
    public bool IsType(ExpressionSyntax written, IReadOnlyCollection<string> namespaces)
    {
        var symbol = Symbols(written).FirstOrDefault();
        if (symbol is IAliasSymbol alias)
        {
            symbol = alias.Target;
        }

        if (symbol is not null and not IErrorTypeSymbol)
        {
            return symbol is INamedTypeSymbol known && namespaces.Contains(known.ContainingNamespace.ToDisplayString());
        }

        var qualifier = written switch
        {
            QualifiedNameSyntax name => name.Left.ToString(),
            MemberAccessExpressionSyntax access => access.Expression.ToString(),
            _ => null,
        };
        return qualifier is null ? Imports(namespaces, written) : namespaces.Contains(FileImports.WithoutGlobal(qualifier));
    }

    public bool Imports(IReadOnlyCollection<string> namespaces, SyntaxNode place) =>
        namespaces.Any(n => _imports.Contain(n, place));

    /// <summary>True when a referenced package or an import of the file names the library.</summary>
    /// <param name="packages">Words in the ids of the packages.</param>
    /// <param name="namespaces">Namespaces of the library alone.</param>
    /// <param name="place">Code of the file.</param>
    public bool Names(string[] packages, string[] namespaces, SyntaxNode place) =>
        _packages.Any(p => Array.Exists(packages, w => p.IndexOf(w, StringComparison.OrdinalIgnoreCase) >= 0))
        || Array.Exists(namespaces, n => _imports.ContainAnyBelow(n, place));

    /// <summary>
    /// True when the call may be one of a method that extends or belongs to a type of that name: nothing that is known of its receiver, or of
    /// the methods it may have meant, says otherwise.
    /// </summary>
    /// <param name="call">The call that is not bound.</param>
    /// <param name="receivers">Simple names of the types that the method is called on; where there are several, a type that is written is one of them.</param>
    /// <param name="isMeant">Tells the method from others of its name that the compilation knows.</param>
    public bool MayCall(InvocationExpressionSyntax call, string[] receivers, Func<IMethodSymbol, bool> isMeant)
    {
        if (Receiver(call) is not { } on)
        {
            return false;
        }

        var type = HasGuessedType(on) ? null : TypeOf(on);
        if (
            receivers.Length > 1 && type is IErrorTypeSymbol { Name.Length: > 0 }
                ? !receivers.Contains(type.Name)
                : !Array.Exists(receivers, r => MayBe(type, r))
        )
        {
            return false;
        }

        var meant = Symbols(call).OfType<IMethodSymbol>().ToArray();
        return meant.Length == 0 || meant.Any(isMeant);
    }

    public ITypeSymbol? TypeOf(ExpressionSyntax expression) =>
        _context.Model(expression.SyntaxTree).GetTypeInfo(expression, _cancellationToken).Type;

    public IOperation? Operation(SyntaxNode node) => SourceBodies.BodiesInCompilation(_context).At(node, _cancellationToken);

    /// <summary>What the call is made on; null for a call of a method by its bare name.</summary>
    public static ExpressionSyntax? Receiver(InvocationExpressionSyntax call) =>
        call.Expression switch
        {
            MemberAccessExpressionSyntax member => member.Expression,
            MemberBindingExpressionSyntax binding => binding.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
            _ => null,
        };

    /// <summary>The first argument, or the one with that name.</summary>
    public static ExpressionSyntax? Argument(ArgumentListSyntax? arguments, string name) =>
        arguments?.Arguments.FirstOrDefault(a => a.NameColon?.Name.Identifier.ValueText == name)?.Expression
        ?? (arguments?.Arguments.FirstOrDefault() is { NameColon: null } first ? first.Expression : null);

    /// <summary>True for a text or an address, and for a value of which nothing is known; not for a function or an object of another type.</summary>
    public bool MayBeText(ExpressionSyntax value) =>
        value is not AnonymousFunctionExpressionSyntax
        && (
            TypeOf(value) is not { } type
            || type is IErrorTypeSymbol
            || type.SpecialType == SpecialType.System_String
            || type.Name == "Uri"
        );

    /// <summary>True for a type of that name or derived from one, and for one that is not known or derives from what is not known.</summary>
    private static bool MayBe(ITypeSymbol? type, string name)
    {
        if (type is null or IErrorTypeSymbol or ITypeParameterSymbol or IDynamicTypeSymbol)
        {
            return true;
        }

        for (var at = type; at is not null; at = at.BaseType)
        {
            if (at is IErrorTypeSymbol || at.Name == name)
            {
                return true;
            }
        }

        return type.AllInterfaces.Any(i => i is IErrorTypeSymbol || i.Name == name);
    }

    /// <summary>
    /// Returns true for a lambda parameter of a call that does not bind. Error recovery can take its type from any overload (seen with
    /// Roslyn 5 and <c>AddDbContext</c>).
    /// </summary>
    private bool HasGuessedType(ExpressionSyntax value) =>
        Symbols(value) is [IParameterSymbol { DeclaringSyntaxReferences: [var reference] }]
        && reference.GetSyntax(_cancellationToken) is ParameterSyntax { Type: null } parameter
        && parameter.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { } outer
        && _context.Model(outer.SyntaxTree).GetSymbolInfo(outer, _cancellationToken).Symbol is null;

    private IReadOnlyList<ISymbol> Symbols(ExpressionSyntax expression)
    {
        var info = _context.Model(expression.SyntaxTree).GetSymbolInfo(expression, _cancellationToken);
        IReadOnlyList<ISymbol> candidates = info.CandidateSymbols;
        return info.Symbol is { } symbol ? [symbol] : candidates;
    }
}
