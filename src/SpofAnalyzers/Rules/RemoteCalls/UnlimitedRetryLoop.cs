using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>Represents a hand-written loop that retries a call until it succeeds, without a limit.</summary>
/// <param name="HasDelay">True if the loop waits between attempts.</param>
internal sealed record UnlimitedRetryLoop(bool HasDelay)
{
    /// <summary>Returns the retry loop around the call, or null if there is none or it is bounded or cancelable.</summary>
    public static UnlimitedRetryLoop? FindEnclosingLoop(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var enclosing = call.GetAncestors()
            .FirstOrDefault(a => a is ILoopOperation or IAnonymousFunctionOperation or ILocalFunctionOperation);
        if (enclosing is not ILoopOperation loop || !loop.IsInfiniteLoop() || !ExitsOnSuccess(loop) || MayLimitAttempts(loop))
        {
            return null;
        }

        var retriesForever = LocalExceptionFlow
            .Get(context)
            .AnalyzeException(call, CallFailureMode.HttpClientErrors.Exceptions, cancellationToken)
            .IsEndless;
        return retriesForever ? new(loop.HasDelay()) : null;
    }

    /// <summary>Returns true if the loop exits outside of a catch clause. A loop that never exits is a polling loop.</summary>
    private static bool ExitsOnSuccess(ILoopOperation loop)
    {
        var exits = loop
            .Body.GetOperationsInSameFunction()
            .Where(o => o is IReturnOperation or IBranchOperation { BranchKind: BranchKind.Break });
        return exits.Any(exit => !IsInCatchClause(exit));

        bool IsInCatchClause(IOperation exit) =>
            exit.GetAncestors().TakeWhile(a => a != loop).Any(a => a is ICatchClauseOperation);
    }

    /// <summary>Returns true if the loop counts attempts, checks the time or observes a cancellation token.</summary>
    private static bool MayLimitAttempts(ILoopOperation loop) =>
        loop.Body.GetOperationsInSameFunction().Any(IsCounterClockOrCancellationUse);

    private static bool IsCounterClockOrCancellationUse(IOperation operation) =>
        operation switch
        {
            IIncrementOrDecrementOperation or ICompoundAssignmentOperation => true,
            IPropertyReferenceOperation
            {
                Property.Name: "IsCancellationRequested" or "Elapsed" or "ElapsedMilliseconds" or "UtcNow" or "Now"
            } => true,
            IInvocationOperation { TargetMethod.Name: "ThrowIfCancellationRequested" } => true,
            IArgumentOperation { Parameter.Type.Name: "CancellationToken", ArgumentKind: ArgumentKind.Explicit } argument =>
                IsCancelableToken(argument.Value),
            _ => false,
        };

    private static bool IsCancelableToken(IOperation token) =>
        token.UnwrapConversionsAndAwaits()
            is not (IPropertyReferenceOperation { Property.Name: "None" } or IDefaultValueOperation);
}
