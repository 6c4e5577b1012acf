namespace SpofAnalyzers.Resilience;

/// <summary>
/// Reads the strategies of a Polly 7 policy or a Polly 8 pipeline from the expression that builds it. The expression is followed
/// through locals, fields and methods in source. If it cannot be followed, the result is unknown rather than empty.
/// </summary>
internal static class PolicyReader
{
    public static ResilienceFact Read(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        Read(value, context, new FlowWalk(), cancellationToken).WithLocation(value.Syntax.GetLocation());

    /// <summary>Reads the policies that a policy selector delegate may return.</summary>
    public static ResilienceFact ReadReturned(IOperation function, FactContext context, CancellationToken cancellationToken) =>
        ReadReturned(function, context, new FlowWalk(), cancellationToken).WithLocation(function.Syntax.GetLocation());

    private static ResilienceFact ReadReturned(
        IOperation function,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        if (SourceOperations.Get(context).GetDelegateBody(function, cancellationToken) is not { } body)
        {
            return Read(function, context, walk, cancellationToken);
        }

        return ReadAlternatives(SourceOperations.GetReturnedValues(body), function, context, walk, cancellationToken);
    }

    /// <summary>Reads a policy from within another query, whose <see cref="FlowWalk"/> limits the recursion.</summary>
    public static ResilienceFact Read(
        IOperation value,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    ) => ReadAlternatives([value], value, context, walk, cancellationToken);

    private static ResilienceFact ReadAlternatives(
        IEnumerable<IOperation> values,
        IOperation use,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var origins = ValueFlow.SearchOrigins(values, IsPollyMember, context, cancellationToken);
        return origins.ReadOrigins(ReadOrigin, use, walk);

        ResilienceFact ReadOrigin(IOperation origin) =>
            origin switch
            {
                IInvocationOperation call when IsPollyMember(call) => ReadStrategy(call, context, walk, cancellationToken),
                IMemberReferenceOperation { Member.Name: "Empty" } when IsPollyMember(origin) => ResilienceFact.None,
                IDelegateCreationOperation or IAnonymousFunctionOperation => ReadReturned(
                    origin,
                    context,
                    walk,
                    cancellationToken
                ),
                _ => ResilienceCombination.CreateUnknown(origin.Syntax.GetLocation()),
            };
    }

    private static bool IsPollyMember(IOperation value)
    {
        var member = (value as IInvocationOperation)?.TargetMethod ?? (value as IMemberReferenceOperation)?.Member;
        return member?.ContainingType.IsInNamespace("Polly") == true;
    }

    private static ResilienceFact ReadStrategy(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var name = invocation.TargetMethod.Name;
        if (name == "Build")
        {
            return invocation.GetReceiver() is { } builder
                ? PipelineReader.ReadBuilder(builder, context, walk, cancellationToken)
                : ResilienceCombination.CreateUnknown(invocation.Syntax.GetLocation());
        }

        if (HasPrefix(name, "NoOp"))
        {
            return ResilienceFact.None;
        }

        if (HasPrefix(name, "Wrap"))
        {
            return ReadPolicyWrap(invocation, context, walk, cancellationToken);
        }

        if (name.IndexOf("RetryForever", StringComparison.Ordinal) >= 0)
        {
            return ResilienceCombination.OtherStrategy with { HasRetry = true };
        }

        if (HasPrefix(name, "Retry") || HasPrefix(name, "WaitAndRetry"))
        {
            return ResilienceCombination.OtherStrategy with { HasRetry = true, Retries = GetRetryCount(invocation) };
        }

        if (HasPrefix(name, "CircuitBreaker") || HasPrefix(name, "AdvancedCircuitBreaker"))
        {
            return ResilienceCombination.OtherStrategy with { HasCircuitBreaker = true };
        }

        if (HasPrefix(name, "Timeout"))
        {
            return ResilienceCombination.CreateTimeout(
                invocation.Arguments.FindArgument("seconds").GetConstantInt32()
                    ?? invocation.Arguments.FindArgument("timeout")?.GetConstantSeconds()
            );
        }

        if (HasPrefix(name, "Fallback"))
        {
            return ResilienceCombination.OtherStrategy with { HasFallback = true };
        }

        if (HasPrefix(name, "Bulkhead") || HasPrefix(name, "RateLimit") || HasPrefix(name, "Cache"))
        {
            return ResilienceCombination.OtherStrategy;
        }

        // AsAsyncPolicy, AsPolicy and WithPolicyKey return the policy that they are called on.
        return invocation.GetReceiver() is { } receiver && name is "AsAsyncPolicy" or "AsPolicy" or "WithPolicyKey"
            ? Read(receiver, context, walk, cancellationToken)
            : ResilienceCombination.CreateUnknown(invocation.Syntax.GetLocation());
    }

    /// <summary>
    /// Returns the retry count, or null if it is unknown. The count is an argument, the length of a list of delays, or an
    /// argument of a helper such as <c>Backoff.DecorrelatedJitterBackoffV2(…, retryCount: 5)</c>.
    /// </summary>
    private static int? GetRetryCount(IInvocationOperation retry)
    {
        if (retry.TargetMethod.Parameters.All(p => p.Name is not ("retryCount" or "sleepDurations")))
        {
            // The overloads without a count retry once.
            return 1;
        }

        return retry.Arguments.FindArgument("retryCount").GetConstantInt32()
            ?? retry.Arguments.FindArgument("sleepDurations")?.UnwrapConversionsAndAwaits() switch
            {
                IArrayCreationOperation { Initializer.ElementValues.Length: var delayCount } => delayCount,
                IInvocationOperation backoff => backoff.Arguments.FindArgument("retryCount").GetConstantInt32(),
                _ => null,
            };
    }

    private static ResilienceFact ReadPolicyWrap(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var combined = invocation.Instance is { } outer ? Read(outer, context, walk, cancellationToken) : ResilienceFact.None;
        foreach (var argument in invocation.Arguments)
        {
            IEnumerable<IOperation> policies = argument.Value.UnwrapConversionsAndAwaits()
                is IArrayCreationOperation { Initializer.ElementValues: var elements }
                ? elements.AsEnumerable()
                : new[] { argument.Value };
            combined = policies.Aggregate(combined, (accumulated, policy) =>
                accumulated.CombineNested(Read(policy, context, walk, cancellationToken))
            );
        }

        return combined;
    }

    private static bool HasPrefix(string name, string prefix) => name.StartsWith(prefix, StringComparison.Ordinal);
}
