using System.Collections.Concurrent;

namespace SpofAnalyzers.Code;

/// <summary>Finds the calls of a method, and the creations of a type, in all known sources; cached.</summary>
internal sealed class MethodCalls
{
    /// <summary>A name that is called this often is a common name; binding every call would cost more than it gives.</summary>
    private const int MaxCandidates = 20;

    private readonly FactContext _context;
    private readonly ConcurrentDictionary<ISymbol, IReadOnlyList<IOperation>> _found = new(SymbolsAcross.Comparer!);

    private MethodCalls(FactContext context) => _context = context;

    public static MethodCalls CallsInCompilation(FactContext context) => context.GetOrCreate(c => new MethodCalls(c));

    /// <summary>The only call, or null when there is none, more than one, or when code that is not known may call it too.</summary>
    public IInvocationOperation? Single(IMethodSymbol method, CancellationToken cancellationToken) =>
        All(method, cancellationToken) is [IInvocationOperation only] ? only : null;

    /// <summary>The only creation, or null when there is none, more than one, or when a container or code that is not known may create it too.</summary>
    public IObjectCreationOperation? SingleCreation(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        All(type, cancellationToken) is [IObjectCreationOperation only] ? only : null;

    /// <summary>All calls of a method, or all creations of a type; none when there are very many, or when code that is not known may do so too.</summary>
    public IReadOnlyList<IOperation> All(ISymbol called, CancellationToken cancellationToken)
    {
        var definition = called is IMethodSymbol method
            ? (method.ReducedFrom ?? method).OriginalDefinition
            : called.OriginalDefinition;
        return _found.GetOrAdd(definition, _ =>
            definition is IMethodSymbol found
                ? Calls(found, cancellationToken)
                : Creations((INamedTypeSymbol)definition, cancellationToken)
        );
    }

    /// <summary>The argument that a call or creation passes for a parameter.</summary>
    public static IOperation? Argument(IOperation call, int ordinal)
    {
        foreach (
            var argument in call is IInvocationOperation invocation
                ? invocation.Arguments
                : ((IObjectCreationOperation)call).Arguments
        )
        {
            if (argument.Parameter?.Ordinal == ordinal && argument.ArgumentKind != ArgumentKind.DefaultValue)
            {
                return argument.Value;
            }
        }

        return null;
    }

    private IReadOnlyList<IOperation> Calls(IMethodSymbol method, CancellationToken cancellationToken)
    {
        var isOrdinary = method.MethodKind is MethodKind.Ordinary or MethodKind.LocalFunction;
        return
            !isOrdinary
            || method.IsVirtual
            || method.IsOverride
            || method.IsAbstract
            || method.DeclaringSyntaxReferences.IsEmpty
            || !IsClosed(method)
            ? []
            : Bound(
                Trees(method).SelectMany(t => TreeNames.NamesInFile(t, cancellationToken).Calls(method.Name)),
                o =>
                    o is IInvocationOperation call
                    && SymbolsAcross.Comparer.Equals(
                        (call.TargetMethod.ReducedFrom ?? call.TargetMethod).OriginalDefinition,
                        method
                    ),
                cancellationToken
            );
    }

    private IReadOnlyList<IOperation> Creations(INamedTypeSymbol type, CancellationToken cancellationToken) =>
        !_context.Sources.IsClosed && type.DeclaredAccessibility is not (Accessibility.Private or Accessibility.Internal)
            ? []
            : Bound(
                Trees(type)
                    .Select(t => TreeNames.NamesInFile(t, cancellationToken))
                    .SelectMany(names =>
                        names.Creations(type.Name).Concat(names.Creations("").Where(c => c.ArgumentList?.Arguments.Count > 0))
                    ),
                o =>
                    o is IObjectCreationOperation creation
                    && SymbolsAcross.Comparer.Equals(creation.Type?.OriginalDefinition, type),
                cancellationToken
            );

    private IReadOnlyList<IOperation> Bound(
        IEnumerable<SyntaxNode> candidates,
        Func<IOperation, bool> isMeant,
        CancellationToken cancellationToken
    )
    {
        var found = new List<IOperation>();
        var asked = 0;
        foreach (var syntax in candidates)
        {
            if (++asked > MaxCandidates)
            {
                return [];
            }

            if (_context.Model(syntax.SyntaxTree).GetOperation(syntax, cancellationToken) is { } operation && isMeant(operation))
            {
                found.Add(operation);
            }
        }

        return found;
    }

    private IEnumerable<SyntaxTree> Trees(ISymbol declared) =>
        _context.Sources.ThatMayName(declared).SelectMany(c => c.SyntaxTrees);

    /// <summary>An executable's methods are called by itself alone; a library's only when they are not visible outside.</summary>
    private bool IsClosed(IMethodSymbol method) =>
        method.MethodKind == MethodKind.LocalFunction
        || _context.Sources.IsClosed
        || method.DeclaredAccessibility is Accessibility.Private or Accessibility.Internal
        || method.ContainingType.DeclaredAccessibility is Accessibility.Private or Accessibility.Internal;
}
