using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Describes how the failure of a call is handled along one path of callers.</summary>
/// <param name="Outcome">The result when the call throws.</param>
/// <param name="IsPiped">True if the call is retried or executed in a resilience pipeline somewhere on the path.</param>
/// <param name="Attempts">The try statements whose catch clauses the failure reaches, innermost first.</param>
/// <param name="Failed">The try statements in whose catch clauses the call is made, innermost first.</param>
internal sealed record CallContext(
    CallOutcome Outcome,
    bool IsPiped,
    IReadOnlyList<TryUse> Attempts,
    IReadOnlyList<TryUse> Failed
)
{
    /// <summary>The pipelines, policies and retry loops on the path, outermost first; null if there are none.</summary>
    public ResilienceFact? Around { get; init; }

    /// <summary>Whether a pipeline on the path has or may have a timeout.</summary>
    public bool IsLimited { get; init; }

    /// <inheritdoc cref="FailedCall.Result"/>
    public Value? Answer { get; init; }

    public static CallContext ContextOfCall(
        IOperation call,
        Failure failure,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var protection = CallProtection.ProtectionOfCall(call, failure, context, cancellationToken);
        var receiver = ReceiverOf(call);
        return new CallContext(protection.Outcome, protection.IsPiped, Uses(protection.Attempts), Uses(protection.Failed))
        {
            Around = protection.IsRetried
                ? ResilienceCombination.Retried.And(protection.Pipeline ?? ResilienceFact.Nothing)
                : protection.Pipeline,
            IsLimited = protection.IsLimited,
            Answer = protection.Answer,
        };

        IReadOnlyList<TryUse> Uses(IReadOnlyList<ITryOperation> tries) =>
            [.. tries.Select(t => new TryUse(t.Syntax.SyntaxTree, t.Syntax.SpanStart, receiver, t.Body.HasAwait()))];
    }

    /// <summary>Updates the outcome for a failure that becomes a return value, based on what the caller does with it.</summary>
    public CallContext ToldTo(IOperation caller, FactContext context, CancellationToken cancellationToken) =>
        Outcome == CallOutcome.Substitutes && Answer is not null
            ? this with
            {
                Outcome = LocalExceptionFlow.Get(context).Return(caller, Answer, cancellationToken),
            }
            : this;

    /// <summary>
    /// Combines this context with that of a caller. A failure that has a fallback here does not reach the caller.
    /// </summary>
    public CallContext Within(CallContext caller)
    {
        var hasFallback = Outcome == CallOutcome.Substitutes;
        var outcome = !hasFallback && caller.Outcome is CallOutcome.Substitutes or CallOutcome.Unknown ? caller.Outcome : Outcome;
        var resilience = Around;
        if (!hasFallback && caller.Around is not null)
        {
            resilience = Around is null ? caller.Around : caller.Around.And(Around);
        }

        return new CallContext(
            outcome,
            IsPiped || caller.IsPiped,
            hasFallback ? Attempts : [.. Attempts, .. caller.Attempts],
            [.. Failed, .. caller.Failed]
        )
        {
            Around = resilience,
            IsLimited = IsLimited || caller.IsLimited,
        };
    }

    /// <summary>Returns the field, parameter, local or property on which the call is made, or null.</summary>
    private static ISymbol? ReceiverOf(IOperation call) =>
        (call as IInvocationOperation)?.Receiver()?.Core() switch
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
/// <param name="Awaits">True if the body of the try statement contains an <c>await</c>.</param>
internal sealed record TryUse(SyntaxTree Tree, int Start, ISymbol? Receiver, bool Awaits);
