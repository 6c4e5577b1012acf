namespace SpofAnalyzers.Search;

/// <summary>Determines whether startup code always runs, regardless of any flag, provider switch or environment.</summary>
internal static class UnconditionalCode
{
    /// <summary>
    /// Returns true if no condition can skip the operation, in its method or in the chain of single callers up to the entry
    /// point. A lambda is assumed to be run by the method that receives it.
    /// </summary>
    public static bool AlwaysRuns(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        var callChain = new FlowSearch<IOperation>([operation], GetOnlyCallerIfUnconditional);
        return callChain.Any(site => GetUnconditionalMethod(site) is { } method && IsCalledByHost(method)) == true;

        IEnumerable<IOperation> GetOnlyCallerIfUnconditional(IOperation site) =>
            GetUnconditionalMethod(site) is { } method
            && Callers.Get(context).FindAllCallsIfComplete(method, cancellationToken) is [var onlyCaller]
                ? [onlyCaller]
                : [];
    }

    /// <summary>Returns true if a condition inside the containing member decides whether the operation runs.</summary>
    public static bool IsConditional(IOperation operation)
    {
        for (
            IOperation? ancestor = operation.Parent, child = operation;
            ancestor is not null;
            child = ancestor, ancestor = ancestor.Parent
        )
        {
            if (IsConditionalBranch(ancestor, child) || (ancestor is IBlockOperation block && MayReturnBefore(block, child)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the method that always runs the operation when it is called, or null.</summary>
    private static IMethodSymbol? GetUnconditionalMethod(IOperation operation) =>
        IsConditional(operation) || operation.GetAncestors().Any(a => a is ILocalFunctionOperation)
            ? null
            : operation.GetEnclosingMember() as IMethodSymbol;

    private static bool IsConditionalBranch(IOperation parent, IOperation child) =>
        parent switch
        {
            IConditionalOperation conditional => child != conditional.Condition,
            ICoalesceOperation coalesce => child != coalesce.Value,
            ISwitchCaseOperation or ISwitchExpressionArmOperation or ICatchClauseOperation or ICoalesceAssignmentOperation =>
                true,
            _ => false,
        };

    /// <summary>Returns true if a conditional <c>return</c> precedes the statement. A check that throws does not count.</summary>
    private static bool MayReturnBefore(IBlockOperation block, IOperation statement)
    {
        foreach (var earlierStatement in block.Operations)
        {
            if (earlierStatement == statement)
            {
                return false;
            }

            if (
                earlierStatement is IConditionalOperation or ISwitchOperation
                && earlierStatement.GetOperationsInSameFunction().Any(o => o is IReturnOperation)
            )
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsCalledByHost(IMethodSymbol method) =>
        method.Name is "<Main>$" or "Main" or "OnConfiguring"
        || (method.Name is "ConfigureServices" or "Configure" && method.ContainingType.Name == "Startup");
}
