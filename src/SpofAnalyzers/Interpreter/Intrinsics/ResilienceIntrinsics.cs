namespace SpofAnalyzers.Interpreter;

/// <summary>Models libraries that run a callback and return its result: Polly and caches.</summary>
internal sealed class ResilienceIntrinsics : IIntrinsic
{
    private static readonly string[] CacheLockerMethods =
    [
        "WithDistributedLocker",
        "WithRedisDistributedLocker",
        "WithRegisteredDistributedLocker",
        "SetupDistributedLocker",
    ];

    private static readonly MarkerValue FallbackPolicy = new(nameof(FallbackPolicy));

    /// <summary>
    /// Invokes the callback that computes a missing cache entry. If the callback fails, FusionCache (checked with 2.9.0) returns
    /// a stale entry only when its fail-safe option is enabled.
    /// </summary>
    public static Value InvokeCacheFactory(EvaluatedCall call, CallScope scope)
    {
        var program = scope.Graph.Program;
        var isFailSafe = call.Name is "GetOrSet" or "GetOrSetAsync" && MayEnableFailSafe(program);
        var inner = isFailSafe
            ? scope.WithMaxStrength(CallDependencyStrength.Unknown, "the cache returns a stale value if it has one")
            : scope;
        var result = LibraryCalls.InvokeCallbacks(call, inner.WithCallbackMode());

        // A cached value can come from another caller.
        return result is Constant or EnumMember or SymbolicBoolean ? Value.Unknown : result;
    }

    /// <summary>Returns true if a miss of FusionCache waits for a distributed lock without a timeout, and so until Redis is back (2.9.0).</summary>
    public static bool WaitsForCacheLock(EvaluatedCall call, CallScope scope)
    {
        var program = scope.Graph.Program;
        return call.Name is "GetOrSet" or "GetOrSetAsync"
            && CacheLockerMethods.SelectMany(program.GetInvocations).Any()
            && !program.GetAssignments("DistributedLockTimeout").Any();
    }

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        if (call.Kind != CallKind.Method)
        {
            return null;
        }

        if (call.Callback is not null && call.Name.StartsWith("Execute", StringComparison.Ordinal))
        {
            var inner = CanHandleFailure(call, scope)
                ? scope.WithMaxStrength(CallDependencyStrength.Unknown, "a Polly fallback may handle the failure")
                : scope;
            return LibraryCalls.InvokeCallbacks(call, UnresolvedCalls.CreateCallbackScope(call, inner));
        }

        if (call.Callback is not null && call.Name.StartsWith("GetOr", StringComparison.Ordinal))
        {
            return InvokeCacheFactory(call, scope);
        }

        if (call.Name is "Fallback" or "FallbackAsync" or "AddFallback")
        {
            LibraryCalls.InvokeCallbacks(call, scope.WithCondition(Condition.AfterFailure).WithCallbackMode());
            return FallbackPolicy;
        }

        var hasFallback =
            ContainsFallback(call.Receiver) || Array.Exists(call.Arguments, argument => ContainsFallback(argument.Value));
        return hasFallback ? FallbackPolicy : null;
    }

    /// <summary>Returns true if any code sets the fail-safe option of FusionCache to something other than <c>false</c>.</summary>
    private static bool MayEnableFailSafe(SourceProgram program)
    {
        var passedValues = program
            .GetInvocations("SetFailSafe")
            .SelectMany(invocation => invocation.ArgumentList.Arguments.Take(1), (_, argument) => argument.Expression);
        var assignedValues = program.GetAssignments("IsFailSafeEnabled").Select(assignment => assignment.Right);
        return passedValues.Concat(assignedValues).Any(value => !value.IsKind(SyntaxKind.FalseLiteralExpression));
    }

    private static bool ContainsFallback(Value? value) =>
        value == FallbackPolicy
        || (value is Instance { Elements: { } policies } && policies.Exists(policy => policy.Value == FallbackPolicy));

    private static bool CanHandleFailure(EvaluatedCall call, CallScope scope) =>
        call.Receiver == FallbackPolicy
        || call.Name is "ExecuteAndCapture" or "ExecuteAndCaptureAsync" or "ExecuteOutcomeAsync"
        || (call.ReceiverType?.Name == "ResiliencePipeline" && scope.Graph.Log.Find("AddFallback").Count > 0);
}
