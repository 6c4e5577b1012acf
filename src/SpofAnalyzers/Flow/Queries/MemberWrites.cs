using System.Collections.Concurrent;

namespace SpofAnalyzers.Flow;

/// <summary>Finds the values that are assigned to a field or property. Results are cached per compilation.</summary>
internal sealed class MemberWrites
{
    private readonly SourceBodies _sources;
    private readonly ConcurrentDictionary<ISymbol, IOperation?> _found = new(SymbolsAcross.Comparer!);
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>> _values = new(SymbolsAcross.Comparer!);

    private MemberWrites(FactContext context) => _sources = SourceBodies.BodiesInCompilation(context);

    public static MemberWrites WritesInCompilation(FactContext context) => context.GetOrCreate(c => new MemberWrites(c));

    /// <summary>
    /// Returns the initializer or the only assigned value of a field or auto-property. Returns null if the member has several
    /// values or can be changed from outside its type.
    /// </summary>
    public IOperation? SingleValue(ISymbol member, CancellationToken cancellationToken) =>
        _found.GetOrAdd(member, _ => Find(member, cancellationToken));

    /// <summary>Returns the values of a field or property: its initializer, the results of its getter, and what its own type assigns.</summary>
    public IReadOnlyList<IOperation> GetValues(ISymbol member, CancellationToken cancellationToken) =>
        _values.GetOrAdd(member, _ =>
        {
            var getMethod = (member as IPropertySymbol)?.GetMethod;
            var getter = getMethod is null ? null : _sources.BodyOfMethod(getMethod, cancellationToken);
            var initializer = _sources.Initializer(member, cancellationToken);
            IEnumerable<IOperation> declared = initializer is null ? [] : [initializer];
            var returned = getter is null ? [] : SourceBodies.Returned(getter);
            return [.. declared.Union(returned).Concat(_sources.Assignments(member, cancellationToken))];
        });

    /// <summary>Returns the expression body of a property or method, or the value of its only return statement; otherwise null.</summary>
    public IOperation? Returned(ISymbol member, CancellationToken cancellationToken)
    {
        if (member.DeclaringSyntaxReferences is not [var reference])
        {
            return null;
        }

        var expression = reference.GetSyntax(cancellationToken) switch
        {
            PropertyDeclarationSyntax { ExpressionBody: { } arrow } => arrow.Expression,
            PropertyDeclarationSyntax { AccessorList.Accessors: var accessors }
                when accessors.FirstOrDefault(a => a.Keyword.ValueText == "get") is { } getter => OnlyReturn(
                getter.ExpressionBody,
                getter.Body
            ),
            MethodDeclarationSyntax method => OnlyReturn(method.ExpressionBody, method.Body),
            LocalFunctionStatementSyntax local => OnlyReturn(local.ExpressionBody, local.Body),
            _ => null,
        };
        return expression is null ? null : _sources.At(expression, cancellationToken);
    }

    private static ExpressionSyntax? OnlyReturn(ArrowExpressionClauseSyntax? arrow, BlockSyntax? body)
    {
        if (arrow is not null)
        {
            return arrow.Expression;
        }

        ExpressionSyntax? only = null;
        foreach (
            var statement in body?.DescendantNodes(n => n is not (LambdaExpressionSyntax or LocalFunctionStatementSyntax))
                .OfType<ReturnStatementSyntax>()
                ?? []
        )
        {
            if (only is not null)
            {
                return null;
            }

            only = statement.Expression;
        }

        return only;
    }

    private IOperation? Find(ISymbol member, CancellationToken cancellationToken)
    {
        var isClosed = member switch
        {
            IFieldSymbol field => field.IsReadOnly || field.DeclaredAccessibility == Accessibility.Private,
            IPropertySymbol property => property.SetMethod is null or { DeclaredAccessibility: Accessibility.Private },
            _ => false,
        };
        if (!isClosed || member.DeclaringSyntaxReferences is not [var declaration])
        {
            return null;
        }

        var initializer = declaration.GetSyntax(cancellationToken) switch
        {
            VariableDeclaratorSyntax { Initializer.Value: { } value } => value,
            PropertyDeclarationSyntax { Initializer.Value: { } value } => value,
            _ => null,
        };
        var assigned = _sources.Assignments(member, cancellationToken).Take(2).ToList();
        return (initializer, assigned) switch
        {
            ({ } value, []) => _sources.At(value, cancellationToken),
            (null, [var value]) => value,
            _ => null,
        };
    }
}
