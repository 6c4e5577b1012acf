using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>A hand-written loop that makes a call until it succeeds, however often it fails.</summary>
/// <param name="Waits">True when it pauses between two rounds.</param>
internal sealed record Spof3010Loop(bool Waits)
{
    /// <summary>The loop around the call; null where it ends by itself, counts, or may be cancelled.</summary>
    public static Spof3010Loop? Around(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Ancestors().FirstOrDefault(a => a is ILoopOperation or IAnonymousFunctionOperation or ILocalFunctionOperation)
            is ILoopOperation loop
        && loop.IsEndless()
        && Ends(loop)
        && !MayStop(loop)
        && LocalExceptionFlow.Get(context).Throw(call, Failure.Usual.Exceptions, cancellationToken).IsEndless
            ? new(loop.Pauses())
            : null;

    /// <summary>True for a loop that success leaves; one that never ends is a poll.</summary>
    private static bool Ends(ILoopOperation loop) =>
        loop
            .Body.InThisFunction()
            .Any(o =>
                o is IReturnOperation or IBranchOperation { BranchKind: BranchKind.Break }
                && !o.Ancestors().TakeWhile(a => a != loop).Any(a => a is ICatchClauseOperation)
            );

    /// <summary>True when something counts the rounds, looks at the time, or listens to a token.</summary>
    private static bool MayStop(ILoopOperation loop) =>
        loop
            .Body.InThisFunction()
            .Any(o =>
                o switch
                {
                    IIncrementOrDecrementOperation or ICompoundAssignmentOperation => true,
                    IPropertyReferenceOperation property => property.Property.Name
                        is "IsCancellationRequested"
                            or "Elapsed"
                            or "ElapsedMilliseconds"
                            or "UtcNow"
                            or "Now",
                    IInvocationOperation { TargetMethod.Name: "ThrowIfCancellationRequested" } => true,
                    IArgumentOperation
                    {
                        Parameter.Type.Name: "CancellationToken",
                        ArgumentKind: ArgumentKind.Explicit,
                        Value: var token
                    } => token.Core() is not (IPropertyReferenceOperation { Property.Name: "None" } or IDefaultValueOperation),
                    _ => false,
                }
            );
}
