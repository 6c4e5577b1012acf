namespace SpofAnalyzers.Flow;

/// <summary>Proves that code of the start always runs, so that no flag, provider switch or environment chooses something else.</summary>
internal static class UnconditionalCode
{
    /// <summary>
    /// True when neither the code around the operation nor that of its only caller, up to the start of the program, leads past it. A lambda
    /// counts as run by what it is given to.
    /// </summary>
    public static bool Contains(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        new FlowSearch<IOperation>([operation], site =>
            GetUnconditionalMethod(site) is { } method && Callers.Get(context).FindAll(method, cancellationToken) is [var only]
                ? [only]
                : []
        ).Any(site => GetUnconditionalMethod(site) is { } method && IsCalledByHost(method)) == true;

    /// <summary>True when a condition inside the member that holds the operation leads to it or past it.</summary>
    public static bool IsChosen(IOperation operation)
    {
        for (IOperation? at = operation.Parent, below = operation; at is not null; below = at, at = at.Parent)
        {
            if (IsChoice(at, below) || (at is IBlockOperation block && MayLeaveBefore(block, below)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the method that always runs the operation when it is called, or null.</summary>
    private static IMethodSymbol? GetUnconditionalMethod(IOperation operation) =>
        IsChosen(operation) || operation.Ancestors().Any(a => a is ILocalFunctionOperation)
            ? null
            : operation.GetEnclosingMember() as IMethodSymbol;

    private static bool IsChoice(IOperation at, IOperation below) =>
        at switch
        {
            IConditionalOperation conditional => below != conditional.Condition,
            ICoalesceOperation coalesce => below != coalesce.Value,
            ISwitchCaseOperation or ISwitchExpressionArmOperation or ICatchClauseOperation or ICoalesceAssignmentOperation =>
                true,
            _ => false,
        };

    /// <summary><c>if (…) return;</c> before the statement; a check that throws chooses nothing.</summary>
    private static bool MayLeaveBefore(IBlockOperation block, IOperation statement)
    {
        foreach (var before in block.Operations)
        {
            if (before == statement)
            {
                return false;
            }

            if (before is IConditionalOperation or ISwitchOperation && before.InThisFunction().Any(o => o is IReturnOperation))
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
