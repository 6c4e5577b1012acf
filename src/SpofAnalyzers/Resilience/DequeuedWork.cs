using SpofAnalyzers.State;

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Recognizes catch clauses that drop a work item from a queue or message. A clause that only logs the failure skips the item, and
/// the next iteration processes a different one, so this is neither a retry nor a fallback.
/// </summary>
internal static class DequeuedWork
{
    private static readonly string[] MessageHandlers = [.. MessageConsumers.Interfaces, "ICapSubscribe"];

    /// <summary>Returns true if a failure of the call drops the current work item, and the code does not show whether that matters.</summary>
    public static bool IsSkipped(IOperation call, ICatchClauseOperation handler) =>
        handler.Parent is ITryOperation attempt
        && !handler.Handler.HasAwait()
        && !LeavesAnything(attempt.Body)
        && IsLastStepOfWork(attempt, call);

    /// <summary>
    /// Returns true if the body returns a value or assigns outside its own locals. After a failure, an older value or one from the
    /// catch clause then serves as the fallback.
    /// </summary>
    private static bool LeavesAnything(IBlockOperation body) =>
        body.InThisFunction()
            .Any(o =>
                o switch
                {
                    IReturnOperation { ReturnedValue: not null } => true,
                    IAssignmentOperation { Target: var target } => !(
                        target.Core() is ILocalReferenceOperation { Local: var local }
                        && local.DeclaringSyntaxReferences.Any(r => body.Syntax.Span.Contains(r.Span))
                    ),
                    _ => false,
                }
            );

    private static bool IsLastStepOfWork(IOperation attempt, IOperation call)
    {
        for (IOperation at = attempt; at.Parent is { } parent; at = parent)
        {
            switch (parent)
            {
                case IBlockOperation block when block.Operations.Skip(block.Operations.IndexOf(at) + 1).Any(Goes):
                    return false;
                case ILoopOperation loop when loop.InThisFunction().Any(o => Takes(o) && o != call):
                    return true;
                case IAnonymousFunctionOperation or ILocalFunctionOperation:
                    return false;
            }
        }

        return attempt.EnclosingSymbol()?.ContainingType?.AllInterfaces.Any(i => Array.IndexOf(MessageHandlers, i.Name) >= 0)
            == true;

        // Task.Delay and Task.Yield only wait for the next iteration and do not process the item.
        static bool Goes(IOperation next) =>
            next.InThisFunction()
                .Any(o =>
                    o is IAwaitOperation { Operation: var awaited }
                    && awaited.Core() is not IInvocationOperation { TargetMethod.Name: "Delay" or "Yield" }
                );
    }

    private static bool Takes(IOperation operation) =>
        operation is IInvocationOperation { TargetMethod: var method } taking
        && (
            CallVerbs.Receives(method.Name)
            || (
                taking.Receiver()?.Type is { } type
                && ContainerOperations.IsReceiver(type)
                && ContainerOperations.OperationOfMethod(method.Name) == ContainerOperation.Remove
            )
        );
}
