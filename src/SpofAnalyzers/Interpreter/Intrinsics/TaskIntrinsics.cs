namespace SpofAnalyzers.Interpreter;

/// <summary>Models tasks, nullable values, lazy values, timers and threads.</summary>
internal sealed class TaskIntrinsics : IIntrinsic
{
    private const string FactoryMember = "Factory";

    /// <summary>The token whose callbacks run once the host has started.</summary>
    private static readonly Value StartedToken = new MarkerValue(nameof(StartedToken));

    public static bool IsAwaited(SyntaxNode syntax) =>
        syntax.Parent
            is AwaitExpressionSyntax
                or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ConfigureAwait" or "GetAwaiter" }
        || (
            syntax is InvocationExpressionSyntax call
            && SyntaxNameIndex.GetSimpleName(call)?.EndsWith("Async", StringComparison.Ordinal) == true
        );

    /// <summary>Returns true if the result of a call carries a failure until it is awaited or enumerated.</summary>
    /// <param name="type">The type of the result; null if the call is unbound.</param>
    /// <param name="syntax">The call.</param>
    public static bool IsFailureDeferred(ClosedType? type, SyntaxNode syntax) =>
        type is null or { IsMissing: true }
            ? syntax.Parent is not CommonForEachStatementSyntax && (IsAwaited(syntax) || IsAwaiterCall(syntax))
            : IsAwaitable(type) || IsLazySequence(type);

    public static bool IsAwaitable(ClosedType type) =>
        type.Name is nameof(Task) or nameof(ValueTask) or "IAsyncEnumerable"
        || type.Name.EndsWith("Awaiter", StringComparison.Ordinal)
        || !type.Symbol.GetMembers(nameof(Task.GetAwaiter)).IsEmpty;

    /// <summary>Returns true for a library method that can handle the failure of a task that it receives.</summary>
    public static bool CanObserveFailure(EvaluatedCall call) =>
        call.Name is nameof(Task.ContinueWith) or nameof(Task.WhenAny) or nameof(Task.WaitAny)
        || call.Name.EndsWith("Forget", StringComparison.Ordinal)
        || (call.Name == nameof(Task.ConfigureAwait) && call[0] is not Constant);

    public Value? Evaluate(EvaluatedCall call, CallScope scope)
    {
        var owner = (call.DeclaringType ?? call.ReceiverType)?.Name;
        return (call.Kind, call.Name) switch
        {
            (CallKind.Method, "ConfigureAwait" or "AsTask" or "GetAwaiter" or "GetResult" or "WithCancellation" or "Unwrap") =>
                call.Receiver,
            (CallKind.Method, "WaitAsync") or (CallKind.Get, "Result") when owner is nameof(Task) or nameof(ValueTask) =>
                call.Receiver,
            (CallKind.Method, "FromResult") or (CallKind.Construction, nameof(ValueTask)) => call[0],
            (CallKind.Method, "FromException") => new AbortedResult(
                call[0] as ThrownException ?? new(ValueList<ClosedType>.Empty, IsOutage: false)
            ),
            (CallKind.Method, "Run" or "StartNew") when owner is nameof(Task) or nameof(TaskFactory) =>
                LibraryCalls.InvokeCallbacks(call, scope.WithCallbackMode()),
            (CallKind.Get, "Value") or (CallKind.Method, "GetValueOrDefault") when owner == nameof(Nullable) => GetNullableValue(
                call
            ),
            (CallKind.Get, "HasValue") when owner == nameof(Nullable) => ValueOperators.TestNull(call.Receiver!).Not().Simplify(),
            (CallKind.Construction, "Lazy" or "AsyncLazy") when call.Callback is { } factory => CreateLazy(factory, call, scope),
            (CallKind.Get, "Value" or "Task") when call.Receiver is Instance { Type.Name: "Lazy" or "AsyncLazy" } lazy =>
                ReadLazy(lazy, scope),
            (CallKind.Method, "OnCompleted") when owner == "HttpResponse" => RunInBackground(call, CallMode.Background, scope),
            (CallKind.Get, "ApplicationStarted") => StartedToken,
            (CallKind.Method, "Register") when call.Receiver == StartedToken => RunInBackground(call, CallMode.Background, scope),
            (CallKind.Construction, "Timer" or "Thread")
            or (CallKind.Method, "QueueUserWorkItem" or "UnsafeQueueUserWorkItem" or "CreateTimer") => RunInBackground(
                call,
                CallMode.Thread,
                scope
            ),
            _ => null,
        };
    }

    private static bool IsAwaiterCall(SyntaxNode syntax) =>
        syntax is InvocationExpressionSyntax call
        && SyntaxNameIndex.GetSimpleName(call) is "ConfigureAwait" or "AsTask" or "GetAwaiter";

    private static bool IsLazySequence(ClosedType type) =>
        type.IsSystem && type.Name is "IEnumerable" or "IOrderedEnumerable" or "ConfiguredCancelableAsyncEnumerable";

    private static Value GetNullableValue(EvaluatedCall call) => call.Receiver == Value.Null ? Value.Unknown : call.Receiver!;

    private static Instance CreateLazy(Value factory, EvaluatedCall call, CallScope scope)
    {
        var lazy = scope.Allocate(call, call.ResultType, isExact: true);
        lazy.Members[FactoryMember] = factory;
        return lazy;
    }

    private static Value ReadLazy(Instance lazy, CallScope scope)
    {
        if (lazy.FindMember(FactoryMember) is not { } factory)
        {
            return Value.Unknown;
        }

        var inner = lazy.IsSingleton
            ? scope.WithMaxStrength(CallDependencyStrength.Start, "it is called once, and the result is kept")
            : scope;
        return scope.Graph.RunWithObjectLifetime(lazy.IsSingleton, () => inner.Invoke(factory));
    }

    private static Value RunInBackground(EvaluatedCall call, CallMode mode, CallScope scope)
    {
        LibraryCalls.InvokeCallbacks(call, scope with { Mode = mode, StartupCondition = null });
        return Value.Unknown;
    }
}
