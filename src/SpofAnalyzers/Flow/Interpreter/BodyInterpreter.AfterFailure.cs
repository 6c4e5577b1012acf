namespace SpofAnalyzers.Flow;

// Values that only the failure pass tracks: counts of failures, and the state of a failed task.
internal sealed partial class BodyInterpreter
{
    /// <summary>True in the lambda of <c>ContinueWith</c>. Elsewhere, a task that will fail may still be running.</summary>
    private bool _isContinuation;

    /// <summary>Returns true for a method that makes a collection non-empty.</summary>
    public static bool IsInsertion(string method) => method is "Add" or "AddLast" or "TryAdd" or "Enqueue" or "Push";

    private Value EvaluateStep(IIncrementOrDecrementOperation step)
    {
        Evaluate(step.Target);
        return _hasFailed && step.Kind == OperationKind.Increment ? FailureCounts.Positive : Value.Unknown;
    }

    /// <summary>Evaluates a call that inspects what the failure has left behind. Returns null for any other call.</summary>
    private Value? EvaluateAfterFailure(Call call)
    {
        if (!_hasFailed)
        {
            return null;
        }

        switch (call)
        {
            case { Receiver: Faulted, Kind: CallKind.Get, Name: nameof(Task.IsFaulted) or nameof(Task.IsCompleted) }
                when _isContinuation:
                return Value.True;
            case { Receiver: Faulted, Kind: CallKind.Get, Name: nameof(Task.IsCanceled) or "IsCompletedSuccessfully" }
                when _isContinuation:
                return Value.False;
            case { Receiver: Faulted task, Kind: CallKind.Get, Name: nameof(Task.Exception) } when _isContinuation:
                return task.Exception with { Types = ValueList<ClosedType>.Empty };
            case { Receiver: Faulted task, Name: nameof(Task.ContinueWith), Arguments: [{ Value: Closure continuation }] }:
                return RunContinuation(task, continuation);
            case { Receiver: Instance { Elements: not null } collection }
                when IsInsertion(call.Name) && FindFaulted(call[0]) is null:
                Store(collection, FailureCounts.Positive);
                return null;
            case { Receiver: Instance { Elements: not null } collection, Arguments.IsEmpty: true }
                when _state[collection] == FailureCounts.Positive:
                return ReadSize(collection, call.Name);
            case { Receiver: Constant { Content: string text }, Name: nameof(string.Length) }:
                return new Constant(text.Length);
            case { Name: nameof(Array.Empty), DeclaringType.Name: nameof(Array) or nameof(Enumerable) }:
                return Instance.CreateSequence(Enumerable.Empty<Value>());
            default:
                return null;
        }
    }

    private Value? ReadSize(Instance nonEmpty, string member)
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

    /// <summary>Evaluates the lambda of <c>ContinueWith</c> on a failed task. Returns null if only some of its paths fail.</summary>
    private Value? RunContinuation(Faulted task, Closure continuation)
    {
        var context = new CallingContext(continuation.Body, continuation.This, continuation.Types, new ValueList<Value>([task]));
        var state = FlowState.Empty.Set(continuation.Method.Parameters[0], task);
        var scenario = new FailureScenario(
            new(continuation.Body.Graph.Blocks[0], state, continuation.Body.Graph.OriginalOperation),
            task,
            _ => null
        );
        var isComplete = new BodyInterpreter(_graph, new(0, context), scenario)
        {
            _hasFailed = true,
            _isContinuation = true,
        }.TryEvaluate();
        _scenario!.IsContinued = true;
        if (
            !isComplete
            || scenario.UnknownReason is not null
            || scenario.Exits.Select(exit => exit.Value is Thrown).Distinct().ToList() is not [var throws]
        )
        {
            return null;
        }

        return throws ? task : Union.Create(scenario.Exits);
    }
}
