using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Describes how the failure of a call is handled along one path of callers.</summary>
/// <param name="Outcome">The result when the call throws.</param>
/// <param name="IsInResiliencePipeline">
/// True if the call is retried or executed in a resilience pipeline somewhere on the path.
/// </param>
/// <param name="EnclosingTryBlocks">The try statements whose catch clauses the failure reaches, innermost first.</param>
/// <param name="EnclosingCatchBlocks">The try statements in whose catch clauses the call is made, innermost first.</param>
internal sealed record CallFailureContext(
    CallOutcome Outcome,
    bool IsInResiliencePipeline,
    IReadOnlyList<EnclosingTryStatement> EnclosingTryBlocks,
    IReadOnlyList<EnclosingTryStatement> EnclosingCatchBlocks
)
{
    /// <summary>The pipelines, policies and retry loops on the path, outermost first; null if there are none.</summary>
    public ResilienceFact? OuterResilience { get; init; }

    /// <summary>Whether a pipeline on the path has or may have a timeout.</summary>
    public bool HasTimeout { get; init; }

    /// <inheritdoc cref="FailedCallResult.FallbackResult"/>
    public Value? ReturnValueOnFailure { get; init; }

    public static CallFailureContext Create(
        IOperation call,
        CallFailureMode failure,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var protection = CallProtection.Analyze(call, failure, context, cancellationToken);
        var receiver = GetReceiverSymbol(call);
        return new CallFailureContext(
            protection.Outcome,
            protection.HasRetryOrPipeline
                || (
                    protection.Outcome is CallOutcome.Propagates or CallOutcome.Rethrows
                    && MessageRetries.IsInRetriedHandler(call, context, cancellationToken)
                ),
            DescribeTryStatements(protection.EnclosingTryStatements),
            DescribeTryStatements(protection.FailedTryStatements)
        )
        {
            OuterResilience = protection.IsRetried
                ? ResilienceCombination.RetryWithUnknownCount.CombineNested(protection.Pipeline ?? ResilienceFact.None)
                : protection.Pipeline,
            HasTimeout = protection.MayHaveTimeout,
            ReturnValueOnFailure = protection.FailureResult,
        };

        IReadOnlyList<EnclosingTryStatement> DescribeTryStatements(IReadOnlyList<ITryOperation> tries) =>
            [
                .. tries.Select(t => new EnclosingTryStatement(
                    t.Syntax.SyntaxTree,
                    t.Syntax.SpanStart,
                    receiver,
                    t.Body.HasAwait()
                )),
            ];
    }

    /// <summary>Updates the outcome for a failure that becomes a return value, based on what the caller does with it.</summary>
    public CallFailureContext ApplyReturnToCaller(IOperation caller, FactContext context, CancellationToken cancellationToken) =>
        Outcome == CallOutcome.Substitutes && ReturnValueOnFailure is not null
            ? this with
            {
                Outcome = LocalExceptionFlow.Get(context).AnalyzeFailureResult(caller, ReturnValueOnFailure, cancellationToken),
            }
            : this;

    /// <summary>
    /// Combines this context with that of a caller. A failure that has a fallback here does not reach the caller.
    /// </summary>
    public CallFailureContext CombineWithCaller(CallFailureContext caller)
    {
        var hasFallback = Outcome == CallOutcome.Substitutes;
        var isDecidedByCaller = !hasFallback && caller.Outcome is CallOutcome.Substitutes or CallOutcome.Unknown;
        var outcome = isDecidedByCaller ? caller.Outcome : Outcome;
        var resilience = OuterResilience;
        if (!hasFallback && caller.OuterResilience is not null)
        {
            resilience = OuterResilience is null ? caller.OuterResilience : caller.OuterResilience.CombineNested(OuterResilience);
        }

        return new CallFailureContext(
            outcome,
            IsInResiliencePipeline || caller.IsInResiliencePipeline,
            hasFallback ? EnclosingTryBlocks : [.. EnclosingTryBlocks, .. caller.EnclosingTryBlocks],
            [.. EnclosingCatchBlocks, .. caller.EnclosingCatchBlocks]
        )
        {
            OuterResilience = resilience,
            HasTimeout = HasTimeout || caller.HasTimeout,
        };
    }

    /// <summary>Returns the field, parameter, local or property on which the call is made, or null.</summary>
    private static ISymbol? GetReceiverSymbol(IOperation call) =>
        (call as IInvocationOperation)?.GetReceiver()?.UnwrapConversionsAndAwaits() switch
        {
            IFieldReferenceOperation field => field.Field,
            IParameterReferenceOperation parameter => parameter.Parameter,
            ILocalReferenceOperation local => local.Local,
            IPropertyReferenceOperation property => property.Property,
            _ => null,
        };
}

/// <summary>Identifies a try statement that contains a call in its body or in a catch clause.</summary>
/// <param name="Tree">The syntax tree of the try statement.</param>
/// <param name="Start">The position of the try statement.</param>
/// <param name="Receiver">The receiver of the call in the try statement that leads to the analyzed call.</param>
/// <param name="HasAwait">True if the body of the try statement contains an <c>await</c>.</param>
internal sealed record EnclosingTryStatement(SyntaxTree Tree, int Start, ISymbol? Receiver, bool HasAwait);
