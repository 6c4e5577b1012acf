namespace SpofAnalyzers.Resilience;

/// <summary>
/// Reads the strategies of a Polly 7 policy or a Polly 8 pipeline from the expression that builds it. The expression is followed
/// through locals, fields and methods in source. If it cannot be followed, the result is unknown rather than empty.
/// </summary>
internal static class PolicyReader
{
    public static ResilienceFact Read(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        Read(value, context, new FlowWalk(), cancellationToken).At(value.Syntax.GetLocation());

    /// <summary>Reads the policies that a policy selector delegate may return.</summary>
    public static ResilienceFact ReadReturned(IOperation function, FactContext context, CancellationToken cancellationToken) =>
        ReadReturned(function, context, new FlowWalk(), cancellationToken).At(function.Syntax.GetLocation());

    private static ResilienceFact ReadReturned(
        IOperation function,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    ) =>
        SourceBodies.BodiesInCompilation(context).OfDelegate(function, cancellationToken) is { } body
            ? ReadOneOf(SourceBodies.Returned(body), function, context, walk, cancellationToken)
            : Read(function, context, walk, cancellationToken);

    /// <summary>Reads a policy as a step of a walk that has already started.</summary>
    public static ResilienceFact Read(
        IOperation value,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    ) => ReadOneOf([value], value, context, walk, cancellationToken);

    private static ResilienceFact ReadOneOf(
        IEnumerable<IOperation> values,
        IOperation use,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    ) =>
        ValueFlow
            .SearchOrigins(values, IsPollyMember, context, cancellationToken)
            .ReadOneOf(
                origin =>
                    origin switch
                    {
                        IInvocationOperation call when IsPollyMember(call) => Strategy(call, context, walk, cancellationToken),
                        IMemberReferenceOperation { Member.Name: "Empty" } when IsPollyMember(origin) => ResilienceFact.Nothing,
                        IDelegateCreationOperation or IAnonymousFunctionOperation => ReadReturned(
                            origin,
                            context,
                            walk,
                            cancellationToken
                        ),
                        _ => ResilienceCombination.Unreadable(origin.Syntax.GetLocation()),
                    },
                use,
                walk
            );

    private static bool IsPollyMember(IOperation value) =>
        (
            (value as IInvocationOperation)?.TargetMethod ?? (value as IMemberReferenceOperation)?.Member
        )?.ContainingType.IsInNamespace("Polly") == true;

    private static ResilienceFact Strategy(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var name = invocation.TargetMethod.Name;
        if (name == "Build")
        {
            return invocation.Receiver() is { } builder
                ? PipelineReader.ReadBuilder(builder, context, walk, cancellationToken)
                : ResilienceCombination.Unreadable(invocation.Syntax.GetLocation());
        }

        if (Starts(name, "NoOp"))
        {
            return ResilienceFact.Nothing;
        }

        if (Starts(name, "Wrap"))
        {
            return Wrapped(invocation, context, walk, cancellationToken);
        }

        if (name.IndexOf("RetryForever", StringComparison.Ordinal) >= 0)
        {
            return ResilienceCombination.Present with { HasRetry = true };
        }

        if (Starts(name, "Retry") || Starts(name, "WaitAndRetry"))
        {
            return ResilienceCombination.Present with { HasRetry = true, Retries = Retries(invocation) };
        }

        if (Starts(name, "CircuitBreaker") || Starts(name, "AdvancedCircuitBreaker"))
        {
            return ResilienceCombination.Present with { HasCircuitBreaker = true };
        }

        if (Starts(name, "Timeout"))
        {
            return ResilienceCombination.TimeLimit(
                invocation.Arguments.Argument("seconds").ConstantNumber() ?? invocation.Arguments.Argument("timeout")?.Seconds()
            );
        }

        if (Starts(name, "Fallback"))
        {
            return ResilienceCombination.Present with { HasFallback = true };
        }

        if (Starts(name, "Bulkhead") || Starts(name, "RateLimit") || Starts(name, "Cache"))
        {
            return ResilienceCombination.Present;
        }

        // AsAsyncPolicy, AsPolicy and WithPolicyKey return the policy that they are called on.
        return invocation.Receiver() is { } receiver && name is "AsAsyncPolicy" or "AsPolicy" or "WithPolicyKey"
            ? Read(receiver, context, walk, cancellationToken)
            : ResilienceCombination.Unreadable(invocation.Syntax.GetLocation());
    }

    /// <summary>
    /// Returns the retry count, or null if it is unknown. The count is an argument, the length of a list of delays, or an argument of a
    /// helper such as <c>Backoff.DecorrelatedJitterBackoffV2(…, retryCount: 5)</c>.
    /// </summary>
    private static int? Retries(IInvocationOperation retry)
    {
        if (retry.TargetMethod.Parameters.All(p => p.Name is not ("retryCount" or "sleepDurations")))
        {
            return 1;
        }

        return retry.Arguments.Argument("retryCount").ConstantNumber()
            ?? retry.Arguments.Argument("sleepDurations")?.Core() switch
            {
                IArrayCreationOperation { Initializer.ElementValues.Length: var pauses } => pauses,
                IInvocationOperation backoff => backoff.Arguments.Argument("retryCount").ConstantNumber(),
                _ => null,
            };
    }

    private static ResilienceFact Wrapped(
        IInvocationOperation invocation,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var sum = invocation.Instance is { } outer ? Read(outer, context, walk, cancellationToken) : ResilienceFact.Nothing;
        foreach (var argument in invocation.Arguments)
        {
            IEnumerable<IOperation> parts = argument.Value.Core()
                is IArrayCreationOperation { Initializer.ElementValues: var elements }
                ? elements.AsEnumerable()
                : new[] { argument.Value };
            sum = parts.Aggregate(sum, (known, part) => known.And(Read(part, context, walk, cancellationToken)));
        }

        return sum;
    }

    private static bool Starts(string name, string prefix) => name.StartsWith(prefix, StringComparison.Ordinal);
}
