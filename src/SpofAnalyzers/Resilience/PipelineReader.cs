namespace SpofAnalyzers.Resilience;

/// <summary>Reads which Polly 8 strategies a pipeline builder receives.</summary>
internal static class PipelineReader
{
    private const int DefaultRetries = 3;

    /// <summary>Returns the strategies that a <c>configure</c> delegate adds. An empty delegate adds none.</summary>
    public static ResilienceFact ReadDelegate(IOperation configure, FactContext context, CancellationToken cancellationToken) =>
        SourceOperations.Get(context).GetDelegateBody(configure, cancellationToken) is { } body
            ? ReadBody(body, context, new FlowWalk(), cancellationToken)
            : ResilienceCombination.CreateUnknown(configure.Syntax.GetLocation());

    /// <summary>
    /// Returns the strategies that are added to a <c>ResiliencePipelineBuilder</c>, in a call chain or through a local.
    /// </summary>
    public static ResilienceFact ReadBuilder(
        IOperation builder,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var combined = ResilienceFact.None;
        var current = builder.UnwrapConversionsAndAwaits();
        while (current is IInvocationOperation link)
        {
            // The strategy that is added last is the innermost.
            combined = ReadStrategy(link, context, walk, cancellationToken).CombineNested(combined);
            if (link.GetReceiver() is not { } receiver)
            {
                break;
            }

            current = receiver.UnwrapConversionsAndAwaits();
        }

        return current switch
        {
            IObjectCreationOperation => combined,
            ILocalReferenceOperation local => ReadStrategiesAddedToLocal(local, context, walk, cancellationToken)
                .CombineNested(combined),
            _ => ResilienceCombination.CreateUnknown(current.Syntax.GetLocation()).CombineNested(combined),
        };
    }

    private static ResilienceFact ReadStrategiesAddedToLocal(
        ILocalReferenceOperation local,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var initializer = SourceOperations.Get(context).GetInitializer(local.Local, cancellationToken);
        var unknown = ResilienceCombination.CreateUnknown((initializer ?? local).Syntax.GetLocation());
        var combined = initializer is null
            ? unknown
            : walk.Follow(() => ReadBuilder(initializer, context, walk, cancellationToken), unknown);
        var operations = local.GetRootOperation().Descendants().ToList();
        foreach (var link in GetCallsInExecutionOrder(operations))
        {
            var takesBuilder = IsOtherUse(link.Instance) || link.Arguments.Any(argument => IsOtherUse(argument.Value));
            if (takesBuilder && link.TargetMethod.Name != "Build")
            {
                combined = combined.CombineNested(ReadStrategy(link, context, walk, cancellationToken));
            }
        }

        // Strategies that are added through another variable are not followed.
        var hasAlias = operations.Exists(operation => IsOtherUse(operation) && !IsUsedOnlyByCall(operation));
        return hasAlias ? combined.CombineNested(unknown) : combined;

        // The caller has already read the chain that starts at this reference.
        bool IsOtherUse(IOperation? value) =>
            value is not null
            && IsBuilder(value.Type)
            && GetChainRoot(value) is ILocalReferenceOperation head
            && head.Syntax != local.Syntax
            && SymbolEqualityComparer.Default.Equals(head.Local, local.Local);
    }

    private static bool IsUsedOnlyByCall(IOperation builder) =>
        builder.Parent switch
        {
            IConversionOperation conversion => IsUsedOnlyByCall(conversion),
            IArgumentOperation argument => argument.Parent is IInvocationOperation,
            var parent => parent is IInvocationOperation or IExpressionStatementOperation or IPropertyReferenceOperation,
        };

    private static IOperation GetChainRoot(IOperation chain)
    {
        var head = chain.UnwrapConversionsAndAwaits();
        while (head is IInvocationOperation invocation && invocation.GetReceiver() is { } receiver)
        {
            head = receiver.UnwrapConversionsAndAwaits();
        }

        return head;
    }

    private static ResilienceFact ReadBody(
        IOperation body,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var combined = ResilienceFact.None;
        foreach (var invocation in GetCallsInExecutionOrder(body.GetOperationsInSameFunction()))
        {
            var takesBuilder =
                IsBuilder(invocation.GetReceiver()?.Type) || invocation.Arguments.Any(a => IsBuilder(a.Value.Type));
            if (takesBuilder)
            {
                combined = combined.CombineNested(ReadStrategy(invocation, context, walk, cancellationToken));
            }
        }

        return combined;
    }

    /// <summary>
    /// Returns the invocations in execution order. The first call of a chain comes first, although it is nested deepest.
    /// </summary>
    private static IEnumerable<IInvocationOperation> GetCallsInExecutionOrder(IEnumerable<IOperation> operations) =>
        operations.OfType<IInvocationOperation>().OrderBy(i => i.GetNameLocation().SourceSpan.Start);

    private static bool IsBuilder(ITypeSymbol? type) =>
        type is not null
        && type.Name.StartsWith("ResiliencePipelineBuilder", StringComparison.Ordinal)
        && type.IsInNamespace("Polly");

    /// <summary>Returns true if the fallback action only throws, or only returns the failure that it was called for.</summary>
    private static bool IsIneffectiveFallback(IInvocationOperation addFallback)
    {
        if (
            addFallback.Arguments.FindArgument("options") is not { } options
            || ObjectPropertyValues.FromExpression(options)["FallbackAction"] is not { } action
            || ObjectPropertyValues.GetLambda(action) is not { Body.Operations: [var statement, ..] }
        )
        {
            return false;
        }

        var result = (statement as IReturnOperation)?.ReturnedValue ?? statement;
        var wrapped = result?.UnwrapConversionsAndAwaits() switch
        {
            IObjectCreationOperation { Arguments: [var argument] } => argument.Value,
            IInvocationOperation { TargetMethod.Name: "FromResult", Arguments: [var argument] } => argument.Value,
            _ => result,
        };
        return wrapped?.UnwrapConversionsAndAwaits()
            is IThrowOperation
                or IPropertyReferenceOperation { Property.Name: "Outcome", Instance: IParameterReferenceOperation };
    }

    private static ResilienceFact ReadStrategy(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var method = invocation.TargetMethod;
        var location = invocation.Syntax.GetLocation();
        var strategy = method.Name switch
        {
            _ when method.Name.StartsWith("AddChaos", StringComparison.Ordinal) => ResilienceFact.None,
            "AddRetry" or "AddRetryWithBudget" => ReadRetryStrategy(invocation),
            "AddTimeout" => ResilienceCombination.CreateTimeout(GetTimeoutSeconds(invocation)),
            "AddCircuitBreaker" => ResilienceCombination.OtherStrategy with { HasCircuitBreaker = true },
            "AddFallback" when IsIneffectiveFallback(invocation) => ResilienceFact.None,
            "AddFallback" => ResilienceCombination.OtherStrategy with { HasFallback = true },
            "AddHedging" => ResilienceCombination.OtherStrategy with { HasHedging = true },
            "AddRateLimiter" or "AddConcurrencyLimiter" => ResilienceCombination.OtherStrategy,
            "AddPipeline" when invocation.Arguments.FindArgument("pipeline") is { } pipeline => PolicyReader.Read(
                pipeline,
                context,
                walk,
                cancellationToken
            ),
            _ => null,
        };
        if (strategy is not null)
        {
            return strategy.WithLocation(location);
        }

        // A wrapper in source is analyzed. A wrapper in another assembly can add any strategy.
        var unreadable = ResilienceCombination.CreateUnknown(location);
        return SourceOperations.Get(context).GetMethodBody(method, cancellationToken) is { } body
            ? walk.Follow(() => ReadBody(body, context, walk, cancellationToken), unreadable)
            : unreadable;
    }

    private static ResilienceFact ReadRetryStrategy(IInvocationOperation invocation)
    {
        var options = invocation.Arguments.FindArgument("options")?.UnwrapConversionsAndAwaits();
        int? retries = null;
        if (options is IObjectCreationOperation creation)
        {
            var assignment = creation.FindPropertyAssignments("MaxRetryAttempts").FirstOrDefault();
            retries = assignment is null ? DefaultRetries : assignment.Value.GetConstantInt32();
        }

        var ratio = options is null ? null : RetryBudgets.GetRatioFromOptions(options);
        return retries == 0 || ratio == 0
            ? ResilienceFact.None
            : ResilienceCombination.OtherStrategy with
            {
                HasRetry = true,
                Retries = retries,
                RetryRatio = ratio,
            };
    }

    private static double? GetTimeoutSeconds(IInvocationOperation invocation) =>
        invocation.Arguments.FindArgument("timeout")?.GetConstantSeconds()
        ?? invocation
            .Arguments.FindArgument("options")
            ?.FindPropertyAssignments("Timeout")
            .FirstOrDefault()
            ?.Value.GetConstantSeconds();
}
