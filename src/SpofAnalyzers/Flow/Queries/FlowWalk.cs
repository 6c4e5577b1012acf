namespace SpofAnalyzers.Flow;

/// <summary>
/// Applies <see cref="FlowLimits"/> to a recursive evaluation that combines the results of its steps. Use
/// <see cref="FlowSearch{T}"/> if the visited nodes alone give the answer. One instance serves one query on one thread.
/// </summary>
internal sealed class FlowWalk
{
    private int _depth;
    private int _steps;

    /// <summary>Evaluates one nested step. Returns <paramref name="unknown"/> instead if the walk has reached a limit.</summary>
    public T Follow<T>(Func<T> step, T unknown)
    {
        if (_depth >= FlowLimits.MaxDepth || ++_steps > FlowLimits.MaxSteps)
        {
            return unknown;
        }

        _depth++;
        var result = step();
        _depth--;
        return result;
    }
}
