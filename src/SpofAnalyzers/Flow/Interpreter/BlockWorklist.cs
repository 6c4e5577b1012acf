namespace SpofAnalyzers.Flow;

/// <summary>The states and pending basic blocks of a range of a control-flow graph. Blocks are taken in source order.</summary>
/// <param name="first">The first ordinal of the range.</param>
/// <param name="last">The last ordinal of the range.</param>
/// <param name="leave">Receives the source ordinal, target ordinal and state of a branch that leaves the range.</param>
internal sealed class BlockWorklist(int first, int last, Action<int, int, FlowState>? leave)
{
    private readonly (FlowState? State, bool IsPending, int Visits)[] _blocks = new (FlowState?, bool, int)[last - first + 1];
    private int _next;

    /// <summary>Receives the state at the end of a <c>finally</c> block, if the range is one.</summary>
    public Action<FlowState>? OnFinallyCompleted { get; init; }

    /// <summary>Merges a state into that of a block, and marks the block as pending if its state changes.</summary>
    public void Enqueue(int source, int target, FlowState state)
    {
        if (state.Condition.IsFalse)
        {
            return;
        }

        if (target < first || target > last)
        {
            leave?.Invoke(source, target, state);
            return;
        }

        ref var block = ref _blocks[target - first];
        var merged = block.State switch
        {
            null => state,
            var known when target <= source => known.Widen(state),
            var known => known.Join(state),
        };
        if (!ReferenceEquals(merged, block.State) && block.Visits < InterpreterLimits.MaxBlockVisits)
        {
            block.State = merged;
            block.IsPending = true;
            _next = Math.Min(_next, target - first);
        }
    }

    public bool TryTake(out int ordinal, out FlowState state)
    {
        for (; _next < _blocks.Length; _next++)
        {
            ref var block = ref _blocks[_next];
            if (block.IsPending)
            {
                block.IsPending = false;
                block.Visits++;
                ordinal = first + _next;
                state = block.State!;
                return true;
            }
        }

        ordinal = 0;
        state = FlowState.Empty;
        return false;
    }
}
