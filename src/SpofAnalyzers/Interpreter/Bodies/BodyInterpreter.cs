using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Evaluates one body on abstract values. The normal pass records the edges of a call-graph node. A failure pass starts at a
/// call that fails, and records how the body ends; see <see cref="FailureScenario"/>.
/// </summary>
internal sealed partial class BodyInterpreter
{
    private const string UndecidedReason = "it depends on a condition that could not be evaluated";

    /// <summary>
    /// The key under which the flow state records that this path has made a call that always throws or reports an error. The
    /// value is that exception or error; see <see cref="AbortedResult"/>.
    /// </summary>
    private static readonly object AbortedKey = new();

    private readonly CallGraph _graph;
    private readonly CallNode _node;
    private readonly CallingContext _context;
    private readonly MethodBody _body;
    private readonly BodyUsage _usage;
    private readonly FailureScenario? _scenario;
    private readonly List<GuardedValue> _results = [];
    private BasicBlock _block;

    /// <summary>The state at the start of the current block.</summary>
    private FlowState _blockEntryState = FlowState.Empty;
    private FlowState _state = FlowState.Empty;
    private Value? _firstThrown;

    /// <summary>Identifies the current iteration of an unrolled <c>foreach</c> loop; 0 outside such loops.</summary>
    private int _iteration;
    private int _iterationCount;

    public BodyInterpreter(CallGraph graph, CallNode node, FailureScenario? scenario = null)
    {
        _graph = graph;
        _node = node;
        _context = node.Context!;
        _body = _context.Body;
        _usage = graph.GetUsage(_body);
        _scenario = scenario;
        _block = Blocks[0];
    }

    private ImmutableArray<BasicBlock> Blocks => _body.Graph.Blocks;

    /// <summary>True if each branch whose test cannot be evaluated adds a variable to the path condition.</summary>
    private bool ShouldTrackBranches => _scenario is null && (_context.StartupCondition is not null || _context.IsFilter);

    /// <summary>Runs the pass. Returns false if a limit ended it early.</summary>
    public bool TryEvaluate()
    {
        var worklist = new BlockWorklist(0, Blocks.Length - 1, onLeaveRange: null);
        var startOrdinal = _scenario?.Start.Block.Ordinal ?? 0;
        var startState = _scenario is null
            ? CreateEntryState(_context)
            : _scenario.Start.State with
            {
                Condition = Condition.True,
            };
        worklist.Enqueue(source: -1, startOrdinal, startState);
        try
        {
            RunWorklist(worklist);
        }
        catch (InsufficientExecutionStackException)
        {
            return false;
        }

        if (_scenario is null)
        {
            _node.Result = GetResult();
        }

        return !_graph.IsStepLimitExceeded;
    }

    private static bool IsLoopCondition(IOperation condition) =>
        condition.Syntax.Ancestors().OfType<StatementSyntax>().FirstOrDefault()
            is WhileStatementSyntax
                or DoStatementSyntax
                or ForStatementSyntax
                or CommonForEachStatementSyntax;

    private static FlowState CreateEntryState(CallingContext context)
    {
        var state = FlowState.Empty;
        foreach (var (variable, value) in context.Captures)
        {
            state = state.Set(variable, value);
        }

        foreach (var parameter in context.Body.Parameters)
        {
            if (parameter.Ordinal < context.Arguments.Count && !context.Body.Captured.IsReassignedAfterCapture(parameter))
            {
                state = state.Set(parameter, context.Arguments[parameter.Ordinal]);
            }
        }

        return state;
    }

    private Value GetResult()
    {
        if (_body.IsIterator)
        {
            return Instance.CreateSequence(_yieldedElements.Distinct());
        }

        if (_results.TrueForAll(result => result.Value is AbortedResult))
        {
            var outcome = _results.Select(result => ((AbortedResult)result.Value).Outcome).FirstOrDefault() ?? _firstThrown;
            return outcome is null ? Value.Unknown : new AbortedResult(outcome);
        }

        return Union.Create(_results.FindAll(result => result.Value is not AbortedResult));
    }

    private void RunWorklist(BlockWorklist worklist)
    {
        while (worklist.TryTake(out var ordinal, out var state) && !_graph.IsStepLimitExceeded)
        {
            _block = Blocks[ordinal];
            _blockEntryState = _state = state;
            if (_scenario is null)
            {
                _usage.MarkReached(_block);
            }
            else
            {
                _scenario.ReachedBlocks.Add(_block);
            }

            EnterHandlers(worklist);
            foreach (var operation in _block.Operations)
            {
                Evaluate(operation);
            }

            if (!TryUnrollLoop(worklist))
            {
                FollowBranches(worklist);
            }
        }
    }

    private void FollowBranches(BlockWorklist worklist)
    {
        var block = _block;
        var value = Evaluate(block.BranchValue);
        if (TryPropagateException(worklist))
        {
            return;
        }

        if (!ReferenceEquals(_state, _blockEntryState))
        {
            EnterHandlers(worklist);
        }

        var state = _state;
        if (block.ConditionalSuccessor is not { } conditional)
        {
            FollowBranch(block.FallThroughSuccessor, state, value, worklist);
            return;
        }

        var test =
            block.ConditionKind == ControlFlowConditionKind.WhenTrue
                ? SymbolicBoolean.From(value)
                : SymbolicBoolean.From(value).Not();
        test = RefineTest(test, block);
        FollowBranch(conditional, state.WithCondition(test.WhenTrue), Value.Unknown, worklist);
        FollowBranch(block.FallThroughSuccessor, state.WithCondition(test.WhenFalse), Value.Unknown, worklist);
    }

    /// <summary>
    /// Adjusts the conditions under which the two successors of a block are taken. <see cref="SymbolicBoolean.WhenTrue"/> is the
    /// condition of the conditional successor, and <see cref="SymbolicBoolean.WhenFalse"/> that of the fall-through successor.
    /// </summary>
    private SymbolicBoolean RefineTest(SymbolicBoolean test, BasicBlock block)
    {
        if (test.WhenTrue.IsFalse || test.WhenFalse.IsFalse || _scenario is not null)
        {
            return test;
        }

        // A branch that only throws validates a required setting, so the other branch counts as unconditional.
        if (IsThrowOnlyBranch(block.ConditionalSuccessor!))
        {
            return test with { WhenFalse = Condition.True };
        }

        if (IsThrowOnlyBranch(block.FallThroughSuccessor!))
        {
            return test with { WhenTrue = Condition.True };
        }

        if (!ShouldTrackBranches || block.BranchValue is IIsNullOperation || IsLoopCondition(block.BranchValue!))
        {
            return test;
        }

        var reason = _context.IsFilter ? "only some requests reach this code" : UndecidedReason;
        var variableKey = $"{_node.Id:D7}:{_iteration}:{block.Ordinal:D5}";
        var isTaken = Condition.CreateEqualityTest(new(VariableKind.Branch, variableKey, reason));

        // Where both successors are possible, the new variable decides between them.
        var whenTrue = test.WhenTrue.And(test.WhenFalse.Not().Or(isTaken));
        var whenFalse = test.WhenFalse.And(test.WhenTrue.Not().Or(isTaken.Not()));
        return new(whenTrue, whenFalse);
    }

    private bool IsThrowOnlyBranch(ControlFlowBranch branch) => branch.Destination is { } target && !_body.CanReturn(target);

    private void FollowBranch(ControlFlowBranch? branch, FlowState state, Value value, BlockWorklist worklist)
    {
        if (branch is null || state.Condition.IsFalse)
        {
            return;
        }

        switch (branch.Semantics)
        {
            case ControlFlowBranchSemantics.Throw or ControlFlowBranchSemantics.Rethrow:
                FollowThrow(branch, state, value, worklist);
                break;
            case ControlFlowBranchSemantics.StructuredExceptionHandling:
                LeaveHandlerBlock(branch.Source, state, worklist);
                break;
            case var _ when branch.Destination is { } target:
                state = branch.LeavingRegions.Aggregate(RunFinallyBlocks(branch, state), LeaveRegion);
                if (target.Kind == BasicBlockKind.Exit)
                {
                    FollowReturn(value, state, branch.Source);
                }
                else
                {
                    worklist.Enqueue(branch.Source.Ordinal, target.Ordinal, state);
                }

                break;
        }
    }

    /// <summary>Drops the variables that go out of scope, so that joins do not merge them.</summary>
    private static FlowState LeaveRegion(FlowState state, ControlFlowRegion region)
    {
        foreach (var capture in region.CaptureIds)
        {
            state = state.Set(capture, Value.Unknown);
        }

        foreach (var local in region.Locals)
        {
            state = state.Set(local, Value.Unknown);
        }

        return state;
    }

    private FlowState RunFinallyBlocks(ControlFlowBranch branch, FlowState state)
    {
        foreach (var region in branch.FinallyRegions)
        {
            FlowState? completed = null;
            var inner = new BlockWorklist(region.FirstBlockOrdinal, region.LastBlockOrdinal, onLeaveRange: null)
            {
                OnFinallyCompleted = end => completed = completed?.Join(end) ?? end,
            };
            inner.Enqueue(-1, region.FirstBlockOrdinal, state);
            RunWorklist(inner);
            state = completed ?? state with { Condition = Condition.False };
        }

        return state;
    }

    private void FollowReturn(Value value, FlowState state, BasicBlock block)
    {
        if (state.Condition.IsFalse)
        {
            return;
        }

        if (_scenario is not null)
        {
            RecordReturn(value, state, block);
            return;
        }

        if (_body.HasOutParameters)
        {
            _node.ExitState = _node.ExitState?.Join(state) ?? state;
        }

        value = _body.Method is null ? state[ResultKey] : value;
        var result = state[AbortedKey] is ThrownException or ErrorValue ? new AbortedResult(state[AbortedKey]) : value;
        _results.Add(new(result, state.Condition));
    }

    /// <summary>
    /// Evaluates the body of a <c>foreach</c> statement once for each known element, so that values which belong together, such
    /// as a class and its interfaces, stay together.
    /// </summary>
    private bool TryUnrollLoop(BlockWorklist outerWorklist)
    {
        var head = _block;
        if (_scenario is not null || _usage.IsExpensive)
        {
            return false;
        }

        if (head.BranchValue is not IInvocationOperation { IsImplicit: true, TargetMethod.Name: "MoveNext" } moveNext)
        {
            return false;
        }

        if (moveNext.Instance is not IFlowCaptureReferenceOperation { Id: var enumeratorId })
        {
            return false;
        }

        if (_state[enumeratorId] is not Instance { Elements: { } elements, Type: null })
        {
            return false;
        }

        if (head is not { ConditionalSuccessor: { } loopExit, FallThroughSuccessor.Destination: { } firstBodyBlock })
        {
            return false;
        }

        if (GetLastLoopBlock(head) is not { } lastBodyOrdinal)
        {
            return false;
        }

        var outerIteration = _iteration;
        FlowState? state = _state;

        // An unknown element represents any number of elements, so it is evaluated twice to see its own effects.
        var repeatedElement = elements.Where(element => element.Value.IsUnknown).Take(1);
        foreach (var element in elements.Concat(repeatedElement).ToList())
        {
            if (state is null)
            {
                break;
            }

            _iteration = ++_iterationCount;
            var skipped = state.WithCondition(element.Condition.Not());
            var nextState = skipped.Condition.IsFalse ? null : skipped;
            var inner = new BlockWorklist(head.Ordinal + 1, lastBodyOrdinal, (source, target, end) =>
            {
                if (target == head.Ordinal)
                {
                    nextState = nextState?.Join(end) ?? end;
                }
                else
                {
                    outerWorklist.Enqueue(source, target, end);
                }
            });
            var start = state.WithCondition(element.Condition).Set(enumeratorId, CollectionIntrinsics.CreateEnumerator(element));
            inner.Enqueue(source: -1, firstBodyBlock.Ordinal, start);
            RunWorklist(inner);
            state = element.Value.IsUnknown && nextState is not null ? state.Widen(nextState) : nextState;
        }

        _iteration = outerIteration;
        if (state is not null)
        {
            FollowBranch(loopExit, state, Value.Unknown, outerWorklist);
        }

        return true;
    }

    /// <summary>Returns the last block of the region that holds a loop body; null if the body has no region.</summary>
    private static int? GetLastLoopBlock(BasicBlock head) =>
        head.FallThroughSuccessor!.EnteringRegions.FirstOrDefault()?.LastBlockOrdinal;
}
