using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

// Exceptions and handlers. The normal pass assumes that every call succeeds; a failure pass follows what happens after one fails.
internal sealed partial class BodyInterpreter
{
    /// <summary>The key under which the flow state stores the exception that the current handler has caught.</summary>
    private static readonly object CaughtExceptionKey = new();

    /// <summary>
    /// The key under which the flow state records that a call which reports success has been made on this path.
    /// </summary>
    private static readonly object SuccessCallKey = new();

    /// <summary>The exception that is leaving the current operation. Only a failure pass sets it.</summary>
    private ThrownException? _thrown;

    /// <summary>True once the interpreter has passed the call that fails in this failure pass.</summary>
    private bool _hasFailed;

    private static IEnumerable<ControlFlowRegion> GetEnclosingRegions(BasicBlock block)
    {
        // The root of a lambda's graph is enclosed by the regions of the graph that declares it, whose handlers do not apply.
        for (var region = block.EnclosingRegion; region.Kind != ControlFlowRegionKind.Root; region = region.EnclosingRegion!)
        {
            yield return region;
        }
    }

    /// <summary>Returns the handlers that protect a block, in the order in which the runtime tries them.</summary>
    public static IEnumerable<ControlFlowRegion> GetHandlers(BasicBlock block)
    {
        foreach (var region in GetEnclosingRegions(block))
        {
            if (
                region is
                { Kind: ControlFlowRegionKind.Try, EnclosingRegion: { Kind: ControlFlowRegionKind.TryAndCatch } statement }
            )
            {
                for (var index = 1; index < statement.NestedRegions.Length; index++)
                {
                    yield return statement.NestedRegions[index];
                }
            }
        }
    }

    private static FaultedResult? FindFaultedResult(Value? value) =>
        value switch
        {
            FaultedResult faulted => faulted,
            Union union => union.Alternatives.Select(option => option.Value).OfType<FaultedResult>().FirstOrDefault(),
            Instance { Elements: { } elements } => elements
                .Select(element => element.Value)
                .OfType<FaultedResult>()
                .FirstOrDefault(),
            _ => null,
        };

    /// <summary>In the normal pass, makes the handlers of the current block reachable.</summary>
    private void EnterHandlers(BlockWorklist worklist)
    {
        if (_scenario is not null || !_body.HasHandlers(_block))
        {
            return;
        }

        foreach (var handler in GetHandlers(_block))
        {
            // A handler for bad input or a missing key is an ordinary branch. A handler for outages is a fallback.
            var isFallback = OutageExceptions.CanCatchOutage(CloseType(handler.ExceptionType), _graph);
            var innerRegions = GetEnclosingRegions(_block).TakeWhile(region => region != handler.EnclosingRegion);
            var state = innerRegions.Aggregate(_state, LeaveRegion).Set(AbortedKey, Value.Unknown);
            worklist.Enqueue(
                _block.Ordinal,
                handler.FirstBlockOrdinal,
                isFallback ? state.WithCondition(Condition.AfterFailure) : state
            );
        }
    }

    private void FollowThrow(ControlFlowBranch branch, FlowState state, Value value, BlockWorklist worklist)
    {
        var isRethrow = branch.Semantics == ControlFlowBranchSemantics.Rethrow;
        foreach (var option in (isRethrow ? state[CaughtExceptionKey] : value).GetAlternatives())
        {
            var type = (option.Value as Instance)?.Type ?? GetStaticType(branch.Source.BranchValue);
            var thrown = option.Value as ThrownException ?? new ThrownException(new(type is null ? [] : [type]), IsOutage: false);
            _firstThrown ??= thrown;
            if (_scenario is not null)
            {
                PropagateException(AttributeToOutage(thrown, state, branch.Source), GetHandlers(branch.Source), state, worklist);
            }
        }
    }

    private static bool IsHandlingOutage(FlowState state, BasicBlock block) =>
        state[CaughtExceptionKey].GetAlternatives().Any(option => option.Value is ThrownException { IsCausedByOutage: true })
        && GetEnclosingRegions(block).Any(region => region.Kind is ControlFlowRegionKind.Catch or ControlFlowRegionKind.Filter);

    private static ThrownException AttributeToOutage(ThrownException thrown, FlowState state, BasicBlock block) =>
        IsHandlingOutage(state, block) ? thrown with { IsCausedByOutage = true } : thrown;

    private bool TryPropagateException(BlockWorklist worklist)
    {
        if (_thrown is not { } thrown)
        {
            return false;
        }

        _thrown = null;
        PropagateException(thrown, GetHandlers(_block), _state, worklist);
        return true;
    }

    /// <summary>Continues in the first handler that catches an exception, or ends the body with it.</summary>
    private void PropagateException(
        ThrownException thrown,
        IEnumerable<ControlFlowRegion> handlers,
        FlowState state,
        BlockWorklist worklist
    )
    {
        var uncaught = thrown;
        foreach (var handler in handlers)
        {
            var caughtType = CloseType(handler.ExceptionType);
            var catches = OutageExceptions.IsInstanceOf(uncaught, caughtType, _graph);
            if (catches != false)
            {
                _scenario!.IsAbandoned |= _context.This is Instance { IsWorker: true } && !HasFallbackValue(handler);
                _scenario.IsMessageDropped |= _context.This is Instance { ReceivesMessages: true } && !HasFallbackValue(handler);
                if (_scenario.IsAbandoned && ReplacesDefaultValue(_scenario.Start.Operation, state))
                {
                    _scenario.UnknownReason ??= "a default value may be used instead of its result";
                }

                if (_context.IsFilter && !HasFallbackValue(handler) && SkipsRequestState(_scenario.Start.Operation.Syntax))
                {
                    _scenario.HiddenFailureReason = "the request continues without a value that the route may require";
                }

                foreach (var counter in FailureCounts.FindSuccessCounters(_scenario.Start.Operation.Syntax, _body))
                {
                    state = state.Set(counter, new Constant(0));
                }

                worklist.Enqueue(-1, handler.FirstBlockOrdinal, state.Set(CaughtExceptionKey, thrown));
            }

            if (catches == true)
            {
                return;
            }

            // Several handlers without a filter can together catch all types of the exception.
            if (catches is null && handler.Kind == ControlFlowRegionKind.Catch)
            {
                uncaught = OutageExceptions.RemoveCaughtTypes(uncaught, caughtType!);
            }
        }

        _scenario!.Exits.Add(new(thrown, state.Condition, _block));
    }

    /// <summary>Returns true if the rest of a try block sets the user, an item of the request, or a member that other code tests.</summary>
    private bool SkipsRequestState(SyntaxNode failedCall)
    {
        var assignments = failedCall
            .FirstAncestorOrSelf<TryStatementSyntax>()
            ?.Block.DescendantNodes()
            .OfType<AssignmentExpressionSyntax>()
            ?? [];
        return assignments
            .Where(assignment => assignment.Span.End >= failedCall.Span.End)
            .Select(assignment => (assignment.Left as ElementAccessExpressionSyntax)?.Expression ?? assignment.Left)
            .OfType<MemberAccessExpressionSyntax>()
            .Select(target => target.Name.Identifier.ValueText)
            .Any(name => name is "User" or "Items" || (name != "Headers" && _graph.Program.IsTested(name)));
    }

    /// <summary>Returns true if a handler supplies a value, as opposed to only logging the failure or waiting.</summary>
    private bool HasFallbackValue(ControlFlowRegion handler) =>
        Blocks
            .Skip(handler.FirstBlockOrdinal)
            .Take(handler.LastBlockOrdinal - handler.FirstBlockOrdinal + 1)
            .Any(block =>
                block is { FallThroughSuccessor.Semantics: ControlFlowBranchSemantics.Return, BranchValue: not null }
                || block.Operations.Any(operation =>
                    operation is IExpressionStatementOperation { Operation: ISimpleAssignmentOperation }
                )
            );

    /// <summary>Returns true if the result of a call is assigned to a local variable that holds a number or a text.</summary>
    private static bool ReplacesDefaultValue(IOperation call, FlowState state)
    {
        var consumer = call.GetAncestors().FirstOrDefault(ancestor => ancestor.UnwrapConversionsAndAwaits() != call);
        return consumer is ISimpleAssignmentOperation { Target: ILocalReferenceOperation { IsDeclaration: false } target }
            && state[target.Local] is Constant { Content: not (null or bool) };
    }

    /// <summary>Follows the end of a <c>finally</c> block, or a filter that has rejected the exception.</summary>
    private void LeaveHandlerBlock(BasicBlock block, FlowState state, BlockWorklist worklist)
    {
        var region = GetEnclosingRegions(block)
            .First(r => r.Kind is ControlFlowRegionKind.Filter or ControlFlowRegionKind.Finally);
        var statement = region.EnclosingRegion!;
        if (region.Kind == ControlFlowRegionKind.Finally)
        {
            if (worklist.OnFinallyCompleted is { } complete)
            {
                complete(state);
            }
            else
            {
                // The failure pass has started inside the block.
                ContinueAfterFinally(statement, state, worklist);
            }
        }
        else if (_scenario is not null)
        {
            var remainingHandlers = statement.EnclosingRegion!.NestedRegions.Where(other =>
                other.FirstBlockOrdinal > statement.FirstBlockOrdinal
            );
            var caughtExceptions = state[CaughtExceptionKey]
                .GetAlternatives()
                .Select(option => option.Value)
                .OfType<ThrownException>();
            foreach (var thrown in caughtExceptions)
            {
                PropagateException(thrown, remainingHandlers.Concat(GetHandlers(block)), state, worklist);
            }
        }
    }

    private void ContinueAfterFinally(ControlFlowRegion tryAndFinally, FlowState state, BlockWorklist worklist)
    {
        var leaving = Blocks
            .SelectMany(block => new[] { block.ConditionalSuccessor, block.FallThroughSuccessor })
            .Where(branch => branch?.Destination is not null && branch.LeavingRegions.Contains(tryAndFinally));
        foreach (var branch in leaving)
        {
            if (branch!.Destination!.Kind == BasicBlockKind.Exit)
            {
                FollowReturn(Value.Unknown, state, branch.Source);
            }
            else
            {
                worklist.Enqueue(-1, branch.Destination.Ordinal, state);
            }
        }
    }

    private void RecordReturn(Value value, FlowState state, BasicBlock block)
    {
        var isCausedByOutage = IsHandlingOutage(state, block);
        if (_node.HasSuccessCall && state[SuccessCallKey].IsUnknown && !IsFailureAfterSuccessCall())
        {
            _scenario!.Exits.Add(new(new ErrorValue(isCausedByOutage), state.Condition, block));
            return;
        }

        if (value == Value.Null && _body.Method is { Name: "BindAsync", IsStatic: true })
        {
            _scenario!.HiddenFailureReason = "its parameter is then null, which fails the request unless it is optional";
        }

        var outcomes = state[AbortedKey].Map(aborted => aborted.IsUnknown ? value : aborted).GetAlternatives();
        foreach (var (outcome, condition) in outcomes)
        {
            var result = outcome is ErrorValue && isCausedByOutage ? new ErrorValue(IsCausedByOutage: true) : outcome;
            _scenario!.Exits.Add(new(result, state.Condition.And(condition), block));
        }
    }

    private bool IsFailureAfterSuccessCall() => !_scenario!.Start.State[SuccessCallKey].IsUnknown;

    /// <summary>Replaces the result of a call with the effect that the unavailable dependency has on it.</summary>
    private Value ApplyFailure(List<CallEdge> edges, Value result)
    {
        var effect = _hasFailed ? _scenario!.FindEffect(edges) : null;
        if (effect is PossibleFailure)
        {
            // Outside a handler for the outage, this call is analyzed as a failure of its own, so nothing is recorded here.
            _scenario!.UnknownReason ??= IsHandlingOutage(_state, _block) ? "its fallback can call it again" : null;
            return result;
        }

        return effect is null ? result : ApplyEffect(effect);
    }

    /// <summary>Throws the effect if it is an exception; otherwise, returns it as the result of the call.</summary>
    private Value ApplyEffect(Value effect)
    {
        _thrown = effect as ThrownException;
        return _thrown is null ? effect : Value.Unknown;
    }

    /// <summary>
    /// Applies a call that always throws or reports an error. The normal pass continues, so that no later call is lost.
    /// </summary>
    private Value ApplyAbort(Value result)
    {
        if (result is not AbortedResult { Outcome: var outcome })
        {
            return result is Union ? result.Map(ReplaceAbortWithUnknown) : result;
        }

        if (_hasFailed && outcome is ThrownException thrown)
        {
            _thrown = AttributeToOutage(thrown, _state, _block);
        }
        else
        {
            _state = _state.Set(AbortedKey, IsHandlingOutage(_state, _block) ? new ErrorValue(IsCausedByOutage: true) : outcome);
        }

        return Value.Unknown;

        static Value ReplaceAbortWithUnknown(Value option) => option is AbortedResult ? Value.Unknown : option;
    }

    private Value EvaluateAwait(Value task)
    {
        if (_scenario is not null && task is not Instance && FindFaultedResult(task) is { } faulted)
        {
            _thrown ??= faulted.Exception;
            return Value.Unknown;
        }

        return task;
    }

    /// <summary>Records that a failed task is never observed. In a worker, this marks the work as abandoned.</summary>
    private void RecordDiscardedTask(Value task)
    {
        if (_scenario is not null && FindFaultedResult(task) is not null)
        {
            _scenario.IsAbandoned |= _context.This is Instance { IsWorker: true };
        }
    }

    /// <summary>Records that a failed task is stored or yielded. The analysis does not follow it to the code that awaits it.</summary>
    private void RecordStoredTask(Value task)
    {
        RecordDiscardedTask(task);
        if (_scenario is { IsAbandoned: false } && FindFaultedResult(task) is not null)
        {
            _scenario.HiddenFailureReason = "its task is stored, and other code may await it";
        }
    }

    /// <summary>Records a call after the failure that may report it in a way that the analysis does not follow.</summary>
    private void RecordIndirectFailure(IOperation operation, EvaluatedCall call)
    {
        if (IsHandlingOutage(_state, _block))
        {
            if (operation is IInvocationOperation invocation && ErrorCollections.StoresError(invocation, call, _context.Body))
            {
                _scenario!.HiddenFailureReason = "its handler stores the error, and other code may report it";
            }
        }
        else if (
            operation.Parent is IExpressionStatementOperation
            && !call.IsBound
            && Array.Exists(call.Arguments, IsMissingResult)
        )
        {
            _scenario!.HiddenFailureReason = "a package that was not found receives null instead of its result, and may throw";
        }

        static bool IsMissingResult(EvaluatedArgument argument) =>
            argument.Value == Value.Null && argument.Operation?.UnwrapConversions() is ILocalReferenceOperation;
    }

    /// <summary>Evaluates a call that receives a failed task or sequence. Returns null for any other call.</summary>
    private Value? EvaluateCallWithFailedTask(EvaluatedCall call)
    {
        if (!_hasFailed)
        {
            return null;
        }

        var faulted = FindFaultedResult(call.Receiver);
        foreach (var argument in call.Arguments)
        {
            faulted ??= FindFaultedResult(argument.Value);
        }

        if (faulted is null)
        {
            return null;
        }

        var callee = call.Method is null ? null : _graph.Program.GetBody(call.Method);
        var mayHandle = callee is null
            ? TaskIntrinsics.CanObserveFailure(call)
            : call.Method!.ReturnsVoid || callee.Graph.Blocks.Any(callee.HasHandlers);
        if (mayHandle)
        {
            if (EvaluateFailedTaskHandler(faulted, call, callee) is { } result)
            {
                return result;
            }

            _scenario!.UnknownReason = "the failed task is passed to other code, whose effect is unknown";
            return Value.Unknown;
        }

        if (call.Kind == CallKind.Construction || TaskIntrinsics.IsFailureDeferred(call.ResultType, call.Syntax))
        {
            return faulted;
        }

        // Blocking on a task wraps its exception. An awaiter and a ValueTask do not.
        var wraps = call is { Name: "Result" or nameof(Task.Wait) or nameof(Task.WaitAll), DeclaringType.Name: nameof(Task) };
        _thrown = wraps ? OutageExceptions.WrapInAggregateException(faulted.Exception, _graph) : faulted.Exception;
        return Value.Unknown;
    }
}
