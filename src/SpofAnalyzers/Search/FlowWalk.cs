namespace SpofAnalyzers.Search;

/// <summary>
/// Applies <see cref="FlowLimits"/> to a recursive evaluation that combines the results of its steps. Use
/// <see cref="FlowSearch{T}"/> if the visited nodes alone give the answer. One instance serves one query on one thread.
/// </summary>
internal sealed class FlowWalk(int maxDepth = FlowLimits.MaxDepth, int maxSteps = FlowLimits.MaxSteps)
{
    private int _depth;
    private int _steps;

    /// <summary>Creates a walk through nested expressions and variables.</summary>
    public static FlowWalk CreateForExpressions() => new(FlowLimits.MaxExpressionDepth, FlowLimits.MaxOperations);

    /// <summary>Creates a walk into a method and the helper methods that it calls.</summary>
    public static FlowWalk CreateForCalls() => new(FlowLimits.MaxHelperDepth + 1);

    /// <summary>Creates a walk with a lower limit, because each of its steps may bind another method.</summary>
    public static FlowWalk CreateAcrossMethods() => new(maxSteps: FlowLimits.MaxBodies);

    /// <summary>Evaluates one nested step. Returns <paramref name="unknown"/> instead if the walk has reached a limit.</summary>
    public T Follow<T>(Func<T> step, T unknown)
    {
        if (_depth >= maxDepth || ++_steps > maxSteps)
        {
            return unknown;
        }

        _depth++;
        var result = step();
        _depth--;
        return result;
    }
}
