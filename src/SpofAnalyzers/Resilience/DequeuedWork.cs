using SpofAnalyzers.State;

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Recognizes catch clauses that drop a work item from a queue or message. A clause that only logs the failure skips the item,
/// and the next iteration processes a different one, so this is neither a retry nor a fallback.
/// </summary>
internal static class DequeuedWork
{
    private static readonly string[] MessageHandlerInterfaces = [.. MessageConsumers.Interfaces, "ICapSubscribe"];

    /// <summary>
    /// Returns true if the catch clause drops the current work item when the call fails. Whether losing the item matters cannot
    /// be determined from the code.
    /// </summary>
    public static bool IsDroppedOnFailure(IOperation call, ICatchClauseOperation handler) =>
        handler.Parent is ITryOperation tryStatement
        && !handler.Handler.HasAwait()
        && !ProducesResult(tryStatement.Body)
        && IsLastStepOfWork(tryStatement, call);

    /// <summary>
    /// Returns true if the body returns a value or assigns outside its own locals. After a failure, an older value or one from
    /// the catch clause then serves as the fallback.
    /// </summary>
    private static bool ProducesResult(IBlockOperation body) =>
        body.GetOperationsInSameFunction()
            .Any(o =>
                o switch
                {
                    IReturnOperation { ReturnedValue: not null } => true,
                    IAssignmentOperation { Target: var target } => !IsLocalDeclaredIn(body, target),
                    _ => false,
                }
            );

    private static bool IsLocalDeclaredIn(IBlockOperation body, IOperation target) =>
        target.UnwrapConversionsAndAwaits() is ILocalReferenceOperation { Local: var local }
        && local.DeclaringSyntaxReferences.Any(declaration => body.Syntax.Span.Contains(declaration.Span));

    private static bool IsLastStepOfWork(IOperation tryStatement, IOperation call)
    {
        for (IOperation current = tryStatement; current.Parent is { } parent; current = parent)
        {
            switch (parent)
            {
                case IBlockOperation block
                    when block.Operations.Skip(block.Operations.IndexOf(current) + 1).Any(ContinuesProcessing):
                    return false;
                case ILoopOperation loop when loop.GetOperationsInSameFunction().Any(o => IsDequeueCall(o) && o != call):
                    return true;
                case IAnonymousFunctionOperation or ILocalFunctionOperation:
                    return false;
            }
        }

        var containingType = tryStatement.GetEnclosingSymbol()?.ContainingType;
        return containingType?.AllInterfaces.Any(contract => Array.IndexOf(MessageHandlerInterfaces, contract.Name) >= 0) == true;

        // Task.Delay and Task.Yield only wait for the next iteration and do not process the item.
        static bool ContinuesProcessing(IOperation next) =>
            next.GetOperationsInSameFunction()
                .Any(o =>
                    o is IAwaitOperation { Operation: var awaited }
                    && awaited.UnwrapConversionsAndAwaits() is not IInvocationOperation { TargetMethod.Name: "Delay" or "Yield" }
                );
    }

    private static bool IsDequeueCall(IOperation operation)
    {
        if (operation is not IInvocationOperation { TargetMethod: var method } call)
        {
            return false;
        }

        if (MethodNameVerbs.IsReceiveMethod(method.Name))
        {
            return true;
        }

        return call.GetReceiver()?.Type is { } type
            && ContainerOperations.IsContainerOrChannelEnd(type)
            && ContainerOperations.ClassifyMethod(method.Name) == ContainerOperation.Remove;
    }
}
