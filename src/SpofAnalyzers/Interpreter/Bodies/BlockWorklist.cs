namespace SpofAnalyzers.Interpreter;

/// <summary>The states and pending basic blocks of a range of a control-flow graph. Blocks are taken in source order.</summary>
/// <param name="firstOrdinal">The first ordinal of the range.</param>
/// <param name="lastOrdinal">The last ordinal of the range.</param>
/// <param name="onLeaveRange">Receives the source ordinal, target ordinal and state of a branch that leaves the range.</param>
internal sealed class BlockWorklist(int firstOrdinal, int lastOrdinal, Action<int, int, FlowState>? onLeaveRange)
{
    private readonly (FlowState? State, bool IsPending, int Visits)[] _blocks = new (FlowState?, bool, int)[
        lastOrdinal - firstOrdinal + 1
    ];
    private int _nextIndex;

    /// <summary>Receives the state at the end of a <c>finally</c> block, if the range is one.</summary>
    public Action<FlowState>? OnFinallyCompleted { get; init; }

    /// <summary>Merges a state into that of a block, and marks the block as pending if its state changes.</summary>
    public void Enqueue(int source, int target, FlowState state)
    {
        if (state.Condition.IsFalse)
        {
            return;
        }

        if (target < firstOrdinal || target > lastOrdinal)
        {
            onLeaveRange?.Invoke(source, target, state);
            return;
        }

        ref var block = ref _blocks[target - firstOrdinal];
        var merged = block.State switch
        {
            null => state,
            var existing when target <= source => existing.Widen(state),
            var existing => existing.Join(state),
        };
        if (!ReferenceEquals(merged, block.State) && block.Visits < InterpreterLimits.MaxBlockVisits)
        {
            block.State = merged;
            block.IsPending = true;
            _nextIndex = Math.Min(_nextIndex, target - firstOrdinal);
        }
    }

    public bool TryTake(out int ordinal, out FlowState state)
    {
        for (; _nextIndex < _blocks.Length; _nextIndex++)
        {
            ref var block = ref _blocks[_nextIndex];
            if (block.IsPending)
            {
                block.IsPending = false;
                block.Visits++;
                ordinal = firstOrdinal + _nextIndex;
                state = block.State!;
                return true;
            }
        }

        ordinal = 0;
        state = FlowState.Empty;
        return false;
    }
}
