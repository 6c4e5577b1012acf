using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Flow;

// Exceptions, handlers and the failure pass.
internal sealed partial class BodyInterpreter
{
    private static readonly object CaughtKey = new();
    private static readonly object SucceededKey = new();

    /// <summary>The exception that is leaving the current operation. Only a failure pass sets it.</summary>
    private Thrown? _thrown;
    private bool _hasFailed;

    private static IEnumerable<ControlFlowRegion> GetEnclosingRegions(BasicBlock block)
    {
        for (var region = block.EnclosingRegion; region is not null; region = region.EnclosingRegion)
        {
            yield return region;
        }
    }

    /// <summary>Returns the handlers that protect a block, in the order in which the runtime tries them.</summary>
    public static IEnumerable<ControlFlowRegion> GetHandlers(BasicBlock block) =>
        GetEnclosingRegions(block)
            .Where(region =>
                region is { Kind: ControlFlowRegionKind.Try, EnclosingRegion.Kind: ControlFlowRegionKind.TryAndCatch }
            )
            .SelectMany(region => region.EnclosingRegion!.NestedRegions.Skip(1));

    private static Faulted? FindFaulted(Value? value) =>
        value switch
        {
            Faulted faulted => faulted,
            Union union => union.Options.Select(option => option.Value).OfType<Faulted>().FirstOrDefault(),
            Instance { Elements: { } elements } => elements.Select(element => element.Value).OfType<Faulted>().FirstOrDefault(),
            _ => null,
        };

    /// <summary>In the normal pass, makes the handlers of the current block reachable.</summary>
    private void EnterHandlers(Worklist worklist)
    {
        if (_scenario is not null || !_body.HasHandlers(_block))
        {
            return;
        }

        foreach (var handler in GetHandlers(_block))
        {
            // A handler for bad input or a missing key is an ordinary branch. A handler for outages is a fallback.
            var isFallback = ExceptionTypes.MayCatchOutage(Close(handler.ExceptionType), _graph);
            var state = _state.Set(AbortedKey, Value.Unknown);
            worklist.Post(_block.Ordinal, handler.FirstBlockOrdinal, isFallback ? state.When(Condition.AfterFailure) : state);
        }
    }

    private void Throw(ControlFlowBranch branch, FlowState state, Value value, Worklist worklist)
    {
        var isRethrow = branch.Semantics == ControlFlowBranchSemantics.Rethrow;
        foreach (var option in (isRethrow ? state[CaughtKey] : value).GetOptions())
        {
            var type = (option.Value as Instance)?.Type ?? GetStaticType(branch.Source.BranchValue);
            var thrown = option.Value as Thrown ?? new Thrown(new(type is null ? [] : [type]), IsOutage: false);
            _firstThrown ??= thrown;
            if (_scenario is not null)
            {
                Propagate(AttributeToOutage(thrown, state, branch.Source), GetHandlers(branch.Source), state, worklist);
            }
        }
    }

    private static bool IsHandlingOutage(FlowState state, BasicBlock block) =>
        state[CaughtKey].GetOptions().Any(option => option.Value is Thrown { IsCausedByOutage: true })
        && GetEnclosingRegions(block).Any(region => region.Kind is ControlFlowRegionKind.Catch or ControlFlowRegionKind.Filter);

    private static Thrown AttributeToOutage(Thrown thrown, FlowState state, BasicBlock block) =>
        IsHandlingOutage(state, block) ? thrown with { IsCausedByOutage = true } : thrown;

    private bool TryPropagateException(Worklist worklist)
    {
        if (_thrown is not { } thrown)
        {
            return false;
        }

        _thrown = null;
        Propagate(thrown, GetHandlers(_block), _state, worklist);
        return true;
    }

    /// <summary>Continues in the first handler that catches an exception, or ends the body with it.</summary>
    private void Propagate(Thrown thrown, IEnumerable<ControlFlowRegion> handlers, FlowState state, Worklist worklist)
    {
        foreach (var handler in handlers)
        {
            var catches = ExceptionTypes.IsInstanceOf(thrown, Close(handler.ExceptionType), _graph);
            if (catches != false)
            {
                _scenario!.IsAbandoned |= _context.This is Instance { IsWorker: true } && !ProvidesFallback(handler);
                worklist.Post(-1, handler.FirstBlockOrdinal, state.Set(CaughtKey, thrown));
            }

            if (catches == true)
            {
                return;
            }
        }

        _scenario!.Exits.Add(new(thrown, state.Condition, _block));
    }

    /// <summary>Returns true if a handler supplies a value, as opposed to only logging the failure or waiting.</summary>
    private bool ProvidesFallback(ControlFlowRegion handler) =>
        Blocks
            .Skip(handler.FirstBlockOrdinal)
            .Take(handler.LastBlockOrdinal - handler.FirstBlockOrdinal + 1)
            .Any(block =>
                block is { FallThroughSuccessor.Semantics: ControlFlowBranchSemantics.Return, BranchValue: not null }
                || block.Operations.Any(operation =>
                    operation is IExpressionStatementOperation { Operation: ISimpleAssignmentOperation }
                )
            );

    /// <summary>Follows the end of a <c>finally</c> block, or a filter that has rejected the exception.</summary>
    private void LeaveHandlerBlock(BasicBlock block, FlowState state, Worklist worklist)
    {
        var region = GetEnclosingRegions(block)
            .First(r => r.Kind is ControlFlowRegionKind.Filter or ControlFlowRegionKind.Finally);
        var statement = region.EnclosingRegion!;
        if (region.Kind == ControlFlowRegionKind.Finally)
        {
            if (worklist.Complete is { } complete)
            {
                complete(state);
            }
            else
            {
                // The failure pass has started inside the block.
                ContinueAfter(statement, state, worklist);
            }
        }
        else if (_scenario is not null)
        {
            var remaining = statement.EnclosingRegion!.NestedRegions.Where(other =>
                other.FirstBlockOrdinal > statement.FirstBlockOrdinal
            );
            foreach (var thrown in state[CaughtKey].GetOptions().Select(option => option.Value).OfType<Thrown>())
            {
                Propagate(thrown, remaining.Concat(GetHandlers(block)), state, worklist);
            }
        }
    }

    private void ContinueAfter(ControlFlowRegion tryAndFinally, FlowState state, Worklist worklist)
    {
        var leaving = Blocks
            .SelectMany(block => new[] { block.ConditionalSuccessor, block.FallThroughSuccessor })
            .Where(branch => branch?.Destination is not null && branch.LeavingRegions.Contains(tryAndFinally));
        foreach (var branch in leaving)
        {
            if (branch!.Destination!.Kind == BasicBlockKind.Exit)
            {
                Return(Value.Unknown, state, branch.Source);
            }
            else
            {
                worklist.Post(-1, branch.Destination.Ordinal, state);
            }
        }
    }

    private void RecordReturn(Value value, FlowState state, BasicBlock block)
    {
        var isCaused = IsHandlingOutage(state, block);
        if (_node.HasSuccessCall && state[SucceededKey].IsUnknown && !FailsAfterSuccess())
        {
            _scenario!.Exits.Add(new(new ErrorValue(isCaused), state.Condition, block));
            return;
        }

        var outcomes = state[AbortedKey].Map(aborted => aborted.IsUnknown ? value : aborted).GetOptions();
        foreach (var (outcome, condition) in outcomes)
        {
            var result = outcome is ErrorValue && isCaused ? new ErrorValue(IsCausedByOutage: true) : outcome;
            _scenario!.Exits.Add(new(result, state.Condition.And(condition), block));
        }
    }

    private bool FailsAfterSuccess() => !_scenario!.Start.State[SucceededKey].IsUnknown;

    /// <summary>Replaces the result of a call with the effect that the unavailable dependency has on it.</summary>
    private Value ApplyFailure(List<CallEdge> edges, Value result)
    {
        var effect = _hasFailed ? _scenario!.FindEffect(edges) : null;
        if (effect is PossibleFailure)
        {
            // Outside a handler, the call reports its own uncertain outage.
            _scenario!.UnknownReason ??= IsHandlingOutage(_state, _block) ? "its fallback can call it again" : null;
            return result;
        }

        return effect is null ? result : ApplyEffect(effect);
    }

    /// <summary>Throws the effect if it is an exception; otherwise, returns it as the result of the call.</summary>
    private Value ApplyEffect(Value effect)
    {
        _thrown = effect as Thrown;
        return _thrown is null ? effect : Value.Unknown;
    }

    /// <summary>
    /// Applies a call that always throws or reports an error. The normal pass continues, so that no later call is lost.
    /// </summary>
    private Value ApplyAbort(Value result)
    {
        if (result is not Aborted { Outcome: var outcome })
        {
            return result is Union ? result.Map(ReplaceAbortWithUnknown) : result;
        }

        if (_hasFailed && outcome is Thrown thrown)
        {
            _thrown = AttributeToOutage(thrown, _state, _block);
        }
        else
        {
            _state = _state.Set(AbortedKey, IsHandlingOutage(_state, _block) ? new ErrorValue(IsCausedByOutage: true) : outcome);
        }

        return Value.Unknown;

        static Value ReplaceAbortWithUnknown(Value option) => option is Aborted ? Value.Unknown : option;
    }

    private Value Await(Value task)
    {
        if (_scenario is not null && task is not Instance && FindFaulted(task) is { } faulted)
        {
            _thrown ??= faulted.Exception;
            return Value.Unknown;
        }

        return task;
    }

    /// <summary>Records that a failed task is never observed. In a worker, this marks the work as abandoned.</summary>
    private void Discard(Value task)
    {
        if (_scenario is not null && FindFaulted(task) is not null)
        {
            _scenario.IsAbandoned |= _context.This is Instance { IsWorker: true };
        }
    }

    /// <summary>Evaluates a call that receives a failed task or sequence. Returns null for any other call.</summary>
    private Value? PassFaulted(Call call)
    {
        if (
            !_hasFailed
            || call.Values.Prepend(call.Receiver).Select(FindFaulted).FirstOrDefault(f => f is not null) is not { } faulted
        )
        {
            return null;
        }

        var callee = call.Method is null ? null : _graph.Program.GetBody(call.Method);
        var mayHandle = callee is null
            ? TaskIntrinsics.MayObserveFailure(call)
            : call.Method!.ReturnsVoid || callee.Graph.Blocks.Any(callee.HasHandlers);
        if (mayHandle)
        {
            if (HandOver(faulted, call, callee) is { } result)
            {
                return result;
            }

            _scenario!.UnknownReason = "the failed task is passed to other code, whose effect is unknown";
            return Value.Unknown;
        }

        if (call.Kind == CallKind.Construction || TaskIntrinsics.DefersFailure(call.ResultType, call.Syntax))
        {
            return faulted;
        }

        // Blocking on a task wraps its exception. An awaiter and a ValueTask do not.
        var wraps = call is { Name: "Result" or nameof(Task.Wait) or nameof(Task.WaitAll), DeclaringType.Name: nameof(Task) };
        _thrown = wraps ? ExceptionTypes.Aggregate(faulted.Exception, _graph) : faulted.Exception;
        return Value.Unknown;
    }
}
