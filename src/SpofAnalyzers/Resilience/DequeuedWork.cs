using SpofAnalyzers.State;

namespace SpofAnalyzers.Resilience;

/// <summary>
/// Work that code took from a queue, or that a message brought. A handler that only notes the failure skips it: the next round has other
/// work, so this is neither a new try nor a substitute.
/// </summary>
internal static class DequeuedWork
{
    private static readonly string[] MessageHandlers = [.. MessageConsumers.Interfaces, "ICapSubscribe"];

    /// <summary>True when the failure of the call ends the work in hand, and nothing shows whether that matters.</summary>
    public static bool IsSkipped(IOperation call, ICatchClauseOperation handler) =>
        handler.Parent is ITryOperation attempt
        && !handler.Handler.HasAwait()
        && !LeavesAnything(attempt.Body)
        && IsLastStepOfWork(attempt, call);

    /// <summary>True when the body writes what outlives it: an older value, or one from the handler, takes its place.</summary>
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

        // Waiting for the next round does nothing with the work.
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
