namespace SpofAnalyzers.Resilience;

/// <summary>Reads which Polly 8 strategies a pipeline builder receives.</summary>
internal static class PipelineReader
{
    private const int DefaultRetries = 3;

    /// <summary>Returns the strategies that a <c>configure</c> delegate adds. An empty delegate adds none.</summary>
    public static ResilienceFact ReadDelegate(IOperation configure, FactContext context, CancellationToken cancellationToken) =>
        SourceBodies.BodiesInCompilation(context).OfDelegate(configure, cancellationToken) is { } body
            ? ReadBody(body, context, new FlowWalk(), cancellationToken)
            : ResilienceCombination.Unreadable(configure.Syntax.GetLocation());

    /// <summary>Returns the strategies that are added to a <c>ResiliencePipelineBuilder</c>, in a call chain or through a local.</summary>
    public static ResilienceFact ReadBuilder(
        IOperation builder,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var sum = ResilienceFact.Nothing;
        var current = builder.Core();
        while (current is IInvocationOperation link)
        {
            // The strategy that is added last is the innermost.
            sum = Strategy(link, context, walk, cancellationToken).And(sum);
            if (link.Receiver() is not { } receiver)
            {
                break;
            }

            current = receiver.Core();
        }

        return current switch
        {
            IObjectCreationOperation => sum,
            ILocalReferenceOperation local => AddedTo(local, context, walk, cancellationToken).And(sum),
            _ => ResilienceCombination.Unreadable(current.Syntax.GetLocation()).And(sum),
        };
    }

    private static ResilienceFact AddedTo(
        ILocalReferenceOperation local,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var sum =
            SourceBodies.BodiesInCompilation(context).Initializer(local.Local, cancellationToken) is { } initializer
            && initializer.Core() is not IObjectCreationOperation
                ? walk.Follow(
                    () => ReadBuilder(initializer, context, walk, cancellationToken),
                    ResilienceCombination.Unreadable(initializer.Syntax.GetLocation())
                )
                : ResilienceFact.Nothing;
        foreach (var link in AsAdded(local.Root().Descendants()))
        {
            if (
                IsBuilder(link.Receiver()?.Type)
                && Head(link) is ILocalReferenceOperation head
                && SymbolEqualityComparer.Default.Equals(head.Local, local.Local)
            )
            {
                sum = sum.And(Strategy(link, context, walk, cancellationToken));
            }
        }

        return sum;
    }

    private static IOperation Head(IInvocationOperation link)
    {
        IOperation head = link;
        while (head is IInvocationOperation invocation && invocation.Receiver() is { } receiver)
        {
            head = receiver.Core();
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
        var sum = ResilienceFact.Nothing;
        foreach (var invocation in AsAdded(body.InThisFunction()))
        {
            var takesBuilder = IsBuilder(invocation.Receiver()?.Type) || invocation.Arguments.Any(a => IsBuilder(a.Value.Type));
            if (takesBuilder)
            {
                sum = sum.And(Strategy(invocation, context, walk, cancellationToken));
            }
        }

        return sum;
    }

    /// <summary>Returns the invocations in execution order. The first call of a chain comes first, although it is nested deepest.</summary>
    private static IEnumerable<IInvocationOperation> AsAdded(IEnumerable<IOperation> operations) =>
        operations.OfType<IInvocationOperation>().OrderBy(i => i.NameLocation().SourceSpan.Start);

    private static bool IsBuilder(ITypeSymbol? type) =>
        type is not null
        && type.Name.StartsWith("ResiliencePipelineBuilder", StringComparison.Ordinal)
        && type.IsInNamespace("Polly");

    /// <summary>Returns true if the fallback action only throws, or only returns the failure that it was called for.</summary>
    private static bool IsUnfinishedFallback(IInvocationOperation addFallback)
    {
        if (
            addFallback.Arguments.Argument("options") is not { } options
            || ObjectSettings.SettingsOfObject(options)["FallbackAction"] is not { } action
            || ObjectSettings.Lambda(action) is not { Body.Operations: [var statement, ..] }
        )
        {
            return false;
        }

        var result = (statement as IReturnOperation)?.ReturnedValue ?? statement;
        var wrapped = result?.Core() switch
        {
            IObjectCreationOperation { Arguments: [var argument] } => argument.Value,
            IInvocationOperation { TargetMethod.Name: "FromResult", Arguments: [var argument] } => argument.Value,
            _ => result,
        };
        return wrapped?.Core()
            is IThrowOperation
                or IPropertyReferenceOperation { Property.Name: "Outcome", Instance: IParameterReferenceOperation };
    }

    private static ResilienceFact Strategy(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var method = invocation.TargetMethod;
        var here = invocation.Syntax.GetLocation();
        var strategy = method.Name switch
        {
            _ when method.Name.StartsWith("AddChaos", StringComparison.Ordinal) => ResilienceFact.Nothing,
            "AddRetry" or "AddRetryWithBudget" => Retry(invocation),
            "AddTimeout" => ResilienceCombination.TimeLimit(Timeout(invocation)),
            "AddCircuitBreaker" => ResilienceCombination.Present with { HasCircuitBreaker = true },
            "AddFallback" when IsUnfinishedFallback(invocation) => ResilienceFact.Nothing,
            "AddFallback" => ResilienceCombination.Present with { HasFallback = true },
            "AddHedging" => ResilienceCombination.Present with { HasHedging = true },
            "AddRateLimiter" or "AddConcurrencyLimiter" => ResilienceCombination.Present,
            "AddPipeline" when invocation.Arguments.Argument("pipeline") is { } pipeline => PolicyReader.Read(
                pipeline,
                context,
                walk,
                cancellationToken
            ),
            _ => null,
        };
        if (strategy is not null)
        {
            return strategy.At(here);
        }

        // A wrapper in source is analyzed. A wrapper in another assembly can add any strategy.
        var unreadable = ResilienceCombination.Unreadable(here);
        return SourceBodies.BodiesInCompilation(context).BodyOfMethod(method, cancellationToken) is { } body
            ? walk.Follow(() => ReadBody(body, context, walk, cancellationToken), unreadable)
            : unreadable;
    }

    private static ResilienceFact Retry(IInvocationOperation invocation)
    {
        var options = invocation.Arguments.Argument("options")?.Core();
        int? retries = null;
        if (options is IObjectCreationOperation creation)
        {
            var stated = creation.AssignmentsTo("MaxRetryAttempts").FirstOrDefault();
            retries = stated is null ? DefaultRetries : stated.Value.ConstantNumber();
        }

        var ratio = options is null ? null : RetryBudgets.OfOptions(options);
        return retries == 0 || ratio == 0
            ? ResilienceFact.Nothing
            : ResilienceCombination.Present with
            {
                HasRetry = true,
                Retries = retries,
                RetryRatio = ratio,
            };
    }

    private static double? Timeout(IInvocationOperation invocation) =>
        invocation.Arguments.Argument("timeout")?.Seconds()
        ?? invocation.Arguments.Argument("options")?.AssignmentsTo("Timeout").FirstOrDefault()?.Value.Seconds();
}
