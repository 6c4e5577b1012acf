namespace SpofAnalyzers.Resilience;

/// <summary>Describes the catch clauses, retry loops and resilience pipelines that surround a call in its own function.</summary>
/// <param name="Outcome">The effect of an exception that the call throws.</param>
/// <param name="IsRetried">True if a hand-written loop retries the call.</param>
/// <param name="Pipeline">The pipeline, policy or wrapper that executes the call, or null if there is none.</param>
internal sealed record CallProtection(CallOutcome Outcome, bool IsRetried, ResilienceFact? Pipeline)
{
    /// <summary>The try statements whose catch clauses an exception of the call reaches, innermost first.</summary>
    public IReadOnlyList<ITryOperation> EnclosingTryStatements { get; init; } = [];

    /// <summary>
    /// The try statements whose catch clauses contain the call, innermost first. The call runs only after their try blocks have
    /// failed.
    /// </summary>
    public IReadOnlyList<ITryOperation> FailedTryStatements { get; init; } = [];

    /// <inheritdoc cref="FailedCallResult.FallbackResult"/>
    public Value? FailureResult { get; init; }

    /// <summary>True if the call is retried, or runs in a pipeline that has, or may have, a resilience strategy.</summary>
    public bool HasRetryOrPipeline => IsRetried || Pipeline is { IsPresentOrUnknown: true };

    /// <summary>
    /// True if the pipeline has, or may have, a timeout. A retry does not count, because the first attempt can hang.
    /// </summary>
    public bool MayHaveTimeout => Pipeline is { IsPresentOrUnknown: true, HasTimeout: not false };

    public static CallProtection Analyze(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        Analyze(call, CallFailureMode.HttpClientErrors, context, cancellationToken);

    public static CallProtection Analyze(
        IOperation call,
        CallFailureMode failure,
        FactContext context,
        CancellationToken cancellationToken
    ) => Analyze(call, failure, context, new FlowWalk(), cancellationToken);

    /// <summary>
    /// Returns what happens if a call to a database, cache or broker fails. Only the catch clauses of the calling function count.
    /// </summary>
    public static CallOutcome GetOutcomeOfServerCall(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (!LocalExceptionFlow.GetTryStatements(call).Any())
        {
            return CallOutcome.Propagates;
        }

        var exceptionFlow = LocalExceptionFlow.Get(context);
        var exceptions = CallFailureMode.GetForServerCall(call, context).Exceptions;
        return exceptionFlow.AnalyzeException(call, exceptions, cancellationToken).Outcome;
    }

    /// <summary>
    /// Returns true if the calling function handles, or may handle, a failed call to a database, cache or broker.
    /// </summary>
    public static bool MayBeHandled(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        GetOutcomeOfServerCall(call, context, cancellationToken) is CallOutcome.Substitutes or CallOutcome.Unknown;

    private static CallProtection Analyze(
        IOperation call,
        CallFailureMode failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var outcome = IsFireAndForget(call) ? CallOutcome.Substitutes : CallOutcome.Propagates;
        var isRetried = false;
        bool isRepeated;
        var enclosingTryStatements = new List<ITryOperation>();
        var failedTryStatements = new List<ITryOperation>();
        Value? fallbackResult = null;
        ResilienceFact? pipeline = null;

        ApplyHandlers(call);
        for (var parent = call.Parent; parent is not null; parent = parent.Parent)
        {
            switch (parent)
            {
                case ICatchClauseOperation { Parent: ITryOperation failedTry }:
                    failedTryStatements.Add(failedTry);
                    break;
                case ILoopOperation loop when isRepeated && !VisitsEveryItem(loop):
                    isRetried = true;
                    break;
                case IForLoopOperation { Condition: not null } countedLoop
                    when countedLoop.HasDelay()
                        && !UsesCounter(call, countedLoop)
                        && (outcome != CallOutcome.Propagates || !EndsLoopAfter(call)):
                    isRetried = true;
                    break;
                case IAnonymousFunctionOperation function:
                    if (function.GetReceivingCall() is not { } executor)
                    {
                        return CreateResult();
                    }

                    var addedResilience = ReadExecutor(executor, function, failure, context, walk, cancellationToken);
                    if (addedResilience is not null)
                    {
                        pipeline = pipeline is null ? addedResilience : addedResilience.CombineNested(pipeline);
                        outcome = addedResilience.HasFallback == true ? CallOutcome.Substitutes : outcome;
                    }

                    if (IsFireAndForget(executor) && (addedResilience is not null || StartsTask(executor.TargetMethod)))
                    {
                        outcome = CallOutcome.Substitutes;
                    }

                    if (addedResilience is null && !RunsLambdaInline(executor))
                    {
                        return CreateResult();
                    }

                    ApplyHandlers(executor);
                    parent = executor;
                    break;
                case ILocalFunctionOperation:
                    return CreateResult();
            }
        }

        return CreateResult();

        void ApplyHandlers(IOperation site)
        {
            isRepeated = false;
            if (outcome == CallOutcome.Substitutes)
            {
                return;
            }

            var result = LocalExceptionFlow.Get(context).AnalyzeException(site, failure.Exceptions, cancellationToken);
            var statements = LocalExceptionFlow.GetTryStatements(site).ToList();
            var isHandledWithFallback = result is { Outcome: CallOutcome.Substitutes, Handlers: [_, ..] };
            var reachedCount = isHandledWithFallback
                ? statements.IndexOf((ITryOperation)result.Handlers.Last().Parent!) + 1
                : statements.Count;
            enclosingTryStatements.AddRange(statements.Take(reachedCount));
            if (isHandledWithFallback && DequeuedWork.IsDroppedOnFailure(site, result.Handlers.Last()))
            {
                outcome = CallOutcome.Unknown;
                return;
            }

            isRepeated = result.IsRepeated;
            isRetried |=
                isRepeated
                && result.Handlers.Any(handler =>
                    handler.Descendants().Any(o => o is IBranchOperation { BranchKind: BranchKind.GoTo })
                );
            fallbackResult = result.FallbackResult;
            if (
                result.Outcome == CallOutcome.Substitutes
                || (result.Outcome != CallOutcome.Propagates && outcome != CallOutcome.Unknown)
            )
            {
                outcome = result.Outcome;
            }
        }

        CallProtection CreateResult() =>
            new(outcome, isRetried, pipeline)
            {
                EnclosingTryStatements = enclosingTryStatements,
                FailedTryStatements = failedTryStatements,
                FailureResult = fallbackResult,
            };
    }

    /// <summary>
    /// Returns true for a <c>foreach</c> loop without an early exit. Such a loop processes items and does not retry.
    /// </summary>
    private static bool VisitsEveryItem(ILoopOperation loop) =>
        loop is IForEachLoopOperation
        && !loop
            .Body.GetOperationsInSameFunction()
            .Any(o => o is IReturnOperation or IBranchOperation { BranchKind: BranchKind.Break });

    /// <summary>Returns true if the block of a call leaves the loop for every response, so that only a catch can repeat it.</summary>
    private static bool EndsLoopAfter(IOperation call) =>
        call.GetAncestors().FirstOrDefault(ancestor => ancestor is IBlockOperation or ILoopOperation)
            is IBlockOperation
            {
                Operations: [.., { Kind: OperationKind.Return } or IBranchOperation { BranchKind: BranchKind.Break }]
            } block
        && block.Parent is not IAnonymousFunctionOperation
        && !block.Descendants().Any(o => o is IThrowOperation or IBranchOperation { BranchKind: not BranchKind.Break });

    /// <summary>Returns true if each iteration makes a different call, as in paging.</summary>
    private static bool UsesCounter(IOperation call, IForLoopOperation loop) =>
        call.Descendants().OfType<ILocalReferenceOperation>().Any(read => loop.Locals.Contains(read.Local));

    /// <summary>
    /// Returns true if the call runs its lambda before the statement ends. A call that maps an endpoint or registers a service
    /// does not.
    /// </summary>
    private static bool RunsLambdaInline(IInvocationOperation executor) =>
        IsTask(executor.Type)
            ? IsAwaitedOrSynchronous(executor)
            : executor.TargetMethod.ContainingType is { ContainingNamespace.Name: "Linq" } type && type.IsInNamespace("System");

    /// <summary>Returns true if a failure surfaces at the call, because the call is awaited, blocked on or synchronous.</summary>
    private static bool IsAwaitedOrSynchronous(IOperation call)
    {
        if (!IsTask(call.Type))
        {
            return true;
        }

        for (
            IOperation? consumer = call.GetParentSkippingConversions();
            consumer is not null;
            consumer = consumer.GetParentSkippingConversions()
        )
        {
            switch (consumer)
            {
                case IAwaitOperation:
                case IPropertyReferenceOperation { Property.Name: "Result" }:
                case IInvocationOperation { TargetMethod.Name: "Wait" or "GetAwaiter" }:
                    return true;
                case IInvocationOperation { TargetMethod.Name: "ConfigureAwait" or "WaitAsync" }:
                case IArgumentOperation:
                    break;
                case IReturnOperation:
                    // A task that is returned from a try block fails outside that block, in the caller that awaits it.
                    return false;
                default:
                    // A task that is stored in a local is awaited later, usually in the same block.
                    return true;
            }
        }

        return true;
    }

    /// <summary>Returns true for a task that is never awaited: it is discarded, or the call is a statement of its own.</summary>
    private static bool IsFireAndForget(IOperation call) =>
        IsTask(call.Type)
        && call.GetParentSkippingConversions() switch
        {
            ISimpleAssignmentOperation { Target: IDiscardOperation } => true,
            IExpressionStatementOperation => !IsExpressionBody(call),
            _ => false,
        };

    private static bool StartsTask(IMethodSymbol method) =>
        method is { Name: "Run", ContainingType.Name: "Task" } or { Name: "StartNew", ContainingType.Name: "TaskFactory" }
        && method.ContainingType.IsInNamespace("System");

    private static bool IsExpressionBody(IOperation call) =>
        call.Syntax.Parent
            is Microsoft.CodeAnalysis.CSharp.Syntax.LambdaExpressionSyntax
                or Microsoft.CodeAnalysis.CSharp.Syntax.ArrowExpressionClauseSyntax;

    /// <summary>Returns true for <c>Task</c>, <c>ValueTask</c> and <c>ConfiguredTaskAwaitable</c>.</summary>
    public static bool IsTask(ITypeSymbol? type) =>
        type?.Name is "Task" or "ValueTask" or "ConfiguredTaskAwaitable" && type.IsInNamespace("System");

    /// <summary>
    /// Returns the resilience that an invocation adds to the delegate that it receives, or null if none is visible.
    /// </summary>
    private static ResilienceFact? ReadExecutor(
        IInvocationOperation executor,
        IOperation callback,
        CallFailureMode failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var method = executor.TargetMethod;
        var type = method.ContainingType;
        if (type.IsInNamespace("Polly") && method.Name.StartsWith("Execute", StringComparison.Ordinal))
        {
            return executor.GetReceiver() is { } policy
                ? PolicyReader.Read(policy, context, cancellationToken)
                : ResilienceCombination.CreateUnknown(executor.Syntax.GetLocation());
        }

        if (SourceOperations.Get(context).GetMethodBody(method, cancellationToken) is not { } body)
        {
            return MayAddResilienceWithoutBody(method, context)
                ? ResilienceCombination.CreateUnknown(executor.Syntax.GetLocation())
                : null;
        }

        var parameter = callback.GetAncestors().OfType<IArgumentOperation>().FirstOrDefault()?.Parameter;
        return walk.Follow(
            () => ReadWrapper(body, parameter?.Name, failure, context, walk, cancellationToken),
            ResilienceCombination.CreateUnknown(executor.Syntax.GetLocation())
        );
    }

    private static bool MayAddResilienceWithoutBody(IMethodSymbol method, FactContext context)
    {
        // An abstraction that is declared in source can have any implementation, and FusionCache can return stale values.
        var type = method.ContainingType;
        if (!type.DeclaringSyntaxReferences.IsEmpty || type.IsInNamespace("ZiggyCreatures"))
        {
            return true;
        }

        if (context.Options.ResilienceMethods.Contains(method.Name))
        {
            return true;
        }

        var hasResilienceName = ResilienceNames.SuggestsResilience(method.Name) || ResilienceNames.SuggestsResilience(type.Name);
        return hasResilienceName && !IsUnrelatedFrameworkType(type);
    }

    /// <summary>
    /// Returns true for framework types, such as those of routing and authorization, where "policy" and "fallback" mean other
    /// things.
    /// </summary>
    private static bool IsUnrelatedFrameworkType(ITypeSymbol type) =>
        type.IsInNamespace("Microsoft") && !type.Name.StartsWith("Resilien", StringComparison.Ordinal);

    /// <summary>
    /// Returns the resilience that a method in source puts around its delegate parameter, or null if it adds none.
    /// </summary>
    private static ResilienceFact? ReadWrapper(
        IOperation body,
        string? parameterName,
        CallFailureMode failure,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        // A delegate that may be the fallback of another one shares its protection.
        var uses = body.Descendants()
            .OfType<IParameterReferenceOperation>()
            .Where(use => use.Parameter.Name == parameterName)
            .ToList();
        var isAlwaysCalled = uses is [{ Parent: IInvocationOperation only }] && IsAlwaysReached(only, body);
        foreach (var call in Callees.GetCalls(body).Where(call => !isAlwaysCalled || call == uses[0].Parent))
        {
            var runsDelegate =
                call.TargetMethod.MethodKind == MethodKind.DelegateInvoke
                && call.Instance?.UnwrapConversionsAndAwaits() is IParameterReferenceOperation;
            var forwarded = call
                .Arguments.Select(argument => argument.Value.UnwrapConversionsAndAwaits())
                .FirstOrDefault(value => value is IParameterReferenceOperation { Type.TypeKind: TypeKind.Delegate });
            CallProtection protection;
            if (runsDelegate)
            {
                protection = Analyze(call, failure, context, walk, cancellationToken);
            }
            else if (
                forwarded is not null
                && ReadExecutor(call, forwarded, failure, context, walk, cancellationToken) is { } executed
            )
            {
                protection = new CallProtection(CallOutcome.Propagates, IsRetried: false, executed);
            }
            else
            {
                continue;
            }

            var combined = protection.Pipeline;
            if (protection.IsRetried)
            {
                var retry = ResilienceCombination.OtherStrategy with { HasRetry = true };
                combined = (combined ?? ResilienceFact.None).CombineNested(retry.WithLocation(call.Syntax.GetLocation()));
            }

            if (protection.Outcome == CallOutcome.Substitutes)
            {
                var fallback = ResilienceCombination.OtherStrategy with { HasFallback = true };
                combined = (combined ?? ResilienceFact.None).CombineNested(fallback.WithLocation(call.Syntax.GetLocation()));
            }

            if (combined is not null)
            {
                return combined;
            }
        }

        return null;
    }

    /// <summary>Returns true for a call in a plain statement of the body that no <c>return</c> precedes.</summary>
    private static bool IsAlwaysReached(IOperation call, IOperation body) =>
        !call.GetAncestors()
            .Any(outer =>
                outer
                    is not (
                        IAwaitOperation
                        or IConversionOperation
                        or IInvocationOperation
                        or IExpressionStatementOperation
                        or IReturnOperation
                        or IBlockOperation
                        or IMethodBodyOperation
                    )
            ) && !body.Descendants().OfType<IReturnOperation>().Any(exit => exit.Syntax.Span.End <= call.Syntax.SpanStart);
}
