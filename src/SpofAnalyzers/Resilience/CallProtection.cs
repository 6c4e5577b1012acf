namespace SpofAnalyzers.Resilience;

/// <summary>What surrounds one call in its own function: handlers, loops that retry, pipelines that execute it.</summary>
/// <param name="Outcome">What happens when the call throws.</param>
/// <param name="IsRetried">True when a hand-written loop tries again.</param>
/// <param name="Pipeline">The pipeline, policy or wrapper that executes the call; null when none does.</param>
internal sealed record CallProtection(CallOutcome Outcome, bool IsRetried, ResilienceFact? Pipeline)
{
    /// <summary>Try statements whose handlers the failure of the call reaches, innermost first.</summary>
    public IReadOnlyList<ITryOperation> Attempts { get; init; } = [];

    /// <summary>Try statements in whose handlers the call stands, innermost first: it is made only when something in them has failed.</summary>
    public IReadOnlyList<ITryOperation> Failed { get; init; } = [];

    /// <inheritdoc cref="FailedCall.Result"/>
    public Value? Answer { get; init; }

    /// <summary>True when something tries again or executes the call in a pipeline that is not known to be empty.</summary>
    public bool IsPiped => IsRetried || Pipeline is { IsPresentOrUnknown: true };

    /// <summary>True when the pipeline limits how long the call takes, or may do so. Trying again does not: the first try may hang for ever.</summary>
    public bool IsLimited => Pipeline is { IsPresentOrUnknown: true, HasTimeout: not false };

    public static CallProtection ProtectionOfCall(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        ProtectionOfCall(call, Failure.Usual, context, cancellationToken);

    public static CallProtection ProtectionOfCall(
        IOperation call,
        Failure failure,
        FactContext context,
        CancellationToken cancellationToken
    ) => ProtectionOfCall(call, failure, context, new FlowWalk(), cancellationToken);

    /// <summary>Returns the outcome of a call that needs a database, cache or broker. Only the handlers of its own function count.</summary>
    public static CallOutcome GetOutcomeOfServerCall(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        LocalExceptionFlow.GetTryStatements(call).Any()
            ? LocalExceptionFlow
                .Get(context)
                .Throw(call, Failure.GetForServerCall(call, context).Exceptions, cancellationToken)
                .Outcome
            : CallOutcome.Propagates;

    /// <summary>Returns true unless the failure of a call that needs a server certainly fails its function.</summary>
    public static bool MayBeHandled(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        GetOutcomeOfServerCall(call, context, cancellationToken) is CallOutcome.Substitutes or CallOutcome.Unknown;

    private static CallProtection ProtectionOfCall(
        IOperation call,
        Failure failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var outcome = IsForgotten(call) ? CallOutcome.Substitutes : CallOutcome.Propagates;
        var isRetried = false;
        bool isRepeated;
        var attempts = new List<ITryOperation>();
        var failed = new List<ITryOperation>();
        Value? answer = null;
        ResilienceFact? pipeline = null;

        ApplyHandlers(call);
        for (var parent = call.Parent; parent is not null; parent = parent.Parent)
        {
            switch (parent)
            {
                case ICatchClauseOperation { Parent: ITryOperation first }:
                    failed.Add(first);
                    break;
                case ILoopOperation loop when isRepeated && !VisitsEveryItem(loop):
                    isRetried = true;
                    break;
                case IForLoopOperation { Condition: not null } counted when counted.Pauses():
                    isRetried = true;
                    break;
                case IAnonymousFunctionOperation function:
                    if (function.ReceivingCall() is not { } executor)
                    {
                        return Result();
                    }

                    var added = ReadExecutor(executor, failure, context, walk, cancellationToken);
                    if (added is not null)
                    {
                        pipeline = pipeline is null ? added : added.And(pipeline);
                        outcome = added.HasFallback == true ? CallOutcome.Substitutes : outcome;
                    }

                    if (IsForgotten(executor) && (added is not null || StartsTask(executor.TargetMethod)))
                    {
                        outcome = CallOutcome.Substitutes;
                    }

                    if (added is null && !RunsHere(executor))
                    {
                        return Result();
                    }

                    ApplyHandlers(executor);
                    parent = executor;
                    break;
                case ILocalFunctionOperation:
                    return Result();
            }
        }

        return Result();

        void ApplyHandlers(IOperation site)
        {
            isRepeated = false;
            if (outcome == CallOutcome.Substitutes)
            {
                return;
            }

            var result = LocalExceptionFlow.Get(context).Throw(site, failure.Exceptions, cancellationToken);
            var statements = LocalExceptionFlow.GetTryStatements(site).ToList();
            var isSettled = result is { Outcome: CallOutcome.Substitutes, Handlers: [_, ..] };
            attempts.AddRange(
                isSettled ? statements.Take(statements.IndexOf((ITryOperation)result.Handlers.Last().Parent!) + 1) : statements
            );
            if (isSettled && DequeuedWork.IsSkipped(site, result.Handlers.Last()))
            {
                outcome = CallOutcome.Unknown;
                return;
            }

            isRepeated = result.IsRepeated;
            answer = result.Result;
            if (
                result.Outcome == CallOutcome.Substitutes
                || (result.Outcome != CallOutcome.Propagates && outcome != CallOutcome.Unknown)
            )
            {
                outcome = result.Outcome;
            }
        }

        CallProtection Result() =>
            new(outcome, isRetried, pipeline)
            {
                Attempts = attempts,
                Failed = failed,
                Answer = answer,
            };
    }

    /// <summary>A <c>foreach</c> that a success does not end processes further items. It does not retry.</summary>
    private static bool VisitsEveryItem(ILoopOperation loop) =>
        loop is IForEachLoopOperation
        && !loop.Body.InThisFunction().Any(o => o is IReturnOperation or IBranchOperation { BranchKind: BranchKind.Break });

    /// <summary>True when the lambda runs before the statement ends; an endpoint or a registration keeps it for later.</summary>
    private static bool RunsHere(IInvocationOperation executor) =>
        IsTask(executor.Type)
            ? Waits(executor)
            : executor.TargetMethod.ContainingType is { ContainingNamespace.Name: "Linq" } type && type.IsInNamespace("System");

    /// <summary>True when the failure surfaces at the call: it is awaited, waited for, or not asynchronous.</summary>
    private static bool Waits(IOperation call)
    {
        if (!IsTask(call.Type))
        {
            return true;
        }

        for (IOperation? user = call.User(); user is not null; user = user.User())
        {
            switch (user)
            {
                case IAwaitOperation:
                case IPropertyReferenceOperation { Property.Name: "Result" }:
                case IInvocationOperation { TargetMethod.Name: "Wait" or "GetAwaiter" }:
                    return true;
                case IInvocationOperation { TargetMethod.Name: "ConfigureAwait" or "WaitAsync" }:
                case IArgumentOperation:
                    break;
                case IReturnOperation:
                    // A task handed back out of a try block fails outside of it; a lambda's caller awaits it.
                    return false;
                default:
                    // Kept in a local: awaited later, most often in the same block.
                    return true;
            }
        }

        return true;
    }

    /// <summary>True for a task that nobody awaits: <c>_ = client.PostAsync(…)</c>, or a call that stands alone.</summary>
    private static bool IsForgotten(IOperation call) =>
        IsTask(call.Type)
        && call.User() switch
        {
            ISimpleAssignmentOperation { Target: IDiscardOperation } => true,
            IExpressionStatementOperation => !IsArrowBody(call),
            _ => false,
        };

    private static bool StartsTask(IMethodSymbol method) =>
        method is { Name: "Run", ContainingType.Name: "Task" } or { Name: "StartNew", ContainingType.Name: "TaskFactory" }
        && method.ContainingType.IsInNamespace("System");

    private static bool IsArrowBody(IOperation call) =>
        call.Syntax.Parent
            is Microsoft.CodeAnalysis.CSharp.Syntax.LambdaExpressionSyntax
                or Microsoft.CodeAnalysis.CSharp.Syntax.ArrowExpressionClauseSyntax;

    /// <summary>True for work that may end after its call.</summary>
    public static bool IsTask(ITypeSymbol? type) =>
        type?.Name is "Task" or "ValueTask" or "ConfiguredTaskAwaitable" && type.IsInNamespace("System");

    /// <summary>What an invocation adds to the function that it is handed; null when it adds nothing that can be seen.</summary>
    private static ResilienceFact? ReadExecutor(
        IInvocationOperation executor,
        Failure failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var method = executor.TargetMethod;
        var type = method.ContainingType;
        if (type.IsInNamespace("Polly") && method.Name.StartsWith("Execute", StringComparison.Ordinal))
        {
            return executor.Receiver() is { } policy
                ? PolicyReader.Read(policy, context, cancellationToken)
                : ResilienceCombination.Unreadable(executor.Syntax.GetLocation());
        }

        if (SourceBodies.BodiesInCompilation(context).BodyOfMethod(method, cancellationToken) is not { } body)
        {
            // What implements an abstraction of this code may do anything; so may a cache that can answer with old values.
            var isOpen =
                !type.DeclaringSyntaxReferences.IsEmpty
                || type.IsInNamespace("ZiggyCreatures")
                || context.Options.ResilienceMethods.Contains(method.Name)
                || ((ResilienceNames.Speaks(method.Name) || ResilienceNames.Speaks(type.Name)) && !IsRouting(type));
            return isOpen ? ResilienceCombination.Unreadable(executor.Syntax.GetLocation()) : null;
        }

        return walk.Follow(
            () => ReadWrapper(body, failure, context, walk, cancellationToken),
            ResilienceCombination.Unreadable(executor.Syntax.GetLocation())
        );
    }

    /// <summary>Mapping and authorization know policies and fallbacks of another kind.</summary>
    private static bool IsRouting(ITypeSymbol type) =>
        type.IsInNamespace("Microsoft") && !type.Name.StartsWith("Resilien", StringComparison.Ordinal);

    /// <summary>Reads a method of this compilation that calls the delegate it is given.</summary>
    private static ResilienceFact? ReadWrapper(
        IOperation body,
        Failure failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        foreach (var call in body.Descendants().OfType<IInvocationOperation>())
        {
            var runsDelegate =
                call.TargetMethod.MethodKind == MethodKind.DelegateInvoke
                && call.Instance?.Core() is IParameterReferenceOperation;
            var handsOn = call.Arguments.Any(a =>
                a.Value.Core() is IParameterReferenceOperation { Type.TypeKind: TypeKind.Delegate }
            );
            var around =
                runsDelegate ? ProtectionOfCall(call, failure, context, walk, cancellationToken)
                : handsOn && ReadExecutor(call, failure, context, walk, cancellationToken) is { } executed
                    ? new CallProtection(CallOutcome.Propagates, false, executed)
                : null;
            if (around is null)
            {
                continue;
            }

            var sum = around.Pipeline;
            if (around.IsRetried)
            {
                sum = (sum ?? ResilienceFact.Nothing).And(
                    (ResilienceCombination.Present with { HasRetry = true }).At(call.Syntax.GetLocation())
                );
            }

            if (around.Outcome == CallOutcome.Substitutes)
            {
                sum = (sum ?? ResilienceFact.Nothing).And(
                    (ResilienceCombination.Present with { HasFallback = true }).At(call.Syntax.GetLocation())
                );
            }

            if (sum is not null)
            {
                return sum;
            }
        }

        return null;
    }
}
