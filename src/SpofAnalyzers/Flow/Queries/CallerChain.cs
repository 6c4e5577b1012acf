namespace SpofAnalyzers.Flow;

/// <summary>One chain of calls that leads to an operation.</summary>
/// <param name="Calls">The operation, then the call of its method, and so on outward.</param>
/// <param name="IsCutShort">True if the chain has further callers that were not followed, because a limit was reached.</param>
internal sealed record CallerChain(IReadOnlyList<IOperation> Calls, bool IsCutShort)
{
    /// <summary>
    /// Returns the chains through all callers that can be found; there is at least one. A chain ends in a lambda, in a
    /// constructor, in a method for which no caller is found, or in a handler that a generic dispatcher calls.
    /// </summary>
    public static IReadOnlyList<CallerChain> FindAll(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var search = new FlowSearch<IOperation[]>(
            [
                [operation],
            ],
            path => path.Length < FlowLimits.MaxDepth ? Extend(path) : []
        );
        var paths = search.GetLeaves().Select(path => new CallerChain(path, Extend(path).Any())).ToList();
        if (search.IsCutShort)
        {
            paths.Add(new([operation], IsCutShort: true));
        }

        return paths;

        IEnumerable<IOperation[]> Extend(IOperation[] path) =>
            FindCallers(path[path.Length - 1], context, cancellationToken)
                .Except(path)
                .Select(IOperation[] (caller) => [.. path, caller]);
    }

    private static IReadOnlyList<IOperation> FindCallers(
        IOperation site,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            SourceOperations.Get(context).GetEnclosingMethod(site, cancellationToken)
            is not { MethodKind: not MethodKind.Constructor } method
        )
        {
            return [];
        }

        var callers = Callers.Get(context).FindKnownCalls(method, cancellationToken);
        return callers.Any(IsGenericDispatch) ? [] : callers;
    }

    /// <summary>
    /// Returns true for a call through an interface such as <c>IHandler&lt;T&gt;</c>. The call may reach any handler, so the code
    /// around it is not known to apply to a particular one.
    /// </summary>
    private static bool IsGenericDispatch(IOperation call) =>
        call is IInvocationOperation { TargetMethod.ContainingType: { TypeKind: TypeKind.Interface } contract }
        && contract.TypeArguments.Any(t => t.TypeKind == TypeKind.TypeParameter);
}
