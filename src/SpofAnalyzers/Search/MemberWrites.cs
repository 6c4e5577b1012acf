using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>Finds the values that are assigned to a field or property. Results are cached per compilation.</summary>
internal sealed class MemberWrites
{
    private readonly SourceOperations _sources;
    private readonly ConcurrentDictionary<ISymbol, IOperation?> _singleValues = new(CrossCompilationSymbolComparer.Instance!);
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>> _values = new(
        CrossCompilationSymbolComparer.Instance!
    );

    private MemberWrites(FactContext context) => _sources = SourceOperations.Get(context);

    public static MemberWrites Get(FactContext context) => context.GetOrCreate(c => new MemberWrites(c));

    /// <summary>
    /// Returns the initializer or the only assigned value of a field or auto-property. Returns null if the member has several
    /// values or can be changed from outside its type.
    /// </summary>
    public IOperation? GetSingleValue(ISymbol member, CancellationToken cancellationToken) =>
        _singleValues.GetOrAdd(member, _ => FindSingleValue(member, cancellationToken));

    /// <summary>
    /// Returns the values of a field or property: its initializer, the results of its getter, and what its own type assigns.
    /// </summary>
    public IReadOnlyList<IOperation> GetValues(ISymbol member, CancellationToken cancellationToken) =>
        _values.GetOrAdd(member, _ =>
        {
            var getMethod = (member as IPropertySymbol)?.GetMethod;
            var getter = getMethod is null ? null : _sources.GetMethodBody(getMethod, cancellationToken);
            var initializer = _sources.GetInitializer(member, cancellationToken);
            IEnumerable<IOperation> declared = initializer is null ? [] : [initializer];
            var returned = getter is null ? [] : SourceOperations.GetReturnedValues(getter);
            return [.. declared.Union(returned).Concat(_sources.GetAssignedValues(member, cancellationToken))];
        });

    /// <summary>
    /// Returns the expression body of a property or method, or the value of its only return statement; otherwise null.
    /// </summary>
    public IOperation? GetSingleReturnValue(ISymbol member, CancellationToken cancellationToken)
    {
        var expression = _sources.GetDeclaration(member, cancellationToken) switch
        {
            PropertyDeclarationSyntax { ExpressionBody: { } arrow } => arrow.Expression,
            PropertyDeclarationSyntax { AccessorList.Accessors: var accessors }
                when accessors.FirstOrDefault(a => a.Keyword.ValueText == "get") is { } getter => FindSingleReturnExpression(
                getter.ExpressionBody,
                getter.Body
            ),
            MethodDeclarationSyntax method => FindSingleReturnExpression(method.ExpressionBody, method.Body),
            LocalFunctionStatementSyntax local => FindSingleReturnExpression(local.ExpressionBody, local.Body),
            _ => null,
        };
        return expression is null ? null : _sources.GetOperation(expression, cancellationToken);
    }

    /// <summary>Returns the result of a function, or null if it has several <c>return</c> statements.</summary>
    public static ExpressionSyntax? FindSingleReturnExpression(ArrowExpressionClauseSyntax? arrow, BlockSyntax? body)
    {
        if (arrow is not null)
        {
            return arrow.Expression;
        }

        ExpressionSyntax? only = null;
        var nodesOfThisFunction = body?.DescendantNodes(node =>
            node is not (LambdaExpressionSyntax or LocalFunctionStatementSyntax)
        );
        foreach (var statement in nodesOfThisFunction?.OfType<ReturnStatementSyntax>() ?? [])
        {
            if (only is not null)
            {
                return null;
            }

            only = statement.Expression;
        }

        return only;
    }

    private IOperation? FindSingleValue(ISymbol member, CancellationToken cancellationToken)
    {
        var isWritableOnlyByOwnType = member switch
        {
            IFieldSymbol field => field.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private,
            IPropertySymbol property => property.SetMethod is null or { DeclaredAccessibility: Accessibility.Private },
            _ => false,
        };
        if (!isWritableOnlyByOwnType || member.DeclaringSyntaxReferences is not [var declaration])
        {
            return null;
        }

        var initializer = CodeAccessLog.ReadSyntax(declaration, cancellationToken) switch
        {
            VariableDeclaratorSyntax { Initializer.Value: { } value } => value,
            PropertyDeclarationSyntax { Initializer.Value: { } value } => value,
            _ => null,
        };
        var assigned = _sources.GetAssignedValues(member, cancellationToken).Take(2).ToList();
        return (initializer, assigned) switch
        {
            ({ } value, []) => _sources.GetOperation(value, cancellationToken),
            (null, [var value]) => value,
            _ => null,
        };
    }
}
