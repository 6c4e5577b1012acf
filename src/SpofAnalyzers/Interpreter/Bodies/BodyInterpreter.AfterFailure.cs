namespace SpofAnalyzers.Interpreter;

// Values that only the failure pass tracks: counts of failures, and the state of a failed task.
internal sealed partial class BodyInterpreter
{
    /// <summary>True in the lambda of <c>ContinueWith</c>. Elsewhere, a task that will fail may still be running.</summary>
    private bool _isContinuation;

    /// <summary>The number of bodies that have passed a failed task on to this one.</summary>
    private int _failedTaskDepth;

    /// <summary>Returns true for a method that makes a collection non-empty.</summary>
    public static bool IsInsertionMethod(string method) => method is "Add" or "AddLast" or "TryAdd" or "Enqueue" or "Push";

    private Value EvaluateIncrementOrDecrement(IIncrementOrDecrementOperation operation)
    {
        CallOperator(operation, operation.OperatorMethod, [EvaluateOperand(operation.Target)]);
        return _hasFailed && operation.Kind == OperationKind.Increment ? FailureCounts.Positive : Value.Unknown;
    }

    /// <summary>Evaluates a call that inspects a failed task or a fallback value. Returns null for any other call.</summary>
    private Value? EvaluateAfterFailure(EvaluatedCall call)
    {
        if (!_hasFailed)
        {
            return null;
        }

        switch (call)
        {
            case { Receiver: FaultedResult, Kind: CallKind.Get, Name: nameof(Task.IsFaulted) or nameof(Task.IsCompleted) }
                when _isContinuation:
                return Value.True;
            case { Receiver: FaultedResult, Kind: CallKind.Get, Name: nameof(Task.IsCanceled) or "IsCompletedSuccessfully" }
                when _isContinuation:
                return Value.False;
            case { Receiver: FaultedResult task, Kind: CallKind.Get, Name: nameof(Task.Exception) } when _isContinuation:
                return task.Exception with { Types = ValueList<ClosedType>.Empty };
            case { Receiver: FaultedResult task, Name: nameof(Task.ContinueWith), Arguments: [{ Value: Closure continuation }] }:
                return RunContinuation(task, continuation);
            case { Receiver: Instance { Elements: not null } collection }
                when IsInsertionMethod(call.Name) && FindFaultedResult(call[0]) is null:
                Store(collection, FailureCounts.Positive);
                return null;
            case { Receiver: Instance { Elements: not null } collection, Arguments.IsEmpty: true }
                when _state[collection] == FailureCounts.Positive:
                return EvaluateOnNonEmptyCollection(collection, call.Name);
            case { Receiver: Instance { IsEmptyFallback: true } collection } when _state[collection].IsUnknown:
                return EvaluateOnEmptyCollection(call);
            case { Receiver: Constant { Content: string text }, Name: nameof(string.Length) }:
                return new Constant(text.Length);
            case { Name: nameof(Array.Empty), DeclaringType.Name: nameof(Array) or nameof(Enumerable) }:
                return new Instance(Type: null)
                {
                    Elements = [],
                    IsExact = true,
                    IsFailureResult = true,
                };
            default:
                return null;
        }
    }

    private Value? EvaluateOnNonEmptyCollection(Instance nonEmpty, string member)
    {
        if (member == nameof(List<>.Clear))
        {
            Store(nonEmpty, Value.Unknown);
        }

        return member switch
        {
            nameof(List<>.Count) => FailureCounts.Positive,
            nameof(Enumerable.Any) => Value.True,
            _ => null,
        };
    }

    private Value? EvaluateOnEmptyCollection(EvaluatedCall call) =>
        call.Name switch
        {
            nameof(List<>.Count) or nameof(Array.Length) => new Constant(0),
            nameof(Enumerable.First) or nameof(Enumerable.Single) or nameof(Enumerable.Last) => ApplyEffect(
                new ThrownException(new([_graph.Types.GetByName("System.InvalidOperationException")]), IsOutage: false)
            ),
            _ => null,
        };

    /// <summary>
    /// Evaluates the lambda of <c>ContinueWith</c> on a failed task. Returns null if only some of its paths fail.
    /// </summary>
    private Value? RunContinuation(FaultedResult task, Closure continuation)
    {
        _scenario!.HasContinuation = true;
        var context = new CallingContext(continuation.Body, continuation.This, continuation.Types, new ValueList<Value>([task]));
        var result = RunWithFailedTask(task, context, isContinuation: true);
        return result is ThrownException ? task : result;
    }

    /// <summary>
    /// Evaluates a call that can handle the failed task that it receives. Returns null if its effect is unknown.
    /// </summary>
    private Value? EvaluateFailedTaskHandler(FaultedResult task, EvaluatedCall call, MethodBody? callee)
    {
        if (callee is not { Method: { } method })
        {
            var isDiscarded = call.Name == nameof(Task.ContinueWith) && call.Syntax.Parent is ExpressionStatementSyntax;
            return isDiscarded ? task : null;
        }

        if (MemberLookup.IsOverridable(method))
        {
            return null;
        }

        var context = new CallingContext(
            callee,
            call.Receiver ?? Value.Unknown,
            null,
            CallDispatcher.BindArguments(call, callee.Parameters)
        );
        var result = RunWithFailedTask(task, context, isContinuation: false);
        if (result is ThrownException thrown)
        {
            return ApplyEffect(callee.DefersExceptions ? new FaultedResult(thrown) : thrown);
        }

        // The caller has passed on its task, which a worker does not wait for.
        if (result is not null && method.ReturnsVoid)
        {
            RecordDiscardedTask(task);
        }

        return result;
    }

    /// <summary>
    /// Runs a failure pass over a whole body. Returns its exception or its result, or null if both are possible.
    /// </summary>
    private Value? RunWithFailedTask(FaultedResult task, CallingContext context, bool isContinuation)
    {
        if (_failedTaskDepth >= InterpreterLimits.MaxRecursionDepth)
        {
            return null;
        }

        var graph = context.Body.Graph;
        var scenario = new FailureScenario(new(graph.Blocks[0], CreateEntryState(context), graph.OriginalOperation), task, _ =>
            null
        );
        var interpreter = new BodyInterpreter(_graph, new(0, context), scenario)
        {
            _hasFailed = true,
            _isContinuation = isContinuation,
            _failedTaskDepth = _failedTaskDepth + 1,
        };
        if (!interpreter.TryEvaluate() || (scenario.UnknownReason ?? scenario.HiddenFailureReason) is not null)
        {
            return null;
        }

        return scenario.Exits.Select(exit => exit.Value is ThrownException).Distinct().ToList() switch
        {
            [true] => scenario.Exits[0].Value,
            [false] => Union.Create(scenario.Exits.Select(exit => new GuardedValue(exit.Value, exit.Condition))),
            _ => null,
        };
    }
}
