namespace SpofAnalyzers.Search;

/// <summary>
/// Limits the cost of the data-flow and call-graph queries that fact collectors and rules make. A query that reaches a limit
/// reports that its result is unknown; it never reports that nothing was found.
/// </summary>
internal static class FlowLimits
{
    /// <summary>The maximum nesting of a recursive walk, and the maximum length of a call path.</summary>
    public const int MaxDepth = 16;

    /// <summary>The maximum nesting of the expressions and variables that a value is traced through.</summary>
    public const int MaxExpressionDepth = 64;

    /// <summary>The maximum number of nodes that one query visits.</summary>
    public const int MaxSteps = 1000;

    /// <summary>The maximum number of method bodies that one search through callees binds.</summary>
    public const int MaxBodies = 100;

    /// <summary>The maximum number of uses of a name that are bound to prove that all callers of a method are known.</summary>
    public const int MaxCandidates = 20;

    /// <summary>
    /// The maximum nesting of the helper methods that are evaluated after a call has failed. Deeper ones return an unknown value.
    /// </summary>
    public const int MaxHelperDepth = 2;

    /// <summary>The maximum number of operations that are evaluated for one failed call.</summary>
    public const int MaxOperations = 100_000;
}
