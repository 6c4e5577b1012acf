namespace SpofAnalyzers.Failures;

/// <summary>Follows the exception of a remote call outward: through handlers, tasks, delegates and callers.</summary>
internal sealed partial class FailureTracer(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns the ends of a failure. It has several if a method has several callers, or a task several readers.</summary>
    /// <param name="failure">The failure at its current site.</param>
    /// <param name="boundary">The function at which the trace stops.</param>
    public IEnumerable<FailureEnd> Trace(RemoteFailure failure, IOperation boundary) => AtSite(new(failure, boundary));

    /// <summary>Returns the ends of a failure that has left a function.</summary>
    public IEnumerable<FailureEnd> TraceFromExit(RemoteFailure failure, IOperation function) =>
        Leave(new(failure, Boundary: null), function);

    /// <summary>Returns the ends of a failure whose faulted task is the value of an expression.</summary>
    public IEnumerable<FailureEnd> TraceFromTask(RemoteFailure failure, IOperation task) =>
        FollowTask(new(failure.MoveTo(task), Boundary: null), task);

    private IEnumerable<FailureEnd> AtSite(TraceState state) =>
        state.Failure.Site switch
        {
            IMethodReferenceOperation or IAnonymousFunctionOperation => FollowDelegate(state, state.Failure.Site),
            var call when HoldsFailure(call.Type) => FollowTask(state, call),
            var call => Throw(state, call),
        };

    /// <summary>Continues at another call or delegate. Recursion and long paths end the trace.</summary>
    private IEnumerable<FailureEnd> MoveTo(
        TraceState state,
        IOperation site,
        Func<TraceState, IEnumerable<FailureEnd>>? step = null
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        return state.Failure.Path.Contains(site)
            ? state.End(FailureEndKind.Unknown)
            : state.Follow(() => (step ?? AtSite)(state with { Failure = state.Failure.MoveTo(site) }));
    }

    /// <summary>Applies the handlers of one function.</summary>
    /// <param name="state">The trace, whose site is the call that fails.</param>
    /// <param name="thrower">The call itself, or the <c>await</c> or blocking wait that throws its exception.</param>
    /// <param name="wrapper">The exception in which a blocking wait wraps it; null if there is none.</param>
    private IEnumerable<FailureEnd> Throw(TraceState state, IOperation thrower, string? wrapper = null)
    {
        var call = state.Failure.Site;
        var statements = LocalExceptionFlow.GetTryStatements(thrower).ToList();
        if (
            (statements.Count > 0 && !statements.SequenceEqual(LocalExceptionFlow.GetTryStatements(call)))
            || (state.Failure.IsPresumed && statements.SelectMany(statement => statement.Catches).Any(MayNameExceptionOfSdk))
        )
        {
            return state.End(FailureEndKind.Unknown);
        }

        var result =
            statements.Count == 0
                ? new(CallOutcome.Propagates)
                : LocalExceptionFlow.Get(context).AnalyzeException(call, state.Failure.Exceptions, cancellationToken);
        IReadOnlyList<string> unhandled = wrapper is null ? state.Failure.Exceptions : [wrapper];
        return result switch
        {
            { Outcome: CallOutcome.Propagates } => Leave(state.With(unhandled), thrower.GetEnclosingFunction()),
            _ when result.Handlers.Any(FunctionKinds.AlwaysExits) => state.End(FailureEndKind.StopsHost),
            { Outcome: CallOutcome.Rethrows, ThrownTypes: { } thrown } => Leave(
                state.With(thrown),
                thrower.GetEnclosingFunction()
            ),
            { Outcome: CallOutcome.Unknown } => state.End(FailureEndKind.Unknown),
            _ =>
            [
                new(result.IsRepeated ? FailureEndKind.Repeated : FailureEndKind.Caught, state.Failure)
                {
                    Handlers = result.Handlers,
                    IsReported = result.Outcome == CallOutcome.Rethrows,
                },
            ],
        };
    }

    /// <summary>Returns false for a handler that distinguishes only cancellation from other exceptions.</summary>
    private static bool MayNameExceptionOfSdk(ICatchClauseOperation handler) =>
        handler
            .Filter.DescendantsAndSelf()
            .Select(test => (test as IIsTypeOperation)?.TypeOperand ?? (test as IPatternOperation)?.NarrowedType)
            .Append(handler.ExceptionType)
            .Any(type =>
                type?.Name
                    is not (
                        null
                        or nameof(Object)
                        or nameof(Exception)
                        or nameof(OperationCanceledException)
                        or nameof(TaskCanceledException)
                    )
            );

    /// <summary>Continues after a function has thrown, or has returned a faulted task.</summary>
    private IEnumerable<FailureEnd> Leave(TraceState state, IOperation function)
    {
        var symbol = FunctionKinds.GetSymbol(function);
        if (symbol is IMethodSymbol { IsAsync: true, ReturnsVoid: true } method && FunctionKinds.IsBound(function))
        {
            return FunctionKinds.HasSynchronizationContext(method, context)
                ? state.End(FailureEndKind.Unknown)
                : state.End(
                    FailureEndKind.Crashes,
                    function is IAnonymousFunctionOperation ? "an async void lambda" : $"the async void method '{method.Name}'"
                );
        }

        if (function == state.Boundary && state.HelperCalls.IsEmpty)
        {
            return state.End(FailureEndKind.Escapes);
        }

        if (function is IAnonymousFunctionOperation)
        {
            return MoveTo(state, function);
        }

        if (!state.HelperCalls.IsEmpty)
        {
            return MoveTo(state with { HelperCalls = state.HelperCalls.Pop(out var helperCall) }, helperCall);
        }

        return symbol switch
        {
            IMethodSymbol execute when FunctionKinds.IsExecuteAsync(execute) => HostIgnoresFailures()
                ? state.End(FailureEndKind.Dropped)
                : state.End(FailureEndKind.StopsHost),
            IMethodSymbol caller
                when state.Boundary is null && MemberUses.Get(context).Find(caller, cancellationToken) is [_, ..] uses =>
                uses.SelectMany(use => MoveTo(state, use)),
            _ => state.End(FailureEndKind.Unknown),
        };
    }

    private bool HostIgnoresFailures() =>
        CallSearch
            .FindMentions("BackgroundServiceExceptionBehavior", context, cancellationToken)
            .Any(name => name.Parent is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Ignore" });

    /// <param name="Failure">The failure at its current site.</param>
    /// <param name="Boundary">The function at which the trace stops, or null to follow all callers.</param>
    private sealed record TraceState(RemoteFailure Failure, IOperation? Boundary)
    {
        private readonly FlowWalk _walk = new();

        /// <summary>The calls of the methods that the trace has entered with a delegate or a task.</summary>
        public ImmutableStack<IOperation> HelperCalls { get; init; } = ImmutableStack<IOperation>.Empty;

        /// <summary>Takes one step. Its end is unknown if the trace has reached a limit.</summary>
        public IEnumerable<FailureEnd> Follow(Func<IEnumerable<FailureEnd>> step) =>
            _walk.Follow(() => step().ToList(), End(FailureEndKind.Unknown));

        public TraceState With(IReadOnlyList<string> exceptions) =>
            this with
            {
                Failure = Failure with { Exceptions = exceptions },
            };

        public IEnumerable<FailureEnd> End(FailureEndKind kind, string? place = null) => [new(kind, Failure) { Place = place }];

        public IEnumerable<FailureEnd> StoreIn(ISymbol member) =>
            [new(FailureEndKind.Stored, Failure) { Member = (member as IFieldSymbol)?.AssociatedSymbol ?? member }];
    }
}
