using System.Collections.Concurrent;

namespace SpofAnalyzers.Search;

/// <summary>
/// The calls of one name, grouped by the declared types of their receivers. A search for a method binds only the group of its
/// type, however many other types have a method of that name. The class is thread-safe.
/// </summary>
/// <param name="calls">The syntax of the calls, in the order of the results.</param>
/// <param name="context">The context of their files.</param>
internal sealed class NamedCalls(SyntaxNode[] calls, FactContext context)
{
    private const string AllReceivers = "*";
    private const string UnknownReceivers = "?";

    private readonly ConcurrentDictionary<string, ILookup<ISymbol?, (int Index, IOperation Call)>> _callsByGroup = new();
    private ILookup<string, int>? _indexesByReceiver;

    /// <summary>Returns the calls that bind to a method. For a constructor, returns all creations of its type.</summary>
    public IEnumerable<IOperation> Find(IMethodSymbol method, CancellationToken cancellationToken)
    {
        string[] groups = DeclaredReceivers.GetRequiredTypeName(method) is { } name ? [name, UnknownReceivers] : [AllReceivers];
        return groups
            .SelectMany(group => _callsByGroup.GetOrAdd(group, _ => Bind(group, cancellationToken))[GetLookupKey(method)])
            .OrderBy(found => found.Index)
            .Select(found => found.Call);
    }

    /// <summary>Returns the symbol that a call names: the type for a constructor, and otherwise the method.</summary>
    public static ISymbol GetLookupKey(IMethodSymbol method) =>
        method.MethodKind == MethodKind.Constructor ? method.ContainingType : method;

    private ILookup<ISymbol?, (int Index, IOperation Call)> Bind(string receiver, CancellationToken cancellationToken)
    {
        var bound =
            from index in receiver == AllReceivers
                ? Enumerable.Range(0, calls.Length)
                : GroupByReceiver(cancellationToken)[receiver]
            let call = context.GetSemanticModel(calls[index].SyntaxTree).GetOperation(calls[index], cancellationToken)
            where call is not null
            from callee in Callees.GetTargets(call)
            select (Key: GetLookupKey(callee.GetDefinition()), Found: (index, call));
        return bound.ToLookup(item => (ISymbol?)item.Key, item => item.Found, CrossCompilationSymbolComparer.Instance);
    }

    private ILookup<string, int> GroupByReceiver(CancellationToken cancellationToken) =>
        _indexesByReceiver ??= (
            from index in Enumerable.Range(0, calls.Length)
            from name in DeclaredReceivers.Get(context).FindTypeNames(calls[index], cancellationToken) ?? [UnknownReceivers]
            select (name, index)
        ).ToLookup(item => item.name, item => item.index);
}
